/** Right answers to the ticket in other shapes than ours, and tempting wrong ones with the reason why each fails. */
import { DEFAULT_REGISTRY } from '#kit/contracts/cri.ts'
import type { Entry } from '../test-incident.ts'
import { ourManifest } from './manifest.ts'

/** This seed draws the three values below. */
export const MONDAY_SEED = 1
const [FIRST, SECOND, PASSWORD] = ['EUR', 'SEK', 'silk-385782']

const OURS = ourManifest({ firstCurrency: FIRST, password: PASSWORD })
const ENV_FROM = / {10}envFrom:[\s\S]*?(?= {10}readinessProbe)/
const PROBE = / {10}readinessProbe:[\s\S]*?(?=---)/
const BUDGET = /---\napiVersion: policy[\s\S]*/
const FROM_SECRET = '{ name: PAYMENT_PASSWORD, valueFrom: { secretKeyRef: { name: shop, key: PAYMENT_PASSWORD } } }'
const FROM_CONFIG_MAP = '{ name: CURRENCY, valueFrom: { configMapKeyRef: { name: shop, key: CURRENCY } } }'

const APPLY = 'kubectl apply -f shop.yaml'
const WAIT = 'kubectl rollout status deployment -n shop && sleep 2'
const CHANGE = [APPLY, WAIT, 'kubectl apply -f changed.yaml']
const RESTART = 'kubectl rollout restart deployment -n shop'

type Edit = readonly [from: string | RegExp, to: string]

const inContainer = (...lines: string[]) => lines.map((line) => `          ${line}\n`).join('')
const withEnv = (...variables: string[]): Edit => [ENV_FROM, inContainer(`env: [${variables.join(', ')}]`)]
const withReplicas = (count: number, line = ''): Edit => ['replicas: 3', `replicas: ${count}\n  ${line}`]
const inPod = (line: string): Edit => ['      containers:', `      ${line}\n      containers:`]
const inService = (line: string): Edit => ['type: LoadBalancer', `type: LoadBalancer\n  ${line}`]
const RPC_FOLDER = inPod(
  'affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: ' +
    '[{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: shop } } }] } }',
)
const AS_FILES: Edit[] = [
  withEnv('{ name: CURRENCY_FILE, value: /a/CURRENCY }', '{ name: PAYMENT_PASSWORD_FILE, value: /b/PAYMENT_PASSWORD }'),
  [/(?= {10}env:)/, inContainer('volumeMounts: [{ name: a, mountPath: /a }, { name: b, mountPath: /b }]')],
  inPod('volumes: [{ name: a, configMap: { name: shop } }, { name: b, secret: { secretName: shop } }]'),
]
const PRIVATE_SECRET: Edit = ['secretName: shop', 'secretName: shop, defaultMode: 256']

/** Our manifest with these edits, and the same with the second currency. */
function filesWith(...edits: Edit[]): Record<string, string> {
  const text = edits.reduce((before, [from, to]) => {
    const after = before.replace(from, to)
    if (after === before) throw new Error(`Our manifest has no ${from}.`)
    return after
  }, OURS)
  return { 'shop.yaml': text, 'changed.yaml': text.replaceAll(FIRST, SECOND).replaceAll('-eur', '-sek') }
}

const FIRST_TRY = ['kubectl apply -f first.yaml', WAIT]
const WITH_FIRST_TRY = {
  ...filesWith(),
  'first.yaml': filesWith(withEnv(FROM_CONFIG_MAP, `{ name: PAYMENT_PASSWORD, value: ${PASSWORD} }`))['shop.yaml']!,
}

const right = (...edits: Edit[]): Entry => ({ files: filesWith(...edits), commands: [...CHANGE, RESTART] })
const wrong = (problem: RegExp, ...edits: Edit[]): Entry => ({ files: filesWith(...edits), commands: [APPLY], problem })

