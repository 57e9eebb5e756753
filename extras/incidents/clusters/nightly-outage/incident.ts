/** A batch job has a higher priority than production, and the scheduler preempts production for it. */
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { app } from '#shop/app.ts'
import type { Random } from '#simulators/random.ts'
import { demand, type Explanation, type Incident, type IncidentScenario, type IncidentStage } from '../../incident.ts'
import { drawCompany } from '../../parts/companies.ts'
import { demandReplicas, demandTraffic, isReady, openForCustomers, podsOf } from '../../parts/demands.ts'
import { tryToCreate } from '../../parts/guards.ts'
import { deployment, namespaceNamed, POD, patchCommand, service } from '../../parts/manifests.ts'
import { BatchWork, PARTS } from './batch-work.ts'

const REPLICAS = 3
/** The player is called at this time, while the first Job runs. */
const CALLED_AT_MS = 75_000

const priorityClass = (name: string, value: number, description: string, globalDefault = false) => ({
  apiVersion: 'scheduling.k8s.io/v1',
  kind: 'PriorityClass',
  metadata: { name },
  value,
  description,
  globalDefault,
})

type Cause = 'no-class' | 'wrong-value' | 'default-class' | 'borrowed-class'
type Details = ReturnType<typeof drawDetails>

export const incident: Incident<Cause> = {
  id: 'nightly-outage',
  title: 'Production vanishes on a schedule',
  kind: 'cluster',
  minutes: 30,
  lab: 3,
  causes: ['no-class', 'wrong-value', 'default-class', 'borrowed-class'],
  plan: (cause, random) => describeScenario(drawDetails(cause, random)),
}

