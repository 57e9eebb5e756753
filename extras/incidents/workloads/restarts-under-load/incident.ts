/** A liveness probe takes a busy server for a dead one. Each restart gives the other pods more load. */
import type { Random } from '#simulators/random.ts'
import { demand, type Explanation, type Incident, type IncidentScenario, type IncidentStage } from '../../incident.ts'
import { drawCompany } from '../../parts/companies.ts'
import {
  demandCommand,
  demandReplicas,
  demandTraffic,
  openForCustomers,
  restartsOf,
  waitUntil,
} from '../../parts/demands.ts'
import { Servers } from '../../parts/guards.ts'
import { CONTAINER, deployment, httpProbe, patchCommand, service } from '../../parts/manifests.ts'
import { busyServer } from './busy-server.ts'

const PERIOD_MS = 120_000
/** The rush takes this part of each period. */
const RUSH = { fromMs: 25_000, untilMs: 65_000 }
const REPLICAS = 2

const isRush = (elapsedMs: number) => elapsedMs % PERIOD_MS >= RUSH.fromMs && elapsedMs % PERIOD_MS < RUSH.untilMs

type Cause = 'short-timeout' | 'deep-probe' | 'cpu-limit'
type Details = ReturnType<typeof drawDetails>

export const incident: Incident<Cause> = {
  id: 'restarts-under-load',
  title: 'Pods restart in every rush',
  kind: 'workload',
  minutes: 30,
  lab: 5,
  causes: ['short-timeout', 'deep-probe', 'cpu-limit'],
  plan: (cause, random) => describeScenario(drawDetails(cause, random)),
}

function describeScenario(details: Details): IncidentScenario {
  const { namespace, front, requests, image, route, healthMs, servers } = details
  const story = storyOf(details)
  return {
    namespace,
    report: `Every two minutes our app sends out a batch of notifications, and a rush of ${requests} follows. In
each rush, the pods of ${front} restart and ${requests} fail. In between all is well, and the developers find no
crash in their code.

Get ${front} through a rush without a restart or a failed request, with at least ${REPLICAS} replicas. A release must
not cost a request either. Now and then a server really hangs: such a pod must still be restarted within two
minutes.`,
    hints: [
      'A program that does not crash is ended by somebody else. The events of a pod say by whom.',
      'Compare what the probe asks, and how long it waits, with the response times in `kubectl logs --previous`. ' +
        'Why is the server as slow as it is? Watch a rush with `traffic -w`.',
      story.cause,
    ],
    cluster: {
      images: {
        [image(front)]: servers.track(busyServer({ '/': 2_000, '/healthz': healthMs, '/status': 12_000 })),
      },
    },
    routes: [{ ...route(front), everyMs: 200, rate: (elapsedMs) => (isRush(elapsedMs) ? 150 : 5) }],
    setUp: (stage) => setUp(stage, details),
    check: (stage) => check(stage, details),
    debrief: debriefOf(details),
    ...repairsOf(details),
  }
}

/** Draws the names and numbers of a scenario, and makes what its parts share. */
function drawDetails(cause: Cause, random: Random) {
  const company = drawCompany(random)
  const { front } = company
  const healthMs = 1_300 + 100 * random.below(6)
  const limit = cause === 'cpu-limit' ? random.pick(['100m', '125m']) : '1'
  const target = `deployment ${front}`
  const probe = `${CONTAINER}/livenessProbe`
  const servers = new Servers()
  return { ...company, cause, healthMs, limit, target, probe, servers }
}

/** Returns what belongs to the drawn cause, such as its explanation. */
function storyOf(details: Details) {
  const { cause, front, healthMs, limit, target, probe } = details
  return {
    'short-timeout': {
      cause:
        `A busy ${front} answers /healthz in ${healthMs / 1000} seconds. The liveness probe waits for one, so ` +
        'the kubelet restarts healthy pods.',
      setting: 'timeout=1s',
      meaning: 'The probe waits for less time than a busy server needs.',
      repair: patchCommand(target, `${probe}/timeoutSeconds`, 5),
    },
    'deep-probe': {
      cause:
        'The liveness probe asks /status, which runs a test query and so waits in the longest queue. The kubelet ' +
        'restarts pods that are only busy.',
      setting: '/status',
      meaning: 'The probe asks the slowest path, not the one that says whether the server lives.',
      repair: patchCommand(target, `${probe}/httpGet/path`, '/healthz'),
    },
    'cpu-limit': {
      cause:
        `A busy ${front} needs half a CPU, and its limit is ${limit}. Throttled, it answers neither the ` +
        'customers nor the liveness probe in time.',
      setting: limit,
      meaning: 'The CPU limit is low, and the log says that the server is throttled.',
      repair: `kubectl set resources ${target} --requests=cpu=500m --limits=cpu=1`,
    },
  }[cause]
}