export const mondayAttempts: Record<string, Entry> = {
  'use env, two replicas, a named port, other names, and no budget': right(
    [ENV_FROM, inContainer(`env: [${FROM_SECRET}, ${FROM_CONFIG_MAP}]`, 'ports: [{ name: web, containerPort: 8080 }]')],
    [PROBE, inContainer('readinessProbe: { httpGet: { path: /, port: web } }')],
    ['targetPort: 8080', 'targetPort: web'],
    [/(?<=Deployment\nmetadata:\n {2}name: |- name: |app: )shop/g, 'socks'],
    [BUDGET, ''],
    withReplicas(2),
  ),
  'mount the values as files': right(...AS_FILES),
  'let a user read a private file through an fsGroup': right(
    ...AS_FILES,
    PRIVATE_SECRET,
    inPod('securityContext: { runAsUser: 1000, fsGroup: 1000 }'),
  ),
  'release for more than ten minutes': right(
    ['periodSeconds: 2', 'periodSeconds: 2\n            initialDelaySeconds: 180'],
    withReplicas(4, 'strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }'),
  ),
  'give each version of the ConfigMap a name of its own': {
    files: filesWith([/(?<=(ConfigMap\nmetadata|configMapRef):\n +name: )shop/g, 'shop-eur']),
    commands: CHANGE,
  },
  'wait with a startup probe, restart with a liveness probe, and pause before a stop': right([
    PROBE,
    inContainer(
      'startupProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 2, failureThreshold: 30 }',
      'livenessProbe: { httpGet: { path: /healthz, port: 8080 } }',
      'lifecycle: { preStop: { sleep: { seconds: 5 } } }',
      'resources: { limits: { cpu: 500m, memory: 128Mi } }',
    ),
  ]),
  'probe with a command, and keep the requests on their node': right(
    [PROBE, inContainer('readinessProbe: { exec: { command: [wget, -qO-, "http://localhost:8080/healthz"] } }')],
    inService('externalTrafficPolicy: Local'),
    withReplicas(2),
  ),
  'keep the pods apart, and replace them in place': right(
    RPC_FOLDER,
    withReplicas(3, 'strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }'),
  ),
  'name the default registry': right(['image: ', `image: ${DEFAULT_REGISTRY}/`]),
  'do only the first half': wrong(/first half is done.*waited.*PodDisruptionBudget.*from EUR to SEK/),
  'change only the ConfigMap': {
    files: filesWith(),
    commands: CHANGE,
    problem: /shows prices in "EUR", although the ConfigMap shop has SEK/,
  },
  'change only a Secret that has the setting, too': {
    files: filesWith([`  CURRENCY: ${FIRST}\n`, ''], ['stringData:', `stringData:\n  CURRENCY: ${FIRST}`]),
    commands: CHANGE,
    problem: /although the Secret shop has SEK/,
  },
  'delete all pods for the new setting': {
    files: filesWith(),
    commands: [...CHANGE, 'kubectl delete pods --all -n shop'],
    problem: /requests failed while the currency changed/,
  },
  'open with the second currency': wrong(/shows prices in "SEK". The shop must open with EUR/, [FIRST, SECOND]),
  'run the image of the lessons': wrong(/Their images are: brain-and-muscle\/shop:1/, ['shop:4', 'shop:1']),
  'stay in the namespace default': wrong(/namespace default, which is not its own/, [/ {2}namespace: shop\n/g, '']),
  'write the password into the Deployment': wrong(
    /password stands in the Deployment/,
    withEnv(FROM_CONFIG_MAP, `{ name: PAYMENT_PASSWORD, value: ${PASSWORD} }`),
  ),
  'move the password into a Secret, and leave the old ReplicaSet': {
    files: WITH_FIRST_TRY,
    commands: [...FIRST_TRY, ...CHANGE, RESTART],
    problem: /password still stands in the ReplicaSet/,
  },
  'move the password into a Secret, and delete the old ReplicaSet': {
    files: WITH_FIRST_TRY,
    commands: [
      ...FIRST_TRY,
      'OLD=$(kubectl get rs -n shop -o name)',
      APPLY,
      WAIT,
      'kubectl delete -n shop $OLD',
      ...CHANGE,
      RESTART,
    ],
  },
  'keep the password in the ConfigMap': wrong(/password stands in the ConfigMap/, [
    `CURRENCY: ${FIRST}`,
    `CURRENCY: ${FIRST}\n  PAYMENT_PASSWORD: ${PASSWORD}`,
  ]),
  'write the currency into the Deployment': wrong(
    /currency EUR stands in the Deployment/,
    withEnv(FROM_SECRET, `{ name: CURRENCY, value: ${FIRST} }`),
  ),
  'encode the password with a line break': wrong(/ends with a line break/, [
    /stringData:\n.*/,
    `data: { PAYMENT_PASSWORD: ${btoa(`${PASSWORD}\n`)} }`,
  ]),
  'leave the Secret in another namespace': wrong(/secret "shop" not found/, [
    / {2}namespace: shop\n(?=stringData)/,
    '',
  ]),
  'misspell a key': wrong(/variable CURRENCY is not set/, ['CURRENCY:', 'currency:']),
  'use a node port': wrong(/no Service has a public address.*has the type NodePort/, ['LoadBalancer', 'NodePort']),
  'forget the target port': wrong(/connection refused.*leads port 80 to 80\./, ['      targetPort: 8080\n', '']),
  'name a port that has the wrong number': wrong(
    /leads port 80 to http, which is port 80 of the pods/,
    [/(?= {10}envFrom:)/, inContainer('ports: [{ name: http, containerPort: 80 }]')],
    ['targetPort: 8080', 'targetPort: http'],
  ),
  'name a port that the pods lack': wrong(/to http, which is no port of/, ['targetPort: 8080', 'targetPort: http']),
  'admit only the office': wrong(/timeout/, inService('loadBalancerSourceRanges: [10.0.0.0/8]')),
  'probe the wrong port': wrong(/Readiness probe failed.*:80\/healthz/, [' port: 8080', ' port: 80']),
  'have no probe': wrong(/In a release.*503/, [PROBE, '']),
  'probe only the port': wrong(/In a release.*503/, [
    PROBE,
    inContainer('readinessProbe: { tcpSocket: { port: 8080 } }'),
  ]),
  'probe only the port, after a long delay': wrong(/In a faulty release.*503.*ask for \/healthz/, [
    PROBE,
    inContainer('readinessProbe: { tcpSocket: { port: 8080 }, initialDelaySeconds: 60 }'),
  ]),
  'probe for liveness too early': wrong(/failed liveness probe/, [
    'periodSeconds: 2',
    'periodSeconds: 2\n          livenessProbe: { httpGet: { port: 8080 }, periodSeconds: 2 }',
  ]),
  'probe only for liveness, and too early': wrong(/failed liveness probe.*The Service shop(?!.*Customers need)/, [
    PROBE,
    inContainer('livenessProbe: { httpGet: { path: /healthz, port: 8080 }, periodSeconds: 3 }'),
  ]),
  'wait in a loop of the shell': wrong(
    /until nslookup.*simulation lacks a real shell/,
    inPod('initContainers: [{ name: wait, image: busybox, command: [sh, -c, "until nslookup db; do sleep 2; done"] }]'),
  ),
  'release for more than an hour': wrong(
    /release does not finish. The check waits for at most 60 minutes/,
    ['periodSeconds: 2', 'periodSeconds: 30\n            initialDelaySeconds: 500'],
    withReplicas(8, 'strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }'),
  ),
  'run as a user who may not read the password': wrong(
    /PAYMENT_PASSWORD_FILE names no file that this user may read.*fsGroup/,
    ...AS_FILES,
    PRIVATE_SECRET,
    inPod('securityContext: { runAsUser: 1000 }'),
  ),
  'allow too little memory': wrong(/OOMKilled/, [
    /(?= {10}envFrom:)/,
    inContainer('resources: { limits: { memory: 16Mi } }'),
  ]),
  'recreate all pods': wrong(/In a release.*refused/, withReplicas(3, 'strategy: { type: Recreate }')),
  'give a pod no time to stop': wrong(/no time to finish its requests/, inPod('terminationGracePeriodSeconds: 0')),
  'leave no room for a release': wrong(/release does not finish.*anti-affinity/, RPC_FOLDER),
  'run one pod': wrong(/In the drain.*1 of the shop's 1 pods/, withReplicas(1)),
  'pin the pods to one node': wrong(
    /drain of node-1 does not finish.*3 of the shop's 3 pods.*node affinity\/selector/,
    inPod('nodeSelector: { kubernetes.io/hostname: node-1 }'),
  ),
  'forbid each eviction': wrong(/does not finish.*Budget shop allows no eviction.*3 ready pods of 3/, [
    'maxUnavailable: 1',
    'minAvailable: 3',
  ]),
}
