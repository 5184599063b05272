# Every option of echo in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: echo
echo:
variants:
  - {name: defaults}
