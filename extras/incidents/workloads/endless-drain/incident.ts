/**
 * A drain never ends. It evicts pods, and the API server refuses an eviction that a disruption budget does not allow.
 */
import { controllerOf, type Node } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { app } from '#shop/app.ts'
import type { Random } from '#simulators/random.ts'
import { demand, type Explanation, type Incident, type IncidentScenario, type IncidentStage } from '../../incident.ts'
import { drawCompany } from '../../parts/companies.ts'
import {
  activePods,
  demandCommand,
  demandReplicas,
  demandTraffic,
  isReady,
  openForCustomers,
  podsOf,
} from '../../parts/demands.ts'
import { deployment, POD, patchCommand, service } from '../../parts/manifests.ts'

const drain = (name: string, seconds = 60) =>
  `kubectl --context=incident drain ${name} --ignore-daemonsets --timeout=${seconds}s`

const budget = (name: string, selected: string, minAvailable: number | string) => ({
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name },
  spec: { minAvailable, selector: { matchLabels: { app: selected } } },
})

type Cause = 'tight-budget' | 'one-replica' | 'two-budgets' | 'no-other-node'
type Details = ReturnType<typeof drawDetails>

export const incident: Incident<Cause> = {
  id: 'endless-drain',
  title: 'A drain never ends',
  kind: 'workload',
  minutes: 20,
  lab: 2,
  causes: ['tight-budget', 'one-replica', 'two-budgets', 'no-other-node'],
  plan: (cause, random) => describeScenario(drawDetails(cause, random)),
}

function describeScenario(details: Details): IncidentScenario {
  const { namespace, front, back, requests, image, route, node } = details
  const story = storyOf(details)
  return {
    namespace,
    report: `All machines need a kernel update, one after the other. I started with ${node}, but \`kubectl
--context=incident drain ${node} --ignore-daemonsets\` does not get through, and I gave up.

Please empty ${node}, and leave it cordoned. The drains of the other nodes must then empty them without you, in half
a minute each. At no moment may a request for ${requests} fail, and a careless drain must never take all pods of
${back} at once, or all pods of ${front}.`,
    hints: [
      'Run the drain yourself, with `--timeout=20s`, and read which pod stays, and what the API server answers.',
      'A drain asks for evictions, and disruption budgets decide about them. Look at `kubectl get pdb`. How many ' +
        'disruptions are allowed, and why?',
      story.cause,
    ],
    cluster: { images: { [image(front)]: app({ calls: 'BACKEND_URL' }), [image(back)]: app() } },
    routes: [route(`with ${back}`)],
    setUp: (stage) => setUp(stage, details),
    check: (stage) => check(stage, details),
    debrief: debriefOf(details),
    ...repairsOf(details),
  }
}

/** Draws the names and numbers of a scenario, and makes what its parts share. */
function drawDetails(cause: Cause, random: Random) {
  const company = drawCompany(random)
  const node = `node-${1 + random.below(3)}`
  const second = random.pick(['high-availability', 'chart-default'])
  return { ...company, cause, node, second }
}

/** Returns what belongs to the drawn cause, such as its explanation. */
function storyOf(details: Details) {
  const { cause, back, node, second } = details
  return {
    'tight-budget': {
      cause:
        `The budget of ${back} demands that 90% of its two pods are available. That is rounded up to two, so ` +
        'none may ever be evicted.',
      next: {
        command: 'kubectl get pdb',
        shows: '90%',
        meaning: 'All pods are healthy, and the budget still allows no disruption.',
      },
      repair: patchCommand(`pdb ${back}`, '/spec/minAvailable', 1),
    },
    'one-replica': {
      cause:
        `${back} has one replica, and its budget demands one available pod. The budget is right: to evict that ` +
        'pod would be an outage.',
      next: { command: 'kubectl get pdb,deployments', shows: '1/1', meaning: 'The budget protects the only pod.' },
      repair: `kubectl scale deployment ${back} --replicas=2`,
    },
    'two-budgets': {
      cause:
        `Two budgets select the pods of ${back}: ${back} and ${second}. The API server evicts no pod that has ` +
        'more than one.',
      next: { command: 'kubectl describe pdb', shows: second, meaning: 'Two budgets have the same selector.' },
      repair: `kubectl delete pdb ${second} --context=incident`,
    },
    'no-other-node': {
      cause:
        `A node selector ties ${back} to ${node}. The drain evicted one pod, and its replacement fits nowhere. ` +
        'So the budget protects the last one.',
      next: {
        command: 'kubectl events --types=Warning',
        shows: 'node affinity/selector',
        meaning: 'The replacement of the first pod is Pending, so the budget is used up.',
      },
      repair: patchCommand(`deployment ${back}`, `${POD}/nodeSelector`),
    },
  }[cause]
}

