/**
 * What `kubectl explain` says about the kinds and fields that a beginner writes, by type. A page has no other
 * descriptions, because those of upstream are half of what the schemas weigh.
 */

/** By the name of a kind. */
export const KIND_SENTENCES: Readonly<Record<string, string>> = {
  ConfigMap: 'Settings that pods can read. They are kept apart from the image and the Deployment.',
  Deployment: 'Keeps a number of copies of a pod running, and replaces them when their template changes.',
  Namespace: 'A group of objects, in which each name is unique for its kind.',
  Pod: 'One or more containers that run together on one node, and share an address.',
  PodDisruptionBudget: 'Limits how many pods may be evicted at a time, as when a node is drained.',
  ReplicaSet: 'Keeps a number of pods of one template running. A Deployment has one for each of its templates.',
  Secret: 'Like a ConfigMap, but for passwords and keys. The right to read it can be given separately.',
  Service: 'One lasting address for all ready pods that match a selector.',
}

/** Fields that mean the same in every kind. */
export const COMMON_SENTENCES: Readonly<Record<string, string>> = {
  apiVersion: 'The group and version of the kind: apps/v1 for a Deployment, and v1 for a Service.',
  kind: 'What sort of object this is, such as Deployment.',
  metadata: 'The name, the namespace and the labels.',
  spec: 'The desired state, which you write.',
  status: 'The state that was last observed. The cluster writes it.',
}

