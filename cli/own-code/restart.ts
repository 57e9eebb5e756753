/** Restarts components with new code, and waits until that code really runs. */
import { statSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import type { ClusterDirectory } from '#cluster/data/cluster-directory.ts'
import type { Supervisor } from '#cluster/processes/supervisor.ts'
import { resources } from '#kit/api/resources.ts'
import { hasReason } from '#kit/api/status-error.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import { describeError } from '#kit/contracts/log.ts'
import { createLogReader } from './log-reader.ts'
import { shortened } from './shortened.ts'

/** Resolves with undefined when all is well, and otherwise with a clause that says what is not. */
export type Readiness = Promise<string | undefined>

const POLL_MS = 20
const ASK_EVERY_MS = 100
/** A request may have gone to a member of etcd that has just been killed. */
const ANSWER_TIMEOUT_MS = 2_000

/** The restart begins at once, also if the component is stopped. @param signal ends the wait */
export async function restartComponent(
  directory: ClusterDirectory,
  supervisor: Supervisor,
  name: string,
  signal: AbortSignal,
): Readiness {
  const stateNow = () => supervisor.state().components[name]
  const { pid: oldPid } = stateNow() ?? {}
  const log = directory.logFile(name)
  const logOffset = statSync(log, { throwIfNoEntry: false })?.size ?? 0
  const read = createLogReader(log, name, { files: {}, functions: [], logOffset })
  if (stateNow()?.stopped) supervisor.startComponent(name)
  else supervisor.reloadComponent(name)
  while (!signal.aborted && !stateNow()?.stopped) {
    for (const { kind } of stateNow()?.pid === oldPid ? [] : read()) {
      if (kind === 'started') return undefined
      if (kind === 'exited') return `${name} exits at its start`
      if (kind === 'blocked') return `${name} is blocked at its start`
    }
    await sleep(POLL_MS)
  }
  return `${name} has not finished its start yet`
}

/**
 * Asks for a list, which needs both the API server and a leader of etcd.
 *
 * @param isEtcdNew if not, an internal error is an answer, too: it comes from the new code, and would not go away
 * @param signal ends the wait
 */
export async function untilApiAnswers(
  { kubeconfig }: ClusterDirectory,
  isEtcdNew: boolean,
  signal: AbortSignal,
): Readiness {
  let problem = ''
  while (!signal.aborted) {
    const client = createApiClient(loadKubeconfig(kubeconfig), 'load')
    try {
      const list = client.list(resources.nodes).then(() => true)
      if (await Promise.race([list, sleep(ANSWER_TIMEOUT_MS, false, { ref: false })])) return undefined
    } catch (error) {
      if (!isEtcdNew && hasReason(error, 'InternalError')) return `the API server fails: ${shortened(error.message)}`
      problem = ` (${shortened(describeError(error))})`
    } finally {
      client.close()
    }
    await sleep(ASK_EVERY_MS)
  }
  return `the API server does not answer yet${problem}`
}
