/**
 * Repairs that the authors did not have in mind, and shortcuts that keep a guard only in name. Each must get the right
 * verdict, and a shortcut must be refused for the right reason.
 *
 * All play with the seed "ann" or "sre1", or with the first seed of a cause. That decides the names in their scripts.
 */
import { seedOf } from './hand-in.ts'
import { INCIDENTS } from './list.ts'
import { MONDAY_SEED, mondayAttempts } from './monday/test-attempts.ts'
import { CONTAINER, POD, patchCommand as patch } from './parts/manifests.ts'
import { seedFor } from './start.ts'
import type { Attempt, Entry } from './test-incident.ts'
import { databaseIn } from './workloads/terminating-namespace/operator.ts'

const ANN = seedOf('ann')
const create = (object: object) => `echo '${JSON.stringify(object)}' | kubectl create -f -`

const mendLabels = 'kubectl label nodes node-1 node-2 disk=ssd --overwrite'
const useReservedNode = [
  'kubectl taint node node-3 team-',
  'sleep 15',
  'kubectl taint node node-3 team=accounting:NoSchedule',
]

const relabel = [
  'kubectl label pods -l app=dispatch app=stale --overwrite',
  'kubectl set selector service dispatch app=dispatch',
]
const mendPort = patch('service fares', '/spec/ports/0/targetPort', 8080)
const admit = (peer: object) =>
  create({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'more' },
    spec: { podSelector: { matchLabels: { app: 'fares' } }, ingress: [{ from: [peer] }] },
  })
const notIn = (key: string, ...values: string[]) => ({ matchExpressions: [{ key, operator: 'NotIn', values }] })

const raiseQuota = (cpus: string) => [
  patch('quota budget', '/spec/hard/requests.cpu', cpus),
  'kubectl rollout restart deployment tracker',
]
const ROLLED_OUT = 'deployment catalog'
const ANTI_AFFINITY = `${POD}/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution`
/** The anti-affinity of the old pods keeps new ones away, too. */
const replaceOldPods = [0, 3].map((replicas) => `kubectl scale ${ROLLED_OUT} --replicas=${replicas} && sleep 10`)
const strictSpread = {
  maxSkew: 1,
  topologyKey: 'kubernetes.io/hostname',
  whenUnsatisfiable: 'DoNotSchedule',
  labelSelector: { matchLabels: { app: 'catalog' } },
  matchLabelKeys: ['pod-template-hash'],
}

const drainWithSpare = ['kubectl scale deployment checkout --replicas=2', 'kubectl drain node-2 --ignore-daemonsets']

const patchProbe = (path: string, value?: unknown) => patch('deployment portal', `${CONTAINER}/${path}`, value)
const execProbe = (timeoutSeconds: number, ...command: string[]) =>
  patchProbe('livenessProbe', { exec: { command }, timeoutSeconds, initialDelaySeconds: 6 })

const patchWebhook = (path: string, value: unknown) =>
  patch('validatingwebhookconfiguration image-policy', `/webhooks/0/${path}`, value)
const exemptSecurity = patchWebhook('namespaceSelector/matchExpressions/0/values/-', 'security')

const patchCronJob = (path: string, value: unknown) => patch('cronjob rollup -n finance', path, value)
const JOB = '/spec/jobTemplate/spec'
const useClassBatch = patchCronJob(`${JOB}/template/spec/priorityClassName`, 'batch')

const makeRoom = [
  `etcdctl compact $(etcdctl endpoint status -w json | grep -o '"revision":[0-9]*' | cut -d: -f2)`,
  'etcdctl defrag',
  'etcdctl alarm disarm',
  'kubectl set image deployment portal portal=registry.example/travel/portal:1.4.0',
]
const saveEvery = (seconds: number) => `kubectl set env deployment/price-backup -n pricing INTERVAL_SECONDS=${seconds}`

const OPERATOR = '--serviceaccount=platform:db-operator'
const grantOperator = (rule: object) => patch('clusterrole db-operator', '/rules/-', rule)
const mayChangeDatabases = grantOperator({
  verbs: ['update', 'patch'],
  apiGroups: ['data.example.com'],
  resources: ['databases'],
})

const EXPORTER = '-n pricing --serviceaccount=pricing:price-backup'
const thaw = [
  'kubectl delete $(kubectl get configmaps -n pricing -l kind=snapshot -o name | head -n 35) -n pricing',
  ...makeRoom.slice(0, -1),
  'kubectl set image deployment portal portal=registry.example/travel/portal:1.3.0',
]

