startMs: 1767225600000
options:
  nodeMonitorGracePeriodMs: 1000000000
scenarios:
  - name: resourcequota-create-and-use
    requests:
      - {atMs: 0, method: POST, path: /api/v1/namespaces, body: {metadata: {name: live}}}
      - {atMs: 0, method: POST, path: /api/v1/nodes, body: {apiVersion: v1, kind: Node, metadata: {name: sim-1, labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/os: linux, kubernetes.io/hostname: sim-1}}, spec: {}}}
      - {atMs: 0, method: PATCH, path: /api/v1/nodes/sim-1/status, contentType: application/strategic-merge-patch+json, body: {status: {capacity: {cpu: '64', memory: 64Gi, pods: '500'}, allocatable: {cpu: '64', memory: 64Gi, pods: '500'}, conditions: [{type: MemoryPressure, status: 'False'}, {type: DiskPressure, status: 'False'}, {type: PIDPressure, status: 'False'}, {type: Ready, status: 'True'}]}}}
      - {atMs: 0, method: POST, path: /api/v1/namespaces/live/configmaps, body: {apiVersion: v1, kind: ConfigMap, metadata: {name: another}}}
      - {atMs: 2009, method: POST, path: /api/v1/namespaces/live/resourcequotas, body: {apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: {pods: '3', requests.cpu: '1', services: '2', configmaps: '5', count/deployments.apps: '2'}}}}
      - {atMs: 3532, method: POST, path: /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {name: p1, labels: {}}, spec: {containers: [{name: c, image: i, resources: {requests: {cpu: 200m}}}], nodeName: sim-1}}}
      - {atMs: 3549, method: POST, path: /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {name: p2, labels: {}}, spec: {containers: [{name: c, image: i, resources: {requests: {cpu: 200m}}}], nodeName: sim-1}}}
      - {atMs: 3560, method: POST, path: /api/v1/namespaces/live/services, body: {apiVersion: v1, kind: Service, metadata: {name: x}, spec: {ports: [{port: 80}]}}}
      - {atMs: 5369, method: DELETE, path: /api/v1/namespaces/live/pods/p1, body: {propagationPolicy: Background}}
      - {atMs: 7750, method: PATCH, path: /api/v1/namespaces/live/pods/p2/status, contentType: application/strategic-merge-patch+json, body: {status: {phase: Succeeded, conditions: [{type: Ready, status: 'False', reason: PodCompleted}], containerStatuses: [{name: c, state: {terminated: {exitCode: 0, finishedAt: '2026-01-01T00:00:07Z'}}}]}}}
      - {atMs: 9760, method: DELETE, path: /api/v1/namespaces/live/services/x, body: {propagationPolicy: Background}}
    endMs: 12053
    writes:
      - {request: PATCH /api/v1/nodes/sim-1, body: {metadata: {annotations: {node.alpha.kubernetes.io/ttl: '0'}}}}
      - {request: PATCH /api/v1/nodes/sim-1, body: {spec: {podCIDR: 10.244.0.0/24, podCIDRs: [10.244.0.0/24]}}}
      - {request: POST /api/v1/namespaces/default/configmaps, body: {apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt, namespace: default, annotations: {kubernetes.io/description: Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.}}, data: {ca.crt: certificate}}}
      - {request: POST /api/v1/namespaces/default/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: default, name: sim-1}, involvedObject: {apiVersion: v1, kind: Node, name: sim-1, uid: <uid>}, reason: RegisteredNode, message: 'Node sim-1 event: Registered Node sim-1 in Controller', type: Normal, source: {component: node-controller}, reportingComponent: node-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: POST /api/v1/namespaces/default/serviceaccounts, body: {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: default}}}
      - {request: POST /api/v1/namespaces/live/configmaps, body: {apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt, namespace: live, annotations: {kubernetes.io/description: Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.}}, data: {ca.crt: certificate}}}
      - {request: POST /api/v1/namespaces/live/serviceaccounts, body: {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: live}}}
      - {request: PUT /api/v1/namespaces/live/resourcequotas/q/status, body: {status: {hard: {pods: '3', requests.cpu: '1', services: '2', configmaps: '5', count/deployments.apps: '2'}, used: {pods: '0', requests.cpu: '0', services: '0', configmaps: '2', count/deployments.apps: '0'}}}}
      - {request: PUT /api/v1/namespaces/live/resourcequotas/q/status, body: {status: {hard: {pods: '3', requests.cpu: '1', services: '2', configmaps: '5', count/deployments.apps: '2'}, used: {pods: '1', requests.cpu: 200m, services: '1', configmaps: '2', count/deployments.apps: '0'}}}}
      - {request: PUT /api/v1/namespaces/live/resourcequotas/q/status, body: {status: {hard: {pods: '3', requests.cpu: '1', services: '2', configmaps: '5', count/deployments.apps: '2'}, used: {pods: '0', requests.cpu: '0', services: '1', configmaps: '2', count/deployments.apps: '0'}}}}
      - {request: PUT /api/v1/namespaces/live/resourcequotas/q/status, body: {status: {hard: {pods: '3', requests.cpu: '1', services: '2', configmaps: '5', count/deployments.apps: '2'}, used: {pods: '0', requests.cpu: '0', services: '0', configmaps: '2', count/deployments.apps: '0'}}}}
  - name: resourcequota-hard-changed-scopes
    requests:
      - {atMs: 14056, method: PATCH, path: /api/v1/namespaces/live/resourcequotas/q, contentType: application/merge-patch+json, body: {spec: {hard: {pods: '1'}}}}
      - {atMs: 15560, method: POST, path: /api/v1/namespaces/live/resourcequotas, body: {apiVersion: v1, kind: ResourceQuota, metadata: {name: be}, spec: {hard: {pods: '5'}, scopes: [BestEffort]}}}
      - {atMs: 15569, method: DELETE, path: /api/v1/namespaces/live/pods/p2, body: {propagationPolicy: Background}}
      - {atMs: 15749, method: POST, path: /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {name: p3, labels: {}}, spec: {containers: [{name: c, image: i, resources: {requests: {cpu: 100m}}}], nodeName: sim-1}}}
    endMs: 17749
    writes:
      - {request: PUT /api/v1/namespaces/live/resourcequotas/q/status, body: {status: {hard: {pods: '1', requests.cpu: '1', services: '2', configmaps: '5', count/deployments.apps: '2'}, used: {pods: '0', requests.cpu: '0', services: '0', configmaps: '2', count/deployments.apps: '0'}}}}
      - {request: PUT /api/v1/namespaces/live/resourcequotas/be/status, body: {status: {hard: {pods: '5'}, used: {pods: '0'}}}}
