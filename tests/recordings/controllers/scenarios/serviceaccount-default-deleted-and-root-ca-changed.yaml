startMs: 1767225600000
options:
  nodeMonitorGracePeriodMs: 1000000000
scenarios:
  - name: serviceaccount-default-deleted-and-root-ca-changed
    requests:
      - {atMs: 0, method: POST, path: /api/v1/namespaces, body: {metadata: {name: live}}}
      - {atMs: 0, method: POST, path: /api/v1/nodes, body: {apiVersion: v1, kind: Node, metadata: {name: sim-1, labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/os: linux, kubernetes.io/hostname: sim-1}}, spec: {}}}
      - {atMs: 0, method: PATCH, path: /api/v1/nodes/sim-1/status, contentType: application/strategic-merge-patch+json, body: {status: {capacity: {cpu: '64', memory: 64Gi, pods: '500'}, allocatable: {cpu: '64', memory: 64Gi, pods: '500'}, conditions: [{type: MemoryPressure, status: 'False'}, {type: DiskPressure, status: 'False'}, {type: PIDPressure, status: 'False'}, {type: Ready, status: 'True'}]}}}
      - {atMs: 2002, method: DELETE, path: /api/v1/namespaces/live/serviceaccounts/default, body: {propagationPolicy: Background}}
      - {atMs: 3104, method: DELETE, path: /api/v1/namespaces/live/configmaps/kube-root-ca.crt, body: {propagationPolicy: Background}}
      - {atMs: 4288, method: PATCH, path: /api/v1/namespaces/live/configmaps/kube-root-ca.crt, contentType: application/merge-patch+json, body: {data: {ca.crt: bad}}}
    endMs: 6313
    writes:
      - {request: PATCH /api/v1/nodes/sim-1, body: {metadata: {annotations: {node.alpha.kubernetes.io/ttl: '0'}}}}
      - {request: PATCH /api/v1/nodes/sim-1, body: {spec: {podCIDR: 10.244.0.0/24, podCIDRs: [10.244.0.0/24]}}}
      - {request: POST /api/v1/namespaces/default/configmaps, body: {apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt, namespace: default, annotations: {kubernetes.io/description: Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.}}, data: {ca.crt: certificate}}}
      - {request: POST /api/v1/namespaces/default/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: default, name: sim-1}, involvedObject: {apiVersion: v1, kind: Node, name: sim-1, uid: <uid>}, reason: RegisteredNode, message: 'Node sim-1 event: Registered Node sim-1 in Controller', type: Normal, source: {component: node-controller}, reportingComponent: node-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: POST /api/v1/namespaces/default/serviceaccounts, body: {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: default}}}
      - {request: POST /api/v1/namespaces/live/configmaps, body: {apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt, namespace: live, annotations: {kubernetes.io/description: Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.}}, data: {ca.crt: certificate}}}
      - {request: POST /api/v1/namespaces/live/serviceaccounts, body: {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: live}}}
      - {request: POST /api/v1/namespaces/live/serviceaccounts, body: {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: live}}}
      - {request: POST /api/v1/namespaces/live/configmaps, body: {apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt, namespace: live, annotations: {kubernetes.io/description: Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.}}, data: {ca.crt: certificate}}}
      - {request: PUT /api/v1/namespaces/live/configmaps/kube-root-ca.crt, body: {apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt, annotations: {kubernetes.io/description: Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.}, namespace: live, uid: <uid>, creationTimestamp: <time>}, data: {ca.crt: certificate}}}
