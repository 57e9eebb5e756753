/**
 * The host of a cluster, if that cannot be this machine: a container on the cluster's bridge, in which the components run.
 * It is not privileged. It has the engine's socket, so nodes and pods are its siblings, and see the user's own images.
 *
 * Only the processes move. Bundles and certificates are made here and copied; the supervisor, its state and the logs
 * stay here; the ports of the API server and of etcd are passed on. So the other commands hardly notice a difference.
 *
 * Guarantee: when this process is gone, for whatever reason, the container removes the cluster and then itself.
 */
import { once } from 'node:events'
import { createWriteStream } from 'node:fs'
import { createServer } from 'node:net'
import { createInterface } from 'node:readline'
import { pipeline } from 'node:stream'
import { describeError } from '#kit/contracts/log.ts'
import { ensurePrograms } from '#loading/programs.ts'
import type { PodCheck } from '../data/last-start.ts'
import { accessToEngine, REFUSAL, SOCKET_IN_CONTAINER } from '../host/engine-socket.ts'
import { createFileCopier } from '../host/file-copier.ts'
import { CHORES, choresFolderOf, hostFiles } from '../host/host-files.ts'
import { HOST_IMAGE } from '../host/host-image.ts'
import { ensureVolume } from '../host/host-volume.ts'
import { RemoteProcess } from '../host/remote-process.ts'
import { withinLimit } from '../images/time-limit.ts'
import type { ClusterLayout } from '../network/layout.ts'
import { CLUSTER_LABEL, networkName } from '../network/network.ts'
import type { SpawnComponent } from '../processes/supervisor.ts'
import type { TestPodPlace } from '../readiness/test-pod.ts'
import { openTunnel, type Tunnel } from '../tunnel/tunnel.ts'
import type { Boot } from './boot-context.ts'

export interface HostContainer {
  readonly name: string
  readonly spawn: SpawnComponent
  /** Opens a TCP connection on the cluster's network. */
  readonly connect: Tunnel['connect']
  /** The time of the engine's machine, in milliseconds. Its clock may differ from ours. */
  now(): Promise<number>
  /** Appends to this file of the cluster what a component writes to its counterpart in the container. */
  follow(file: string): Promise<void>
  /** Runs the check of pods in the container, with the socket and the files that the kubelets have. */
  checkPods(place: TestPodPlace): Promise<PodCheck>
}

const ENDED = 'The container of the components has ended, as it does when the Docker engine stops or restarts.'
const PROGRESS = 'progress: '
/** Longer than the limits of the steps in the container, whose errors say more. */
const PREPARE_TIMEOUT_MS = 600_000

/** Resolves when the container runs, and has made the kit's images. The bundles and certificates must be there. */
export async function startHostContainer(boot: Boot, layout: ClusterLayout): Promise<HostContainer> {
  const { docker, directory, options, steps } = boot
  const dockerName = layout.dockerName!
  const name = `bm-${dockerName}-host`
  await ensurePrograms({ programs: [CHORES], directory: choresFolderOf(directory), mine: undefined })
  const volume = await ensureVolume(docker, directory)
  const files = hostFiles(directory, options, volume.path)
  const network = networkName(dockerName)
  const tunnel = await openTunnel(docker, {
    name,
    Image: HOST_IMAGE,
    Cmd: ['node', files.chores, 'clean-up', dockerName, name, files.containerPathOf(directory.data)],
    Env: [`DOCKER_HOST=unix://${SOCKET_IN_CONTAINER}`, `CLUSTER_HOST_VOLUME=${volume.path}`],
    Labels: { [CLUSTER_LABEL]: dockerName },
    HostConfig: {
      ...(await accessToEngine(docker)),
      Binds: [`${volume.name}:${volume.path}`],
      NetworkMode: network,
      // To try iptables, in the container's own network.
      CapAdd: ['NET_ADMIN', 'NET_RAW'],
    },
    NetworkingConfig: { EndpointsConfig: { [network]: { IPAMConfig: { IPv4Address: layout.network.gateway } } } },
  }).catch((error: unknown) => {
    throw new Error(`The Docker engine refuses the container ${name}: ${describeError(error)}\n${REFUSAL}`)
  })
  steps.onStop(() => tunnel.close())
  void tunnel.broken.then((errors) => boot.giveUp(`${ENDED} ${errors}`.trim()))

  const copyFiles = createFileCopier(docker.getContainer(name), files.list)
  await copyFiles()
  const prepared = prepare(boot, tunnel, ['node', files.chores, 'prepare'])
  await withinLimit(prepared, PREPARE_TIMEOUT_MS, `The container ${name} did not make the kit's images`)
  for (const port of [layout.apiServerPort, ...layout.etcdMembers.map(({ clientPort }) => clientPort)]) {
    steps.onStop(await forwardPort(tunnel, port))
  }
  return {
    name,
    connect: tunnel.connect,
    spawn([, ...args], environment, logFile) {
      const changes = Object.entries(environment).map(([variable, value]) => [
        variable,
        value && files.forContainer(value),
      ])
      // A component that starts again gets the learner's newest code, and renewed certificates.
      const started = copyFiles().then(() =>
        tunnel.run(['node', ...args.map(files.forContainer)], Object.fromEntries(changes)),
      )
      return new RemoteProcess(started, logFile)
    },
    async now() {
      const { SystemTime } = await docker.info()
      return Date.parse(SystemTime)
    },
    async follow(file) {
      const path = files.containerPathOf(file)
      const tail = await tunnel.run(['sh', '-c', 'exec busybox tail -n +1 -F "$0" 2>/dev/null', path])
      tail.output.pipe(createWriteStream(file, { flags: 'a', mode: 0o600 }))
    },
    async checkPods(place) {
      const placeThere = { ...place, kubeletFolder: files.containerPathOf(place.kubeletFolder) }
      const program = await tunnel.run(['node', files.chores, 'check-pods', JSON.stringify(placeThere)])
      let output = ''
      for await (const line of createInterface({ input: program.output })) {
        if (line.startsWith('{')) return JSON.parse(line)
        output += `${line}\n`
      }
      throw new Error(`The check has ended without a result. ${output}`.trim())
    },
  }
}

async function prepare({ report }: Boot, tunnel: Tunnel, command: readonly string[]): Promise<void> {
  const program = await tunnel.run(command)
  const errors: string[] = []
  for await (const line of createInterface({ input: program.output })) {
    if (line.startsWith(PROGRESS)) report('host', line.slice(PROGRESS.length))
    else errors.push(line)
  }
  const [exitCode] = await program.ended
  if (exitCode !== 0) throw new Error(errors.join('\n') || 'The container of the components has ended.')
}

/** Leads this port of 127.0.0.1 to the same one in the container. Resolves with a function that stops it. */
async function forwardPort(tunnel: Tunnel, port: number): Promise<() => void> {
  const server = createServer({ allowHalfOpen: true, noDelay: true }, (socket) => {
    socket.on('error', () => {})
    tunnel.connect('127.0.0.1', port).then(
      (stream) => pipeline(socket, stream, socket, () => {}),
      () => socket.destroy(),
    )
  })
  await once(server.listen(port, '127.0.0.1'), 'listening')
  return () => void server.close()
}