async function setUp(stage: IncidentStage, details: Details): Promise<void> {
  const { cause, front, back, image, node, second } = details
  const replicas = cause === 'one-replica' ? 1 : 2
  await stage.run(`kubectl cordon -l kubernetes.io/hostname!=${node}`)
  const pod = cause === 'no-other-node' ? { nodeSelector: { 'kubernetes.io/hostname': node } } : {}
  await stage.apply(deployment(back, image(back), { replicas, pod }), service(back))
  await stage.run(`sleep 1; kubectl uncordon -l kubernetes.io/hostname!=${node}`)
  await stage.apply(
    deployment(front, image(front), { env: { BACKEND_URL: `http://${back}/` } }),
    service(front),
    budget(front, front, 1),
    budget(back, back, cause === 'tight-budget' ? '90%' : 1),
    ...(cause === 'two-budgets' ? [budget(second, back, '50%')] : []),
  )
  await openForCustomers(stage)
  stage.note(`A colleague drains ${node}, and gives up.`)
  await stage.attempt(drain(node, 15))
  await stage.cluster.run(5_000)
}

async function check(stage: IncidentStage, details: Details): Promise<void> {
  const { front, back, requests, node } = details
  const podsOn = (stage: IncidentStage, name: string) =>
    [front, back]
      .flatMap((each) => podsOf(stage, each))
      .filter(({ spec, metadata }) => spec?.nodeName === name && !metadata.deletionTimestamp)
  const isCordoned = stage.cluster.get<Node>(resources.nodes, node)?.spec?.unschedulable
  demand(isCordoned, `${node} is not cordoned.`)
  // A drain leaves the pods of DaemonSets.
  const remaining = activePods(stage).filter(
    (pod) => pod.spec?.nodeName === node && controllerOf(pod)?.kind !== 'DaemonSet',
  )
  const [left] = stage.rules >= 3 ? remaining : podsOn(stage, node)
  demand(!left, `The pod ${left?.metadata.name} is still on ${node}.`)
  const { failures } = stage.traffic
  demand(failures === 0, `${failures} requests for ${requests} have failed since you began. Start the incident again.`)
  for (const name of [front, back]) await demandReplicas(stage, name, 1)
  await demandCommand(stage, `kubectl uncordon ${node}`, `${node} cannot come back`)
  for (const { name } of stage.cluster.nodes.filter((each) => each.name !== node)) {
    const maintain = async () => {
      await demandCommand(stage, `${drain(name, 30)} && sleep 5`, `The drain of ${name} does not get through`)
      demand(podsOn(stage, name).length === 0, `After the drain of ${name}, pods come back to it.`)
      await demandCommand(stage, `kubectl uncordon ${name}`, `${name} cannot come back`)
    }
    await demandTraffic(stage, maintain, `In the drain of ${name}`)
  }
  for (const name of [front, back]) await demandReplicas(stage, name, 1)
  for (const name of [back, front]) {
    await stage.attempt(`kubectl drain -l kubernetes.io/hostname --pod-selector=app=${name} --timeout=3s`)
    demand(podsOf(stage, name).some(isReady), `A drain of all nodes takes all pods of ${name} at once.`)
  }
}

function debriefOf(details: Details): Explanation {
  const { cause, back, node } = details
  const story = storyOf(details)
  const refusal = cause === 'two-budgets' ? 'more than one PodDisruptionBudget' : 'disruption budget'
  return {
    cause: story.cause,
    path: [
      { command: drain(node, 6), shows: refusal, meaning: `The API server refuses to evict a pod of ${back}.` },
      story.next,
    ],
    prevention:
      'Alert on a budget that allows no disruption for long, and try a drain before the night in which you ' +
      'need it. A budget needs a spare replica, and a node for it.',
    step: '2.16',
  }
}

function repairsOf(details: Details): Pick<IncidentScenario, 'repairs' | 'wrongRepairs'> {
  const { cause, back, node, second } = details
  const story = storyOf(details)
  return {
    repairs: { 'make room for one disruption': `${story.repair}\n${drain(node)}` },
    wrongRepairs: {
      ...(cause === 'one-replica'
        ? { 'loosen the budget': `${patchCommand(`pdb ${back}`, '/spec/minAvailable', 0)}\n${drain(node)}` }
        : { 'bypass the budget': `${drain(node)} --disable-eviction\nsleep 5` }),
      ...(cause === 'tight-budget' && {
        'move the pods by a rollout': `kubectl rollout restart deployment ${back}\nsleep 15`,
      }),
      ...(cause === 'two-budgets' && {
        'delete both budgets': [
          `kubectl delete pdb ${back} ${second}`,
          `kubectl rollout restart deployment ${back}`,
          'sleep 15',
        ].join('\n'),
      }),
    },
  }
}
