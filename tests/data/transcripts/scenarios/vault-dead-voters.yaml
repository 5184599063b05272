# Vault in an ASG: instances are replaced but dead ones never removed
duration: 6m
system: vault
cluster: {nodes: 3, spares: 3}
faults:
  - {at: 40s, crash: n1}
  - {at: 50s, add_member: n4}
  - {at: 120s, crash: n2}
  - {at: 130s, add_member: n5}
  - {at: 200s, crash: n3}
  - {at: 210s, add_member: n6}
