# Pods whose features depend on the container runtime or on the pods' network: see runtimes.docker.test.ts.
apiVersion: v1
kind: ConfigMap
metadata: { name: settings }
data: { color: blue }
---
apiVersion: v1
kind: Secret
metadata: { name: login }
stringData: { password: not-a-real-one }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: disk }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Mi } }
---
apiVersion: v1
kind: Pod
metadata: { name: volumes }
spec:
  nodeSelector: { kubernetes.io/hostname: node-1 }
  securityContext: { runAsUser: 1000 }
  initContainers:
    - name: write
      image: brain-and-muscle/demo:1
      command: [sh, -c, "echo kept >/memory/note && echo started >>/disk/starts && echo part >/part/note"]
      volumeMounts:
        - { name: memory, mountPath: /memory }
        - { name: disk, mountPath: /disk }
        - { name: scratch, mountPath: /part, subPath: part }
  containers:
    - name: web
      image: brain-and-muscle/demo:1
      ports: [{ containerPort: 8080, hostPort: 8081 }]
      volumeMounts:
        - { name: memory, mountPath: /memory }
        - { name: disk, mountPath: /disk }
        - { name: scratch, mountPath: /scratch }
        - { name: settings, mountPath: /settings }
        - { name: login, mountPath: /login }
  volumes:
    - { name: memory, emptyDir: { medium: Memory } }
    - { name: scratch, emptyDir: {} }
    - { name: disk, persistentVolumeClaim: { claimName: disk } }
    - { name: settings, configMap: { name: settings } }
    - { name: login, secret: { secretName: login } }
---
apiVersion: v1
kind: Pod
metadata: { name: on-node }
spec:
  nodeSelector: { kubernetes.io/hostname: node-2 }
  hostNetwork: true
  containers:
    - name: web
      image: brain-and-muscle/demo:1
---
# Only pods with the label `friend` may connect to these two. Their probes must get through all the same.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: guarded }
spec:
  podSelector: { matchLabels: { app: guarded } }
  ingress:
    - from: [{ podSelector: { matchLabels: { friend: "yes" } } }]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: guarded }
spec:
  selector: { matchLabels: { app: guarded } }
  template:
    metadata: { labels: { app: guarded } }
    spec:
      containers:
        - name: web
          image: brain-and-muscle/demo:1
          # So that kube-proxy has written the policy's rules before the first probe.
          readinessProbe: { httpGet: { port: 8080 }, initialDelaySeconds: 3, periodSeconds: 1 }
---
apiVersion: v1
kind: Service
metadata: { name: guarded }
spec:
  type: NodePort
  selector: { app: guarded }
  ports: [{ port: 8080, nodePort: 30081 }]
