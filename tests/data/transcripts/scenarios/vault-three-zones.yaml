scenario: Five Vault servers in three zones
duration: 5m
system: vault
cluster: {nodes: 5, regions: {a: [n1, n2], b: [n3, n4], c: [n5]}}
network:
  latency: 0.3ms
  links: [{between: [a, b], latency: 1ms}, {between: [a, c], latency: 1ms}, {between: [b, c], latency: 1ms}]
