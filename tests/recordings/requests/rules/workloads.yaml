- object: &deployment
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: x}
    spec: &replicated
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web, tier: a}}
        spec: {containers: [{name: c, image: "web:1"}]}
  at: spec
  create:
  - {replicas: -1}
  - {selector: null}
  - {selector: {}}
  - {selector: {matchLabels: {app: db}}}
  - {minReadySeconds: -1}
  - {minReadySeconds: 600}
  - {revisionHistoryLimit: -1}
  - {strategy: {type: Recreate, rollingUpdate: {}}}
  - {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 0}}}
  - {strategy: {rollingUpdate: {maxSurge: "1"}}}
  - {strategy: {rollingUpdate: {maxSurge: -1}}}
  - {strategy: {rollingUpdate: {maxSurge: 200%}}}
  - {strategy: {rollingUpdate: {maxUnavailable: 101%}}}
  - {template.metadata.annotations: {"a b": c}}
  - {template.metadata.annotations: {controller.kubernetes.io/pod-deletion-cost: high}}
  - {template.metadata.labels.tier: "a b"}
  update:
  - {selector: {matchLabels: {tier: a}}}
- object: *deployment
  at: spec.template.spec
  create:
  - {restartPolicy: Never}
  - {activeDeadlineSeconds: 10}
  - {ephemeralContainers: [{name: debug, image: "web:1"}]}
  - {serviceAccountName: My_Account}
  - {priorityClassName: High}
  - {runtimeClassName: gVisor}
  - {preemptionPolicy: Always}
  - {overhead: {ram: 1}}
  - {hostNetwork: true, containers: [{name: c, image: " ", ports: [{containerPort: 80}]}]}
- object: {apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: x}, spec: *replicated}
  at: spec
  create:
  - {replicas: -1}
  - {template.spec.activeDeadlineSeconds: 10}
  update:
  - {selector: {matchLabels: {tier: a}}}
- object: {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: x}, spec: *replicated}
  at: spec
  create:
  - {template.spec.restartPolicy: OnFailure}
  - {template.spec.activeDeadlineSeconds: 10}
  - {updateStrategy: {rollingUpdate: {maxUnavailable: 0}}}
  - {updateStrategy: {rollingUpdate: {maxSurge: 1}}}
  - {updateStrategy: {rollingUpdate: {maxUnavailable: 101%}}}
  - {updateStrategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: 101%}}}
  update:
  - {selector: {matchLabels: {tier: a}}}
- object: {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: x}, spec: *replicated}
  at: spec
  create:
  - {podManagementPolicy: Ordered}
  - {updateStrategy: {type: OnDelete, rollingUpdate: {partition: 1}}}
  - {updateStrategy: {rollingUpdate: {partition: -1}}}
  - {persistentVolumeClaimRetentionPolicy: {whenScaled: Keep}}
  - {ordinals: {start: -1}}
  - {template.spec.restartPolicy: Never}
  - {template.spec.activeDeadlineSeconds: 10}
  - {template.metadata.labels.tier: "a b"}
  - {template.metadata.annotations: {"a b": c}}
  update:
  - {serviceName: other}
  - {podManagementPolicy: Parallel}
  - {revisionHistoryLimit: 3}
  - {volumeClaimTemplates: [{metadata: {name: a}}]}