/** By the type, and then by its field. */
export const FIELD_SENTENCES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  ObjectMeta: {
    name: 'The name of the object. It cannot change.',
    namespace: 'The namespace of the object. Without it, kubectl uses its current one, which is "default" at first.',
    labels: 'Names with values, such as app: web. Selectors find objects by them.',
    annotations: 'Notes for people and tools. No selector looks at them.',
  },
  LabelSelector: {
    matchLabels: 'An object matches if it has all of these labels, with these values.',
    matchExpressions: 'Further conditions on labels, such as one value out of several.',
  },
  DeploymentSpec: {
    replicas: 'How many pods should run. Default: 1.',
    selector: 'Which pods belong to the Deployment. It must match the labels in the template, and cannot change.',
    template: 'What each pod is like. A change to it starts a rollout.',
    strategy: 'How a rollout replaces the old pods.',
    minReadySeconds: 'How long a new pod must have been ready before the rollout goes on. Default: 0.',
  },
  DeploymentStrategy: {
    type: 'RollingUpdate, the default, replaces a few pods at a time. Recreate ends all old pods first.',
    rollingUpdate: 'How fast a rolling update may go.',
  },
  RollingUpdateDeployment: {
    maxSurge: 'How many pods there may be beyond replicas, as a number or a percentage. Default: 25%.',
    maxUnavailable: 'How many of the replicas may be missing or not ready, as a number or a percentage. Default: 25%.',
  },
  PodTemplateSpec: {
    metadata: 'The labels and annotations that each pod gets.',
    spec: 'The containers of each pod, and where it may run.',
  },
  PodSpec: {
    containers: 'The programs of the pod. It needs at least one.',
    terminationGracePeriodSeconds: 'How long a deleted pod has to end, before it is killed. Default: 30.',
    topologySpreadConstraints: 'Rules that spread pods evenly, for example over nodes.',
  },
  Container: {
    name: 'The name of the container. It must be unique in the pod.',
    image: 'The packaged program: its name, a colon, and a tag, as in postgres:17.',
    ports: 'The ports on which the program listens. This list names them, and opens none.',
    env: 'Environment variables, each with a name and a value. A container reads them only when it starts.',
    envFrom: 'Makes an environment variable of each key of a ConfigMap or a Secret, when the container starts.',
    resources: 'How much CPU and memory the container needs, and how much it may use.',
    readinessProbe: 'Asks whether the container can serve. Until it passes, no Service sends requests to the pod.',
    livenessProbe: 'Asks whether the container still works. If it fails, the container is restarted.',
    startupProbe: 'Asks whether the container has started. The other probes wait until it has passed.',
    lifecycle: 'Actions that the kubelet runs after the container starts, or before it stops.',
  },
  ContainerPort: {
    containerPort: 'The number of the port.',
    name: 'A name by which probes and Services can refer to the port.',
  },
  EnvVar: {
    name: 'The name of the variable.',
    value: 'Its value. It must be a string, so put a number in quotes.',
    valueFrom: 'Takes the value from elsewhere, such as a key of a ConfigMap or a Secret.',
  },
  EnvVarSource: {
    configMapKeyRef: "One key of a ConfigMap in the pod's namespace.",
    secretKeyRef: "One key of a Secret in the pod's namespace.",
    fieldRef: 'A field of the pod itself, such as metadata.name.',
  },
  ConfigMapKeySelector: { name: 'The name of the ConfigMap.', key: 'The key whose value the variable gets.' },
  SecretKeySelector: { name: 'The name of the Secret.', key: 'The key whose value the variable gets.' },
  EnvFromSource: {
    configMapRef: "All keys of a ConfigMap in the pod's namespace.",
    secretRef: "All keys of a Secret in the pod's namespace.",
  },
  ConfigMapEnvSource: { name: 'The name of the ConfigMap.' },
  SecretEnvSource: { name: 'The name of the Secret.' },
  ResourceRequirements: {
    requests: 'What the scheduler reserves on a node, such as cpu: 250m (a quarter of a CPU) and memory: 128Mi.',
    limits: 'The most that the container may use. A limit also counts as the request if there is none.',
  },
  Probe: {
    httpGet: 'Sends an HTTP request. The probe passes if the status is from 200 to 399.',
    tcpSocket: 'Opens a connection. The probe passes if the port takes it.',
    exec: 'Runs a command in the container. The probe passes if its exit code is 0.',
    initialDelaySeconds: 'How long after the start of the container the probe first runs. Default: 0.',
    periodSeconds: 'How often the probe runs. Default: every 10 seconds.',
    timeoutSeconds: 'How long the probe waits for an answer. Default: 1.',
    failureThreshold: 'After so many failures in a row, the probe has failed. Default: 3.',
    successThreshold: 'After so many successes in a row, a probe that had failed passes again. Default: 1.',
  },
  HTTPGetAction: {
    path: 'The path to ask for, such as /healthz. Default: /.',
    port: 'The port of the container, as a number or a name.',
  },
  TCPSocketAction: { port: 'The port of the container, as a number or a name.' },
  Lifecycle: {
    preStop: 'Runs before the container gets SIGTERM. A short sleep lets the nodes stop sending requests first.',
  },
  LifecycleHandler: { exec: 'Runs a command in the container.', sleep: 'Only waits.' },
  ExecAction: { command: 'The program and its arguments, as a list. No shell reads them.' },
  SleepAction: { seconds: 'How long to wait.' },
  TopologySpreadConstraint: {
    topologyKey: 'The label of nodes over whose values the pods are spread: kubernetes.io/hostname for single nodes.',
    maxSkew: 'How many more pods one place may have than the emptiest one.',
    whenUnsatisfiable: 'DoNotSchedule leaves a pod Pending if it would break the rule. ScheduleAnyway only prefers it.',
    labelSelector: 'Which pods are counted.',
  },
  ServiceSpec: {
    selector: 'The labels of the pods that get the requests. A pod must have all of them.',
    ports: 'The ports of the Service, and the ports of the pods to which they lead.',
    type: 'ClusterIP, the default, is reached only inside the cluster. NodePort and LoadBalancer add a way from outside.',
    clusterIP: 'The address of the Service inside the cluster. The API server picks it.',
  },
  ServicePort: {
    port: 'The port that clients use.',
    targetPort: 'The port on which the pods listen, as a number or a name. Default: the same as port.',
    name: 'The name of the port. A Service with several ports needs it.',
    protocol: 'TCP, UDP or SCTP. Default: TCP.',
    nodePort: 'The port on every node, for the types NodePort and LoadBalancer. The API server can pick it.',
  },
  ConfigMap: { data: 'The settings, as keys with strings.' },
  Secret: {
    data: 'The keys, with their values in base64. That is an encoding, and no encryption.',
    stringData: 'The keys, with their values as plain text. The API server stores them under data.',
    type: 'What the Secret is for. Default: Opaque, which can hold any keys.',
  },
  PodDisruptionBudgetSpec: {
    selector: 'Which pods the budget protects.',
    minAvailable: 'How many of them must stay ready, as a number or a percentage.',
    maxUnavailable: 'How many of them may be missing. Give either this or minAvailable.',
  },
}
