/** Pods stay Pending although they fit. The scheduler's event names a reason that the objects do not bear out. */
import type { PodSpec } from '#kit/api/objects.ts'
import { app } from '#shop/app.ts'
import type { Random } from '#simulators/random.ts'
import { demand, type Explanation, type Incident, type IncidentScenario, type IncidentStage } from '../../incident.ts'
import { drawCompany } from '../../parts/companies.ts'
import { demandReplicas, demandTraffic, openForCustomers, podsOf } from '../../parts/demands.ts'
import { deployment, service } from '../../parts/manifests.ts'
import { withBug } from '../with-bug.ts'

const cpu = (amount: string) => ({ requests: { cpu: amount, memory: '64Mi' } })

const migration = (amount: string) => [
  { name: 'migrate', image: 'migrate:1', command: ['sh', '-c', 'exit 0'], resources: cpu(amount) },
]

const newerThan = (value: number): PodSpec['affinity'] => ({
  nodeAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: {
      nodeSelectorTerms: [{ matchExpressions: [{ key: 'generation', operator: 'Gt', values: [`${value}`] }] }],
    },
  },
})

type Cause = 'soft-taint' | 'init-container' | 'node-generation'
type Details = ReturnType<typeof drawDetails>

export const incident: Incident<Cause> = {
  id: 'room-to-spare',
  title: 'No node fits, although there is room',
  kind: 'component',
  minutes: 20,
  lab: 3,
  causes: ['soft-taint', 'init-container', 'node-generation'],
  plan: (cause, random) => describeScenario(drawDetails(cause, random)),
}

function describeScenario(details: Details): IncidentScenario {
  const { namespace, front, requests, newTag, image, route } = details
  const bug = bugOf(details)
  return withBug({
    namespace,
    component: 'kube-scheduler',
    mutant: bug.mutant,
    place: bug.place,
    mistake: bug.mistake,
    effect: bug.effect,
    report:
      `No ${requests} get through since we released ${front} ${newTag}. Its pods stay Pending, although the ` +
      'machines are idle. The same manifest runs in staging, on machines like these.',
    hints: [
      'Follow the way of a pod. These pods exist, and have no node. Whose turn is it, and what does that ' +
        'component say?',
      'The event of a pod names the reason why each node was ruled out. Check that reason by hand against the ' +
        'pod and the nodes. Then read the filter that gives this reason, and what it calls.',
    ],
    cluster: { images: { [image(front)]: app(), [image(front, newTag)]: app() } },
    routes: [route(front)],
    setUp: (stage) => setUp(stage, details),
    check: (stage) => check(stage, details),
    path: pathOf(details),
    prevention: 'Test each filter from both sides: with a pod that must fit, and with one that must not.',
  })
}

/** Draws the names and numbers of a scenario, and makes what its parts share. */
function drawDetails(cause: Cause, random: Random) {
  const company = drawCompany(random)
  const generation = 11 + random.below(5)
  const least = 5 + random.below(4)
  const taint = random.pick(['spot', 'retiring'])
  return { ...company, cause, generation, least, taint }
}

/** Returns what belongs to the drawn cause, such as its explanation. */
function bugOf(details: Details) {
  const { cause, front, generation, least, taint } = details
  return {
    'soft-taint': {
      mutant: '3.4/advice-forbids',
      place: ['toleratesTaints', 'filters/taints.ts'] as const,
      mistake:
        'It lets a taint with the effect PreferNoSchedule keep pods away, although that effect only lowers the ' +
        'score of a node.',
      effect: `All nodes have the taint ${taint}:PreferNoSchedule, so no node passed the filter.`,
      event: 'untolerated taint',
      next: {
        command: 'kubectl get nodes -o "custom-columns=NAME:.metadata.name,TAINTS:.spec.taints"',
        shows: 'PreferNoSchedule',
        meaning: 'This effect is a preference. It must not rule out a node.',
      },
    },
    'init-container': {
      mutant: '3.2/adds-init-containers',
      place: ['podRequests', 'pod-requests.ts'] as const,
      mistake:
        'It adds the requests of init containers to those of the other containers, although they never run at ' +
        'the same time.',
      effect: 'So a pod that needs 2.5 CPUs seemed to need 4.5, and a node has 4.',
      event: 'Insufficient cpu',
      next: {
        command: `kubectl describe deployment ${front}`,
        shows: '2500m',
        meaning: 'The pod needs the larger of the two amounts, and each node has that much free.',
      },
    },
    'node-generation': {
      mutant: '3.5/numbers-compared-as-text',
      place: ['requirementHolds', 'node-selector.ts'] as const,
      mistake: 'It compares the values of the operator Gt as texts, and not as numbers.',
      effect: `As a text, "${generation}" comes before "${least}", so no node seemed new enough.`,
      event: "didn't match Pod's node affinity",
      next: {
        command: 'kubectl get nodes -L generation',
        shows: `${generation}`,
        meaning: `The pods ask for a generation above ${least}, and every node has one.`,
      },
    },
  }[cause]
}

async function setUp(stage: IncidentStage, details: Details): Promise<void> {
  const { cause, front, newTag, image, generation, least, taint } = details
  const spec = { strategy: { type: 'Recreate' } }
  const release = deployment(front, image(front, newTag), {
    spec,
    container: { resources: cpu(cause === 'init-container' ? '2500m' : '500m') },
    pod: {
      initContainers: migration(cause === 'init-container' ? '2' : '200m'),
      affinity: newerThan(cause === 'node-generation' ? least : 10)!,
    },
  })
  await stage.run(`kubectl label nodes --all generation=${generation}`)
  await stage.apply(deployment(front, image(front), { spec }), service(front))
  await openForCustomers(stage)
  if (cause === 'soft-taint') await stage.run(`kubectl taint nodes --all ${taint}=true:PreferNoSchedule`)
  stage.note(`${front} ${newTag} is released. Its strategy is Recreate, so the old pods go first.`)
  await stage.apply(release)
  await stage.cluster.run(20_000)
}

async function check(stage: IncidentStage, details: Details): Promise<void> {
  const { front } = details
  await demandReplicas(stage, front, 2)
  await demandTraffic(stage, 5_000)
  const demandPending = async (name: string, pod: Partial<PodSpec>, problem: string) => {
    await stage.apply(deployment(name, 'test:1', { replicas: 1, pod }))
    await stage.cluster.run(3_000)
    demand(
      podsOf(stage, name).every(({ spec }) => !spec?.nodeName),
      problem,
    )
  }
  await demandPending(
    'large',
    { initContainers: migration('5') },
    'A pod got a node that has fewer CPUs than its init container needs.',
  )
  await demandPending('newest', { affinity: newerThan(100)! }, 'A pod got a node that its node affinity rules out.')
  await stage.run('kubectl taint nodes --all reserved=true:NoSchedule')
  await demandPending('stranger', {}, 'A pod got a node whose NoSchedule taint it does not tolerate.')
}

function pathOf(details: Details): Explanation['path'] {
  const bug = bugOf(details)
  return [
    {
      command: 'kubectl get pods -o wide',
      shows: 'Pending',
      meaning: 'The pods have no node, so the scheduler is next.',
    },
    {
      command: 'kubectl events --types=Warning',
      shows: bug.event,
      meaning: 'The scheduler runs, and names a reason.',
    },
    bug.next,
  ]
}
