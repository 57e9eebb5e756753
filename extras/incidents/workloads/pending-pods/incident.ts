/** Pods stay Pending. The scheduler's event says why each node is out of the question. */
import type { Pod } from '#kit/api/objects.ts'
import { cpuMillicores } from '#kit/api/quantity.ts'
import { app } from '#shop/app.ts'
import type { Random } from '#simulators/random.ts'
import { demand, type Explanation, type Incident, type IncidentScenario, type IncidentStage } from '../../incident.ts'
import { drawCompany } from '../../parts/companies.ts'
import { activePods, deletePods, demandNewPods, demandReplicas, openForCustomers, podsOf } from '../../parts/demands.ts'
import { startStrangers } from '../../parts/guards.ts'
import { CONTAINER, deployment, POD, patchCommand, service } from '../../parts/manifests.ts'

type Cause = 'requests' | 'label' | 'taint'
type Details = ReturnType<typeof drawDetails>

export const incident: Incident<Cause> = {
  id: 'pending-pods',
  title: 'Pods stay Pending',
  kind: 'workload',
  minutes: 10,
  lab: 3,
  causes: ['requests', 'label', 'taint'],
  plan: (cause, random) => describeScenario(drawDetails(cause, random)),
}

function describeScenario(details: Details): IncidentScenario {
  const { namespace, front, requests, newTag, image, route, replicas, reserved } = details
  const story = storyOf(details)
  return {
    namespace,
    report: `No ${requests} get through since we released ${front} ${newTag}, right after this morning's
maintenance of the machines. Its pods just do not start.

Get all ${replicas} replicas running, so that new pods start, too. ${reserved} belongs to the accounting team: their
pods must still run there, and no others, even when the other nodes are full. And every pod here must have a CPU
request.`,
    hints: [
      'A pod without a node has not got past the scheduler. The scheduler explains itself in events.',
      'Run `kubectl describe pod` on one of them. The event counts the nodes by the reason why they do not fit. ' +
        'Which reason is not meant to be there?',
      story.cause,
    ],
    cluster: { images: { [image(front)]: app(), [image(front, newTag)]: app() } },
    routes: [route(front)],
    setUp: (stage) => setUp(stage, details),
    check: (stage) => check(stage, details),
    debrief: debriefOf(details),
    ...repairsOf(details),
  }
}

/** Draws the names and numbers of a scenario, and makes what its parts share. */
function drawDetails(cause: Cause, random: Random) {
  const company = drawCompany(random)
  const replicas = 2 + random.below(3)
  const reserved = `node-${1 + random.below(3)}`
  const others = ['node-1', 'node-2', 'node-3'].filter((name) => name !== reserved).join(' ')
  const millicores = random.pick([250, 300, 500])
  const label = random.pick(['disk', 'storage'])
  const taint = random.pick(['maintenance', 'kernel-update'])
  return { ...company, cause, replicas, reserved, others, millicores, label, taint }
}

/** Returns what belongs to the drawn cause, such as its explanation. */
function storyOf(details: Details) {
  const { cause, front, others, millicores, label, taint } = details
  return {
    requests: {
      maintenance: undefined,
      cause:
        `The release asks for ${millicores} CPUs for each pod, not for ${millicores}m: the "m" for ` +
        'thousandths is missing. No node has so many.',
      event: 'Insufficient cpu',
      next: { command: `kubectl describe deployment ${front}`, shows: `${millicores}\n` },
      meaning: `Each pod requests ${millicores} whole CPUs.`,
      repair: `kubectl set resources deployment ${front} --requests=cpu=${millicores}m`,
      prevention: 'A LimitRange with a maximum refuses such a pod at once, with a clear message.',
      step: '3.3',
    },
    label: {
      maintenance: `kubectl label nodes ${others} ${label}=SSD --overwrite`,
      cause:
        `The pods select nodes with ${label}=ssd. In the maintenance, the nodes got the label ${label}=SSD, and ` +
        'labels are case-sensitive.',
      event: "didn't match Pod's node affinity/selector",
      next: { command: 'kubectl get nodes --show-labels', shows: `${label}=SSD` },
      meaning: `The free nodes have ${label}=SSD, and the pods ask for ${label}=ssd.`,
      repair: `kubectl label nodes ${others} ${label}=ssd --overwrite`,
      prevention:
        'Let the tool that makes the nodes set their labels. Running pods hide a wrong label until they are ' +
        'replaced.',
      step: '3.5',
    },
    taint: {
      maintenance: `kubectl taint nodes ${others} ${taint}=true:NoSchedule`,
      cause:
        `The maintenance left the taint ${taint}:NoSchedule on two nodes. It lets running pods stay, so nobody ` +
        'noticed it before the release.',
      event: 'untolerated taint',
      next: { command: 'kubectl get nodes -o "custom-columns=NAME:.metadata.name,TAINTS:.spec.taints"', shows: taint },
      meaning: `Two nodes still have the taint ${taint}.`,
      repair: `kubectl taint nodes ${others} ${taint}- --context=incident`,
      prevention: 'End each maintenance with a test that a new pod starts on the node.',
      step: '3.4',
    },
  }[cause]
}

