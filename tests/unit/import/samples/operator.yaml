apiVersion: v1
kind: Secret
metadata:
  name: operator-token
stringData:
  token: sesame-token
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: my-operator
spec:
  replicas: 3
  template:
    spec:
      containers:
      - name: manager
        args:
        - --leader-elect
        - --leader-elect-lease-duration=60s
        - --leader-elect-renew-deadline=40s
        - --api-token=sesame-token
        env:
        - name: API_PASSWORD
          value: sesame
