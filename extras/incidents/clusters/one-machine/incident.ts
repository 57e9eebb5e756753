/**
 * One machine fails, and takes a replicated application with it. Something has gathered all pods of one part on that
 * machine.
 */
import type { PodSpec } from '#kit/api/objects.ts'
import { app } from '#shop/app.ts'
import type { Random } from '#simulators/random.ts'
import type { Explanation, Incident, IncidentScenario, IncidentStage } from '../../incident.ts'
import { drawCompany } from '../../parts/companies.ts'
import { demandCommand, demandReplicas, demandTraffic, isReady, openForCustomers, podsOf } from '../../parts/demands.ts'
import { deployment, POD, patchCommand, service } from '../../parts/manifests.ts'

const HOST = 'kubernetes.io/hostname'
/** Until the node controller has noticed a dead node, and its pods have left the endpoints. */
const DETECTION_MS = 60_000

/** Each version's pods go to different nodes, as far as that is possible. */
const spreadOf = (name: string) => [
  {
    maxSkew: 1,
    topologyKey: HOST,
    whenUnsatisfiable: 'ScheduleAnyway',
    labelSelector: { matchLabels: { app: name } },
    matchLabelKeys: ['pod-template-hash'],
  },
]

type Cause = 'node-label' | 'pod-affinity' | 'one-zone' | 'one-replica'
type Details = ReturnType<typeof drawDetails>

export const incident: Incident<Cause> = {
  id: 'one-machine',
  title: 'One machine fails, and everything is down',
  kind: 'cluster',
  minutes: 30,
  lab: 3,
  causes: ['node-label', 'pod-affinity', 'one-zone', 'one-replica'],
  plan: (cause, random) => describeScenario(drawDetails(cause, random)),
}

function describeScenario(details: Details): IncidentScenario {
  const { namespace, front, back, requests, image, route } = details
  const story = storyOf(details)
  return {
    namespace,
    report: `One machine has lost its power, and the provider says that it will be back in about three minutes. We
have three machines so that this does not matter. And yet all ${requests} fail.

Machines will fail again. Whichever it is, the ${requests} must succeed a minute later at the latest. That must also
hold after the next release, which has a minute to get through.`,
    hints: [
      'Look at where the pods run: `kubectl get pods -o wide`. Which part has nothing left?',
      `What keeps ${back} on one node, and what would keep its pods apart? Compare its Deployment with that of ` +
        `${front}, and with the labels of the nodes.`,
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
  const { back } = company
  const node = `node-${1 + random.below(3)}`
  const pool = random.pick(['general', 'standard'])
  const target = `deployment ${back}`
  return { ...company, cause, node, pool, target }
}

/** Returns what belongs to the drawn cause, such as its explanation. */
function storyOf(details: Details) {
  const { cause, front, back, node, pool, target } = details
  const labelSelector = { matchLabels: { app: back } }
  const spread = patchCommand(target, `${POD}/topologySpreadConstraints`, spreadOf(back))
  return {
    'node-label': {
      pod: { nodeSelector: { pool } },
      cause:
        `The pods of ${back} select nodes with pool=${pool}. Only ${node} has that label: the newer nodes have ` +
        `pool=${pool}-v2.`,
      shows: `pool: ${pool}`,
      repair: `${patchCommand(target, `${POD}/nodeSelector`)}\n${spread}`,
    },
    'pod-affinity': {
      pod: {
        affinity: {
          podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector, topologyKey: HOST }] },
        },
      },
      cause: `${back} has podAffinity where podAntiAffinity was meant. So its pods must all run on the same node.`,
      shows: 'podAffinity',
      repair: `${patchCommand(target, `${POD}/affinity`)}\n${spread}`,
    },
    'one-zone': {
      pod: {
        topologySpreadConstraints: [
          { maxSkew: 1, topologyKey: 'zone', labelSelector, whenUnsatisfiable: 'DoNotSchedule' },
        ],
      },
      cause:
        `${back} spreads its pods over the label zone. Only ${node} has that label, and the scheduler uses no ` +
        'node that lacks it.',
      shows: 'topologyKey: zone',
      repair: spread,
    },
    'one-replica': {
      pod: {},
      cause:
        `${front} is spread over the machines, but each request needs ${back}. That has one replica, which ran ` +
        `on ${node}.`,
      shows: 'replicas: 1',
      repair: `${spread}\nkubectl scale ${target} --replicas=3`,
    },
  }[cause]
}

