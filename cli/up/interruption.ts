/**
 * Stops the whole cluster at the first signal. Only a second Ctrl-C ends this process at once.
 *
 * Other signals often come twice without anybody being impatient: a closed window, `timeout` and a cancelled CI job
 * signal the process group, and the parent passes its own signal on.
 */
import type { Cluster } from '#cluster/boot/boot.ts'
import { nameFlag } from '#cluster/data/cluster-directory.ts'
import { describeError } from '#kit/contracts/log.ts'

export interface Interruption {
  /** Whether somebody wants to stop. */
  requested(): boolean
  /** Resolves when everything is gone. */
  readonly exitCode: Promise<number>
  /** As a signal does it. */
  request(signal: NodeJS.Signals): void
}

const STOPPING = 'Stopping the cluster …'
const DATA_IS_KEPT = 'Stopping the cluster. Its data is kept for the next start …'

export function stopOnSignal(
  cluster: Pick<Cluster, 'stop' | 'directory' | 'broken' | 'stopRequested'>,
  farewell = DATA_IS_KEPT,
): Interruption {
  let requested = false
  const { name } = cluster.directory
  let wasCtrlC = false
  let usualExitCode = 0
  let resolveExitCode: (code: number) => void
  const exitCode = new Promise<number>((resolve) => {
    resolveExitCode = resolve
  })
  const request = async (signal: NodeJS.Signals): Promise<void> => {
    if (signal === 'SIGINT' && wasCtrlC) leaveAtOnce(name)
    wasCtrlC ||= signal === 'SIGINT'
    if (requested) return
    requested = true
    // After any other cause than Ctrl-C, the data may be gone: the cluster has broken, or `down` deletes it.
    console.error(`\n${wasCtrlC ? farewell : STOPPING}`)
    try {
      await cluster.stop()
      console.error('Stopped: no container, network or process is left.')
      resolveExitCode(wasCtrlC ? 130 : usualExitCode)
    } catch (error) {
      console.error(`Some parts of the cluster could not be removed: ${describeError(error)}`)
      console.error(`"npm run cluster -- down${nameFlag(name)}" tries again.`)
      resolveExitCode(1)
    }
  }
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => void request(signal))
  void cluster.stopRequested.then(() => request('SIGTERM'))
  void cluster.broken.then((reason) => {
    console.error(`\n${reason}`)
    usualExitCode = 1
    return request('SIGTERM')
  })
  return { requested: () => requested, exitCode, request: (signal) => void request(signal) }
}

/** For a start that has nothing to clean up yet, such as one that waits for tests when `down` ends it. */
export function giveUpWaiting(): never {
  console.error('\nThe start was stopped before the cluster had begun to run.')
  process.exit(0)
}

/** After the second Ctrl-C. */
export function leaveAtOnce(clusterName: string): never {
  const down = `npm run cluster -- down${nameFlag(clusterName)}`
  console.error(`\nParts of the cluster may still be running. "${down}" removes them.`)
  process.exit(1)
}

/** A terminal window that was closed refuses what we write. That must not end a process that has a cluster to stop. */
export function surviveClosedTerminal(): void {
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {})
}
