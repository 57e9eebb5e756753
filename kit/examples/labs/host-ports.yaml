# Three pods that each ask for port 8080 of their node.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: door
spec:
  replicas: 3
  selector:
    matchLabels:
      app: door
  template:
    metadata:
      labels:
        app: door
    spec:
      containers:
        - name: shop
          image: brain-and-muscle/shop:1
          ports:
            - containerPort: 8080
              hostPort: 8080
