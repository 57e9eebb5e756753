- object: &claim
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: x}
    spec: {storageClassName: slow, accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Mi}}}
  at: spec
  create:
  - {accessModes: null}
  - {accessModes: [RWO]}
  - {accessModes: [ReadWriteOncePod, ReadWriteOnce]}
  - {resources: null}
  - {resources: {requests: {storage: 0}}}
  - {storageClassName: Slow}
  - {volumeMode: File}
  - {selector: {matchLabels: {a: "a b"}}}
  - {dataSource: {kind: PersistentVolumeClaim}}
  - {dataSourceRef: {apiGroup: example.com, name: a}}
  - {dataSourceRef: {kind: Secret, name: a}}
  - {dataSourceRef: {apiGroup: Example, kind: Seed, name: a}}
  - {dataSource: {kind: PersistentVolumeClaim, name: a}, dataSourceRef: {kind: PersistentVolumeClaim, name: b}}
  update:
  - {accessModes: [ReadWriteMany]}
  - {storageClassName: fast}
  - {volumeMode: Block}
  - {resources: {requests: {storage: 3Mi}}}
  - {volumeName: a}
- object: *claim
  at: metadata
  update:
  - {annotations: {volume.beta.kubernetes.io/storage-class: fast}}
- object:
    apiVersion: v1
    kind: PersistentVolume
    metadata: {name: x}
    spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Mi}, hostPath: {path: /a}}
  at: spec
  create:
  - {accessModes: null}
  - {accessModes: [ReadWriteOncePod, ReadOnlyMany]}
  - {capacity: null}
  - {capacity: {size: 1Mi}}
  - {capacity: {storage: 0}}
  - {persistentVolumeReclaimPolicy: Keep}
  - {persistentVolumeReclaimPolicy: Recycle, hostPath: {path: /}}
  - {hostPath: null}
  - {nfs: {server: a, path: /a}}
  - {hostPath: null, local: {path: /a}}
  - {hostPath: null, local: {path: /a/../b}, nodeAffinity: {required: {nodeSelectorTerms: [{}]}}}
  - {hostPath: null, csi: {driver: a}}
  - {nodeAffinity: {}}
  update:
  - {hostPath: {path: /b}}
  - {volumeMode: Block}