async function setUp(stage: IncidentStage, details: Details): Promise<void> {
  const { cause, front, back, image, node, pool } = details
  const story = storyOf(details)
  const others = `-l ${HOST}!=${node}`
  await stage.run(
    `kubectl label node ${node} pool=${pool} zone=a; kubectl label nodes ${others} pool=${pool}-v2; kubectl ` +
      `cordon ${others}`,
  )
  const replicas = cause === 'one-replica' ? 1 : 3
  await stage.apply(deployment(back, image(back), { replicas, pod: story.pod as Partial<PodSpec> }), service(back))
  await stage.run(`sleep 1; kubectl uncordon ${others}; sleep 1`)
  await stage.apply(
    deployment(front, image(front), {
      replicas: 3,
      pod: { topologySpreadConstraints: spreadOf(front) },
      env: { BACKEND_URL: `http://${back}/` },
    }),
    service(front),
  )
  await openForCustomers(stage)
  stage.note(`${node} loses its power, for four minutes.`)
  await stage.cluster.play({ type: 'power-off', node, ms: 240_000 })
  await stage.cluster.run(DETECTION_MS)
}

async function check(stage: IncidentStage, details: Details): Promise<void> {
  const { front, back, node } = details
  const { cluster } = stage
  await cluster.play({ type: 'restore-node', node })
  await cluster.run(12_000)
  if (stage.rules >= 3) await demandPresentPods(stage, [back, front])
  for (const name of [back, front]) {
    await demandCommand(stage, `kubectl rollout restart deployment ${name}`, 'The next release does not start')
    await demandReplicas(stage, name, 1, 'In the next release')
  }
  await demandTraffic(stage, 3_000, 'After the next release')
  // The worst machine to lose has the largest share of one part's pods.
  const shareOn = (name: string) =>
    Math.max(
      ...[front, back]
        .map((part) => podsOf(stage, part).filter(isReady))
        .map((pods) => pods.filter(({ spec }) => spec?.nodeName === name).length / pods.length),
    )
  const worst = cluster.nodes.reduce((one, other) => (shareOn(other.name) > shareOn(one.name) ? other : one)).name
  await cluster.play({ type: 'power-off', node: worst })
  await cluster.run(DETECTION_MS)
  await demandTraffic(stage, 5_000, `A minute after ${worst} has failed`)
}

/** A release places all pods anew, and so it would hide that the present ones are still on one machine. */
async function demandPresentPods(stage: IncidentStage, parts: readonly string[]): Promise<void> {
  for (const part of parts) {
    await demandReplicas(stage, part, 1)
    const [node, another] = new Set(
      podsOf(stage, part)
        .filter(isReady)
        .map(({ spec }) => spec?.nodeName),
    )
    if (!node || another) continue
    await stage.cluster.play({ type: 'power-off', node })
    await stage.cluster.run(DETECTION_MS)
    await demandTraffic(stage, 5_000, `With the pods where they are now, and a minute after ${node} has failed`)
    await stage.cluster.play({ type: 'restore-node', node })
    await stage.cluster.run(12_000)
  }
}

function debriefOf(details: Details): Explanation {
  const { cause, back, node, target } = details
  const story = storyOf(details)
  return {
    cause: story.cause,
    path: [
      { command: 'kubectl get nodes', shows: 'NotReady', meaning: `${node} is the machine that failed.` },
      {
        command: `kubectl get pods -o wide -l app=${back}`,
        shows: node,
        meaning: `${back} has no pod elsewhere. Its pods are replaced only after five minutes.`,
      },
      { command: `kubectl get ${target} -o yaml`, shows: story.shows, meaning: `"${story.shows}" is the reason.` },
    ],
    prevention:
      'Replicas help only on different machines. Say so with a topology spread constraint, for each part that ' +
      'a request needs, and switch a machine off now and then to see that it holds.',
    step: cause === 'node-label' ? '3.5' : cause === 'pod-affinity' ? '3.8' : '3.9',
    outage: {
      name: 'Moonlight: Outage post-mortem',
      url: 'https://updates.moonlightwork.com/outage-post-mortem-87370',
      story:
        "Moonlight's website had outages over five days, which the team first blamed on its provider's " +
        'network. In fact the scheduler had put several pods that need much CPU time on the same node, ' +
        'and under their load the machine crashed.',
    },
  }
}

function repairsOf(details: Details): Pick<IncidentScenario, 'repairs' | 'wrongRepairs'> {
  const { cause, back, target } = details
  const story = storyOf(details)
  return {
    repairs: { 'let the pods spread': story.repair },
    wrongRepairs: {
      ...(cause === 'one-replica' && {
        'delete the pod': `kubectl delete pods -l app=${back} --force --grace-period=0`,
      }),
      ...(cause !== 'one-replica' && { 'add replicas': `kubectl scale ${target} --replicas=4` }),
    },
  }
}