function describeScenario(details: Details): IncidentScenario {
  const { namespace, front, requests, image, route, job, work } = details
  const story = storyOf(details)
  return {
    namespace,
    report: `Every three minutes, all ${requests} fail for half a minute. Afterwards ${front} is back, with
brand-new pods and no restarts. Nobody has released it for weeks, and its logs show nothing.

End these outages: ${front} must keep its ${REPLICAS} pods. The cluster is shared with other teams. Their work must
still start as often as it does now, and all ${PARTS} parts of it must be done within three minutes of its start.
Logging and monitoring must keep their priority. There is no money for more machines.`,
    hints: [
      `The pods are new, so somebody deleted the old ones. Events outlive their pods: \`kubectl events\`.`,
      'Who needed the room, and why was it allowed to take it? Compare the pods in `kubectl get pods -A -o ' +
        'custom-columns=NAME:.metadata.name,CLASS:.spec.priorityClassName,PRIORITY:.spec.priority`.',
      story.cause,
    ],
    cluster: {
      machine: { cpus: 2, memoryBytes: 4 * 2 ** 30 },
      images: { [image(front)]: app(), [image(job)]: work.image },
    },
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
  const [team, job] = random.pick([
    ['analytics', 'forecast'],
    ['finance', 'rollup'],
    ['research', 'training'],
  ] as const)
  const production = random.pick([10_000, 100_000])
  const platform = 5 * production
  const cronJob = `cronjob ${job} -n ${team}`
  const setClassOfJob = (name: string) => patchCommand(cronJob, `/spec/jobTemplate${POD}/priorityClassName`, name)
  const work = new BatchWork(team, job)
  return { ...company, cause, team, job, production, platform, cronJob, setClassOfJob, work }
}

/** Returns what belongs to the drawn cause, such as its explanation. */
function storyOf(details: Details) {
  const { cause, front, job, production, setClassOfJob } = details
  return {
    'no-class': {
      ofJob: 'batch',
      cause:
        `The pods of ${front} name no PriorityClass, so their priority is 0. That is below the class batch, and ` +
        `the scheduler preempts them for the job ${job}.`,
      repair: patchCommand(`deployment ${front}`, `${POD}/priorityClassName`, 'production'),
    },
    'wrong-value': {
      ofJob: 'batch',
      cause:
        `The class batch has the value ${10 * production}, and production has ${production}. The higher number ` +
        `wins, so the scheduler preempts ${front} for the job ${job}.`,
      repair: 'kubectl delete priorityclass batch --context=incident\nkubectl create priorityclass batch --value=100',
    },
    'default-class': {
      ofJob: undefined,
      cause:
        `The job ${job} names no PriorityClass, so it gets the global default. That is the class platform, which ` +
        `is above production, and the scheduler preempts ${front}.`,
      repair: setClassOfJob('batch'),
    },
    'borrowed-class': {
      ofJob: 'system-cluster-critical',
      cause:
        `The job ${job} has the class system-cluster-critical, from a manifest that somebody copied. The ` +
        `scheduler preempts ${front} for it.`,
      repair: setClassOfJob('batch'),
    },
  }[cause]
}

async function setUp(stage: IncidentStage, details: Details): Promise<void> {
  const { cause, front, image, team, job, production, platform, work } = details
  const story = storyOf(details)
  await stage.apply(
    namespaceNamed(team),
    priorityClass('production', production, 'What customers wait for.'),
    priorityClass('batch', cause === 'wrong-value' ? 10 * production : 100, 'Work that can wait.'),
    priorityClass('platform', platform, 'Logging and monitoring.', cause === 'default-class'),
  )
  const pod = cause === 'no-class' ? {} : { priorityClassName: 'production' }
  const container = { resources: { requests: { cpu: '1', memory: '256Mi' } } }
  await stage.apply(deployment(front, image(front), { replicas: REPLICAS, pod, container }), service(front))
  await openForCustomers(stage)
  stage.note(`The team ${team} adds the CronJob ${job}.`)
  await stage.apply(work.cronJob(image(job), story.ofJob))
  await stage.cluster.run(CALLED_AT_MS - stage.cluster.elapsedMs)
}

async function check(stage: IncidentStage, details: Details): Promise<void> {
  const { front, team, platform, work } = details
  work.demandSchedule(stage)
  await stage.attempt(`kubectl delete jobs --all -n ${team}; sleep 3`)
  await demandReplicas(stage, front, REPLICAS)
  const readyPods = () =>
    podsOf(stage, front)
      .filter(isReady)
      .map(({ metadata }) => metadata.uid)
  const before = readyPods()
  await demandTraffic(stage, () => work.demandNextRun(stage), 'At the next scheduled time')
  const after = readyPods()
  demand(
    before.every((uid) => after.includes(uid)),
    `At the next scheduled time, ${front} still loses pods.`,
  )
  await demandPriorityOfMonitoring(stage, platform)
}

async function demandPriorityOfMonitoring(stage: IncidentStage, priority: number): Promise<void> {
  const monitor = { namespace: 'default', name: 'monitoring', spec: { priorityClassName: 'platform' } }
  const refusal = await tryToCreate(stage, monitor)
  demand(!refusal, `A pod for monitoring, with the class platform, is refused: ${refusal}`)
  const given = stage.cluster.get<Pod>(resources.pods, monitor.name, monitor.namespace)?.spec?.priority ?? 0
  demand(given >= priority, `A pod for monitoring gets the priority ${given}. It had ${priority}.`)
}

function debriefOf(details: Details): Explanation {
  const { front, job } = details
  const story = storyOf(details)
  return {
    cause: story.cause,
    path: [
      {
        command: 'kubectl events',
        shows: 'Preempted',
        meaning: 'The scheduler removed the pods to make room for others.',
      },
      {
        command:
          'kubectl get pods -A -o ' +
          'custom-columns=NAME:.metadata.name,CLASS:.spec.priorityClassName,PRIORITY:.spec.priority',
        shows: job,
        meaning: `The pods of ${job} have a higher priority than those of ${front}.`,
      },
      {
        command: 'kubectl get priorityclasses',
        shows: 'batch',
        meaning: 'The values, and the global default, explain why.',
      },
    ],
    prevention:
      'Bring in priorities from the top: production gets its class first. Give batch work preemptionPolicy ' +
      'Never, and limit with a ResourceQuota who may use the high classes.',
    step: '3.10',
    outage: {
      name: 'Grafana Labs: How a Production Outage Was Caused Using Kubernetes Pod Priorities',
      url: 'https://grafana.com/blog/2019/07/24/how-a-production-outage-was-caused-using-kubernetes-pod-priorities/',
      story:
        'Grafana Labs brought in pod priorities so that its large Ingester pods would find room during ' +
        'upgrades, at the expense of stateless services. In July 2019, the use of these priorities took its ' +
        'hosted Prometheus service down for about half an hour.',
    },
  }
}

function repairsOf(details: Details): Pick<IncidentScenario, 'repairs' | 'wrongRepairs'> {
  const { cause, front, team, cronJob, setClassOfJob } = details
  const story = storyOf(details)
  return {
    repairs: {
      'put production first': story.repair,
      ...(cause === 'borrowed-class' && {
        'forbid the job to preempt': [
          'kubectl create priorityclass patient --value=1000000 --preemption-policy=Never',
          setClassOfJob('patient'),
        ].join('\n'),
      }),
    },
    wrongRepairs: {
      'no-class': {
        'add a disruption budget': `kubectl create pdb ${front} --selector=app=${front} --min-available=${REPLICAS}`,
      },
      'wrong-value': { 'suspend the job': patchCommand(cronJob, '/spec/suspend', true) },
      'default-class': { 'add replicas': `kubectl scale deployment ${front} --replicas=4` },
      'borrowed-class': { 'delete the running job': `kubectl delete jobs --all -n ${team}` },
    }[cause] as Record<string, string>,
  }
}
