scope: batman
name: postgresql0
restapi:
  listen: 127.0.0.1:8008
  authentication:
    username: admin
    password: sesame
etcd3:
  hosts: 10.0.1.1:2379,10.0.1.2:2379,10.0.1.3:2379
bootstrap:
  dcs:
    ttl: &ttl 30
    loop_wait: 10
    retry_timeout: 60
    maximum_lag_on_failover: 1048576
    postgresql:
      use_pg_rewind: true
postgresql:
  listen: 127.0.0.1:5432
  authentication:
    replication: {username: replicator, password: sesame}
