startMs: 1767225600000
options:
  nodeMonitorGracePeriodMs: 1000000000
scenarios:
  - name: pvc-pending-then-bound-to-manual-pv
    requests:
      - {atMs: 0, method: POST, path: /api/v1/namespaces, body: {metadata: {name: live}}}
      - {atMs: 0, method: POST, path: /api/v1/nodes, body: {apiVersion: v1, kind: Node, metadata: {name: sim-1, labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/os: linux, kubernetes.io/hostname: sim-1}}, spec: {}}}
      - {atMs: 0, method: PATCH, path: /api/v1/nodes/sim-1/status, contentType: application/strategic-merge-patch+json, body: {status: {capacity: {cpu: '64', memory: 64Gi, pods: '500'}, allocatable: {cpu: '64', memory: 64Gi, pods: '500'}, conditions: [{type: MemoryPressure, status: 'False'}, {type: DiskPressure, status: 'False'}, {type: PIDPressure, status: 'False'}, {type: Ready, status: 'True'}]}}}
      - {atMs: 2001, method: POST, path: /api/v1/namespaces/live/persistentvolumeclaims, body: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: c}, spec: {accessModes: [ReadWriteOnce], storageClassName: '', resources: {requests: {storage: 1Gi}}}}}
      - {atMs: 4087, method: POST, path: /api/v1/persistentvolumes, body: {apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-small}, spec: {capacity: {storage: 500Mi}, accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: Retain, storageClassName: '', hostPath: {path: /data}}}}
      - {atMs: 5093, method: POST, path: /api/v1/persistentvolumes, body: {apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-man}, spec: {capacity: {storage: 2Gi}, accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: Retain, storageClassName: '', hostPath: {path: /data}}}}
    endMs: 11894
    writes:
      - {request: PATCH /api/v1/nodes/sim-1, body: {metadata: {annotations: {node.alpha.kubernetes.io/ttl: '0'}}}}
      - {request: PATCH /api/v1/nodes/sim-1, body: {spec: {podCIDR: 10.244.0.0/24, podCIDRs: [10.244.0.0/24]}}}
      - {request: POST /api/v1/namespaces/live/configmaps, body: {apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt, namespace: live, annotations: {kubernetes.io/description: Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.}}, data: {ca.crt: certificate}}}
      - {request: POST /api/v1/namespaces/live/serviceaccounts, body: {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: live}}}
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: c}, involvedObject: {apiVersion: v1, kind: PersistentVolumeClaim, name: c, namespace: live, uid: <uid>}, reason: FailedBinding, message: no persistent volumes available for this claim and no storage class is set, type: Normal, source: {component: persistentvolume-controller}, reportingComponent: persistentvolume-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: PATCH /api/v1/namespaces/live/events/c, body: {count: 2, lastTimestamp: <time>, message: no persistent volumes available for this claim and no storage class is set}}
      - {request: PUT /api/v1/persistentvolumes/pv-small/status, body: {status: {phase: Available, lastPhaseTransitionTime: <time>}}}
      - {request: PUT /api/v1/namespaces/live/persistentvolumeclaims/c/status, body: {status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 2Gi}}}}
      - {request: PUT /api/v1/namespaces/live/persistentvolumeclaims/c, body: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: c, namespace: live, uid: <uid>, creationTimestamp: <time>, finalizers: [kubernetes.io/pvc-protection], annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes'}}, spec: {accessModes: [ReadWriteOnce], storageClassName: '', resources: {requests: {storage: 1Gi}}, volumeMode: Filesystem, volumeName: pv-man}, status: {phase: Pending}}}
      - {request: PUT /api/v1/persistentvolumes/pv-man/status, body: {status: {phase: Bound, lastPhaseTransitionTime: <time>}}}
      - {request: PUT /api/v1/persistentvolumes/pv-man, body: {apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-man, uid: <uid>, creationTimestamp: <time>, finalizers: [kubernetes.io/pv-protection], annotations: {pv.kubernetes.io/bound-by-controller: 'yes'}}, spec: {capacity: {storage: 2Gi}, accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: Retain, hostPath: {path: /data, type: ''}, volumeMode: Filesystem, claimRef: {kind: PersistentVolumeClaim, apiVersion: v1, namespace: live, name: c, uid: <uid>}}, status: {phase: Available, lastPhaseTransitionTime: <time>}}}
  - name: pvc-deleted-while-pod-uses-it-then-pv-released
    requests:
      - {atMs: 13915, method: POST, path: /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {name: p, labels: {}}, spec: {containers: [{name: c, image: registry.k8s.io/pause:1}], volumes: [{name: v, persistentVolumeClaim: {claimName: c}}], nodeName: sim-1}}}
      - {atMs: 14238, method: DELETE, path: /api/v1/namespaces/live/persistentvolumeclaims/c, body: {propagationPolicy: Background}}
      - {atMs: 16329, method: DELETE, path: /api/v1/namespaces/live/pods/p, body: {propagationPolicy: Background}}
    endMs: 18840
    writes:
      - {request: PUT /api/v1/namespaces/live/persistentvolumeclaims/c, body: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: c, namespace: live, uid: <uid>, creationTimestamp: <time>, annotations: {pv.kubernetes.io/bind-completed: 'yes', pv.kubernetes.io/bound-by-controller: 'yes'}, deletionTimestamp: <time>, deletionGracePeriodSeconds: 0, finalizers: []}, spec: {accessModes: [ReadWriteOnce], storageClassName: '', resources: {requests: {storage: 1Gi}}, volumeMode: Filesystem, volumeName: pv-man}, status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 2Gi}}}}
      - {request: PUT /api/v1/persistentvolumes/pv-man/status, body: {status: {phase: Released, lastPhaseTransitionTime: <time>}}}
