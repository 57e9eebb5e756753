/** Whether pods work on the engine. Only a start can try that, so this repeats what the latest one has found. */
import { type ClusterDirectory, nameFlag } from '#cluster/data/cluster-directory.ts'
import { lastStartOf } from '#cluster/data/last-start.ts'
import { engineAddress } from '#cluster/engine/engine-place.ts'
import { runningState } from '#cluster/processes/running-state.ts'
import type { Finding } from './machine.ts'

const WHAT = 'Pods'

export async function pods(clusters: readonly ClusterDirectory[]): Promise<Finding> {
  const checks = clusters.flatMap((directory) => {
    const { engine, podCheck } = lastStartOf(directory) ?? {}
    return podCheck && engine === engineAddress() ? [{ directory, check: podCheck }] : []
  })
  const latest = checks.sort((a, b) => a.check.checkedAt.localeCompare(b.check.checkedAt)).at(-1)
  const tryThem = 'npm start tries whether pods work on this engine.'
  if (!latest) return { what: WHAT, verdict: 'limited', found: 'not tried yet', remedy: tryThem }

  const { directory, check } = latest
  const when = `when the cluster "${directory.name}" started`
  if (check.result === 'not checked')
    return { what: WHAT, verdict: 'limited', found: `not checked ${when}`, remedy: check.message }
  const isRunning = (await runningState(directory))?.runtime === 'docker'
  if (check.result === 'failed') {
    const stop = isRunning ? `type "npm run cluster -- down${nameFlag(directory.name)}", and ` : ''
    const remedy = `${check.message}\nTo check again, ${stop}start the cluster once more.`
    return { what: WHAT, verdict: 'failed', found: `did not work ${when}`, remedy }
  }
  if (isRunning) return { what: WHAT, verdict: 'fine', found: `a test pod worked ${when}` }
  // By now, another product may answer at the engine's address.
  return { what: WHAT, verdict: 'limited', found: 'worked at the last start, but not tried since', remedy: tryThem }
}
