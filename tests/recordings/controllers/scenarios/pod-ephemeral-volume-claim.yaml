startMs: 1767225600000
options:
  nodeMonitorGracePeriodMs: 1000000000
scenarios:
  - name: pod-ephemeral-volume-claim
    requests:
      - {atMs: 0, method: POST, path: /api/v1/namespaces, body: {metadata: {name: live}}}
      - {atMs: 0, method: POST, path: /api/v1/nodes, body: {apiVersion: v1, kind: Node, metadata: {name: sim-1, labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/os: linux, kubernetes.io/hostname: sim-1}}, spec: {}}}
      - {atMs: 0, method: PATCH, path: /api/v1/nodes/sim-1/status, contentType: application/strategic-merge-patch+json, body: {status: {capacity: {cpu: '64', memory: 64Gi, pods: '500'}, allocatable: {cpu: '64', memory: 64Gi, pods: '500'}, conditions: [{type: MemoryPressure, status: 'False'}, {type: DiskPressure, status: 'False'}, {type: PIDPressure, status: 'False'}, {type: Ready, status: 'True'}]}}}
      - {atMs: 2002, method: POST, path: /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {name: p, labels: {app: x}}, spec: {containers: [{name: c, image: registry.k8s.io/pause:1}], volumes: [{name: scratch, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], storageClassName: nosuch, resources: {requests: {storage: 1Gi}}}}}}], nodeName: sim-1}}}
      - {atMs: 4014, method: DELETE, path: /api/v1/namespaces/live/pods/p, body: {propagationPolicy: Background}}
    endMs: 6387
    writes:
      - {request: PATCH /api/v1/nodes/sim-1, body: {metadata: {annotations: {node.alpha.kubernetes.io/ttl: '0'}}}}
      - {request: PATCH /api/v1/nodes/sim-1, body: {spec: {podCIDR: 10.244.0.0/24, podCIDRs: [10.244.0.0/24]}}}
      - {request: POST /api/v1/namespaces/live/configmaps, body: {apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt, namespace: live, annotations: {kubernetes.io/description: Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.}}, data: {ca.crt: certificate}}}
      - {request: POST /api/v1/namespaces/live/serviceaccounts, body: {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: live}}}
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: p-scratch}, involvedObject: {apiVersion: v1, kind: PersistentVolumeClaim, name: p-scratch, namespace: live, uid: <uid>}, reason: ProvisioningFailed, message: storageclass.storage.k8s.io "nosuch" not found, type: Warning, source: {component: persistentvolume-controller}, reportingComponent: persistentvolume-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: POST /api/v1/namespaces/live/persistentvolumeclaims, body: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: p-scratch, namespace: live, ownerReferences: [{apiVersion: v1, kind: Pod, name: p, uid: <uid>, controller: true, blockOwnerDeletion: true}]}, spec: {accessModes: [ReadWriteOnce], storageClassName: nosuch, resources: {requests: {storage: 1Gi}}, volumeMode: Filesystem}}}
      - {request: DELETE /api/v1/namespaces/live/persistentvolumeclaims/p-scratch, body: {kind: DeleteOptions, apiVersion: v1, propagationPolicy: Background, preconditions: {uid: <uid>}}}
      - {request: PUT /api/v1/namespaces/live/persistentvolumeclaims/p-scratch, body: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: p-scratch, ownerReferences: [{apiVersion: v1, kind: Pod, name: p, uid: <uid>, controller: true, blockOwnerDeletion: true}], namespace: live, uid: <uid>, creationTimestamp: <time>, deletionTimestamp: <time>, deletionGracePeriodSeconds: 0, finalizers: []}, spec: {accessModes: [ReadWriteOnce], storageClassName: nosuch, resources: {requests: {storage: 1Gi}}, volumeMode: Filesystem}, status: {phase: Pending}}}
