# The command bully of TimTosi/bully-algorithm. You bring bin/bully. It prints its coordinator once a second.
name: go_bully
command: bin/bully ${number}
files:
  bully.conf.yaml: |
    data_server_address: "localhost:8081"
    peer_address: {${nodes:"${number}": "${node}:9990"}}
start_spread: 1s
needs: nobody
promises: []
logs:
  - leads: 'Bully (\d+): Coordinator is \1$'
  - steps_down: 'Bully (\d+): Coordinator is (?!\1$)'
