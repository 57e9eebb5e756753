/** Each rolling update loses requests. The Deployment controller takes old pods away before new ones are available. */

import { app } from '#shop/app.ts'
import type { Random } from '#simulators/random.ts'
import { demand, type Explanation, type Incident, type IncidentScenario, type IncidentStage } from '../../incident.ts'
import { drawCompany } from '../../parts/companies.ts'
import { demandReplicas, demandTraffic, isReady, openForCustomers, podsOf } from '../../parts/demands.ts'
import { deployment, service } from '../../parts/manifests.ts'
import { withBug } from '../with-bug.ts'

const strategy = (maxSurge: number | string, maxUnavailable: number | string) => ({
  strategy: { rollingUpdate: { maxSurge, maxUnavailable } },
})

const restart = (stage: IncidentStage, name: string) => stage.run(`kubectl rollout restart deployment ${name}`)

type Cause = 'rounding' | 'not-available'
type Details = ReturnType<typeof drawDetails>

export const incident: Incident<Cause> = {
  id: 'release-outage',
  title: 'Every release causes a short outage',
  kind: 'component',
  minutes: 30,
  lab: 4,
  causes: ['rounding', 'not-available'],
  plan: (cause, random) => describeScenario(drawDetails(cause, random)),
}

function describeScenario(details: Details): IncidentScenario {
  const { namespace, front, requests, newTag, image, route, startSeconds } = details
  const bug = bugOf(details)
  return withBug({
    namespace,
    component: 'kube-controller-manager',
    mutant: bug.mutant,
    place: bug.place,
    mistake: bug.mistake,
    effect: bug.effect,
    report:
      `Whenever we release ${front}, all ${requests} fail for a quarter of a minute. It has just happened again, ` +
      `with ${newTag}. Afterwards, everything looks fine. We use a rolling update with a readiness probe, so ` +
      `this should be impossible. You may restart ${front} to see it happen.`,
    hints: [
      `Make it happen while you watch: \`kubectl rollout restart deployment ${front}\`, and then \`kubectl get ` +
        'pods -w`. Is there a moment without a ready pod?',
      'Who decides when an old pod goes? Compute by hand how many pods the strategy allows to be unavailable, ' +
        'and compare that with the events of the Deployment.',
    ],
    cluster: { images: { [image(front)]: app({ startSeconds }), [image(front, newTag)]: app({ startSeconds }) } },
    routes: [route(front)],
    setUp: (stage) => setUp(stage, details),
    check: (stage) => check(stage, details),
    path: pathOf(details),
    prevention:
      'Test rollouts with pods that start slowly, and with one replica. With pods that are ready at once, nobody ' +
      'sees the gap.',
  })
}

/** Draws the names and numbers of a scenario, and makes what its parts share. */
function drawDetails(cause: Cause, random: Random) {
  const company = drawCompany(random)
  const startSeconds = 10 + random.below(5)
  const replicas = cause === 'rounding' ? 1 : 2
  const spec = cause === 'rounding' ? strategy('25%', `${random.pick([20, 25, 30])}%`) : strategy(1, 0)
  return { ...company, cause, startSeconds, replicas, spec }
}

/** Returns what belongs to the drawn cause, such as its explanation. */
function bugOf(details: Details) {
  const { cause, startSeconds } = details
  return {
    rounding: {
      mutant: '4.5/rounds-unavailability-up',
      place: ['resolveFenceposts', 'deployment/fenceposts.ts'] as const,
      mistake: 'It rounds a percentage in `maxUnavailable` up. It must round down.',
      effect: 'A small share of one pod became one pod, so the only pod was allowed to go at once.',
      limit: 'A percentage of unavailable pods is rounded down, so no pod may be missing.',
    },
    'not-available': {
      mutant: '4.5/counts-pods-that-are-not-available',
      place: ['oldReplicaSetSizes', 'deployment/rolling-update.ts'] as const,
      mistake: 'It counts new pods as available as soon as they exist.',
      effect: `So all old pods were gone at once, and the new ones needed ${startSeconds} seconds to start.`,
      limit: 'No pod may be missing.',
    },
  }[cause]
}

async function setUp(stage: IncidentStage, details: Details): Promise<void> {
  const { front, newTag, image, replicas, spec } = details
  await stage.apply(deployment(front, image(front), { replicas, spec }), service(front))
  await openForCustomers(stage)
  stage.note(`${front} ${newTag} is released.`)
  await stage.run(`kubectl set image deployment/${front} ${front}=${image(front, newTag)}`)
  await stage.cluster.run(45_000)
}

async function check(stage: IncidentStage, details: Details): Promise<void> {
  const { front, image, replicas } = details
  await demandReplicas(stage, front, replicas)
  const rollOut = () => restart(stage, front).then(() => demandReplicas(stage, front, replicas, 'After a restart'))
  await demandTraffic(stage, rollOut, 'During a rolling update')
  await stage.apply(deployment('batch', image(front), { replicas: 4, spec: strategy(0, '60%') }))
  await demandReplicas(stage, 'batch', 4)
  await restart(stage, 'batch')
  await stage.cluster.run(5_000)
  const ready = podsOf(stage, 'batch').filter(isReady).length
  demand(
    ready === 2,
    `With 4 replicas and maxUnavailable 60%, a rolling update replaces ${4 - ready} pods at a time. It must ` +
      'replace 2.',
  )
}

function pathOf(details: Details): Explanation['path'] {
  const { front } = details
  const bug = bugOf(details)
  return [
    { command: `kubectl describe deployment ${front}`, shows: 'max unavailable', meaning: bug.limit },
    {
      command: `kubectl events --for deployment/${front}`,
      shows: 'Scaled down',
      meaning:
        'The Deployment controller scaled the old ReplicaSet down in the same second in which it scaled the ' +
        'new one up.',
    },
  ]
}
