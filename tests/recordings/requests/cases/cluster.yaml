- object: {apiVersion: v1, kind: ConfigMap, metadata: {name: x, labels: {a: b}, annotations: {a: b}, finalizers: [example.org/a], ownerReferences: [{apiVersion: v1, kind: Pod, name: p, uid: u, controller: true, blockOwnerDeletion: false}]}, data: {k: v}, binaryData: {b: AAAA}, immutable: false}
- object: {apiVersion: v1, kind: Secret, metadata: {name: x}, type: Opaque, data: {k: AAAA}, stringData: {s: text}, immutable: false}
- object: {apiVersion: v1, kind: Secret, metadata: {name: x}, type: kubernetes.io/tls, data: {tls.crt: AAAA, tls.key: AAAA}}
- object: {apiVersion: v1, kind: Secret, metadata: {name: x}, type: kubernetes.io/dockerconfigjson, stringData: {.dockerconfigjson: '{"auths":{}}'}}
- object: {apiVersion: v1, kind: Secret, metadata: {name: x}, type: kubernetes.io/basic-auth, stringData: {username: u, password: p}}
- object: {apiVersion: v1, kind: Secret, metadata: {name: x}, type: kubernetes.io/ssh-auth, stringData: {ssh-privatekey: p}}
- object: {apiVersion: v1, kind: ServiceAccount, metadata: {name: x}, secrets: [{name: s}], imagePullSecrets: [{name: s}], automountServiceAccountToken: false}
- object: {apiVersion: v1, kind: Namespace, metadata: {name: xx, labels: {a: b}}, spec: {finalizers: [kubernetes]}}
- object:
    apiVersion: v1
    kind: Node
    metadata: {name: x}
    spec: {podCIDR: 10.1.0.0/24, podCIDRs: [10.1.0.0/24], providerID: a://b, unschedulable: true, taints: [{key: k, value: v, effect: NoSchedule}]}
    status: {capacity: {cpu: "1"}, allocatable: {cpu: "1"}, addresses: [{type: InternalIP, address: 10.0.0.1}]}
- object:
    apiVersion: v1
    kind: LimitRange
    metadata: {name: x}
    spec:
      limits:
      - {type: Container, max: {cpu: "2"}, min: {cpu: 100m}, default: {cpu: "1"}, defaultRequest: {cpu: 500m}, maxLimitRequestRatio: {cpu: "4"}}
      - {type: Pod, max: {memory: 1Gi}, min: {memory: 1Mi}}
      - {type: PersistentVolumeClaim, max: {storage: 1Gi}, min: {storage: 1Mi}}
- object:
    apiVersion: v1
    kind: ResourceQuota
    metadata: {name: x}
    spec: {hard: {pods: "3", requests.cpu: "1", count/deployments.apps: "2"}, scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [high]}]}}
- object: {apiVersion: v1, kind: ResourceQuota, metadata: {name: x}, spec: {hard: {pods: "3"}, scopes: [NotBestEffort]}}
- object:
    apiVersion: v1
    kind: PersistentVolume
    metadata: {name: x}
    spec:
      capacity: {storage: 1Gi}
      accessModes: [ReadWriteOnce]
      persistentVolumeReclaimPolicy: Retain
      storageClassName: fast
      volumeMode: Filesystem
      mountOptions: [ro]
      claimRef: {namespace: default, name: c}
      hostPath: {path: /data, type: Directory}
      nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: In, values: [a]}]}]}}
- object: {apiVersion: v1, kind: PersistentVolume, metadata: {name: x}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteMany], nfs: {server: s, path: /p}}}
- object: {apiVersion: v1, kind: PersistentVolume, metadata: {name: x}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteMany], csi: {driver: d.example.org, volumeHandle: h, fsType: ext4}}}
- object: {apiVersion: v1, kind: PersistentVolume, metadata: {name: x}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteMany], local: {path: /p}, nodeAffinity: {required: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [a]}]}]}}}}
- object:
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: x}
    spec:
      accessModes: [ReadWriteOnce]
      volumeMode: Filesystem
      storageClassName: fast
      volumeName: v
      resources: {requests: {storage: 1Gi}, limits: {storage: 2Gi}}
      selector: {matchLabels: {a: b}, matchExpressions: [{key: a, operator: Exists}]}
      dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: s}
