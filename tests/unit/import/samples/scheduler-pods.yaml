apiVersion: v1
items:
- apiVersion: v1
  kind: Pod
  metadata:
    name: kube-scheduler-a
  spec:
    containers:
    - command:
      - kube-scheduler
      - --bind-address=127.0.0.1
      - --leader-elect=true
      - --leader-elect-lease-duration=15s
- apiVersion: v1
  kind: Pod
  metadata:
    name: kube-scheduler-b
  spec:
    containers:
    - command:
      - kube-scheduler
      - --leader-elect=true
      - --leader-elect-lease-duration=20s
kind: List
