# What kit/cluster/tests/real-components.wire.test.ts runs: the controllers of most users, together.
apiVersion: v1
kind: Namespace
metadata: { name: work }
---
apiVersion: v1
kind: ResourceQuota
metadata: { name: all, namespace: work }
spec: { hard: { pods: "50", services: "5" } }
---
apiVersion: v1
kind: Service
metadata: { name: web, namespace: work }
spec: { selector: { app: web }, ports: [{ port: 80 }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: work }
spec:
  replicas: 3
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: c, image: i, args: ["a && b"] }] }
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: agent, namespace: work }
spec:
  selector: { matchLabels: { app: agent } }
  template:
    metadata: { labels: { app: agent } }
    spec: { containers: [{ name: c, image: i }] }
---
apiVersion: batch/v1
kind: Job
metadata: { name: sum, namespace: work }
spec:
  completions: 2
  template: { spec: { restartPolicy: Never, containers: [{ name: c, image: i, command: [sh, -c, exit 0] }] } }
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: volume-1 }
spec:
  capacity: { storage: 1Gi }
  accessModes: [ReadWriteOnce]
  storageClassName: manual
  hostPath: { path: /nowhere }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db, namespace: work }
spec:
  serviceName: db
  replicas: 1
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec: { containers: [{ name: c, image: i, args: ["a && b"], volumeMounts: [{ name: data, mountPath: /data }] }] }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], storageClassName: manual, resources: { requests: { storage: 1Gi } } }
