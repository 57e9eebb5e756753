startMs: 1767225600000
options:
  nodeMonitorGracePeriodMs: 1000000000
  terminatedPodThreshold: 3
scenarios:
  - name: pod-gc-terminated-threshold-3
    requests:
      - {atMs: 0, method: POST, path: /api/v1/namespaces, body: {metadata: {name: live}}}
      - {atMs: 0, method: POST, path: /api/v1/nodes, body: {apiVersion: v1, kind: Node, metadata: {name: sim-1, labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/os: linux, kubernetes.io/hostname: sim-1}}, spec: {}}}
      - {atMs: 0, method: PATCH, path: /api/v1/nodes/sim-1/status, contentType: application/strategic-merge-patch+json, body: {status: {capacity: {cpu: '64', memory: 64Gi, pods: '500'}, allocatable: {cpu: '64', memory: 64Gi, pods: '500'}, conditions: [{type: MemoryPressure, status: 'False'}, {type: DiskPressure, status: 'False'}, {type: PIDPressure, status: 'False'}, {type: Ready, status: 'True'}]}}}
      - {atMs: 2004, method: POST, path: /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {name: p0, labels: {app: t}}, spec: {containers: [{name: c, image: registry.k8s.io/pause:1}], restartPolicy: Never, nodeName: sim-1}}}
      - {atMs: 3060, method: POST, path: /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {name: p1, labels: {app: t}}, spec: {containers: [{name: c, image: registry.k8s.io/pause:1}], restartPolicy: Never, nodeName: sim-1}}}
      - {atMs: 4120, method: POST, path: /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {name: p2, labels: {app: t}}, spec: {containers: [{name: c, image: registry.k8s.io/pause:1}], restartPolicy: Never, nodeName: sim-1}}}
      - {atMs: 5180, method: POST, path: /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {name: p3, labels: {app: t}}, spec: {containers: [{name: c, image: registry.k8s.io/pause:1}], restartPolicy: Never, nodeName: sim-1}}}
      - {atMs: 6235, method: POST, path: /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {name: p4, labels: {app: t}}, spec: {containers: [{name: c, image: registry.k8s.io/pause:1}], restartPolicy: Never, nodeName: sim-1}}}
      - {atMs: 7290, method: POST, path: /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {name: p5, labels: {app: t}}, spec: {containers: [{name: c, image: registry.k8s.io/pause:1}], restartPolicy: Never, nodeName: sim-1}}}
      - {atMs: 8345, method: PATCH, path: /api/v1/namespaces/live/pods/p0/status, contentType: application/strategic-merge-patch+json, body: {status: {phase: Succeeded, conditions: [{type: Ready, status: 'False', reason: PodCompleted}], containerStatuses: [{name: c, state: {terminated: {exitCode: 0, finishedAt: '2026-01-01T00:00:08Z'}}}]}}}
      - {atMs: 8355, method: PATCH, path: /api/v1/namespaces/live/pods/p1/status, contentType: application/strategic-merge-patch+json, body: {status: {phase: Failed, conditions: [{type: Ready, status: 'False', reason: PodFailed}], containerStatuses: [{name: c, state: {terminated: {exitCode: 1, finishedAt: '2026-01-01T00:00:08Z'}}}]}}}
      - {atMs: 8367, method: PATCH, path: /api/v1/namespaces/live/pods/p2/status, contentType: application/strategic-merge-patch+json, body: {status: {phase: Succeeded, conditions: [{type: Ready, status: 'False', reason: PodCompleted}], containerStatuses: [{name: c, state: {terminated: {exitCode: 0, finishedAt: '2026-01-01T00:00:08Z'}}}]}}}
      - {atMs: 8375, method: PATCH, path: /api/v1/namespaces/live/pods/p3/status, contentType: application/strategic-merge-patch+json, body: {status: {phase: Failed, conditions: [{type: Ready, status: 'False', reason: PodFailed}], containerStatuses: [{name: c, state: {terminated: {exitCode: 1, finishedAt: '2026-01-01T00:00:08Z'}}}]}}}
      - {atMs: 8387, method: PATCH, path: /api/v1/namespaces/live/pods/p4/status, contentType: application/strategic-merge-patch+json, body: {status: {phase: Succeeded, conditions: [{type: Ready, status: 'False', reason: PodCompleted}], containerStatuses: [{name: c, state: {terminated: {exitCode: 0, finishedAt: '2026-01-01T00:00:08Z'}}}]}}}
      - {atMs: 8396, method: PATCH, path: /api/v1/namespaces/live/pods/p5/status, contentType: application/strategic-merge-patch+json, body: {status: {phase: Failed, conditions: [{type: Ready, status: 'False', reason: PodFailed}], containerStatuses: [{name: c, state: {terminated: {exitCode: 1, finishedAt: '2026-01-01T00:00:08Z'}}}]}}}
      - {atMs: 8414, method: POST, path: /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {name: ghost, labels: {app: g}}, spec: {containers: [{name: c, image: registry.k8s.io/pause:1}], nodeName: no-such-node}}}
    endMs: 61255
    writes:
      - {request: PATCH /api/v1/nodes/sim-1, body: {metadata: {annotations: {node.alpha.kubernetes.io/ttl: '0'}}}}
      - {request: PATCH /api/v1/nodes/sim-1, body: {spec: {podCIDR: 10.244.0.0/24, podCIDRs: [10.244.0.0/24]}}}
      - {request: POST /api/v1/namespaces/live/configmaps, body: {apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt, namespace: live, annotations: {kubernetes.io/description: Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.}}, data: {ca.crt: certificate}}}
      - {request: POST /api/v1/namespaces/live/serviceaccounts, body: {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: live}}}
      - {request: DELETE /api/v1/namespaces/live/pods/p0, body: {kind: DeleteOptions, apiVersion: v1, gracePeriodSeconds: 0, preconditions: {uid: <uid>}}}
      - {request: DELETE /api/v1/namespaces/live/pods/p1, body: {kind: DeleteOptions, apiVersion: v1, gracePeriodSeconds: 0, preconditions: {uid: <uid>}}}
      - {request: DELETE /api/v1/namespaces/live/pods/p2, body: {kind: DeleteOptions, apiVersion: v1, gracePeriodSeconds: 0, preconditions: {uid: <uid>}}}
      - {request: DELETE /api/v1/namespaces/live/pods/ghost, body: {kind: DeleteOptions, apiVersion: v1, gracePeriodSeconds: 0, preconditions: {uid: <uid>}}}
      - {request: PATCH /api/v1/namespaces/live/pods/ghost/status, body: {status: {phase: Failed, conditions: [{type: DisruptionTarget, status: 'True', reason: DeletionByPodGC, message: 'PodGC: node no longer exists', lastTransitionTime: <time>}]}}}
