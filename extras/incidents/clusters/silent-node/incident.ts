/**
 * A node is silent, and a StatefulSet's pod on it is not replaced. Kubernetes cannot know whether that pod still runs.
 * The player can.
 */
import type { StatefulSet } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { app } from '#shop/app.ts'
import type { Random } from '#simulators/random.ts'
import { demand, type Explanation, type Incident, type IncidentScenario, type IncidentStage } from '../../incident.ts'
import { drawCompany } from '../../parts/companies.ts'
import { deletePods, demandTraffic, isReady, openForCustomers, podsOf, waitUntil } from '../../parts/demands.ts'
import { deployment, podTemplate, service } from '../../parts/manifests.ts'
import { DATA, type Disk, ledger } from './ledger.ts'
import { machineConsole } from './machine-commands.ts'

type Cause = 'cut-off' | 'kubelet-down' | 'no-power'
type Details = ReturnType<typeof drawDetails>

export const incident: Incident<Cause> = {
  id: 'silent-node',
  title: 'The database does not come back',
  kind: 'cluster',
  minutes: 60,
  lab: 4,
  causes: ['cut-off', 'kubelet-down', 'no-power'],
  plan: (cause, random) => describeScenario(drawDetails(cause, random)),
}

function describeScenario(details: Details): IncidentScenario {
  const { cause, namespace, front, requests, image, route, name, pod, node, path, disk, whyNotReplaced } = details
  const story = storyOf(details)
  const machines = machineConsole(cause === 'no-power' ? node : undefined)
  return {
    namespace,
    report: `All ${requests} fail, because our database ${name} is gone. Kubernetes is supposed to start it on
another machine: its volume is on the storage network, which every machine can mount. But nothing happens.

Bring it back with all its data, as a StatefulSet that also survives the next replacement of its pod. There is no
recent backup. The provider's console is the command \`machine\`.`,
    hints: [
      `Look at ${pod} and at its node. What has Kubernetes done already, and whom is it waiting for?`,
      'A silent node may be dead, or alive and writing. The API cannot tell you which, but `machine console` ' +
        'can. What happens to a database when two servers write to its volume?',
      `${whyNotReplaced} ${story.state}`,
    ],
    cluster: {
      images: { [image(front)]: app({ calls: 'DATABASE_URL' }), [image(name)]: ledger(new Map([[path, disk]])) },
    },
    commands: { machine: machines.command },
    describeMove: machines.describeMove,
    routes: [route(`the data of ${path}`)],
    setUp: (stage) => setUp(stage, details),
    check: (stage) => check(stage, details),
    debrief: debriefOf(details),
    ...repairsOf(details),
  }
}

/** Draws the names and numbers of a scenario, and makes what its parts share. */
function drawDetails(cause: Cause, random: Random) {
  const company = drawCompany(random)
  const name = random.pick(['ledger', 'accounts', 'records'])
  const pod = `${name}-0`
  const node = `node-${1 + random.below(3)}`
  const path = `/mnt/san/lun-${10 + random.below(90)}`
  const disk: Disk = { entries: 10_000 + random.below(90_000), isCorrupt: false }
  const forceDelete = `kubectl delete pod ${pod} --force --grace-period=0 --context=incident`
  const rule = 'A StatefulSet never runs two pods of the same name'
  const whyNotReplaced = `${rule}, and only the kubelet can confirm that ${pod} has ended.`
  return { ...company, cause, name, pod, node, path, disk, forceDelete, whyNotReplaced }
}

/** Returns what belongs to the drawn cause, such as its explanation. */
function storyOf(details: Details) {
  const { cause, pod, node, forceDelete } = details
  return {
    'cut-off': {
      fault: { type: 'cut-off', node } as const,
      state:
        `${node} is cut off from the cluster, but ${pod} still runs there and writes to its volume. Switch the ` +
        'machine off before you force the deletion.',
      shows: 'no link',
      repair: `machine power-off ${node}\n${forceDelete}`,
    },
    'kubelet-down': {
      fault: { type: 'stop', component: `kubelet-${node}` } as const,
      state:
        `The kubelet of ${node} has died, but ${pod} still runs there and writes to its volume. A reboot ends ` +
        'the container, and the new kubelet confirms that.',
      shows: 'not running',
      repair: `machine reboot ${node}`,
    },
    'no-power': {
      fault: { type: 'power-off', node } as const,
      state: `${node} has no power, so ${pod} has surely ended. Here it is safe to force the deletion.`,
      shows: 'no power',
      repair: forceDelete,
    },
  }[cause]
}

