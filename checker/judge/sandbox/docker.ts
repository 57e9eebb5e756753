/**
 * A container without network, capabilities or writable disk, in which the program and its two pipes are all there is besides Node.
 *
 * It runs the kit's own image, made of what this machine has; nothing is pulled. Every container carries the name of its owner, so that
 * those of a judge who was killed can be found and removed.
 */
import type Dockerode from 'dockerode'
import { DEMO_IMAGE } from '#cluster/images/recipes.ts'
import { PROGRAM } from '../rpc/program-name.ts'
import { activityOf } from './activity.ts'
import { LastOutput } from './output.ts'
import { LIMITS, MEMORY_FLAG, type Sandbox, type SandboxEnd, type SandboxPlace } from './sandbox.ts'

/** An engine that has hung would otherwise stop the whole batch. A busy one may take long to start a container. */
const ANSWERS_WITHIN_MS = 60_000
const OWNER_LABEL = 'brain-and-muscle.judge'
const NOBODY = '65534:65534'
const SCRATCH_BYTES = 16 * 1024 * 1024
/** The engine's answers about a container that is removed, or is being removed. */
const GONE = 404
const GOING = 409

export function startContainer(place: SandboxPlace): Sandbox {
  let container: Dockerode.Container | undefined
  let killed = false
  /** 0 until the container runs. */
  let pid = 0
  const kill = () => {
    killed = true
    // A container that has ended, or does not exist yet, is removed below.
    container?.kill().catch(() => {})
  }
  const run = async (): Promise<SandboxEnd> => {
    const docker = await connectEngine()
    container = await docker.createContainer(optionsOf(place))
    try {
      const withoutTimeout = (await connectEngine(0)).getContainer(container.id)
      const stream = await withoutTimeout.attach({ stream: true, stdout: true, stderr: true })
      const printed = new LastOutput()
      stream.setEncoding('utf8').on('data', (text: string) => printed.add(text))
      await container.start()
      if (killed) kill()
      pid = (await container.inspect()).State.Pid
      await withoutTimeout.wait()
      const { State } = await container.inspect()
      return printed.end(State.OOMKilled)
    } finally {
      await remove(container)
    }
  }
  return { kill, ended: run(), activity: () => (pid === 0 ? undefined : activityOf(pid)) }
}

function optionsOf({ program, pipes, packages, owner }: SandboxPlace): Dockerode.ContainerCreateOptions {
  return {
    Image: DEMO_IMAGE,
    Entrypoint: ['/usr/bin/node', MEMORY_FLAG, `/program/${PROGRAM}`, '/pipes'],
    Cmd: [],
    Env: [],
    WorkingDir: '/tmp',
    User: NOBODY,
    Labels: { [OWNER_LABEL]: owner },
    Tty: true,
    HostConfig: {
      NetworkMode: 'none',
      IpcMode: 'none',
      ReadonlyRootfs: true,
      CapDrop: ['ALL'],
      SecurityOpt: ['no-new-privileges'],
      Binds: [`${program}:/program:ro`, `${pipes}:/pipes:ro`, ...(packages ? [`${packages}:/node_modules:ro`] : [])],
      Tmpfs: { '/tmp': `rw,noexec,nosuid,nodev,size=${SCRATCH_BYTES},mode=1777` },
      Memory: LIMITS.memoryBytes,
      MemorySwap: LIMITS.memoryBytes,
      NanoCpus: 1e9,
      PidsLimit: LIMITS.processes,
      Ulimits: [
        { Name: 'fsize', Soft: SCRATCH_BYTES, Hard: SCRATCH_BYTES },
        { Name: 'core', Soft: 0, Hard: 0 },
        { Name: 'nofile', Soft: 256, Hard: 256 },
      ],
      LogConfig: { Type: 'none', Config: {} },
    },
  }
}

/** Removes the containers of a judge that was killed before it could remove them. */
export async function removeContainersOf(owner: string): Promise<void> {
  const docker = await connectEngine()
  const left = await docker.listContainers({ all: true, filters: { label: [`${OWNER_LABEL}=${owner}`] } })
  await Promise.all(left.map(({ Id }) => remove(docker.getContainer(Id))))
}

/** A judge that was ended may have begun to remove it. */
async function remove(container: Dockerode.Container): Promise<void> {
  await container.remove({ force: true }).catch((error: { statusCode?: number }) => {
    if (error.statusCode !== GONE && error.statusCode !== GOING) throw error
  })
}

/**
 * The machine's Docker engine. Its client takes long to load, so it is loaded by those who use it.
 *
 * @param timeout in milliseconds, for each request; 0 for one that waits until something happens
 */
export async function connectEngine(timeout = ANSWERS_WITHIN_MS): Promise<Dockerode> {
  const { default: Client } = await import('dockerode')
  return new Client({ timeout })
}
