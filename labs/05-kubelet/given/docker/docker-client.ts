/** The client library dockerode, with what it lacks: all TLS settings of a Docker context, and an attach without a body. */
import { existsSync, readFileSync } from 'node:fs'
import { Agent } from 'node:https'
import { join } from 'node:path'
import type { Duplex } from 'node:stream'
import Docker from 'dockerode'

/**
 * A client for the engine in DOCKER_HOST, or for the local one. Nothing is sent before the first call.
 *
 * `cli/launch/use-docker-context.mjs` puts the user's Docker context into these variables.
 */
export function createDockerClient(): Docker {
  const { CLUSTER_ENGINE_TLS_FOLDER: folder, CLUSTER_ENGINE_TLS_SKIP_VERIFY: skipVerify } = process.env
  if (!folder) return new Docker()
  const read = (name: string) => (existsSync(join(folder, name)) ? readFileSync(join(folder, name)) : undefined)
  const tls = { ca: read('ca.pem'), cert: read('cert.pem'), key: read('key.pem'), rejectUnauthorized: !skipVerify }
  return new Docker({ protocol: 'https', agent: new Agent(tls) } as Docker.DockerOptions)
}

export async function isPodman(docker: Docker): Promise<boolean> {
  const { Components = [] } = await docker.version()
  return Components.some(({ Name }) => Name === 'Podman Engine')
}

export interface AttachOptions {
  readonly stdin: boolean
  readonly stdout: boolean
  readonly stderr: boolean
  readonly detachKeys: string
}

/** `container.attach` would send its options also as a body. If that arrives late, the container reads it as input. */
export function attachTo({ modem, id }: Docker.Container, options: AttachOptions): Promise<Duplex> {
  const request = {
    method: 'POST',
    path: `/containers/${id}/attach?`,
    options: { stream: true, ...options },
    file: Buffer.alloc(0),
    hijack: true,
    isStream: true,
    statusCodes: { 200: true },
  }
  return new Promise((resolve, reject) => {
    modem.dial(request, (error: Error | null, socket: unknown) => (error ? reject(error) : resolve(socket as Duplex)))
  })
}
