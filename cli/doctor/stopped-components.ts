/** A cluster in which the user has stopped a component looks broken, although the machine has everything. */
import { clusterDirectories } from '#cluster/data/cluster-directory.ts'
import { runningState, stoppedNotes } from '#cluster/processes/running-state.ts'
import type { Finding } from './machine.ts'

export async function stoppedComponents(): Promise<Finding[]> {
  const findings: Finding[] = []
  for (const directory of clusterDirectories()) {
    // The state of another user's cluster cannot be read.
    const state = await runningState(directory).catch(() => undefined)
    if (!state) continue
    for (const remedy of stoppedNotes(directory.name, state)) {
      findings.push({ what: 'Cluster', verdict: 'limited', found: `"${directory.name}" lacks a component`, remedy })
    }
  }
  return findings
}
