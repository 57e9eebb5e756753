- object: &pod
    apiVersion: v1
    kind: Pod
    metadata: {name: x}
    spec:
      automountServiceAccountToken: false
      containers: [{name: c, image: "web:1", ports: [{containerPort: 80, hostPort: 8080}]}]
      activeDeadlineSeconds: 100
      tolerations: [{key: a, operator: Exists}]
      volumes: [{name: v}]
      affinity: {}
  at: spec
  create:
  - {containers: null}
  - {ephemeralContainers: [{name: debug, image: "web:1"}]}
  - {restartPolicy: Sometimes}
  - {dnsPolicy: Cluster}
  - {dnsPolicy: None}
  - {dnsPolicy: None, dnsConfig: {}}
  - {dnsConfig: {nameservers: [dns]}}
  - {dnsConfig: {nameservers: [192.0.2.1, 192.0.2.2, 192.0.2.3, 192.0.2.4]}}
  - {dnsConfig: {searches: ["a b"]}}
  - {dnsConfig: {searches: [example.org.]}}
  - {dnsConfig: {searches: [a, a, a, a, a, a, a, a, a, a, a, a, a, a, a, a, a, a, a, a, a, a, a, a, a, a, a, a, a, a, a, a, a]}}
  - {dnsConfig: {options: [{value: "1"}]}}
  - {hostNetwork: true}
  - {hostPID: true, shareProcessNamespace: true}
  - {hostname: a.b}
  - {subdomain: a.b}
  - {hostAliases: [{ip: db}]}
  - {hostAliases: [{hostnames: [db]}]}
  - {hostAliases: [{ip: 192.0.2.1, hostnames: [D_B]}]}
  - {nodeName: Node_1}
  - {nodeName: n, schedulingGates: [{name: a}]}
  - {nodeSelector: {"a b": c}}
  - {activeDeadlineSeconds: 0}
  - {readinessGates: [{conditionType: "a b"}]}
  - {schedulingGates: [{name: "a b"}]}
  - {schedulingGates: [{name: a}, {name: a}]}
  - {os: {}}
  - {os: {name: Linux}}
  - {os: {name: linux}, securityContext: {windowsOptions: {runAsUserName: a}}}
  - {os: {name: windows}, securityContext: {runAsUser: 1}}
  - {os: {name: windows}, hostPID: true}
  - {os: {name: windows}, containers: [{name: c, image: "web:1", securityContext: {readOnlyRootFilesystem: true}}]}
  - {securityContext: {fsGroup: -1}}
  - {securityContext: {runAsUser: -1}}
  - {securityContext: {supplementalGroups: [-1]}}
  - {securityContext: {fsGroupChangePolicy: Never}}
  - {securityContext: {sysctls: [{value: "1"}]}}
  - {securityContext: {sysctls: [{name: A, value: "1"}]}}
  - {securityContext: {sysctls: [{name: a, value: "1"}, {name: a, value: "2"}]}}
  - {securityContext: {sysctls: [{name: kernel.shm_rmid_forced, value: "1"}]}, hostIPC: true}
  - {securityContext: {sysctls: [{name: net.core.somaxconn, value: "1"}]}, hostNetwork: true, containers: [{name: c, image: "web:1"}]}
  - {tolerations: [{key: "a b"}]}
  - {tolerations: [{value: a}]}
  - {tolerations: [{key: a, value: "a b"}]}
  - {tolerations: [{key: a, operator: Exists, value: a}]}
  - {tolerations: [{key: a, operator: In}]}
  - {tolerations: [{key: a, effect: Never}]}
  - {tolerations: [{key: a, effect: NoSchedule, tolerationSeconds: 1}]}
  - {topologySpreadConstraints: [{topologyKey: z, whenUnsatisfiable: DoNotSchedule}]}
  - {topologySpreadConstraints: [{maxSkew: 1, whenUnsatisfiable: DoNotSchedule}]}
  - {topologySpreadConstraints: [{maxSkew: 1, topologyKey: z}]}
  - {topologySpreadConstraints: [&spread {maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule}, *spread]}
  - {topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule, minDomains: 0}]}
  - {topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: ScheduleAnyway, minDomains: 2}]}
  - {topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Always}]}
  - {topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule, matchLabelKeys: [a]}]}
  - {topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule, matchLabelKeys: ["a b"], labelSelector: {}}]}
  - {topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule, matchLabelKeys: [a], labelSelector: {matchLabels: {a: b}}}]}
  update:
  - {containers: [{name: c, image: "web:1"}, {name: d, image: "web:1"}]}
  - {activeDeadlineSeconds: 101}
  - {activeDeadlineSeconds: null}
  - {tolerations: [{key: b, operator: Exists}]}
  - {schedulingGates: [{name: a}]}
  - {nodeName: n}
  - {nodeSelector: {a: b}}
