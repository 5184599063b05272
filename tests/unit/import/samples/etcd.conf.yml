# This is the configuration file for the etcd server.

# Human-readable name for this member.
name: 'infra1'

# Path to the data directory.
data-dir: /var/lib/etcd

# Time (in milliseconds) of a heartbeat interval.
heartbeat-interval: 250

# Time (in milliseconds) for an election to timeout.
election-timeout: 1250

listen-peer-urls: https://10.0.1.11:2380
listen-client-urls: https://10.0.1.11:2379,https://127.0.0.1:2379
initial-advertise-peer-urls: https://10.0.1.11:2380
advertise-client-urls: https://10.0.1.11:2379
discovery-user: admin:sesame-open
initial-cluster: infra0=https://10.0.1.10:2380,infra1=https://10.0.1.11:2380,infra2=https://10.0.1.12:2380
initial-cluster-token: 'etcd-cluster-sesame'
initial-cluster-state: 'new'
client-transport-security:
  cert-file: /etc/etcd/server.crt
  key-file: /etc/etcd/server.key
  client-cert-auth: true
logger: zap
log-outputs: [stderr]
