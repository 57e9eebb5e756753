/**
 * Which socket of the engine the host container gets.
 *
 * Docker Desktop and Rancher Desktop put a proxy at the usual path. In WSL, that proxy looks for the source of each bind
 * mount in the user's distribution, which does not have the cluster's volume. So the engine's own socket is tried first.
 *
 * Source: https://docs.docker.com/desktop/extensions-sdk/guides/use-docker-socket-from-backend/; rancher-desktop
 * `src/go/wsl-helper/pkg/dockerproxy`.
 */
import type Dockerode from 'dockerode'
import { describeError } from '#kit/contracts/log.ts'
import { isRootless, socketOfOtherDistribution } from '../engine/engine-place.ts'
import { runInContainer } from '../images/run-in-container.ts'
import { HOST_IMAGE } from './host-image.ts'

export const REFUSAL =
  'The components need a container that may use the Docker socket. Enhanced Container Isolation in Docker Desktop ' +
  `forbids that, unless your administrator allows it for the image ${HOST_IMAGE}. If the socket has an unusual path ` +
  "on the engine's machine, put that path into the environment variable CLUSTER_ENGINE_SOCKET. You can also use " +
  'another engine, or simulate the pods: npm start -- --runtime fake'

/** In Debian, `/var/run` is a link. Docker 28.5 copies no files into a container that has a mount behind such a link. */
export const SOCKET_IN_CONTAINER = '/run/docker.sock'
const USUAL_SOCKET = '/var/run/docker.sock'
/** By the engine's `OperatingSystem`. */
const SOCKETS_BEHIND_PROXIES = [
  { product: 'Docker Desktop', socket: '/var/run/docker.sock.raw' },
  { product: 'Rancher Desktop WSL', socket: '/mnt/wsl/rancher-desktop/run/docker.sock' },
]
const PING = `
  const request = { socketPath: '${SOCKET_IN_CONTAINER}', path: '/_ping', signal: AbortSignal.timeout(20_000) }
  http.get(request, ({ statusCode }) => process.exit(statusCode === 200 ? 0 : 1))`

/** What a container needs to use its own engine. The host image must be there. */
export async function accessToEngine(docker: Dockerode): Promise<Dockerode.HostConfig> {
  const { DOCKER_HOST = '', CLUSTER_ENGINE_SOCKET } = process.env
  if (CLUSTER_ENGINE_SOCKET) return accessTo(CLUSTER_ENGINE_SOCKET)
  const { OperatingSystem: system = '' } = await docker.info()
  const own = SOCKETS_BEHIND_PROXIES.find(({ product }) => system.startsWith(product))?.socket
  // Podman's machine in WSL may have no socket at the usual path.
  const preferred = own ?? (await socketOfOtherDistribution())
  if (preferred && !(await problemWithSocket(docker, accessTo(preferred)))) return accessTo(preferred)
  // A rootless engine on this Linux has its socket where we have it. Engines in virtual machines have the usual path.
  const isOurPath = process.platform === 'linux' && DOCKER_HOST.startsWith('unix://') && (await isRootless(docker))
  return accessTo(isOurPath ? DOCKER_HOST.slice('unix://'.length) : USUAL_SOCKET)
}

/** Tries the socket in a short-lived container. Undefined if the engine answers there. */
export function problemWithSocket(docker: Dockerode, access: Dockerode.HostConfig): Promise<string | undefined> {
  return runInContainer(docker, {
    image: HOST_IMAGE,
    command: ['node', '--eval', PING],
    label: {},
    access: { ...access, NetworkMode: 'none' },
  }).then(({ exitCode }) => (exitCode === 0 ? undefined : 'The socket does not answer in a container.'), describeError)
}

function accessTo(socket: string): Dockerode.HostConfig {
  // SELinux would forbid the socket.
  return { Mounts: [{ Type: 'bind', Source: socket, Target: SOCKET_IN_CONTAINER }], SecurityOpt: ['label=disable'] }
}
