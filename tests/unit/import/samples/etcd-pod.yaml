apiVersion: v1
kind: Pod
metadata:
  name: etcd-control-1
  namespace: kube-system
spec:
  containers:
  - command:
    - etcd
    - --advertise-client-urls=https://172.18.0.3:2379
    - --heartbeat-interval=100
    - --initial-advertise-peer-urls=https://172.18.0.3:2380
    - --initial-cluster=control-1=https://172.18.0.3:2380,control-2=https://172.18.0.4:2380,control-3=https://172.18.0.5:2380
    - --name=control-1
    image: registry.k8s.io/etcd:3.5.15-0
    name: etcd
  hostNetwork: true