- object: *pod
  at: metadata
  create:
  - {annotations: {controller.kubernetes.io/pod-deletion-cost: high}}
  - {annotations: {controller.kubernetes.io/pod-deletion-cost: "-5"}}
  - {annotations: {kubernetes.io/config.mirror: a}}
  - {annotations: {container.apparmor.security.beta.kubernetes.io/other: unconfined}}
  - {annotations: {container.apparmor.security.beta.kubernetes.io/c: strict}}
  - {annotations: {seccomp.security.alpha.kubernetes.io/pod: strict}}
- object: *pod
  at: spec.affinity
  create:
  - {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {}}}
  - {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{preference: {}}]}}
  - {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchExpressions: [{key: a, operator: In}]}}]}}
  - {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchExpressions: [{key: a, operator: Exists, values: [b]}]}}]}}
  - {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchExpressions: [{key: a, operator: Gt, values: ["1", "2"]}]}}]}}
  - {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchExpressions: [{key: a, operator: Equal}]}}]}}
  - {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchFields: [{key: spec.name, operator: In, values: [a]}]}}]}}
  - {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchFields: [{key: metadata.name, operator: Exists}]}}]}}
  - {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchFields: [{key: metadata.name, operator: In, values: [a, b]}]}}]}}
  - {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchFields: [{key: metadata.name, operator: In, values: [A]}]}}]}}
  - {podAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{podAffinityTerm: {topologyKey: z}}]}}
  - {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {}}]}}
  - {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: z, namespaces: [A]}]}}
  - {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: z, labelSelector: {matchExpressions: [{key: a, operator: Gt, values: ["1"]}]}}]}}
  - {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: z, matchLabelKeys: [a]}]}}
  - {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: z, labelSelector: {}, mismatchLabelKeys: ["a b"]}]}}
  - {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: z, labelSelector: {}, matchLabelKeys: [a], mismatchLabelKeys: [a]}]}}
- object: *pod
  at: spec.volumes.0
  create:
  - {name: null}
  - {name: my_data}
  - {emptyDir: {}, configMap: {name: a}}
  - {secret: {secretName: a}, persistentVolumeClaim: {claimName: a}}
  - {emptyDir: {sizeLimit: -1}}
  - {hostPath: {}}
  - {hostPath: {path: /a/../b}}
  - {hostPath: {path: /a, type: Folder}}
  - {secret: {}}
  - {secret: {secretName: a, defaultMode: 644}}
  - {configMap: {}}
  - {configMap: {name: a, items: [{path: a}]}}
  - {configMap: {name: a, items: [{key: a}]}}
  - {configMap: {name: a, items: [{key: a, path: /a}]}}
  - {configMap: {name: a, items: [{key: a, path: ..a}]}}
  - {configMap: {name: a, items: [{key: a, path: a, mode: 644}]}}
  - {persistentVolumeClaim: {}}
  - {nfs: {path: /a}}
  - {nfs: {server: a, path: a}}
  - {csi: {}}
  - {gitRepo: {}}
  - {downwardAPI: {items: [{path: a}]}}
  - {downwardAPI: {items: [{fieldRef: {fieldPath: metadata.name}}]}}
  - {downwardAPI: {items: [{path: a, mode: 644, fieldRef: {fieldPath: metadata.name}}]}}
  - {downwardAPI: {items: [{path: a, fieldRef: {fieldPath: status.podIP}}]}}
  - {downwardAPI: {items: [{path: a, resourceFieldRef: {resource: limits.cpu}}]}}
  - {downwardAPI: {items: [{path: a, fieldRef: {fieldPath: metadata.name}, resourceFieldRef: {containerName: c, resource: limits.cpu}}]}}
  - {projected: {sources: [{secret: {}}]}}
  - {projected: {sources: [{secret: {name: a}, configMap: {name: a}}]}}
  - {projected: {sources: [{secret: {name: a, items: [{key: a, path: a}]}}, {configMap: {name: b, items: [{key: a, path: a}]}}]}}
  - {projected: {sources: [{serviceAccountToken: {}}]}}
  - {projected: {sources: [{serviceAccountToken: {path: a, expirationSeconds: 60}}]}}
  - {projected: {sources: [{serviceAccountToken: {path: a, expirationSeconds: 5000000000}}]}}
  - {ephemeral: {}}
  - {ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce]}}}}
  - {ephemeral: {volumeClaimTemplate: {metadata: {name: a}, spec: &claim {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}}}
  - {ephemeral: {volumeClaimTemplate: {metadata: {labels: {"a b": c}}, spec: *claim}}}
  - {ephemeral: {volumeClaimTemplate: {metadata: {labels: {a: b}}, spec: *claim}}}
- object: *pod
  at: spec
  create:
  - {volumes: [{name: v}, {name: v}]}
  - {volumes: [{name: v, ephemeral: {volumeClaimTemplate: {spec: *claim}}}, {name: w, persistentVolumeClaim: {claimName: x-v}}]}
