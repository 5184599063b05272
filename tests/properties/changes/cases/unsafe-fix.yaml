# A renew deadline as long as the lease would keep the leader, but `check` warns that two leaders may act.
algorithm: lease
lease: {lease_duration: 10s, renew_deadline: 5s, on_loss: exit}
cluster: {nodes: 2}
duration: 2m
faults: [{at: 30s..35s, for: 7s, hold: {from: store, to: leader}}]