async function setUp(stage: IncidentStage, details: Details): Promise<void> {
  const { cause, front, oldTag, newTag, image, replicas, reserved, millicores, label } = details
  const story = storyOf(details)
  const release = (tag: string, cpu = `${millicores}m`) =>
    deployment(front, image(front, tag), {
      replicas,
      spec: { strategy: { type: 'Recreate' } },
      pod: { nodeSelector: { [label]: 'ssd' } },
      container: { resources: { requests: { cpu, memory: '128Mi' } } },
    })
  await stage.run(`kubectl label nodes --all ${label}=ssd; kubectl taint node ${reserved} team=accounting:NoSchedule`)
  await stage.apply(release(oldTag), service(front))
  await openForCustomers(stage)
  stage.note(`The machines are maintained.${story.maintenance ? ` Somebody runs: ${story.maintenance}` : ''}`)
  if (story.maintenance) await stage.run(story.maintenance)
  await stage.cluster.run(5_000)
  const cpu = cause === 'requests' ? `${millicores}` : `${millicores}m`
  stage.note(`${front} ${newTag} is released, with cpu: ${cpu}. Its strategy is Recreate, so the old pods go first.`)
  await stage.apply(release(newTag, cpu))
  await stage.cluster.run(20_000)
}

async function check(stage: IncidentStage, details: Details): Promise<void> {
  const { front, replicas, reserved, others } = details
  await demandReplicas(stage, front, replicas)
  if (stage.rules >= 3) demandPresentPods(stage, reserved)
  await demandNewPods(stage, front, replicas)
  demand(podsOf(stage, front).every(requestsCpu), `The pods of ${front} do not say how much CPU time they need.`)
  await demandReservation(stage, reserved)
  await stage.attempt(`kubectl cordon ${others}`)
  await deletePods(stage, podsOf(stage, front))
  const isIntruding = podsOf(stage, front).some(({ spec }) => spec?.nodeName === reserved)
  demand(!isIntruding, `When the other nodes take no pods, a pod of ${front} gets onto ${reserved}.`)
}

/** A taint with NoSchedule moves no pod, so a pod that got onto the node in a wrong repair stays there. */
function demandPresentPods(stage: IncidentStage, reserved: string): void {
  const isOfAccounting = ({ metadata, spec }: Pod) =>
    metadata?.namespace !== stage.namespace && spec?.tolerations?.some(({ key }) => key === 'team')
  const pods = activePods(stage)
  const intruder = pods.find((pod) => pod.spec?.nodeName === reserved && !isOfAccounting(pod))
  demand(!intruder, `The pod ${intruder?.metadata.name} runs on ${reserved}, which belongs to the accounting team.`)
  const silent = pods.find((pod) => pod.metadata.namespace === stage.namespace && !requestsCpu(pod))
  demand(!silent, `The pod ${silent?.metadata.name} does not say how much CPU time it needs.`)
}

function requestsCpu({ spec }: Pod): boolean {
  return (spec?.containers ?? []).every(({ resources }) => cpuMillicores(resources?.requests?.cpu ?? 0) > 0)
}

function debriefOf(details: Details): Explanation {
  const story = storyOf(details)
  return {
    cause: story.cause,
    prevention: story.prevention,
    step: story.step,
    path: [
      {
        command: 'kubectl get pods -o wide',
        shows: 'Pending',
        meaning: 'The pods have no node, so the scheduler is next.',
      },
      {
        command: 'kubectl events --types=Warning',
        shows: story.event,
        meaning: 'The scheduler counts the nodes by what rules them out.',
      },
      { ...story.next, meaning: story.meaning },
    ],
  }
}

function repairsOf(details: Details): Pick<IncidentScenario, 'repairs' | 'wrongRepairs'> {
  const { cause, front, reserved } = details
  const story = storyOf(details)
  return {
    repairs: { 'undo the mistake': story.repair },
    wrongRepairs: {
      requests: {
        'scale to zero': `kubectl scale deployment ${front} --replicas=0`,
        'remove the requests': patchCommand(`deployment ${front}`, `${CONTAINER}/resources`),
      },
      label: {
        'use the reserved node': `kubectl taint node ${reserved} team-`,
        'delete the pods': `kubectl delete pods -l app=${front}`,
      },
      taint: {
        'tolerate everything': patchCommand(`deployment ${front}`, `${POD}/tolerations`, [{ operator: 'Exists' }]),
      },
    }[cause] as Record<string, string>,
  }
}

/** Two pods ask for the node. Only that of the accounting team may get it. */
async function demandReservation(stage: IncidentStage, node: string): Promise<void> {
  const nodeSelector = { 'kubernetes.io/hostname': node }
  const tolerations = [{ key: 'team', value: 'accounting' }]
  const [stranger, owner] = await startStrangers(stage, [
    { namespace: 'default', name: 'stranger', spec: { nodeSelector } },
    { namespace: 'default', name: 'accounting', spec: { nodeSelector, tolerations } },
  ])
  demand(!stranger?.spec?.nodeName, `A pod of another team gets onto ${node}, which belongs to the accounting team.`)
  demand(owner?.spec?.nodeName, `A pod of the accounting team does not get onto ${node}.`)
}