async function setUp(stage: IncidentStage, details: Details): Promise<void> {
  const { cause, front, image, limit } = details
  const timeoutSeconds = cause === 'short-timeout' ? 1 : 3
  const container = {
    readinessProbe: { tcpSocket: { port: 'http' }, initialDelaySeconds: 5, periodSeconds: 5 },
    livenessProbe: httpProbe(
      { initialDelaySeconds: 6, periodSeconds: 4, failureThreshold: 2, timeoutSeconds },
      cause === 'deep-probe' ? '/status' : '/healthz',
    ),
    resources: { requests: { cpu: '100m', memory: '64Mi' }, limits: { cpu: limit } },
  }
  await stage.apply(deployment(front, image(front), { replicas: REPLICAS, container }), service(front))
  await openForCustomers(stage)
  await waitUntil(stage, () => isRush(stage.cluster.elapsedMs), PERIOD_MS)
  stage.note('A rush begins. It comes every two minutes.')
  await stage.cluster.run(RUSH.untilMs - RUSH.fromMs)
}

async function check(stage: IncidentStage, details: Details): Promise<void> {
  const { front, target, servers } = details
  const { cluster } = stage
  await waitUntil(stage, () => !isRush(cluster.elapsedMs), PERIOD_MS)
  await demandReplicas(stage, front, REPLICAS)
  await waitUntil(stage, () => !isRush(cluster.elapsedMs) && isRush(cluster.elapsedMs + 2_000), PERIOD_MS)
  const before = restartsOf(stage, front)
  await demandTraffic(stage, RUSH.untilMs - RUSH.fromMs + 5_000, 'In the next rush')
  demand(restartsOf(stage, front) === before, 'In the next rush, pods restart.')
  const nextRelease = async () => {
    await demandCommand(stage, `kubectl rollout restart ${target}`, 'The next release does not start')
    await demandReplicas(stage, front, REPLICAS, 'In the next release')
  }
  await demandTraffic(stage, nextRelease, 'In the next release')
  await servers.demandRestartAfterHang(stage, front)
}

function debriefOf(details: Details): Explanation {
  const { front, target } = details
  const story = storyOf(details)
  return {
    cause: story.cause,
    path: [
      {
        command: 'kubectl events --types=Warning',
        shows: 'context deadline exceeded',
        meaning: 'The liveness probe gets no answer in time, and the kubelet restarts the container.',
      },
      {
        command: `kubectl logs deployment/${front} --previous`,
        shows: 'response times',
        meaning: 'The server was alive, but slow.',
      },
      { command: `kubectl describe ${target}`, shows: story.setting, meaning: story.meaning },
    ],
    prevention:
      'A restart cures a hang, and makes an overload worse. Let a liveness probe ask something cheap, and be ' +
      'patient. Test probes and limits under the highest load.',
    step: '5.9',
  }
}

function repairsOf(details: Details): Pick<IncidentScenario, 'repairs' | 'wrongRepairs'> {
  const { cause, front, target, probe } = details
  const story = storyOf(details)
  return {
    repairs: { 'tell busy from dead': story.repair },
    wrongRepairs: {
      'short-timeout': {
        'remove the probe': patchCommand(target, probe),
        'delete the pods': `kubectl delete pods -l app=${front}`,
      },
      'deep-probe': {
        'probe only the port': patchCommand(target, probe, { tcpSocket: { port: 'http' }, initialDelaySeconds: 6 }),
      },
      'cpu-limit': { 'only wait longer': patchCommand(target, `${probe}/timeoutSeconds`, 20) },
    }[cause] as Record<string, string>,
  }
}
