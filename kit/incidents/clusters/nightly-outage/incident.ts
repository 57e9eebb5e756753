/** A batch job has a higher priority than production, and the scheduler preempts production for it. */
import type { CronJob, Job } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { PretendImage } from '#simulation/images/pretend-image.ts'
import { demand, type Incident } from '../../incident.ts'
import { app } from '../../parts/app.ts'
import { drawCompany } from '../../parts/companies.ts'
import {
  demandCommand,
  demandReplicas,
  demandTraffic,
  isReady,
  openForCustomers,
  podsOf,
  waitUntil,
} from '../../parts/demands.ts'
import { deployment, namespaceNamed, POD, patchCommand, service } from '../../parts/manifests.ts'

const REPLICAS = 3
const PARTS = 6

const worker: PretendImage = ({ log, use, clock, exit }) => {
  log('crunching numbers')
  use({ cpuMillicores: 900, memoryBytes: 200 * 2 ** 20 })
  clock.setTimer(25_000, () => exit(0))
}

export const incident: Incident<'no-class' | 'wrong-value' | 'default-class' | 'borrowed-class'> = {
  id: 'nightly-outage',
  title: 'Production vanishes on a schedule',
  kind: 'cluster',
  minutes: 30,
  lab: 3,
  causes: ['no-class', 'wrong-value', 'default-class', 'borrowed-class'],
  plan(cause, random) {
    const { namespace, front, requests, image, route } = drawCompany(random)
    const [team, job] = random.pick([
      ['analytics', 'forecast'],
      ['finance', 'rollup'],
      ['research', 'training'],
    ] as const)
    const production = random.pick([10_000, 100_000])
    const cronJob = `cronjob ${job} -n ${team}`
    const priorityClass = (name: string, value: number, description: string, globalDefault = false) => ({
      apiVersion: 'scheduling.k8s.io/v1',
      kind: 'PriorityClass',
      metadata: { name },
      value,
      description,
      globalDefault,
    })
    const setClassOfJob = (name: string) => patchCommand(cronJob, `/spec/jobTemplate${POD}/priorityClassName`, name)
    const story = {
      'no-class': {
        ofJob: 'batch',
        cause: `The pods of ${front} name no PriorityClass, so their priority is 0. That is below the class batch, and the scheduler preempts them for the job ${job}.`,
        repair: patchCommand(`deployment ${front}`, `${POD}/priorityClassName`, 'production'),
      },
      'wrong-value': {
        ofJob: 'batch',
        cause: `The class batch has the value ${10 * production}, and production has ${production}. The higher number wins, so the scheduler preempts ${front} for the job ${job}.`,
        repair: 'kubectl delete priorityclass batch\nkubectl create priorityclass batch --value=100',
      },
      'default-class': {
        ofJob: undefined,
        cause: `The job ${job} names no PriorityClass, so it gets the global default. That is the class platform, which is above production, and the scheduler preempts ${front}.`,
        repair: setClassOfJob('batch'),
      },
      'borrowed-class': {
        ofJob: 'system-cluster-critical',
        cause: `The job ${job} has the class system-cluster-critical, from a manifest that somebody copied. The scheduler preempts ${front} for it.`,
        repair: setClassOfJob('batch'),
      },
    }[cause]
    const batch = {
      apiVersion: 'batch/v1',
      kind: 'CronJob',
      metadata: { name: job, namespace: team },
      spec: {
        schedule: '1-59/3 * * * *',
        concurrencyPolicy: 'Forbid',
        successfulJobsHistoryLimit: 1,
        jobTemplate: {
          spec: {
            completions: PARTS,
            parallelism: PARTS,
            template: {
              spec: {
                restartPolicy: 'Never',
                priorityClassName: story.ofJob,
                containers: [{ name: job, image: image(job), resources: { requests: { cpu: '900m' } } }],
              },
            },
          },
        },
      },
    }

    return {
      namespace,
      report: `Every three minutes, all ${requests} fail for half a minute. Afterwards ${front} is back, with brand-new pods and no restarts. Nobody has released it for weeks, and its logs show nothing.

End these outages. The cluster is shared with other teams: their work must still get done, within three minutes of its start. There is no money for more machines.`,
      hints: [
        `The pods are new, so somebody deleted the old ones. Events outlive their pods: \`kubectl events\`.`,
        'Who needed the room, and why was it allowed to take it? Compare the pods in `kubectl get pods -A -o custom-columns=NAME:.metadata.name,CLASS:.spec.priorityClassName,PRIORITY:.spec.priority`.',
        story.cause,
      ],
      cluster: {
        machine: { cpus: 2, memoryBytes: 4 * 2 ** 30 },
        images: { [image(front)]: app(), [image(job)]: worker },
      },
      routes: [route(front)],
      async setUp(stage) {
        await stage.apply(
          namespaceNamed(team),
          priorityClass('production', production, 'What customers wait for.'),
          priorityClass('batch', cause === 'wrong-value' ? 10 * production : 100, 'Work that can wait.'),
          priorityClass('platform', 5 * production, 'Logging and monitoring.', cause === 'default-class'),
        )
        const pod = cause === 'no-class' ? {} : { priorityClassName: 'production' }
        const container = { resources: { requests: { cpu: '1', memory: '256Mi' } } }
        await stage.apply(deployment(front, image(front), { replicas: REPLICAS, pod, container }), service(front))
        await openForCustomers(stage)
        stage.note(`The team ${team} adds the CronJob ${job}.`)
        await stage.apply(batch)
        await stage.cluster.run(75_000 - stage.cluster.elapsedMs)
      },
      async check(stage) {
        const { spec } = stage.cluster.get<CronJob>(resources.cronJobs, job, team) ?? {}
        demand(spec && !spec.suspend, `The work of the team ${team} no longer runs.`)
        // The check starts the next run by itself, so that it need not wait for the schedule.
        await stage.attempt(
          `${patchCommand(cronJob, '/spec/suspend', true)}; kubectl delete jobs --all -n ${team}; sleep 3`,
        )
        await demandReplicas(stage, front, REPLICAS)
        const before = podsOf(stage, front)
          .filter(isReady)
          .map(({ metadata }) => metadata.uid)
        const succeeded = () => stage.cluster.get<Job>(resources.jobs, 'next', team)?.status?.succeeded ?? 0
        const nextRun = async () => {
          await demandCommand(
            stage,
            `kubectl create job next --from=cronjob/${job} -n ${team}`,
            `The work of ${team} cannot start`,
          )
          await waitUntil(stage, () => succeeded() >= PARTS, 180_000)
        }
        await demandTraffic(stage, nextRun, 'At the next scheduled time')
        const areKept = before.every((uid) => podsOf(stage, front).some(({ metadata }) => metadata.uid === uid))
        demand(areKept, `At the next scheduled time, ${front} still loses pods.`)
        demand(
          succeeded() >= PARTS,
          `After three minutes, the team ${team} has only ${succeeded()} of its ${PARTS} results.`,
        )
      },
      debrief: {
        cause: story.cause,
        path: [
          {
            command: 'kubectl events',
            shows: 'Preempted',
            meaning: 'The scheduler removed the pods to make room for others.',
          },
          {
            command:
              'kubectl get pods -A -o custom-columns=NAME:.metadata.name,CLASS:.spec.priorityClassName,PRIORITY:.spec.priority',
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
          'Bring in priorities from the top: production gets its class first. Give batch work preemptionPolicy Never, and limit with a ResourceQuota who may use the high classes.',
        step: '3.10',
        outage: {
          name: 'Grafana Labs: How a Production Outage Was Caused Using Kubernetes Pod Priorities',
          url: 'https://grafana.com/blog/2019/07/24/how-a-production-outage-was-caused-using-kubernetes-pod-priorities/',
          story:
            'Grafana Labs brought in pod priorities so that its large Ingester pods would find room during upgrades, at the expense of stateless services. In July 2019, the use of these priorities took its hosted Prometheus service down for about half an hour.',
        },
      },
      repairs: {
        'put production first': story.repair,
        ...(cause === 'borrowed-class' && {
          'forbid the job to preempt': `kubectl create priorityclass patient --value=1000000 --preemption-policy=Never\n${setClassOfJob('patient')}`,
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
  },
}
