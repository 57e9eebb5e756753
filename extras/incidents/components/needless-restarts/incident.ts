/** Healthy containers are restarted. The events show that the kubelet does not keep to the probes of the manifest. */

import { app, repeat } from '#shop/app.ts'
import type { PretendImage } from '#simulation/images/pretend-image.ts'
import type { Random } from '#simulators/random.ts'
import { demand, type Explanation, type Incident, type IncidentScenario, type IncidentStage } from '../../incident.ts'
import { drawCompany } from '../../parts/companies.ts'
import { demandReplicas, demandTraffic, restartsOf } from '../../parts/demands.ts'
import { deployment, httpProbe, service } from '../../parts/manifests.ts'
import { withBug } from '../with-bug.ts'

const PERIOD_SECONDS = 5
/** The startup probe allows a minute. */
const SLOWEST_START_SECONDS = 54

type Cause = 'one-failure' | 'scattered-failures' | 'slow-start'
type Details = ReturnType<typeof drawDetails>

export const incident: Incident<Cause> = {
  id: 'needless-restarts',
  title: 'Healthy containers are restarted',
  kind: 'component',
  minutes: 25,
  lab: 5,
  causes: ['one-failure', 'scattered-failures', 'slow-start'],
  plan: (cause, random) => describeScenario(drawDetails(cause, random)),
}

function describeScenario(details: Details): IncidentScenario {
  const { cause, namespace, front, requests, image, route, startSeconds, every } = details
  const bug = bugOf(details)
  return withBug({
    namespace,
    component: 'kubelet',
    mutant: bug.mutant,
    place: bug.place,
    mistake: bug.mistake,
    effect: bug.effect,
    report:
      `We moved ${front} to this cluster today, and ${requests} keep failing. Its container is restarted again ` +
      'and again. On the old cluster, the same manifest ran for months without a restart.',
    hints: [
      'The pod has a node, and its container has started. Who ends a running container, and where does it say why?',
      'Write down what the probes in the manifest allow. Then compare that with the events of the pod and with ' +
        '`kubectl logs --previous`: which probe failed, when, and how often in a row?',
    ],
    cluster: {
      images: {
        [image(front)]: server(startSeconds, (period) => cause !== 'slow-start' && period % every === 2),
        [image('slow')]: server(SLOWEST_START_SECONDS, () => false),
        [image('stuck')]: server(1, (period) => period > 1),
      },
    },
    routes: [route(front)],
    setUp: (stage) => setUp(stage, details),
    check: (stage) => check(stage, details),
    path: pathOf(details),
    prevention:
      'Test a state machine with sequences of inputs. A probe that always fails, or never does, hides this bug.',
  })
}

/** Draws the names and numbers of a scenario, and makes what its parts share. */
function drawDetails(cause: Cause, random: Random) {
  const company = drawCompany(random)
  const startSeconds = cause === 'slow-start' ? 25 + random.below(10) : 3
  const every = 3 + random.below(2)
  const failureThreshold = cause === 'one-failure' ? 3 : 2
  const container = {
    startupProbe: httpProbe({ initialDelaySeconds: 5, periodSeconds: PERIOD_SECONDS, failureThreshold: 12 }),
    livenessProbe: httpProbe({ periodSeconds: PERIOD_SECONDS, failureThreshold }, '/live'),
  }
  return { ...company, cause, startSeconds, every, failureThreshold, container }
}

/** Returns what belongs to the drawn cause, such as its explanation. */
function bugOf(details: Details) {
  const { cause, front, startSeconds, every } = details
  const observe = { place: ['observeAnswer', 'probes.ts'] as const, shows: '503' }
  return {
    'one-failure': {
      ...observe,
      mutant: '5.9/one-failure-is-enough',
      mistake: 'It lets the first failure of a probe decide, whatever `failureThreshold` says.',
      effect: `${front} fails one liveness probe in ${every}, which a threshold of 3 should forgive.`,
      meaning: 'The container is killed after a single failure.',
    },
    'scattered-failures': {
      ...observe,
      mutant: '5.9/failures-never-forgotten',
      mistake:
        'It does not remember a success as the last answer, so failures count as in a row although there were ' +
        'successes between them.',
      effect: `${front} fails one liveness probe in ${every}, and never two in a row.`,
      meaning: 'The container is killed after two failures with successes between them.',
    },
    'slow-start': {
      mutant: '5.9/liveness-during-start',
      place: ['isProbeDue', 'probes.ts'] as const,
      shows: 'Liveness probe failed',
      mistake: 'It runs the liveness probe before the startup probe has succeeded.',
      effect: `${front} needs ${startSeconds} seconds to start, and was killed before that each time.`,
      meaning: 'The liveness probe fails while the startup probe has not succeeded yet. It should not even run.',
    },
  }[cause]
}

async function setUp(stage: IncidentStage, details: Details): Promise<void> {
  const { front, image, container } = details
  stage.note(`${front} is moved to this cluster.`)
  await stage.apply(deployment(front, image(front), { replicas: 1, container }), service(front))
  await stage.cluster.run(15_000)
  stage.traffic.start()
  await stage.cluster.run(75_000)
}

async function check(stage: IncidentStage, details: Details): Promise<void> {
  const { front, image, container } = details
  const restarts = restartsOf(stage, front)
  demand(
    restarts === 0,
    `The container of ${front} was restarted although it is healthy. Its count of restarts is ${restarts}.`,
  )
  await demandReplicas(stage, front, 1)
  for (const name of ['stuck', 'slow']) await stage.apply(deployment(name, image(name), { replicas: 1, container }))
  await demandTraffic(stage, 60_000)
  demand(restartsOf(stage, 'slow') === 0, 'A container is restarted although its startup probe still allows it time.')
  demand(restartsOf(stage, 'stuck') > 0, 'A container that fails every liveness probe is no longer restarted.')
}

function pathOf(details: Details): Explanation['path'] {
  const { cause, front, failureThreshold } = details
  const bug = bugOf(details)
  return [
    {
      command: `kubectl describe deployment ${front}`,
      shows: `failureThreshold=${failureThreshold}`,
      meaning: `Once the container has started, only ${failureThreshold} failures in a row may restart it.`,
    },
    {
      command: 'kubectl events',
      shows: 'Killing',
      meaning: 'The kubelet kills the container, because of its liveness probe.',
    },
    {
      command:
        cause === 'slow-start' ? 'kubectl events --types=Warning' : `kubectl logs deployment/${front} --previous`,
      shows: bug.shows,
      meaning: bug.meaning,
    },
  ]
}

/** @param isBusy whether the liveness probe fails in the period of this number, from 0 */
function server(startSeconds: number, isBusy: (period: number) => boolean): PretendImage {
  return app({
    startSeconds,
    starting: `filling the cache, which takes ${startSeconds} seconds`,
    serve(container, ordinary) {
      let period = -1
      repeat(container, PERIOD_SECONDS * 1000, () => {
        if (isBusy(++period)) container.log(`rebuilding the index: /live answers 503 for ${PERIOD_SECONDS} seconds`)
      })
      return (request) =>
        request.path === '/live' ? { status: isBusy(period) ? 503 : 200, body: '' } : ordinary(request)
    },
  })
}
