- object:
    apiVersion: v1
    kind: Pod
    metadata: {name: x, labels: {app: web}, annotations: {note: hello}}
    spec:
      restartPolicy: Always
      dnsPolicy: None
      dnsConfig: {nameservers: [10.0.0.9], searches: [example.org], options: [{name: ndots, value: "2"}]}
      hostAliases: [{ip: 10.0.0.8, hostnames: [db.example.org]}]
      hostname: web
      subdomain: group
      activeDeadlineSeconds: 100
      terminationGracePeriodSeconds: 10
      nodeSelector: {disk: ssd}
      serviceAccountName: default
      imagePullSecrets: [{name: pull}]
      priority: 0
      securityContext:
        runAsUser: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        fsGroup: 2000
        fsGroupChangePolicy: Always
        supplementalGroups: [5]
        sysctls: [{name: net.ipv4.ip_unprivileged_port_start, value: "0"}]
        seccompProfile: {type: Localhost, localhostProfile: p.json}
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: In, values: [a]}]}]}
          preferredDuringSchedulingIgnoredDuringExecution: [{weight: 5, preference: {matchExpressions: [{key: cpus, operator: Gt, values: ["4"]}]}}]
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, labelSelector: {matchLabels: {app: db}}}]
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: {topologyKey: host, labelSelector: {matchExpressions: [{key: app, operator: In, values: [web]}]}}}]
      tolerations: [{key: special, operator: Equal, value: "yes", effect: NoExecute, tolerationSeconds: 60}]
      topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, minDomains: 2, labelSelector: {matchLabels: {app: web}}}]
      volumes:
      - {name: empty, emptyDir: {sizeLimit: 1Gi}}
      - {name: config, configMap: {name: c, defaultMode: 420, items: [{key: k, path: p, mode: 384}]}}
      - {name: secret, secret: {secretName: s, items: [{key: k, path: p}]}}
      - {name: host, hostPath: {path: /data, type: Directory}}
      - {name: claim, persistentVolumeClaim: {claimName: data}}
      - {name: down, downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}}
      - name: all
        projected:
          defaultMode: 420
          sources:
          - secret: {name: s, items: [{key: k, path: a}]}
          - configMap: {name: c, items: [{key: k, path: b}]}
          - serviceAccountToken: {path: token, expirationSeconds: 3600}
          - downwardAPI: {items: [{path: cpu, resourceFieldRef: {containerName: main, resource: limits.cpu, divisor: 1m}}]}
      initContainers:
      - {name: prepare, image: "busybox:1", command: [sh], restartPolicy: Always}
      containers:
      - name: main
        image: "web:1"
        imagePullPolicy: Always
        command: [web]
        args: [--verbose]
        workingDir: /srv
        terminationMessagePath: /dev/log
        terminationMessagePolicy: File
        ports: [{name: http, containerPort: 80, hostPort: 8080, protocol: TCP, hostIP: 10.0.0.1}]
        env:
        - {name: A, value: a}
        - {name: B, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        - {name: C, valueFrom: {configMapKeyRef: {name: c, key: k}}}
        - {name: D, valueFrom: {secretKeyRef: {name: s, key: k}}}
        - {name: E, valueFrom: {resourceFieldRef: {resource: limits.memory}}}
        envFrom: [{prefix: P_, configMapRef: {name: c}}, {secretRef: {name: s}}]
        resources: {requests: {cpu: 100m, memory: 1Mi}, limits: {cpu: "1", memory: 1Gi}}
        volumeMounts: [{name: empty, mountPath: /tmp, subPath: a, mountPropagation: None}]
        livenessProbe: {httpGet: {path: /healthz, port: http, scheme: HTTP, httpHeaders: [{name: X-A, value: b}]}, initialDelaySeconds: 1, periodSeconds: 5, timeoutSeconds: 2, successThreshold: 1, failureThreshold: 3}
        readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 5}
        startupProbe: {exec: {command: ["true"]}, terminationGracePeriodSeconds: 5}
        lifecycle: {preStop: {exec: {command: [stop]}}, postStart: {httpGet: {port: 80, path: /}}}
        securityContext: {privileged: false, allowPrivilegeEscalation: false, runAsUser: 1, capabilities: {add: [NET_ADMIN], drop: [ALL]}, procMount: Default, readOnlyRootFilesystem: true}
