apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: developer, namespace: socks }
rules:
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get, list, watch, create, patch]
  - apiGroups: [apps]
    resources: [replicasets] # for kubectl rollout undo
    verbs: [get, list, watch]
  - apiGroups: ['']
    resources: [pods, pods/log, events]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: developers, namespace: socks }
subjects:
  - { kind: User, name: anna }
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: developer
