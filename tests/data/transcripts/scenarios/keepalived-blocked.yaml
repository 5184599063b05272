# keepalived: firewall blocks VRRP from master to backup
duration: 2m
system: keepalived
cluster: {nodes: 2, priorities: {n1: 150, n2: 100}}
faults: [{at: 30s, block: {from: n1, to: n2}}]
