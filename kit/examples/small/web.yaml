# For the small cluster (npm start -- --small): three web servers behind one Service.
#
#   kubectl apply -f kit/examples/small/web.yaml
#   kubectl get pods -o wide
#   kubectl scale replicaset web --replicas 5
#
# It has no DNS and no "kubectl exec". Ask from a node, at the Service's address. Each time, one of the pods answers:
#
#   docker exec bm-small-node-1 wget -qO- http://$(kubectl get service web -o jsonpath='{.spec.clusterIP}')
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
    - port: 80
      targetPort: 8080
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: web
spec:
  replicas: 3
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: web
          # Made by the kit itself: a tiny HTTP server that answers with its host name, which is its pod's name.
          image: brain-and-muscle/demo:1
          resources:
            requests:
              cpu: 50m
              memory: 32Mi