- object:
    apiVersion: v1
    kind: Event
    metadata: {name: x}
    involvedObject: {apiVersion: v1, kind: Pod, name: p, namespace: default, uid: u}
    reason: r
    message: m
    type: Normal
    count: 1
    firstTimestamp: "2026-01-01T00:00:00Z"
    source: {component: c}
- object:
    apiVersion: events.k8s.io/v1
    kind: Event
    metadata: {name: x}
    eventTime: "2026-01-01T00:00:00.000000Z"
    action: a
    reason: r
    type: Normal
    note: n
    reportingController: example.org/c
    reportingInstance: i
    regarding: {kind: Pod, name: p, namespace: default}
    series: {count: 2, lastObservedTime: "2026-01-01T00:00:00.000000Z"}
- object: {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: x}, spec: {holderIdentity: me, leaseDurationSeconds: 10, leaseTransitions: 1, renewTime: "2026-01-01T00:00:00.000000Z", acquireTime: "2026-01-01T00:00:00.000000Z"}}
- object: {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: x}, handler: runc, overhead: {podFixed: {cpu: 100m}}, scheduling: {nodeSelector: {a: b}, tolerations: [{key: k, operator: Exists}]}}
- object: {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: x}, value: 1000, globalDefault: false, preemptionPolicy: Never, description: d}
- object: {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: x}, provisioner: example.org/p, parameters: {a: b}, reclaimPolicy: Retain, volumeBindingMode: WaitForFirstConsumer, allowVolumeExpansion: true, mountOptions: [ro], allowedTopologies: [{matchLabelExpressions: [{key: zone, values: [a]}]}]}
- object: {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: x.org}, spec: {attachRequired: true, podInfoOnMount: true, volumeLifecycleModes: [Persistent], fsGroupPolicy: File, storageCapacity: true, requiresRepublish: false, seLinuxMount: false, tokenRequests: [{audience: a, expirationSeconds: 3600}]}}
- object: {apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: x}, spec: {drivers: [{name: x.org, nodeID: n, topologyKeys: [zone], allocatable: {count: 2}}]}}
- object: {apiVersion: storage.k8s.io/v1, kind: CSIStorageCapacity, metadata: {name: x}, storageClassName: fast, capacity: 1Gi, maximumVolumeSize: 1Mi, nodeTopology: {matchLabels: {a: b}}}
- object: {apiVersion: storage.k8s.io/v1, kind: VolumeAttachment, metadata: {name: x}, spec: {attacher: x.org, nodeName: n, source: {persistentVolumeName: v}}}
- object:
    apiVersion: flowcontrol.apiserver.k8s.io/v1
    kind: FlowSchema
    metadata: {name: x}
    spec:
      matchingPrecedence: 100
      priorityLevelConfiguration: {name: global-default}
      distinguisherMethod: {type: ByUser}
      rules:
      - subjects: [{kind: User, user: {name: u}}, {kind: Group, group: {name: g}}, {kind: ServiceAccount, serviceAccount: {name: s, namespace: default}}]
        resourceRules: [{apiGroups: [""], resources: [pods], verbs: [get], namespaces: [default]}]
        nonResourceRules: [{nonResourceURLs: [/healthz], verbs: [get]}]
- object: {apiVersion: flowcontrol.apiserver.k8s.io/v1, kind: PriorityLevelConfiguration, metadata: {name: x}, spec: {type: Limited, limited: {nominalConcurrencyShares: 5, lendablePercent: 10, borrowingLimitPercent: 10, limitResponse: {type: Queue, queuing: {queues: 8, handSize: 2, queueLengthLimit: 5}}}}}
- object: {apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: x}, spec: {request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlISk1IRUNBUUF3RHpFTk1Bc0dBMVVFQXd3RWFtRnVaVEJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSApBMElBQk9JOW1JL2JXSjBpZUF5ZE14NTlwTDV2eHRkdytQQjlkT1UzUmJFM21DRzl4RWlkVWp6bU0yeVkveU45CjNvZkhmN1pwK3VUM1hlSjRpQ1VvVE5yZS9vQ2dBREFLQmdncWhrak9QUVFEQWdOSUFEQkZBaUVBdjhQOWlMR3IKMjJRUTdTVVNpTnBidUxBVGlKMGcxUGs2QVpSODZSRlNrNU1DSURhYkdWSDN1ckpValRkeGdmSElQNi8vUzN3NQo2azBaRXJnVCsvMnN6QlBiCi0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=, signerName: example.org/s, usages: [client auth], expirationSeconds: 3600}}
