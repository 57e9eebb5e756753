# A shop whose init container fails. The policy Never forbids a second attempt.
apiVersion: v1
kind: Pod
metadata:
  name: failed-migration
spec:
  restartPolicy: Never
  initContainers:
    - name: migrate
      image: brain-and-muscle/shop:1
      command: ["false"]
  containers:
    - name: shop
      image: brain-and-muscle/shop:1
