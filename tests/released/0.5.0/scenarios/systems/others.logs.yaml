# Systems whose logs Conclave recognises, but cannot read. `conclave describe log_patterns` explains this format.
logs:
  - {foreign: 'master not discovered (?:or elected )?yet', name: Elasticsearch}
  - {foreign: 'master node changed \{previous', name: Elasticsearch}
  - {foreign: '\[TOTEM \] A new membership', name: Corosync and Pacemaker}
  - {foreign: 'New COMPONENT: primary = ', name: Galera}
  - {foreign: 'Plugin group_replication reported', name: MySQL Group Replication}
  - {foreign: 'rabbit on node \S+ (?:down|up)', name: RabbitMQ}
  - {foreign: 'calling monitor election', name: Ceph}
  - {foreign: 'JetStream cluster (?:new|no) metadata leader', name: NATS}
  - {foreign: '> RaftInstance: ', name: ClickHouse Keeper}
