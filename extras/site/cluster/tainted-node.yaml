# Only databases may run on node-1, and these pods are none.
#
# With the right code of step 3.4, all four go to the other nodes. What happens with yours?
apiVersion: v1
kind: Node
metadata:
  name: node-1
spec:
  taints:
    - { key: dedicated, value: db, effect: NoSchedule }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 4
  selector:
    matchLabels: { app: web }
  template:
    metadata:
      labels: { app: web }
    spec:
      tolerations:
        - { key: dedicated, value: test }
      containers:
        - name: web
          image: brain-and-muscle/demo:1
