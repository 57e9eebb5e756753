/** Talks to the server of the open incident, with the credentials of its kubeconfig. */
import type { IncomingMessage } from 'node:http'
import { get } from 'node:https'
import { createInterface } from 'node:readline'
import { json } from 'node:stream/consumers'
import { readJsonFile } from '#cluster/data/cluster-directory.ts'
import type { Status } from '#kit/api/status-error.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import { commandLine } from '#kit/system/processes.ts'
import { KUBECONFIG, OPENED, type Opened, PROGRAMS } from './places.ts'
import type { ControlEvent } from './server.ts'

const TIMEOUT_MS = 30_000

/** Prints what the server writes. Resolves with the exit code, or with undefined if no server answers. */
export async function control(
  action: 'ping' | 'save' | 'stop' | 'run' | 'skip',
  query: Record<string, string> = {},
): Promise<number | undefined> {
  const kubeconfig = readKubeconfig()
  if (!kubeconfig) return undefined
  const { server, certificateAuthority: ca, clientCertificate: cert, clientKey: key } = kubeconfig
  const mayWait = action === 'run' || action === 'skip'
  const options = { ca, cert, key, agent: false, ...(!mayWait && { signal: AbortSignal.timeout(TIMEOUT_MS) }) }
  const response = await new Promise<IncomingMessage | undefined>((resolve) => {
    get(`${server}/incident/${action}?${new URLSearchParams(query)}`, options, resolve).on('error', () =>
      resolve(undefined),
    )
  }).catch(() => undefined)
  if (!response) return undefined
  if (response.statusCode !== 200) throw new Error(`The cluster refuses: ${((await json(response)) as Status).message}`)
  try {
    for await (const line of createInterface(response)) {
      const event = JSON.parse(line) as ControlEvent
      if ('exitCode' in event) return event.exitCode
      process[event.stream].write(event.text)
    }
  } catch {
    // The incident was stopped from another terminal.
  }
  return undefined
}

export async function isRunning(): Promise<boolean> {
  return (await control('ping')) !== undefined
}

/** Resolves when the server has saved its moves and is gone. Returns whether there was one. */
export async function stopServer(): Promise<boolean> {
  const pid = readJsonFile<Opened>(OPENED)?.pid
  const hasAnswered = (await control('stop')) !== undefined
  // The id may be that of another process by now, or one of another container. Some systems tell no command lines.
  const line = pid === undefined ? '' : commandLine(pid)
  const isOurs = pid !== undefined && (line === '' ? hasAnswered : line.includes(PROGRAMS))
  try {
    if (isOurs) process.kill(pid, 'SIGKILL')
  } catch {
    // It has ended by itself.
  }
  return isOurs || hasAnswered
}

/** Undefined if the file is missing or damaged. The next start writes a new one. */
function readKubeconfig(): ReturnType<typeof loadKubeconfig> | undefined {
  try {
    return loadKubeconfig(KUBECONFIG)
  } catch {
    return undefined
  }
}
