startMs: 1767225600000
options:
  nodeMonitorGracePeriodMs: 1000000000
scenarios:
  - name: rs-create-3
    requests:
      - {atMs: 0, method: POST, path: /api/v1/namespaces, body: {metadata: {name: live}}}
      - {atMs: 0, method: POST, path: /api/v1/nodes, body: {apiVersion: v1, kind: Node, metadata: {name: sim-1, labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/os: linux, kubernetes.io/hostname: sim-1}}, spec: {}}}
      - {atMs: 0, method: PATCH, path: /api/v1/nodes/sim-1/status, contentType: application/strategic-merge-patch+json, body: {status: {capacity: {cpu: '64', memory: 64Gi, pods: '500'}, allocatable: {cpu: '64', memory: 64Gi, pods: '500'}, conditions: [{type: MemoryPressure, status: 'False'}, {type: DiskPressure, status: 'False'}, {type: PIDPressure, status: 'False'}, {type: Ready, status: 'True'}]}}}
      - {atMs: 2018, method: POST, path: /apis/apps/v1/namespaces/live/replicasets, body: {apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: rs}, spec: {replicas: 3, selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: c, image: registry.k8s.io/pause:1}]}}}}}
    endMs: 4340
    writes:
      - {request: PATCH /api/v1/nodes/sim-1, body: {metadata: {annotations: {node.alpha.kubernetes.io/ttl: '0'}}}}
      - {request: PATCH /api/v1/nodes/sim-1, body: {spec: {podCIDR: 10.244.0.0/24, podCIDRs: [10.244.0.0/24]}}}
      - {request: POST /api/v1/namespaces/default/configmaps, body: {apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt, namespace: default, annotations: {kubernetes.io/description: Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.}}, data: {ca.crt: certificate}}}
      - {request: POST /api/v1/namespaces/default/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: default, name: sim-1}, involvedObject: {apiVersion: v1, kind: Node, name: sim-1, uid: <uid>}, reason: RegisteredNode, message: 'Node sim-1 event: Registered Node sim-1 in Controller', type: Normal, source: {component: node-controller}, reportingComponent: node-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: POST /api/v1/namespaces/default/serviceaccounts, body: {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: default}}}
      - {request: POST /api/v1/namespaces/live/configmaps, body: {apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt, namespace: live, annotations: {kubernetes.io/description: Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.}}, data: {ca.crt: certificate}}}
      - {request: POST /api/v1/namespaces/live/serviceaccounts, body: {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: live}}}
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: rs}, involvedObject: {apiVersion: apps/v1, kind: ReplicaSet, name: rs, namespace: live, uid: <uid>}, reason: SuccessfulCreate, message: 'Created pod: rs-00001', type: Normal, source: {component: replicaset-controller}, reportingComponent: replicaset-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: rs}, involvedObject: {apiVersion: apps/v1, kind: ReplicaSet, name: rs, namespace: live, uid: <uid>}, reason: SuccessfulCreate, message: 'Created pod: rs-00002', type: Normal, source: {component: replicaset-controller}, reportingComponent: replicaset-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: rs}, involvedObject: {apiVersion: apps/v1, kind: ReplicaSet, name: rs, namespace: live, uid: <uid>}, reason: SuccessfulCreate, message: 'Created pod: rs-00003', type: Normal, source: {component: replicaset-controller}, reportingComponent: replicaset-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: POST /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {generateName: rs-, namespace: live, labels: {app: a}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rs, uid: <uid>, controller: true, blockOwnerDeletion: true}]}, spec: {restartPolicy: Always, dnsPolicy: ClusterFirst, terminationGracePeriodSeconds: 30, schedulerName: default-scheduler, securityContext: {}, containers: [{imagePullPolicy: IfNotPresent, terminationMessagePath: /dev/termination-log, terminationMessagePolicy: File, name: c, image: registry.k8s.io/pause:1, resources: {}}]}}}
      - {request: POST /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {generateName: rs-, namespace: live, labels: {app: a}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rs, uid: <uid>, controller: true, blockOwnerDeletion: true}]}, spec: {restartPolicy: Always, dnsPolicy: ClusterFirst, terminationGracePeriodSeconds: 30, schedulerName: default-scheduler, securityContext: {}, containers: [{imagePullPolicy: IfNotPresent, terminationMessagePath: /dev/termination-log, terminationMessagePolicy: File, name: c, image: registry.k8s.io/pause:1, resources: {}}]}}}
      - {request: POST /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {generateName: rs-, namespace: live, labels: {app: a}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rs, uid: <uid>, controller: true, blockOwnerDeletion: true}]}, spec: {restartPolicy: Always, dnsPolicy: ClusterFirst, terminationGracePeriodSeconds: 30, schedulerName: default-scheduler, securityContext: {}, containers: [{imagePullPolicy: IfNotPresent, terminationMessagePath: /dev/termination-log, terminationMessagePolicy: File, name: c, image: registry.k8s.io/pause:1, resources: {}}]}}}
      - {request: PUT /apis/apps/v1/namespaces/live/replicasets/rs/status, body: {status: {replicas: 3, fullyLabeledReplicas: 3, terminatingReplicas: 0, observedGeneration: 1}}}
      - {request: PUT /apis/apps/v1/namespaces/live/replicasets/rs/status, body: {status: {replicas: 3, fullyLabeledReplicas: 3, readyReplicas: 3, availableReplicas: 3, terminatingReplicas: 0, observedGeneration: 1}}}
  - name: rs-scale-up-3-to-5
    requests:
      - {atMs: 6344, method: PATCH, path: /apis/apps/v1/namespaces/live/replicasets/rs/scale, contentType: application/merge-patch+json, body: {spec: {replicas: 5}}}
    endMs: 8622
    writes:
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: rs}, involvedObject: {apiVersion: apps/v1, kind: ReplicaSet, name: rs, namespace: live, uid: <uid>}, reason: SuccessfulCreate, message: 'Created pod: rs-00004', type: Normal, source: {component: replicaset-controller}, reportingComponent: replicaset-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: rs}, involvedObject: {apiVersion: apps/v1, kind: ReplicaSet, name: rs, namespace: live, uid: <uid>}, reason: SuccessfulCreate, message: 'Created pod: rs-00005', type: Normal, source: {component: replicaset-controller}, reportingComponent: replicaset-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: POST /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {generateName: rs-, namespace: live, labels: {app: a}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rs, uid: <uid>, controller: true, blockOwnerDeletion: true}]}, spec: {restartPolicy: Always, dnsPolicy: ClusterFirst, terminationGracePeriodSeconds: 30, schedulerName: default-scheduler, securityContext: {}, containers: [{imagePullPolicy: IfNotPresent, terminationMessagePath: /dev/termination-log, terminationMessagePolicy: File, name: c, image: registry.k8s.io/pause:1, resources: {}}]}}}
      - {request: POST /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {generateName: rs-, namespace: live, labels: {app: a}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rs, uid: <uid>, controller: true, blockOwnerDeletion: true}]}, spec: {restartPolicy: Always, dnsPolicy: ClusterFirst, terminationGracePeriodSeconds: 30, schedulerName: default-scheduler, securityContext: {}, containers: [{imagePullPolicy: IfNotPresent, terminationMessagePath: /dev/termination-log, terminationMessagePolicy: File, name: c, image: registry.k8s.io/pause:1, resources: {}}]}}}
      - {request: PUT /apis/apps/v1/namespaces/live/replicasets/rs/status, body: {status: {replicas: 5, fullyLabeledReplicas: 5, readyReplicas: 3, availableReplicas: 3, terminatingReplicas: 0, observedGeneration: 2}}}
      - {request: PUT /apis/apps/v1/namespaces/live/replicasets/rs/status, body: {status: {replicas: 5, fullyLabeledReplicas: 5, readyReplicas: 5, availableReplicas: 5, terminatingReplicas: 0, observedGeneration: 2}}}
  - name: rs-scale-down-5-to-3-all-ready
    requests:
      - {atMs: 10623, method: PATCH, path: /apis/apps/v1/namespaces/live/replicasets/rs/scale, contentType: application/merge-patch+json, body: {spec: {replicas: 3}}}
    endMs: 12973
    writes:
      - {request: DELETE /api/v1/namespaces/live/pods/rs-00004, body: {kind: DeleteOptions, apiVersion: v1}}
      - {request: DELETE /api/v1/namespaces/live/pods/rs-00005, body: {kind: DeleteOptions, apiVersion: v1}}
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: rs}, involvedObject: {apiVersion: apps/v1, kind: ReplicaSet, name: rs, namespace: live, uid: <uid>}, reason: SuccessfulDelete, message: 'Deleted pod: rs-00004', type: Normal, source: {component: replicaset-controller}, reportingComponent: replicaset-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: rs}, involvedObject: {apiVersion: apps/v1, kind: ReplicaSet, name: rs, namespace: live, uid: <uid>}, reason: SuccessfulDelete, message: 'Deleted pod: rs-00005', type: Normal, source: {component: replicaset-controller}, reportingComponent: replicaset-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: PUT /apis/apps/v1/namespaces/live/replicasets/rs/status, body: {status: {replicas: 3, fullyLabeledReplicas: 3, readyReplicas: 3, availableReplicas: 3, terminatingReplicas: 2, observedGeneration: 3}}}
      - {request: PUT /apis/apps/v1/namespaces/live/replicasets/rs/status, body: {status: {replicas: 3, fullyLabeledReplicas: 3, readyReplicas: 3, availableReplicas: 3, terminatingReplicas: 0, observedGeneration: 3}}}
  - name: rs-pod-deleted-by-user
    requests:
      - {atMs: 14975, method: DELETE, path: /api/v1/namespaces/live/pods/rs-00001, body: {propagationPolicy: Background}}
    endMs: 17208
    writes:
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: rs}, involvedObject: {apiVersion: apps/v1, kind: ReplicaSet, name: rs, namespace: live, uid: <uid>}, reason: SuccessfulCreate, message: 'Created pod: rs-00006', type: Normal, source: {component: replicaset-controller}, reportingComponent: replicaset-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: POST /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {generateName: rs-, namespace: live, labels: {app: a}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rs, uid: <uid>, controller: true, blockOwnerDeletion: true}]}, spec: {restartPolicy: Always, dnsPolicy: ClusterFirst, terminationGracePeriodSeconds: 30, schedulerName: default-scheduler, securityContext: {}, containers: [{imagePullPolicy: IfNotPresent, terminationMessagePath: /dev/termination-log, terminationMessagePolicy: File, name: c, image: registry.k8s.io/pause:1, resources: {}}]}}}
      - {request: PUT /apis/apps/v1/namespaces/live/replicasets/rs/status, body: {status: {replicas: 3, fullyLabeledReplicas: 3, readyReplicas: 2, availableReplicas: 2, terminatingReplicas: 1, observedGeneration: 3}}}
      - {request: PUT /apis/apps/v1/namespaces/live/replicasets/rs/status, body: {status: {replicas: 3, fullyLabeledReplicas: 3, readyReplicas: 2, availableReplicas: 2, terminatingReplicas: 0, observedGeneration: 3}}}
      - {request: PUT /apis/apps/v1/namespaces/live/replicasets/rs/status, body: {status: {replicas: 3, fullyLabeledReplicas: 3, readyReplicas: 3, availableReplicas: 3, terminatingReplicas: 0, observedGeneration: 3}}}
  - name: rs-label-changed-pod-released
    requests:
      - {atMs: 19209, method: PATCH, path: /api/v1/namespaces/live/pods/rs-00002, contentType: application/merge-patch+json, body: {metadata: {labels: {app: other}}}}
    endMs: 21380
    writes:
      - {request: PATCH /api/v1/namespaces/live/pods/rs-00002, body: {metadata: {uid: <uid>, ownerReferences: [{$patch: delete, uid: <uid>}]}}}
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: rs}, involvedObject: {apiVersion: apps/v1, kind: ReplicaSet, name: rs, namespace: live, uid: <uid>}, reason: SuccessfulCreate, message: 'Created pod: rs-00007', type: Normal, source: {component: replicaset-controller}, reportingComponent: replicaset-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: POST /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {generateName: rs-, namespace: live, labels: {app: a}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rs, uid: <uid>, controller: true, blockOwnerDeletion: true}]}, spec: {restartPolicy: Always, dnsPolicy: ClusterFirst, terminationGracePeriodSeconds: 30, schedulerName: default-scheduler, securityContext: {}, containers: [{imagePullPolicy: IfNotPresent, terminationMessagePath: /dev/termination-log, terminationMessagePolicy: File, name: c, image: registry.k8s.io/pause:1, resources: {}}]}}}
      - {request: PUT /apis/apps/v1/namespaces/live/replicasets/rs/status, body: {status: {replicas: 3, fullyLabeledReplicas: 3, readyReplicas: 2, availableReplicas: 2, terminatingReplicas: 0, observedGeneration: 3}}}
      - {request: PUT /apis/apps/v1/namespaces/live/replicasets/rs/status, body: {status: {replicas: 3, fullyLabeledReplicas: 3, readyReplicas: 3, availableReplicas: 3, terminatingReplicas: 0, observedGeneration: 3}}}
  - name: rs-label-changed-back-readopted-and-excess-removed
    requests:
      - {atMs: 23381, method: PATCH, path: /api/v1/namespaces/live/pods/rs-00002, contentType: application/merge-patch+json, body: {metadata: {labels: {app: a}}}}
    endMs: 25555
    writes:
      - {request: DELETE /api/v1/namespaces/live/pods/rs-00007, body: {kind: DeleteOptions, apiVersion: v1}}
      - {request: PATCH /api/v1/namespaces/live/pods/rs-00002, body: {metadata: {uid: <uid>, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rs, uid: <uid>, controller: true, blockOwnerDeletion: true}]}}}
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: rs}, involvedObject: {apiVersion: apps/v1, kind: ReplicaSet, name: rs, namespace: live, uid: <uid>}, reason: SuccessfulDelete, message: 'Deleted pod: rs-00007', type: Normal, source: {component: replicaset-controller}, reportingComponent: replicaset-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: PUT /apis/apps/v1/namespaces/live/replicasets/rs/status, body: {status: {replicas: 3, fullyLabeledReplicas: 3, readyReplicas: 3, availableReplicas: 3, terminatingReplicas: 1, observedGeneration: 3}}}
      - {request: PUT /apis/apps/v1/namespaces/live/replicasets/rs/status, body: {status: {replicas: 3, fullyLabeledReplicas: 3, readyReplicas: 3, availableReplicas: 3, terminatingReplicas: 0, observedGeneration: 3}}}
  - name: rs-orphan-pod-created-when-complete
    requests:
      - {atMs: 27556, method: POST, path: /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {name: stray, labels: {app: a}}, spec: {containers: [{name: c, image: registry.k8s.io/pause:1}]}}}
    endMs: 29630
    writes:
      - {request: DELETE /api/v1/namespaces/live/pods/stray, body: {kind: DeleteOptions, apiVersion: v1}}
      - {request: PATCH /api/v1/namespaces/live/pods/stray, body: {metadata: {uid: <uid>, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: rs, uid: <uid>, controller: true, blockOwnerDeletion: true}]}}}
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: rs}, involvedObject: {apiVersion: apps/v1, kind: ReplicaSet, name: rs, namespace: live, uid: <uid>}, reason: SuccessfulDelete, message: 'Deleted pod: stray', type: Normal, source: {component: replicaset-controller}, reportingComponent: replicaset-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: PUT /apis/apps/v1/namespaces/live/replicasets/rs/status, body: {status: {replicas: 3, fullyLabeledReplicas: 3, readyReplicas: 3, availableReplicas: 3, terminatingReplicas: 0, observedGeneration: 3}}}
  - name: rs-spec-template-changed
    requests:
      - {atMs: 31633, method: PATCH, path: /apis/apps/v1/namespaces/live/replicasets/rs, contentType: application/strategic-merge-patch+json, body: {spec: {template: {spec: {containers: [{name: c, image: registry.k8s.io/pause:2}]}}}}}
    endMs: 33777
    writes:
      - {request: PUT /apis/apps/v1/namespaces/live/replicasets/rs/status, body: {status: {replicas: 3, fullyLabeledReplicas: 3, readyReplicas: 3, availableReplicas: 3, terminatingReplicas: 0, observedGeneration: 4}}}
  - name: rs-scale-to-0
    requests:
      - {atMs: 35779, method: PATCH, path: /apis/apps/v1/namespaces/live/replicasets/rs/scale, contentType: application/merge-patch+json, body: {spec: {replicas: 0}}}
    endMs: 37950
    writes:
      - {request: DELETE /api/v1/namespaces/live/pods/rs-00002, body: {kind: DeleteOptions, apiVersion: v1}}
      - {request: DELETE /api/v1/namespaces/live/pods/rs-00003, body: {kind: DeleteOptions, apiVersion: v1}}
      - {request: DELETE /api/v1/namespaces/live/pods/rs-00006, body: {kind: DeleteOptions, apiVersion: v1}}
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: rs}, involvedObject: {apiVersion: apps/v1, kind: ReplicaSet, name: rs, namespace: live, uid: <uid>}, reason: SuccessfulDelete, message: 'Deleted pod: rs-00002', type: Normal, source: {component: replicaset-controller}, reportingComponent: replicaset-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: rs}, involvedObject: {apiVersion: apps/v1, kind: ReplicaSet, name: rs, namespace: live, uid: <uid>}, reason: SuccessfulDelete, message: 'Deleted pod: rs-00003', type: Normal, source: {component: replicaset-controller}, reportingComponent: replicaset-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: rs}, involvedObject: {apiVersion: apps/v1, kind: ReplicaSet, name: rs, namespace: live, uid: <uid>}, reason: SuccessfulDelete, message: 'Deleted pod: rs-00006', type: Normal, source: {component: replicaset-controller}, reportingComponent: replicaset-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: PUT /apis/apps/v1/namespaces/live/replicasets/rs/status, body: {status: {replicas: 0, terminatingReplicas: 3, observedGeneration: 5}}}
      - {request: PUT /apis/apps/v1/namespaces/live/replicasets/rs/status, body: {status: {replicas: 0, terminatingReplicas: 0, observedGeneration: 5}}}
