# Each group has a valid object, and changes of it. `error` and `warning` are a part of the only error or
# warning, and `stored` is a part of the answer. kube-apiserver 1.37 gave the same answers.
- object:
    apiVersion: v1
    kind: Pod
    metadata: {name: x, labels: {app: web}}
    spec:
      automountServiceAccountToken: false
      volumes: [{name: v, emptyDir: {}}]
      containers: [{name: c, image: "web:1"}]
  cases:
  - change: {spec.containers.0.restartPolicy: Never}
  - change: {spec.containers.0.restartPolicy: Sometimes}
    error: 'spec.containers[0].restartPolicy: Unsupported value: "Sometimes"'
  - change: {spec.containers.0.restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [42]}}]}
    error: 'spec.containers[0].restartPolicy: Required value: must specify restartPolicy'
  - change: {spec.containers.0.restartPolicy: Never, spec.containers.0.restartPolicyRules: [{action: Restart}]}
    error: 'spec.containers[0].restartPolicyRules[0].exitCodes: Required value'
  - change: {spec.containers.0.env: [{name: A, valueFrom: {fileKeyRef: {volumeName: v, path: env, key: A}}}]}
  - change: {spec.containers.0.env: [{name: A, valueFrom: {fileKeyRef: {volumeName: w, path: env, key: A}}}]}
    error: 'spec.containers[0].env[0].valueFrom.fileKeyRef.volumeName: Not found: "w"'
  - change: {spec.containers.0.env: [{name: A, valueFrom: {fileKeyRef: {volumeName: v, path: ../env, key: A}}}]}
    error: 'spec.containers[0].env[0].valueFrom.fileKeyRef.path: Invalid value: "../env"'
  - change: {spec.containers.0.lifecycle: {preStop: {sleep: {seconds: 0}}}}
  - change: {spec.hostnameOverride: web.example.com}
  - change: {spec.hostnameOverride: web, spec.hostNetwork: true}
    error: 'spec.hostnameOverride: Forbidden: may not be specified when hostNetwork is true'
  - change: {spec.dnsConfig: {searches: [., _tcp.example.com]}}
  - change: {spec.hostUsers: false, spec.hostPID: true}
    error: 'spec.HostPID: Forbidden: when `hostUsers` is false'
  - change: {spec.containers.0.securityContext: {procMount: Unmasked}}
    error: 'spec.containers[0].securityContext.procMount: Invalid value: "Unmasked"'
  - change: {spec.hostAliases: [{ip: 010.0.0.1, hostnames: [a]}]}
    error: 'spec.hostAliases[0].ip: Invalid value: "010.0.0.1": must not have leading 0s'
  - change: {spec.hostAliases: [{ip: "::ffff:10.0.0.1", hostnames: [a]}]}
    error: 'spec.hostAliases[0].ip: Invalid value: "::ffff:10.0.0.1": must not be an IPv4-mapped IPv6 address'
  - change: {spec.resources: {limits: {cpu: 2, memory: 1Gi}}}
    stored: {spec: {resources: {requests: {cpu: "2", memory: 1Gi}}}, status: {qosClass: Guaranteed}}
  - change: {spec.resources: {limits: {cpu: 2}}, spec.containers.0.resources: {requests: {cpu: 1}}}
    stored: {spec: {resources: {requests: {cpu: "1"}}}, status: {qosClass: Burstable}}
  - change: {spec.resources: {requests: {cpu: 2}}, spec.containers.0.resources: {limits: {cpu: 1}}}
    stored: {spec: {resources: {limits: {cpu: "2"}}}}
  - change: {spec.resources: {requests: {cpu: 1}}, spec.containers.0.resources: {requests: {cpu: 2}}}
    error: 'spec.resources.requests[cpu]: Invalid value: "1": must be greater than or equal to aggregate container'
  - change: {spec.resources: {limits: {cpu: 1}}, spec.containers.0.resources: {requests: {cpu: 1}, limits: {cpu: 2}}}
    error: 'spec.resources.containers[0][cpu].limits: Invalid value: "2": must be less than or equal to pod limits of 1'
  - change: {spec.resources: {limits: {ephemeral-storage: 1Gi}}}
    error: 'spec.resources.limits[ephemeral-storage]: Unsupported value'
  - change: {spec.volumes.0: {name: v, image: {reference: data}}}
    stored: {spec: {volumes: [{image: {pullPolicy: Always}}]}}
  - change: {spec.volumes.0: {name: v, image: {}}}
    error: 'spec.volumes[0].image.reference: Required value'
  - change: {spec.volumes.0: {name: v, projected: {sources: [{clusterTrustBundle: {path: a}}]}}}
    error: 'spec.volumes[0].projected.sources[0].clusterTrustBundle: Required value: either name or signerName'
  - change:
      spec.volumes.0: {name: v, projected: {sources: [{podCertificate: {signerName: a.org/b, keyType: ED25519}}]}}
    error: 'spec.volumes[0].projected.sources[0].podCertificate: Required value: specify at least one of'
  - change:
      spec.volumes.0:
        name: v
        projected:
          sources:
          - clusterTrustBundle: {name: roots, path: a}
          - podCertificate: {signerName: a.org/b, keyType: ED25519, keyPath: a}
    error: 'spec.volumes[0].projected: Invalid value: "a": conflicting duplicate paths'
  - change:
      spec.topologySpreadConstraints:
      - {maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {}, matchLabelKeys: [app]}
    stored:
      spec: {topologySpreadConstraints: [{labelSelector: {matchExpressions: [{key: app, operator: In, values: [web]}]}}]}
  - change:
      spec.affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [a b]}]}]
    error: spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].values[0]
  - change:
      spec.containers:
      - {name: a, image: "web:1", ports: [{name: http, containerPort: 80}]}
      - {name: b, image: "web:1", ports: [{name: http, containerPort: 81}]}
    warning: 'spec.containers[1].ports[0]: duplicate port name "http" with spec.containers[0].ports[0]'

