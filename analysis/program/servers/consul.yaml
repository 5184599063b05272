# Consul's servers, with a client of the key-value store
# Install: micromamba install -c conda-forge consul
# With -I, Python does not list this folder, whose other files could change a run.
# Consul does not sync a node id that it has generated, so this file gives one. That works for up to 9 nodes.
name: real_consul
options:
  servers: 3 # as many as the cluster has nodes
  raft_multiplier: 5
command: consul agent -config-file ${folder}/consul.json
files:
  consul.json: |
    {
      "server": true, "bootstrap_expect": ${servers}, "retry_join": [${peers:"${address}"}], "retry_interval": "1s",
      "node_name": "${node}", "node_id": "00000000-0000-0000-0000-00000000000${number}",
      "data_dir": "${folder}/data", "bind_addr": "${address}", "client_addr": "${address}",
      "performance": {"raft_multiplier": ${raft_multiplier}}, "disable_update_check": true
    }
client:
  command: /usr/bin/python3 -I -u ${here}/consul_client.py ${nodes}
invariants: [writes_survive]
logs: consul
