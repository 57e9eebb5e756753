/**
 * `npm start -- --detach`: a second process runs the cluster; this one returns when that one says how it went.
 *
 * Until then the two belong together: when the first is interrupted or gone, the second stops the cluster.
 */

import { type ChildProcess, spawn } from 'node:child_process'
import { openSync } from 'node:fs'
import { isScreen } from '#kit/system/screen.mjs'
import { type Interruption, leaveAtOnce } from './interruption.ts'
import type { StartupResult } from './messages.ts'

/** What a detached cluster tells the process that started it. */
export type DetachedReport =
  | { readonly ready: true; readonly outcome: StartupResult }
  /** Why there is no cluster, for people to read. */
  | { readonly ready: false; readonly failure: string }

export type DetachedResult =
  | { readonly kind: 'report'; readonly report: DetachedReport }
  | { readonly kind: 'interrupted' }
  /** It ended without a report; its log says why. */
  | { readonly kind: 'ended' }

/**
 * @param program the file to run, with these arguments
 * @param sayFailure is called before the clean-up, which takes minutes if the engine is stuck
 */
export async function runDetached(
  program: string,
  args: readonly string[],
  logFile: string,
  clusterName: string,
  sayFailure: (failure: string) => void,
): Promise<DetachedResult> {
  const log = openSync(logFile, 'w')
  const child = spawn(process.execPath, [...process.execArgv, program, ...args], {
    stdio: ['ignore', log, log, 'ipc'],
    detached: true,
    windowsHide: true,
    env: { ...process.env, NO_COLOR: '1' },
  })
  let interrupted = false
  let wasCtrlC = false
  const interrupt = (signal: NodeJS.Signals): void => {
    if (signal === 'SIGINT' && wasCtrlC) leaveAtOnce(clusterName)
    wasCtrlC ||= signal === 'SIGINT'
    if (!interrupted) console.error('\nStopping the cluster. Its data is kept for the next start …')
    interrupted = true
    // On Windows, a signal would end it before it has cleaned up.
    child.send('stop', () => {})
  }
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, interrupt)
  const report = await new Promise<DetachedReport | undefined>((resolve) => {
    child.on('message', (message) => {
      if (typeof message !== 'string') resolve(message as DetachedReport)
      // A terminal shows this line already, because its moving line follows the log.
      else if (!isScreen(process.stdout)) console.log(message)
    })
    child.once('exit', () => resolve(undefined))
    child.once('error', () => resolve(undefined))
  })
  if (report?.ready && !interrupted) {
    child.disconnect()
    child.unref()
    return { kind: 'report', report }
  }
  if (report && !report.ready && !interrupted) sayFailure(report.failure)
  // It is cleaning up. The next start must not find anything of this cluster.
  await ended(child)
  if (interrupted) return { kind: 'interrupted' }
  return report ? { kind: 'report', report } : { kind: 'ended' }
}

async function ended(child: ChildProcess): Promise<void> {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return
  await new Promise((resolve) => child.once('exit', resolve))
}

/** In the process that runs the cluster: tells the one that started it how it went. */
export interface Starter {
  /** Passes on a line of progress. */
  show(line: string): void
  tell(report: DetachedReport): void
}

export function starterOf(interruption: Interruption): Starter {
  if (!process.send) return { show() {}, tell() {} }
  const stop = (): void => interruption.request('SIGTERM')
  process.once('message', stop)
  process.once('disconnect', stop)
  return {
    show: (line) => void process.send?.(line, undefined, undefined, () => {}),
    tell(report) {
      process.off('disconnect', stop)
      process.send?.(report, undefined, undefined, () => {})
    },
  }
}