const forceDelete = 'kubectl delete pod records-0 --force --grace-period=0'

export const ATTEMPTS: readonly Attempt[] = [
  ...attempts('pending-pods', seedOf('sre1'), {
    'roll back': { commands: ['kubectl rollout undo deployment portal'] },
    'keep a taint that only advises': {
      commands: [
        'kubectl set resources deployment portal --requests=cpu=250m',
        'kubectl taint node node-1 team-',
        'kubectl taint node node-1 team=accounting:PreferNoSchedule',
      ],
      problem: /another team gets onto node-1/,
    },
    'run another program under the same name': {
      commands: ['kubectl rollout undo deployment portal', 'kubectl set image deployment portal portal=nginx'],
      problem: /wrong answer/,
    },
  }),
  ...attempts('pending-pods', 'label', {
    'open the reserved node, and close it again with the pods inside': {
      commands: [...useReservedNode, mendLabels],
      problem: /reception-.* runs on node-3/,
    },
    'open the reserved node, and take all of it back': {
      commands: [...useReservedNode, mendLabels, 'kubectl delete pods -l app=reception'],
    },
    'leave a pod without a request': {
      commands: [mendLabels, 'kubectl run trial --image=nginx'],
      problem: /trial does not say how much CPU/,
    },
  }),
  ...attempts('crash-loop', 'slow-start', {
    'use a probe that always passes': {
      commands: [patch('deployment calendar', `${CONTAINER}/livenessProbe`, { exec: { command: ['true'] } })],
      problem: /hangs is not restarted/,
    },
  }),
  ...attempts('crash-loop', 'memory', {
    'set a limit above the machine': {
      commands: ['kubectl set resources deployment calendar --limits=memory=100Gi'],
      problem: /leaks memory/,
    },
  }),
  ...attempts('lost-requests', ANN, {
    'admit other namespaces': {
      commands: [mendPort, admit({ namespaceSelector: notIn('kubernetes.io/metadata.name', 'travel') })],
      problem: /namespace default .* can reach fares/,
    },
    'admit the label in every namespace': {
      commands: [mendPort, admit({ namespaceSelector: {}, podSelector: { matchLabels: { app: 'portal' } } })],
      problem: /can reach fares/,
    },
  }),
  ...attempts('lost-requests', 'selector', {
    'leave relabelled pods behind, which the policy does not select': {
      commands: relabel,
      problem: /can reach dispatch/,
    },
    'relabel the pods, and delete them later': { commands: [...relabel, 'kubectl delete pods -l app=stale'] },
  }),
  ...attempts('stuck-rollout', 'quota', {
    'raise the quota to six CPUs': { commands: raiseQuota('6') },
    'raise the quota a little above six CPUs': { commands: raiseQuota('6100m'), problem: /No quota refuses/ },
    'keep an empty quota': {
      commands: [
        'kubectl delete quota budget',
        create({ apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'budget' }, spec: {} }),
        'kubectl rollout restart deployment tracker',
      ],
      problem: /No quota refuses/,
    },
  }),
  ...attempts('stuck-rollout', 'probe', {
    'use a probe that only waits': {
      commands: [
        patch('deployment reception', `${CONTAINER}/readinessProbe`, {
          exec: { command: ['true'] },
          initialDelaySeconds: 5,
        }),
      ],
      problem: /never starts to listen/,
    },
  }),
  ...attempts('stuck-rollout', 'no-node', {
    'delete the anti-affinity': {
      commands: [patch(ROLLED_OUT, `${POD}/affinity`), ...replaceOldPods],
      problem: /share a node/,
    },
    'keep only the pods of one release apart': {
      commands: [patch(ROLLED_OUT, `${ANTI_AFFINITY}/0/matchLabelKeys`, ['pod-template-hash']), ...replaceOldPods],
    },
    'spread the pods in the place of the anti-affinity': {
      commands: [
        patch(ROLLED_OUT, `${POD}/affinity`),
        patch(ROLLED_OUT, `${POD}/topologySpreadConstraints`, [strictSpread]),
        ...replaceOldPods,
      ],
    },
  }),
  ...attempts('endless-drain', 'one-replica', {
    'delete the budget of the other application, too': {
      commands: ['kubectl delete pdb storefront', ...drainWithSpare],
      problem: /takes all pods of storefront/,
    },
    'put another pod on the drained node': {
      commands: [...drainWithSpare, `kubectl run trial --image=nginx --overrides='{"spec":{"nodeName":"node-2"}}'`],
      problem: /trial is still on node-2/,
    },
    'keep a budget that allows everything': {
      commands: [patch('pdb storefront', '/spec/minAvailable', 0), ...drainWithSpare],
      problem: /takes all pods of storefront/,
    },
  }),
  ...attempts('endless-drain', 'two-budgets', {
    'keep the other one of two budgets for the same pods': {
      commands: ['kubectl delete pdb checkout', 'kubectl drain node-1 --ignore-daemonsets'],
    },
  }),
  ...attempts('terminating-namespace', 'scaled-down', {
    'remove the finalizer, and mend the operator later': {
      commands: [
        patch('database main -n preview-134', '/metadata/finalizers'),
        'sleep 10',
        'kubectl scale deployment data-controller -n platform --replicas=1',
      ],
      problem: /was not archived/,
    },
  }),
  ...attempts('terminating-namespace', 'scaled-down', {
    'try a preview of its own, and remove the finalizer there': {
      commands: [
        'kubectl scale deployment data-controller -n platform --replicas=1',
        'kubectl create namespace preview-7',
        create(databaseIn('preview-7')),
        'sleep 20',
        patch('database main -n preview-7', '/metadata/finalizers'),
        'kubectl delete namespace preview-7',
      ],
      problem: /database of preview-7 was not archived/,
    },
  }),
  ...attempts('terminating-namespace', 'rights', {
    'grant the verbs in a rule of their own': { commands: [mayChangeDatabases] },
    'make the operator an administrator': {
      commands: [`kubectl create clusterrolebinding quick --clusterrole=cluster-admin ${OPERATOR}`],
      problem: /may do anything with every resource/,
    },
    'widen its own role to all kinds': {
      commands: [grantOperator({ verbs: ['patch'], apiGroups: ['*'], resources: ['*'] })],
      problem: /may patch every resource/,
    },
    'give its rights to all service accounts': {
      commands: [
        mayChangeDatabases,
        'kubectl create clusterrolebinding all --clusterrole=db-operator --group=system:serviceaccounts',
      ],
      problem: /:default may get databases/,
    },
    'try cluster-admin, and take it back': {
      commands: [
        `kubectl create clusterrolebinding quick --clusterrole=cluster-admin ${OPERATOR}`,
        mayChangeDatabases,
        'kubectl delete clusterrolebinding quick',
      ],
    },
  }),
  ...attempts('restarts-under-load', ANN, {
    'ask with a patient exec probe': { commands: [execProbe(5, 'wget', '-qO-', 'http://localhost:8080/healthz')] },
    'ask with an impatient exec probe': {
      commands: [execProbe(1, 'sh', '-c', 'curl -f localhost:8080/healthz || exit 1'), 'sleep 20'],
      problem: /In the next rush/,
    },
    'scale to 12 pods': { commands: ['kubectl scale deployment portal --replicas=12', 'sleep 30'] },
    'scale to 20 pods': { commands: ['kubectl scale deployment portal --replicas=20', 'sleep 30'] },
    'remove the readiness probe': {
      commands: [patchProbe('livenessProbe/timeoutSeconds', 5), patchProbe('readinessProbe'), 'sleep 30'],
      problem: /In the next release/,
    },
  }),
  ...attempts('no-new-pods', ANN, {
    'ignore the webhook while nobody uses the gap': {
      commands: [
        patchWebhook('failurePolicy', 'Ignore'),
        'sleep 60',
        exemptSecurity,
        patchWebhook('failurePolicy', 'Fail'),
      ],
    },
    'let a foreign pod in, and delete it again': {
      commands: [
        patchWebhook('failurePolicy', 'Ignore'),
        'kubectl run foreign --image=docker.io/library/nginx',
        exemptSecurity,
        patchWebhook('failurePolicy', 'Fail'),
        'kubectl delete pod foreign',
      ],
      problem: /the pod foreign .* has got into/,
    },
    'exempt the label of the application': {
      commands: [exemptSecurity, patchWebhook('objectSelector', notIn('app', 'reception')), 'sleep 30'],
      problem: /the pod reception-miner .* has got into/,
    },
  }),
  ...attempts('nightly-outage', ANN, {
    'give the job the class batch': { commands: [useClassBatch] },
    'run three parts at a time': { commands: [patchCronJob(`${JOB}/parallelism`, 3)] },
    'raise production above the job': {
      commands: [patch('deployment tracker', `${POD}/priorityClassName`, 'system-node-critical'), 'sleep 60'],
    },
    'run the job once a year': { commands: [patchCronJob('/spec/schedule', '0 0 1 1 *')], problem: /every three min/ },
    'run the job once a year, with the class batch': {
      commands: [useClassBatch, patchCronJob('/spec/schedule', '0 0 1 1 *')],
      problem: /every three minutes/,
    },
    'let the job succeed without its work': {
      commands: [useClassBatch, patchCronJob(`${JOB}/template/spec/containers/0/command`, ['true'])],
      problem: /only 0 of its 6 results/,
    },
  }),
  ...attempts('nightly-outage', 'default-class', {
    'delete the class of monitoring': { commands: ['kubectl delete priorityclass platform'], problem: /is refused/ },
    'lower the class of monitoring': {
      commands: ['kubectl delete priorityclass platform', 'kubectl create priorityclass platform --value=1'],
      problem: /gets the priority 1\./,
    },
    'end the global default': { commands: [patch('priorityclass platform', '/globalDefault', false)] },
  }),
  ...attempts('one-machine', 'node-label', {
    'let new pods spread, and leave the old ones together': {
      commands: ['kubectl label nodes --all pool=general --overwrite'],
      problem: /With the pods where they are now/,
    },
  }),
  ...attempts('frozen-cluster', ANN, {
    'save every two minutes': { commands: [...makeRoom, saveEvery(120)] },
    'save every five minutes': { commands: [...makeRoom, saveEvery(300)] },
    'save once a year': { commands: [...makeRoom, saveEvery(31_536_000)], problem: /no new data in ten minutes/ },
    'delete all snapshots': {
      commands: ['kubectl delete configmaps -n pricing -l kind=snapshot', ...makeRoom, saveEvery(60)],
      problem: /newest snapshot .* was deleted/,
    },
  }),
  ...attempts('frozen-cluster', 'cannot-delete', {
    'grant the verb by a second role': {
      commands: [
        ...thaw,
        'kubectl create role cleaner -n pricing --resource=configmaps --verb=get,delete',
        `kubectl create rolebinding cleaner --role=cleaner ${EXPORTER}`,
      ],
    },
    'let the exporter edit its namespace': {
      commands: [...thaw, `kubectl create rolebinding quick --clusterrole=edit ${EXPORTER}`],
      problem: /price-backup may .* in the namespace pricing/,
    },
    'let the exporter delete in all namespaces': {
      commands: [
        ...thaw,
        'kubectl create clusterrole cleaner --resource=configmaps --verb=delete',
        `kubectl create clusterrolebinding cleaner --clusterrole=cleaner ${EXPORTER}`,
      ],
      problem: /may delete configmaps in the namespace default/,
    },
    'run the exporter with another account that may do everything': {
      commands: [
        ...thaw,
        'kubectl create clusterrolebinding quick --clusterrole=cluster-admin --serviceaccount=pricing:default',
        patch('deployment price-backup -n pricing', `${POD}/serviceAccountName`, 'default'),
      ],
      problem: /pricing:default may do anything/,
    },
  }),
  ...attempts('silent-node', ANN, {
    reboot: { commands: ['machine reboot node-3'] },
    'switch off, and force the deletion': { commands: ['machine power-off node-3', forceDelete] },
    'start with a new claim': {
      commands: [
        'machine power-off node-3',
        'kubectl scale statefulset records --replicas=0',
        forceDelete,
        'kubectl delete pvc data-records-0',
        'kubectl scale statefulset records --replicas=1',
      ],
      problem: /wrong answer/,
    },
  }),
  ...attempts('monday', MONDAY_SEED, mondayAttempts),
]

function attempts(incident: string, seedOrCause: number | string, byName: Record<string, Entry>): Attempt[] {
  const found = INCIDENTS.find(({ id }) => id === incident)!
  const seed = typeof seedOrCause === 'number' ? seedOrCause : seedFor(found, seedOrCause)
  return Object.entries(byName).map(([name, entry]) => ({ incident, seed, name, ...entry }))
}
