startMs: 1767225600000
options:
  nodeMonitorGracePeriodMs: 1000000000
scenarios:
  - name: rc-create-2
    requests:
      - {atMs: 0, method: POST, path: /api/v1/namespaces, body: {metadata: {name: live}}}
      - {atMs: 0, method: POST, path: /api/v1/nodes, body: {apiVersion: v1, kind: Node, metadata: {name: sim-1, labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/os: linux, kubernetes.io/hostname: sim-1}}, spec: {}}}
      - {atMs: 0, method: PATCH, path: /api/v1/nodes/sim-1/status, contentType: application/strategic-merge-patch+json, body: {status: {capacity: {cpu: '64', memory: 64Gi, pods: '500'}, allocatable: {cpu: '64', memory: 64Gi, pods: '500'}, conditions: [{type: MemoryPressure, status: 'False'}, {type: DiskPressure, status: 'False'}, {type: PIDPressure, status: 'False'}, {type: Ready, status: 'True'}]}}}
      - {atMs: 2001, method: POST, path: /api/v1/namespaces/live/replicationcontrollers, body: {apiVersion: v1, kind: ReplicationController, metadata: {name: rc}, spec: {replicas: 2, selector: {app: a}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: c, image: registry.k8s.io/pause:1}]}}}}}
    endMs: 4111
    writes:
      - {request: PATCH /api/v1/nodes/sim-1, body: {metadata: {annotations: {node.alpha.kubernetes.io/ttl: '0'}}}}
      - {request: PATCH /api/v1/nodes/sim-1, body: {spec: {podCIDR: 10.244.0.0/24, podCIDRs: [10.244.0.0/24]}}}
      - {request: POST /api/v1/namespaces/live/configmaps, body: {apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt, namespace: live, annotations: {kubernetes.io/description: Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.}}, data: {ca.crt: certificate}}}
      - {request: POST /api/v1/namespaces/live/serviceaccounts, body: {apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: live}}}
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: rc}, involvedObject: {apiVersion: v1, kind: ReplicationController, name: rc, namespace: live, uid: <uid>}, reason: SuccessfulCreate, message: 'Created pod: rc-00001', type: Normal, source: {component: replication-controller}, reportingComponent: replication-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: rc}, involvedObject: {apiVersion: v1, kind: ReplicationController, name: rc, namespace: live, uid: <uid>}, reason: SuccessfulCreate, message: 'Created pod: rc-00002', type: Normal, source: {component: replication-controller}, reportingComponent: replication-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: POST /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {generateName: rc-, namespace: live, labels: {app: a}, ownerReferences: [{apiVersion: v1, kind: ReplicationController, name: rc, uid: <uid>, controller: true, blockOwnerDeletion: true}]}, spec: {restartPolicy: Always, dnsPolicy: ClusterFirst, terminationGracePeriodSeconds: 30, schedulerName: default-scheduler, securityContext: {}, containers: [{imagePullPolicy: IfNotPresent, terminationMessagePath: /dev/termination-log, terminationMessagePolicy: File, name: c, image: registry.k8s.io/pause:1, resources: {}}]}}}
      - {request: POST /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {generateName: rc-, namespace: live, labels: {app: a}, ownerReferences: [{apiVersion: v1, kind: ReplicationController, name: rc, uid: <uid>, controller: true, blockOwnerDeletion: true}]}, spec: {restartPolicy: Always, dnsPolicy: ClusterFirst, terminationGracePeriodSeconds: 30, schedulerName: default-scheduler, securityContext: {}, containers: [{imagePullPolicy: IfNotPresent, terminationMessagePath: /dev/termination-log, terminationMessagePolicy: File, name: c, image: registry.k8s.io/pause:1, resources: {}}]}}}
      - {request: PUT /api/v1/namespaces/live/replicationcontrollers/rc/status, body: {status: {replicas: 2, fullyLabeledReplicas: 2, observedGeneration: 1}}}
      - {request: PUT /api/v1/namespaces/live/replicationcontrollers/rc/status, body: {status: {replicas: 2, fullyLabeledReplicas: 2, readyReplicas: 2, availableReplicas: 2, observedGeneration: 1}}}
  - name: rc-scale-2-to-4
    requests:
      - {atMs: 6132, method: PATCH, path: /api/v1/namespaces/live/replicationcontrollers/rc/scale, contentType: application/merge-patch+json, body: {spec: {replicas: 4}}}
    endMs: 8674
    writes:
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: rc}, involvedObject: {apiVersion: v1, kind: ReplicationController, name: rc, namespace: live, uid: <uid>}, reason: SuccessfulCreate, message: 'Created pod: rc-00003', type: Normal, source: {component: replication-controller}, reportingComponent: replication-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: rc}, involvedObject: {apiVersion: v1, kind: ReplicationController, name: rc, namespace: live, uid: <uid>}, reason: SuccessfulCreate, message: 'Created pod: rc-00004', type: Normal, source: {component: replication-controller}, reportingComponent: replication-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: POST /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {generateName: rc-, namespace: live, labels: {app: a}, ownerReferences: [{apiVersion: v1, kind: ReplicationController, name: rc, uid: <uid>, controller: true, blockOwnerDeletion: true}]}, spec: {restartPolicy: Always, dnsPolicy: ClusterFirst, terminationGracePeriodSeconds: 30, schedulerName: default-scheduler, securityContext: {}, containers: [{imagePullPolicy: IfNotPresent, terminationMessagePath: /dev/termination-log, terminationMessagePolicy: File, name: c, image: registry.k8s.io/pause:1, resources: {}}]}}}
      - {request: POST /api/v1/namespaces/live/pods, body: {apiVersion: v1, kind: Pod, metadata: {generateName: rc-, namespace: live, labels: {app: a}, ownerReferences: [{apiVersion: v1, kind: ReplicationController, name: rc, uid: <uid>, controller: true, blockOwnerDeletion: true}]}, spec: {restartPolicy: Always, dnsPolicy: ClusterFirst, terminationGracePeriodSeconds: 30, schedulerName: default-scheduler, securityContext: {}, containers: [{imagePullPolicy: IfNotPresent, terminationMessagePath: /dev/termination-log, terminationMessagePolicy: File, name: c, image: registry.k8s.io/pause:1, resources: {}}]}}}
      - {request: PUT /api/v1/namespaces/live/replicationcontrollers/rc/status, body: {status: {replicas: 4, fullyLabeledReplicas: 4, readyReplicas: 2, availableReplicas: 2, observedGeneration: 2}}}
      - {request: PUT /api/v1/namespaces/live/replicationcontrollers/rc/status, body: {status: {replicas: 4, fullyLabeledReplicas: 4, readyReplicas: 4, availableReplicas: 4, observedGeneration: 2}}}
  - name: rc-scale-4-to-1
    requests:
      - {atMs: 10675, method: PATCH, path: /api/v1/namespaces/live/replicationcontrollers/rc/scale, contentType: application/merge-patch+json, body: {spec: {replicas: 1}}}
    endMs: 12812
    writes:
      - {request: DELETE /api/v1/namespaces/live/pods/rc-00001, body: {kind: DeleteOptions, apiVersion: v1}}
      - {request: DELETE /api/v1/namespaces/live/pods/rc-00003, body: {kind: DeleteOptions, apiVersion: v1}}
      - {request: DELETE /api/v1/namespaces/live/pods/rc-00004, body: {kind: DeleteOptions, apiVersion: v1}}
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: rc}, involvedObject: {apiVersion: v1, kind: ReplicationController, name: rc, namespace: live, uid: <uid>}, reason: SuccessfulDelete, message: 'Deleted pod: rc-00001', type: Normal, source: {component: replication-controller}, reportingComponent: replication-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: rc}, involvedObject: {apiVersion: v1, kind: ReplicationController, name: rc, namespace: live, uid: <uid>}, reason: SuccessfulDelete, message: 'Deleted pod: rc-00003', type: Normal, source: {component: replication-controller}, reportingComponent: replication-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: POST /api/v1/namespaces/live/events, body: {apiVersion: v1, kind: Event, metadata: {namespace: live, name: rc}, involvedObject: {apiVersion: v1, kind: ReplicationController, name: rc, namespace: live, uid: <uid>}, reason: SuccessfulDelete, message: 'Deleted pod: rc-00004', type: Normal, source: {component: replication-controller}, reportingComponent: replication-controller, reportingInstance: '', firstTimestamp: <time>, lastTimestamp: <time>, count: 1}}
      - {request: PUT /api/v1/namespaces/live/replicationcontrollers/rc/status, body: {status: {replicas: 1, fullyLabeledReplicas: 1, readyReplicas: 1, availableReplicas: 1, observedGeneration: 3}}}
  - name: rc-delete-background
    requests:
      - {atMs: 14817, method: DELETE, path: /api/v1/namespaces/live/replicationcontrollers/rc, body: {propagationPolicy: Background}}
    endMs: 16891
    writes:
      - {request: DELETE /api/v1/namespaces/live/pods/rc-00002, body: {kind: DeleteOptions, apiVersion: v1, propagationPolicy: Background, preconditions: {uid: <uid>}}}
