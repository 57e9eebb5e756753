/** Whether pods work on the engine. Only a start can try that, so this repeats what the latest one has found. */
import type { ClusterDirectory } from '#cluster/data/cluster-directory.ts'
import { lastStartOf } from '#cluster/data/last-start.ts'
import { engineAddress } from '#cluster/engine/engine-place.ts'
import { runningState } from '#cluster/processes/running-state.ts'
import type { Finding } from './machine.ts'

const WHAT = 'Pods'

export async function pods(clusters: readonly ClusterDirectory[]): Promise<Finding> {
  const checks = []
  for (const directory of clusters) {
    const { engine, podCheck: check } = lastStartOf(directory) ?? {}
    if (!check || engine !== engineAddress()) continue
    const state = await runningState(directory)
    checks.push({ directory, check, isRunning: state !== undefined && state.runtime !== 'fake' })
  }
  checks.sort((a, b) => b.check.checkedAt.localeCompare(a.check.checkedAt))
  // A firewall may allow the addresses of one cluster, and not those of another one that still runs.
  const shown = checks.find(({ check, isRunning }) => isRunning && check.result === 'failed') ?? checks[0]
  const tryThem = 'npm start tries whether pods work on this engine.'
  if (!shown) return { what: WHAT, verdict: 'limited', found: 'not tried yet', remedy: tryThem }

  const { directory, check, isRunning } = shown
  const when = `when the cluster "${directory.name}" started`
  if (check.result === 'not checked')
    return { what: WHAT, verdict: 'limited', found: `not checked ${when}`, remedy: check.message }
  if (check.result === 'failed')
    return { what: WHAT, verdict: 'failed', found: `did not work ${when}`, remedy: check.message }
  if (isRunning) return { what: WHAT, verdict: 'fine', found: `a test pod worked ${when}` }
  // By now, another product may answer at the engine's address.
  return { what: WHAT, verdict: 'limited', found: 'worked at the last start, but not tried since', remedy: tryThem }
}
