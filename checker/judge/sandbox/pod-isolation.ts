/**
 * A sandbox in the other container of a pod: `cluster/launcher.ts` starts it there.
 * What both containers see is one folder, with programs and pipes.
 */
import { realpathSync } from 'node:fs'
import { connect } from 'node:net'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Activity } from './activity.ts'
import type { Sandbox, SandboxEnd, SandboxPlace } from './sandbox.ts'

/** In both containers. */
export const SHARED = '/shared'
export const LAUNCHER = `${SHARED}/launcher.sock`
/** Of all submitted code in a pod. */
export const CODE_MEMORY_BYTES = 2 ** 30

/** `null` only asks whether there is a wall. */
export type Request = Pick<SandboxPlace, 'program' | 'pipes'> | null

/** One JSON text per line. The last one is `end` or `refused`. */
export interface LauncherMessage {
  readonly activity?: Activity
  readonly end?: SandboxEnd
  readonly refused?: string
}

/** A container that was ended for want of memory is started again after a pause. */
const ATTEMPTS = 120

export function startInPod({ program, pipes }: SandboxPlace): Sandbox {
  let activity: Activity | undefined
  const stop = new AbortController()
  const request = { program: realpathSync(program), pipes: realpathSync(pipes) }
  const ended = ask(request, stop.signal, (told) => {
    activity = told
  })
  return { kill: () => stop.abort(), ended, activity: () => activity }
}

/** Rejects with what is missing of the wall. */
export async function checkWall(): Promise<void> {
  await ask(null, new AbortController().signal, () => {})
}

async function ask(request: Request, stop: AbortSignal, tell: (activity: Activity) => void): Promise<SandboxEnd> {
  const socket = await reachLauncher()
  const hangUp = () => socket.end()
  socket.on('error', () => {})
  socket.write(`${JSON.stringify(request)}\n`)
  stop.addEventListener('abort', hangUp)
  if (stop.aborted) hangUp()
  for await (const text of createInterface({ input: socket })) {
    const { activity, end, refused } = JSON.parse(text) as LauncherMessage
    if (refused) throw new Error(refused)
    if (end) return end
    if (activity) tell(activity)
  }
  // Only the kernel ends the launcher, together with all that runs beside it.
  return { by: 'memory', output: 'it used up its memory' }
}

async function reachLauncher() {
  for (let attempt = 1; ; attempt++) {
    const socket = connect({ path: LAUNCHER, allowHalfOpen: true })
    const error = await new Promise<Error | undefined>((resolve) => {
      socket.once('connect', () => resolve(undefined)).once('error', resolve)
    })
    if (!error) return socket
    if (attempt === ATTEMPTS) throw new Error(`the container for submitted code does not answer: ${error.message}`)
    await sleep(500)
  }
}