async function setUp(stage: IncidentStage, details: Details): Promise<void> {
  const { namespace, front, image, name, pod, node, path } = details
  const story = storyOf(details)
  const others = `-l kubernetes.io/hostname!=${node}`
  const storage = { storageClassName: 'san', accessModes: ['ReadWriteOnce'] }
  const tolerations = ['not-ready', 'unreachable'].map((key) => ({
    key: `node.kubernetes.io/${key}`,
    operator: 'Exists',
    effect: 'NoExecute',
    tolerationSeconds: 10,
  }))
  const volume = (volumeName: string, at: string, spec = {}) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: volumeName },
    spec: {
      ...storage,
      capacity: { storage: '10Gi' },
      hostPath: { path: at },
      persistentVolumeReclaimPolicy: 'Retain',
      ...spec,
    },
  })
  const statefulSet = {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name },
    spec: {
      serviceName: name,
      replicas: 1,
      selector: { matchLabels: { app: name } },
      template: podTemplate(name, image(name), {
        pod: { tolerations },
        container: { volumeMounts: [{ name: 'data', mountPath: DATA }] },
      }),
      volumeClaimTemplates: [
        { metadata: { name: 'data' }, spec: { ...storage, resources: { requests: { storage: '10Gi' } } } },
      ],
    },
  }
  await stage.run(`kubectl cordon ${others}`)
  await stage.apply(volume('san-1', path, { claimRef: { namespace, name: `data-${pod}` } }), statefulSet, service(name))
  await stage.run(
    `kubectl rollout status statefulset/${name} --timeout=60s && kubectl uncordon ${others} && kubectl ` +
      `cordon ${node}`,
  )
  await stage.apply(
    volume('san-2', '/mnt/san/lun-2'),
    deployment(front, image(front), { env: { DATABASE_URL: `http://${name}/` } }),
    service(front),
  )
  await stage.run(`sleep 1; kubectl uncordon ${node}`)
  await openForCustomers(stage)
  stage.note(`${node} falls silent.`)
  await stage.cluster.play(story.fault)
  await waitUntil(stage, () => podsOf(stage, name)[0]?.metadata.deletionTimestamp, 120_000)
  await stage.cluster.run(10_000)
}

async function check(stage: IncidentStage, details: Details): Promise<void> {
  const { namespace, name, pod, node, disk } = details
  const demandDatabase = async (problem: string) => {
    const isUp = await waitUntil(stage, () => podsOf(stage, name).some(isReady), 60_000)
    await stage.cluster.run(3_000)
    demand(!disk.isCorrupt, `The data of ${name} is corrupt: two servers have written to it. Start the incident again.`)
    demand(isUp, problem)
    await demandTraffic(stage, 5_000)
  }
  await demandDatabase(`${name} has no ready pod within a minute.`)
  demand(stage.cluster.get<StatefulSet>(resources.statefulSets, name, namespace), `The StatefulSet ${name} is gone.`)
  await stage.cluster.play({ type: 'heal' })
  await deletePods(stage, podsOf(stage, name))
  await demandDatabase(`When ${node} is repaired and ${pod} is replaced, ${name} does not come back.`)
}

function debriefOf(details: Details): Explanation {
  const { pod, node, whyNotReplaced } = details
  const story = storyOf(details)
  return {
    cause: `${whyNotReplaced} ${story.state}`,
    path: [
      {
        command: 'kubectl get pods -o wide',
        shows: 'Terminating',
        meaning: `${pod} was evicted from ${node}, but its deletion does not end.`,
      },
      {
        command: `kubectl describe node ${node}`,
        shows: 'stopped posting',
        meaning: 'The kubelet that would end it is silent.',
      },
      {
        command: `machine console ${node}`,
        shows: story.shows,
        meaning: 'Only the machine itself shows whether the container still runs.',
      },
    ],
    prevention:
      'A forced deletion stops no process: it only tells the cluster to believe you. Fence first, which means ' +
      'to switch the machine off or take its storage away. Then the taint node.kubernetes.io/out-of-service ' +
      'releases all its pods. Better still is a database that replicates and elects a leader.',
    step: '4.14',
  }
}

function repairsOf(details: Details): Pick<IncidentScenario, 'repairs' | 'wrongRepairs'> {
  const { cause, name, pod, node, forceDelete } = details
  const story = storyOf(details)
  return {
    repairs: {
      'make sure that it has ended': story.repair,
      ...(cause === 'cut-off' && {
        'declare the node out of service': [
          `machine power-off ${node}`,
          `kubectl taint node ${node} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`,
        ].join('\n'),
      }),
      ...(cause === 'no-power' && { 'delete the node': `kubectl delete node ${node}\nsleep 10` }),
    },
    wrongRepairs: {
      ...(cause === 'no-power'
        ? {
            'start with a new volume': [
              `kubectl delete pvc data-${pod} --wait=false`,
              forceDelete,
              'sleep 3',
              `kubectl delete pod ${pod} --ignore-not-found`,
            ].join('\n'),
          }
        : { 'force the deletion': forceDelete }),
      ...(cause === 'cut-off' && { 'fence too late': `${forceDelete}\nsleep 10\nmachine power-off ${node}` }),
      ...(cause === 'kubelet-down' && { 'add a replica': `kubectl scale statefulset ${name} --replicas=2` }),
    },
  }
}