- object:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: x, labels: {app: web}}
    spec:
      replicas: 2
      minReadySeconds: 1
      progressDeadlineSeconds: 60
      revisionHistoryLimit: 3
      strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 25%}}
      selector: {matchLabels: {app: web}, matchExpressions: [{key: app, operator: In, values: [web]}]}
      template: &template
        metadata: {labels: {app: web}, annotations: {note: hello}}
        spec: {restartPolicy: Always, containers: [{name: main, image: "web:1", ports: [{containerPort: 80}]}]}
- object:
    apiVersion: apps/v1
    kind: ReplicaSet
    metadata: {name: x}
    spec: {replicas: 2, minReadySeconds: 1, selector: {matchLabels: {app: web}}, template: *template}
- object:
    apiVersion: v1
    kind: ReplicationController
    metadata: {name: x}
    spec: {replicas: 2, minReadySeconds: 1, selector: {app: web}, template: *template}
- object:
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: x}
    spec:
      minReadySeconds: 1
      revisionHistoryLimit: 3
      updateStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
      selector: {matchLabels: {app: web}}
      template: *template
- object:
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: x}
    spec:
      replicas: 2
      serviceName: web
      podManagementPolicy: Parallel
      minReadySeconds: 1
      revisionHistoryLimit: 3
      ordinals: {start: 1}
      persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Delete}
      updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1}}
      selector: {matchLabels: {app: web}}
      template: *template
      volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
- object:
    apiVersion: apps/v1
    kind: ControllerRevision
    metadata: {name: x}
    revision: 1
    data: {a: b}
- object:
    apiVersion: v1
    kind: PodTemplate
    metadata: {name: x}
    template: *template
- object:
    apiVersion: batch/v1
    kind: Job
    metadata: {name: x}
    spec: &job
      parallelism: 2
      completions: 3
      completionMode: Indexed
      backoffLimit: 4
      activeDeadlineSeconds: 100
      ttlSecondsAfterFinished: 10
      suspend: false
      podReplacementPolicy: Failed
      podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {containerName: main, operator: In, values: [42]}}, {action: Ignore, onPodConditions: [{type: DisruptionTarget, status: "True"}]}]}
      template:
        metadata: {labels: {app: job}}
        spec: {restartPolicy: Never, containers: [{name: main, image: "job:1"}]}
- object:
    apiVersion: batch/v1
    kind: CronJob
    metadata: {name: x}
    spec:
      schedule: "*/5 * * * *"
      timeZone: Europe/Berlin
      concurrencyPolicy: Forbid
      suspend: false
      startingDeadlineSeconds: 10
      successfulJobsHistoryLimit: 1
      failedJobsHistoryLimit: 1
      jobTemplate: {metadata: {labels: {a: b}}, spec: *job}
- object:
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: x}
    spec:
      scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
      minReplicas: 1
      maxReplicas: 5
      metrics:
      - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}
      - {type: ContainerResource, containerResource: {name: memory, container: main, target: {type: AverageValue, averageValue: 10Mi}}}
      - {type: Pods, pods: {metric: {name: requests}, target: {type: AverageValue, averageValue: "10"}}}
      - {type: External, external: {metric: {name: queue}, target: {type: Value, value: "10"}}}
      - {type: Object, object: {metric: {name: hits}, describedObject: {apiVersion: v1, kind: Service, name: web}, target: {type: Value, value: "10"}}}
      behavior:
        scaleDown: {stabilizationWindowSeconds: 60, selectPolicy: Min, policies: [{type: Pods, value: 1, periodSeconds: 10}]}
        scaleUp: {policies: [{type: Percent, value: 100, periodSeconds: 15}]}
- object:
    apiVersion: autoscaling/v1
    kind: HorizontalPodAutoscaler
    metadata: {name: x}
    spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: 1, maxReplicas: 5, targetCPUUtilizationPercentage: 60}
- object:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: x}
    spec: {minAvailable: 1, selector: {matchLabels: {app: web}}, unhealthyPodEvictionPolicy: AlwaysAllow}
