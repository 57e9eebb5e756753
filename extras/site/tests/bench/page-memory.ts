/** The memory of the playground's cluster. It is measured in this process, where time can run faster than in a page. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { repositoryRoot } from '#kit/repository-root.ts'
import type { BenchContext, Benchmark } from '#tests/bench/benchmark.ts'

const MINUTE_MS = 60_000

export const pageMemory: Benchmark = {
  name: 'page-memory',
  about: "The memory of the playground's cluster, after each of its first hours",
  run: measureMemory,
}

/** With a CronJob, pods come and go all the time. The first hours fill the journal, the logs and the Events. */
async function measureMemory({ quick, signal, measured, progress }: BenchContext): Promise<void> {
  const { plainScenario } = await import('../../cluster/serve-cluster.ts')
  const { Session } = await import('../../cluster/session.ts')
  const { applyManifest } = await import('#simulation/apply-manifest.ts')
  const { collectGarbage } = await import('#tests/testing/collect-garbage.ts')
  const session = await Session.start(plainScenario({}), { seed: 1, moves: [] }, false)
  for (const name of ['hello.yaml', 'cron-job.yaml'])
    await applyManifest(session.cluster, readFileSync(join(repositoryRoot, 'kit/examples', name), 'utf8'))
  for (const hours of quick ? [1] : [1, 2, 3]) {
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
