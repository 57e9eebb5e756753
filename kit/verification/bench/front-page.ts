/**
 * The playground, as a newcomer opens it: from a folder, in Chromium. The memory of its cluster is measured in this
 * process, where time can run faster.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { repositoryRoot } from '#kit/repository-root.ts'
import type { BenchContext, Benchmark } from './benchmark.ts'
import { type Answer, Playground } from './playground.ts'

const MINUTE_MS = 60_000
/** The page should never answer more slowly than at the start by more than this factor. */
const MAX_FACTOR = 3
const AT_START = 'at the start'

export const frontPage: Benchmark = {
  name: 'front-page',
  about: 'The playground: its start, a click and Back with 200 pods and after an hour, and the memory of its cluster',

  async run(context) {
    await measurePage(context)
    if (!context.quick) await context.row('memory', () => measureMemory(context))
  },
}

async function measurePage(context: BenchContext): Promise<void> {
  const { quick, measured, progress } = context
  progress('building the site')
  const playground = await Playground.create(context)
  const measure = createMeasure(playground, context)

  progress('the start')
  for (let round = 0; round < (quick ? 1 : 3); round++) {
    const { textMs, podsMs } = await playground.open()
    measured({ what: 'text', unit: 's', value: textMs / 1000 })
    measured({ what: 'running pods are in the picture', unit: 's', value: podsMs / 1000 })
  }
  await measure('a click', AT_START)
  await measure('Back', AT_START)

  progress('200 pods')
  await playground.open()
  await playground.type('kubectl scale deployment hello --replicas=200')
  await playground.waitForManyPods()
  await measure('a click', 'while 200 pods start')
  await playground.waitForReplicas(200)
  await measure('a click', 'with 200 pods')
  await measure('Back', 'with 200 pods')

  await playground.open()
  // Its pods come and go all the time, so the hour fills the timeline.
  await playground.type('kubectl apply -f cron-job.yaml')
  await playground.setSpeed(60)
  for (const minutes of [10, 20, 30, 40, 50, 60]) {
    progress(`the cluster runs until minute ${minutes} of 60`)
    await playground.waitForMinute(minutes)
  }
  await playground.setSpeed(1)
  await measure('a click', 'after an hour')
  await measure('Back', 'after an hour')
  await playground.leave()
}

/** Returns a function that reports the median time of an answer, and how many times as long it is as at the start. */
function createMeasure(
  playground: Playground,
  { measured, note }: BenchContext,
): (answer: Answer, when: string) => Promise<void> {
  const atStartMs = new Map<Answer, number>()
  return async (answer, when) => {
    const what = `${answer} ${when}`
    const ms = await playground.medianMs(answer)
    measured({ what, unit: 'ms', value: ms })
    if (when === AT_START) return void atStartMs.set(answer, ms)
    const factor = ms / atStartMs.get(answer)!
    measured({ what: `${what}, compared with the start`, unit: 'times', value: factor })
    if (factor > MAX_FACTOR) note(`**Too slow:** ${what} takes more than ${MAX_FACTOR} times as long as at the start.`)
  }
}

/** With a CronJob, pods come and go all the time. The first hours fill the journal, the logs and the Events. */
async function measureMemory({ signal, measured, progress }: BenchContext): Promise<void> {
  const { plainScenario } = await import('#pages/cluster/serve-cluster.ts')
  const { Session } = await import('#pages/cluster/session.ts')
  const { applyManifest } = await import('#simulation/apply-manifest.ts')
  const { collectGarbage } = await import('../testing/collect-garbage.ts')
  const session = await Session.start(plainScenario({}), { seed: 1, moves: [] }, false)
  for (const name of ['hello.yaml', 'cron-job.yaml'])
    await applyManifest(session.cluster, readFileSync(join(repositoryRoot, 'kit/examples', name), 'utf8'))
  for (const hours of [1, 2, 3]) {
    progress(`memory after ${hours} simulated hours`)
    while (session.cluster.elapsedMs < hours * 60 * MINUTE_MS) {
      signal.throwIfAborted()
      await session.advance(MINUTE_MS, () => false)
    }
    await collectGarbage()
    const { heapUsed, arrayBuffers } = process.memoryUsage()
    measured({ what: `memory at simulated hour ${hours}`, unit: 'MB', value: (heapUsed + arrayBuffers) / 1e6 })
  }
}
