/**
 * A local socket through which other commands find the supervisor of a cluster, and ask it to stop the cluster, to
 * stop, start or reload one component, to switch a node off or on, or to load the learner's files. Only a load is
 * answered. Otherwise, the state file shows what the supervisor has done.
 *
 * Each start has a socket with a new name, so only this supervisor can accept a connection. A process id cannot tell
 * that, because ids are reused. And a signal cannot stop a supervisor in order on Windows.
 */

import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { rm } from 'node:fs/promises'
import { connect, createServer, type Server } from 'node:net'
import { json } from 'node:stream/consumers'
import { localSocketPath } from '#kit/system/processes.ts'

export interface ControlSocket {
  readonly path: string
  onComponentRequest(listener: (action: ComponentAction, component: string) => void): void
  onPowerRequest(listener: (power: Power, node: string) => void): void
  onLoadRequest(listener: () => Promise<LoadAnswer>): void
  close(): void
}

export interface LoadAnswer {
  readonly message: string
  readonly hasFailed: boolean
}

export type ComponentAction = 'stop' | 'start' | 'reload'
export type Power = 'off' | 'on'

const STOP = 'stop\n'
const LOAD = 'load\n'
const COMPONENT_REQUEST = /^(stop|start|reload) (\S+)\n$/
const POWER_REQUEST = /^power (off|on) (\S+)\n$/

/** Undefined if the folder for temporary files cannot hold a socket. The cluster runs all the same. */
export async function openControlSocket(onStop: () => void): Promise<ControlSocket | undefined> {
  const path = localSocketPath(`brain-and-muscle-${randomBytes(8).toString('hex')}`)
  let onComponent: ((action: ComponentAction, component: string) => void) | undefined
  let onPower: ((power: Power, node: string) => void) | undefined
  let onLoad = async (): Promise<LoadAnswer> => ({ message: 'The cluster is still starting.', hasFailed: true })
  const server = createServer((client) => {
    client.on('error', () => {})
    client.once('data', (bytes) => {
      const request = bytes.toString()
      const [, action, component] = COMPONENT_REQUEST.exec(request) ?? []
      const [, power, node] = POWER_REQUEST.exec(request) ?? []
      if (component) onComponent?.(action as ComponentAction, component)
      else if (node) onPower?.(power as Power, node)
      else if (request === STOP) onStop()
      else if (request === LOAD) void onLoad().then((answer) => client.end(JSON.stringify(answer)))
    })
  })
  try {
    await once(listenForOwner(server, path).unref(), 'listening')
    return {
      path,
      onComponentRequest(listener) {
        onComponent = listener
      },
      onPowerRequest(listener) {
        onPower = listener
      },
      onLoadRequest(listener) {
        onLoad = listener
      },
      close: () => void server.close(),
    }
  } catch {
    return undefined
  }
}

/** A supervisor that was killed leaves its socket behind. The path comes from a file, so its form is checked. */
export async function removeDeadSocket(path: string | undefined): Promise<void> {
  if (!path || !/\/brain-and-muscle-[\da-f]{16}$/.test(path) || (await isListening(path))) return
  // It may be gone, or belong to another user.
  await rm(path).catch(() => {})
}

/** The system accepts the connection, so this does not wait for a supervisor that is busy or suspended. */
export function isListening(path: string | undefined): Promise<boolean> {
  return send(path, '')
}

/** Resolves with whether a supervisor listens. It stops some time later. */
export function askToStop(path: string | undefined): Promise<boolean> {
  return send(path, STOP)
}

/** Resolves when the load is over. Undefined if no supervisor answers. */
export async function askToLoad(path: string | undefined): Promise<LoadAnswer | undefined> {
  if (typeof path !== 'string') return undefined
  const socket = connect({ path })
  // This side stays open, because a pipe of Windows cannot be closed in one direction only.
  socket.write(LOAD)
  return json(socket).then(
    (answer) => answer as LoadAnswer,
    () => undefined,
  )
}

/** Resolves with whether a supervisor listens. */
export function sendComponentRequest(
  path: string | undefined,
  action: ComponentAction,
  component: string,
): Promise<boolean> {
  return send(path, `${action} ${component}\n`)
}

/** Resolves with whether a supervisor listens. */
export function sendPowerRequest(path: string | undefined, power: Power, node: string): Promise<boolean> {
  return send(path, `power ${power} ${node}\n`)
}

/** Whoever may write to a socket can connect. `listen` creates it at once, so a later `chmod` would leave a gap. */
function listenForOwner(server: Server, path: string): Server {
  const umask = process.umask(0o077)
  try {
    return server.listen(path)
  } finally {
    process.umask(umask)
  }
}

async function send(path: string | undefined, request: string): Promise<boolean> {
  if (typeof path !== 'string') return false
  const socket = connect({ path }).on('error', () => {})
  try {
    await once(socket, 'connect')
  } catch {
    return false
  }
  if (request === '') socket.destroy()
  else socket.end(request).unref()
  return true
}