- object: &job
    apiVersion: batch/v1
    kind: Job
    metadata: {name: x}
    spec: &run
      template: &once
        metadata: {labels: {app: web}}
        spec: {restartPolicy: Never, containers: [{name: c, image: "web:1"}]}
  at: spec
  create:
  - {parallelism: -1}
  - {completions: -1}
  - {backoffLimit: -1}
  - {activeDeadlineSeconds: -1}
  - {ttlSecondsAfterFinished: -1}
  - {template.spec.restartPolicy: null}
  - {manualSelector: true}
  - {manualSelector: true, selector: {matchLabels: {app: db}}}
  - {manualSelector: true, selector: {matchLabels: {app: web}}}
  - {selector: {matchLabels: {app: web}}}
  - {completionMode: Ordered}
  - {completionMode: Indexed, parallelism: 2}
  - {completionMode: Indexed, completions: 2, parallelism: 100001}
  - {backoffLimitPerIndex: 1}
  - {maxFailedIndexes: 1}
  - {completionMode: Indexed, completions: 2, maxFailedIndexes: 1}
  - {completionMode: Indexed, completions: 2, backoffLimitPerIndex: 1, maxFailedIndexes: 3}
  - {completionMode: Indexed, completions: 100001, backoffLimitPerIndex: 1}
  - {completionMode: Indexed, completions: 2, backoffLimitPerIndex: 1, template.spec.restartPolicy: OnFailure}
  - {managedBy: me}
  - {podReplacementPolicy: Never}
  - {podFailurePolicy: &policy {rules: [{action: FailJob, onExitCodes: {operator: In, values: [3]}}]}, template.spec.restartPolicy: OnFailure}
  - {podFailurePolicy: *policy, podReplacementPolicy: TerminatingOrFailed}
  - {podFailurePolicy: {rules: [{action: FailJob}]}}
  - {podFailurePolicy: {rules: [{action: Stop, onExitCodes: {operator: In, values: [3]}}]}}
  - {podFailurePolicy: {rules: [{action: FailIndex, onExitCodes: {operator: In, values: [3]}}]}}
  - {podFailurePolicy: {rules: [{action: Count, onExitCodes: {operator: Is, values: [3]}}]}}
  - {podFailurePolicy: {rules: [{action: Count, onExitCodes: {operator: In}}]}}
  - {podFailurePolicy: {rules: [{action: Count, onExitCodes: {operator: In, values: [0]}}]}}
  - {podFailurePolicy: {rules: [{action: Count, onExitCodes: {operator: In, values: [3, 3]}}]}}
  - {podFailurePolicy: {rules: [{action: Count, onExitCodes: {operator: In, values: [3, 2]}}]}}
  - {podFailurePolicy: {rules: [{action: Count, onExitCodes: {containerName: d, operator: In, values: [3]}}]}}
  - {podFailurePolicy: {rules: [{action: Count, onExitCodes: {operator: In, values: [3]}, onPodConditions: [{type: a, status: "True"}]}]}}
  - {podFailurePolicy: {rules: [{action: Ignore, onPodConditions: [{type: DisruptionTarget, status: "Yes"}]}]}}
  - {podFailurePolicy: {rules: [{action: Ignore, onPodConditions: [{type: DisruptionTarget}]}]}}
  - {successPolicy: {rules: [{succeededCount: 1}]}}
  - {completionMode: Indexed, completions: 3, successPolicy: {rules: []}}
  - {completionMode: Indexed, completions: 3, successPolicy: {rules: [{}]}}
  - {completionMode: Indexed, completions: 3, successPolicy: {rules: [{succeededCount: -1}]}}
  - {completionMode: Indexed, completions: 3, successPolicy: {rules: [{succeededCount: 4}]}}
  - {completionMode: Indexed, completions: 3, successPolicy: {rules: [{succeededIndexes: "0-3"}]}}
  - {completionMode: Indexed, completions: 3, successPolicy: {rules: [{succeededIndexes: "2,1"}]}}
  - {completionMode: Indexed, completions: 3, successPolicy: {rules: [{succeededIndexes: a}]}}
  - {completionMode: Indexed, completions: 3, successPolicy: {rules: [{succeededIndexes: "0", succeededCount: 2}]}}
  - {completionMode: Indexed, completions: 3, successPolicy: {rules: [{succeededIndexes: "0,1-2", succeededCount: 2}]}}
  update:
  - {completions: 2}
  - {completionMode: Indexed}
  - {podFailurePolicy: *policy, podReplacementPolicy: Failed}
  - {template.spec.containers.0.image: "web:2"}
  - {template.spec.nodeSelector: {a: b}}
- object: *job
  create:
  - {metadata.name: a.b, spec.completionMode: Indexed, spec.completions: 2}
- object: {apiVersion: batch/v1, kind: Job, metadata: {name: x}, spec: {suspend: true, template: *once}}
  at: spec.template
  update:
  - {spec.containers.0.image: "web:2"}
  - {spec.nodeSelector: {a: b}, spec.tolerations: [{operator: Exists}], metadata.annotations: {a: b}}
- object: {apiVersion: batch/v1, kind: CronJob, metadata: {name: x}, spec: {schedule: "* * * * *", jobTemplate: {spec: *run}}}
  at: spec
  create:
  - {schedule: null}
  - {schedule: "* * * *"}
  - {schedule: "TZ=UTC * * * * *"}
  - {timeZone: Mars/Olympus}
  - {concurrencyPolicy: Never}
  - {startingDeadlineSeconds: -1}
  - {failedJobsHistoryLimit: -1}
  - {jobTemplate.spec.selector: {matchLabels: {app: web}}}
  - {jobTemplate.spec.manualSelector: true}
  - {jobTemplate.spec.backoffLimitPerIndex: 1}
  - {jobTemplate.spec.template.spec.restartPolicy: Always}
- object: {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: x}, spec: {selector: {}}}
  at: spec
  create:
  - {minAvailable: 1, maxUnavailable: 1}
  - {minAvailable: -1}
  - {minAvailable: 101%}
  - {maxUnavailable: 101%}
  - {unhealthyPodEvictionPolicy: Always}
