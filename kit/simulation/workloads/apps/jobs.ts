/** Applications that end: Jobs and CronJobs. */
import type { Container } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Random } from '#simulators/random.ts'
import { type App, type Manifest, manifest } from './manifest.ts'
import { IMAGE, podTemplate, shell } from './pod-templates.ts'

export const batch: App = (random, nodeBytes) => ['batch', 'import'].map((name) => job(random, name, nodeBytes))

export const report: App = (random) => ['report', 'backup'].map((name) => cronJob(random, name))

/** Its pods can be so large that each needs the room of one that has ended. */
function job(random: Random, name: string, nodeBytes: number): Manifest {
  const completions = random.pick([0, 1, 2, 2, 3, 3, 4, 4])
  // Without completions, the pods share a queue of work.
  const amount = random.pick([{ completions }, { completions }, { completions, completionMode: 'Indexed' }, {}])
  const size = random.chance(0.3) ? { resources: { requests: { memory: `${Math.floor(nodeBytes * 0.6)}` } } } : {}
  const spec = { ...jobSpec(random, name, size), ...amount, suspend: random.chance(0.2) }
  return manifest(resources.jobs, name, { spec })
}

/** A simulation begins at midnight UTC on the 1st of January, a Thursday. */
function cronJob(random: Random, name: string): Manifest {
  const schedule = random.pick([
    { schedule: '* * * * *' },
    { schedule: '* * * * *' },
    { schedule: '1-59/2 * * * *' },
    { schedule: '* * 13 * 4' },
    { schedule: '* * 13 * *' },
    { schedule: '* 9 * * *', timeZone: 'Asia/Tokyo' },
  ])
  const spec = {
    ...schedule,
    concurrencyPolicy: random.pick(['Allow', 'Forbid', 'Replace']),
    successfulJobsHistoryLimit: 1,
    ...(random.chance(0.3) && { startingDeadlineSeconds: random.pick([0, 10]) }),
    jobTemplate: { spec: { ...jobSpec(random, name), completions: 1 } },
  }
  return manifest(resources.cronJobs, name, { spec })
}

function jobSpec(random: Random, app: string, container: Partial<Container> = {}): object {
  const work = () => shell(`sleep ${random.pick([1, 1, 5, 20, 70])}; exit ${random.pick([0, 0, 0, 1])}`)
  const restartPolicy = random.pick(['Never', 'Never', 'OnFailure'])
  const containers = random.chance(0.3) ? [{ name: 'upload', image: IMAGE, command: work() }] : []
  const brokenSetup = { name: 'setup', image: IMAGE, command: shell('sleep 1; exit 1') }
  const spec = { restartPolicy, containers, ...(random.chance(0.15) && { initContainers: [brokenSetup] }) }
  return {
    parallelism: 1 + random.below(3),
    backoffLimit: random.pick([0, 2, 4]),
    ...(random.chance(0.3) && { activeDeadlineSeconds: random.pick([0, 20, 20, 60]) }),
    ...(random.chance(0.2) && { ttlSecondsAfterFinished: 30 }),
    ...(random.chance(0.2) && { podReplacementPolicy: 'Failed' }),
    template: podTemplate(random, app, spec, { ...container, command: work() }),
  }
}
