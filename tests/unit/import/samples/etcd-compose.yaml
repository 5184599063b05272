version: "3"
x-common: &common
  image: quay.io/coreos/etcd:v3.5.0
  restart: always
services:
  etcd1:
    <<: *common
    environment: {ETCD_ELECTION_TIMEOUT: 1000}
    command: etcd --name etcd1 --initial-cluster etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
  etcd2:
    <<: *common
    environment:
      - ETCD_ELECTION_TIMEOUT=3000
    command: etcd --name etcd2 --initial-cluster etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
  etcd3:
    <<: *common
    command: [etcd, --name, etcd3, --initial-cluster, "etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380"]
