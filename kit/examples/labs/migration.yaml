# A shop with an init container that should run only once. Each run adds a line to /data/runs.
apiVersion: v1
kind: Pod
metadata:
  name: migration
spec:
  initContainers:
    - name: migrate
      image: brain-and-muscle/shop:1
      command: [sh, -c, echo migrated >> /data/runs]
      volumeMounts:
        - name: data
          mountPath: /data
  containers:
    - name: shop
      image: brain-and-muscle/shop:1
      volumeMounts:
        - name: data
          mountPath: /data
  volumes:
    - name: data
      emptyDir: {}
