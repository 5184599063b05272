scenario: Kafka controllers in three regions
duration: 5m
system: kafka
cluster: {nodes: 3, regions: {eu: [n1], us: [n2], ap: [n3]}}
network: {latency: 39ms..41ms}