- object:
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: x}
    spec:
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec: {containers: [{name: c, image: "db:1", volumeMounts: [{name: data, mountPath: /data}]}]}
      volumeClaimTemplates:
      - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  cases:
  - change: {}
    stored: {spec: {updateStrategy: {rollingUpdate: {maxUnavailable: 1}}}}
  - change: {spec.volumeClaimTemplates: []}
    error: 'spec.template.spec.containers[0].volumeMounts[0].name: Not found: "data"'
  - change: {spec.serviceName: My_Service}
    error: 'spec.serviceName: Invalid value: "My_Service"'
  - change: {spec.updateStrategy: {rollingUpdate: {maxUnavailable: 0}}}
    error: 'spec.updateStrategy.rollingUpdate.maxUnavailable: Invalid value: 0: cannot be 0'
  - change: {spec.updateStrategy: {type: Recreate}}
    error: 'spec.updateStrategy: Invalid value: {"Type":"Recreate","RollingUpdate":null}: must be'

- object:
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: x}
    spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 3}
  cases:
  - change: {spec.behavior: {scaleUp: {tolerance: 0.05}}}
    stored: {metadata: {generation: 1}, spec: {behavior: {scaleUp: {tolerance: 50m}}}}
  - change: {spec.behavior: {scaleUp: {tolerance: -1}}}
    error: 'spec.behavior.scaleUp.tolerance: Invalid value: "-1"'
  - change: {spec.minReplicas: 0}
    error: 'spec.metrics: Forbidden: must specify at least one Object or External metric'
  - change:
      spec.minReplicas: 0
      spec.metrics: [{type: External, external: {metric: {name: queue}, target: {type: Value, value: 1}}}]
  - change: {spec.scaleTargetRef.apiVersion: v1}
    error: 'spec.scaleTargetRef.apiVersion: Invalid value: "v1": apiVersion must specify API group'

- object: {apiVersion: v1, kind: Service, metadata: {name: x}, spec: {ports: [{port: 80}]}}
  cases:
  - change: {metadata.name: 1web}
  - change: {spec.trafficDistribution: PreferClose}
    warning: 'spec.trafficDistribution: "PreferClose" is deprecated'
  - change: {spec.clusterIP: None, spec.sessionAffinity: ClientIP}
    warning: spec.SessionAffinity is ignored for headless services

- object: {apiVersion: v1, kind: Endpoints, metadata: {name: x}}
  cases:
  - change: {}
    warning: v1 Endpoints is deprecated in v1.33+

- object: {apiVersion: v1, kind: Secret, metadata: {name: x}, type: kubernetes.io/tls}
  cases:
  - change: {stringData: {tls.crt: text, tls.key: text}}
    warning: 'tls: failed to find any PEM data in certificate input'

- object: {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: x}, spec: {}}
  cases:
  - change: {spec.ingress: [{from: [{ipBlock: {cidr: 192.168.1.5/24}}]}]}
    error: 'spec.ingress[0].from[0].ipBlock.cidr: Invalid value: "192.168.1.5/24": must not have bits set beyond'

- object:
    apiVersion: flowcontrol.apiserver.k8s.io/v1
    kind: PriorityLevelConfiguration
    metadata: {name: x}
    spec: {type: Limited, limited: {limitResponse: {type: Queue, queuing: {}}}}
  cases:
  - change: {}
  - change: {spec.limited.limitResponse.type: Reject}
    error: 'spec.limited.limitResponse.queuing: Forbidden'
  - change: {spec.limited.limitResponse.queuing.queues: 4}
    error: 'spec.limited.limitResponse.queuing.handSize: Invalid value: 8: should not be greater than queues (4)'

- object:
    apiVersion: flowcontrol.apiserver.k8s.io/v1
    kind: FlowSchema
    metadata: {name: x}
    spec:
      priorityLevelConfiguration: {name: low}
      rules: [{subjects: [{kind: User, user: {name: a}}], nonResourceRules: [{verbs: [get], nonResourceURLs: ["*"]}]}]
  cases:
  - change: {}
  - change: {spec.rules.0.subjects.0.kind: Group, spec.rules.0.subjects.0.user: null}
    error: 'spec.rules[0].subjects[0].group: Required value'

- object: {apiVersion: v1, kind: ResourceQuota, metadata: {name: x}, spec: {hard: {requests.storage: 1Gi}}}
  cases:
  - change: {spec.scopeSelector: {matchExpressions: [{scopeName: VolumeAttributesClass, operator: In, values: [gold]}]}}

- object:
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: paints.example.org}
    spec:
      group: example.org
      scope: Cluster
      names: {plural: paints, kind: Paint}
      versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
  cases:
  - change: {spec.versions.0.schema.openAPIV3Schema.properties: {mixed: {type: string, format: date-time}}}
  - change: {spec.versions.0.schema.openAPIV3Schema.properties: {shade: {type: string, format: color}}}
    warning: unrecognized format "color"
