/**
 * Whether the engine can apply limits for CPU and memory. Every container of a pod has at least CPU shares, so an
 * engine that fails at them runs no pod.
 */
import type Dockerode from 'dockerode'
import { describeError } from '#kit/contracts/log.ts'
import { type CommandResult, type ContainerCommand, runInContainer } from './run-in-container.ts'

const MEMORY_BYTES = 512 * 1024 * 1024
/** One of each kind that a kubelet sets. */
const LIMITS = { CpuShares: 512, CpuQuota: 100_000, CpuPeriod: 100_000, Memory: MEMORY_BYTES, MemorySwap: MEMORY_BYTES }

/** Runs the command as a pod's container would run. If only the limits are in its way, the error says so. */
export async function runWithLimits(docker: Dockerode, command: ContainerCommand): Promise<CommandResult> {
  try {
    return await runInContainer(docker, { ...command, limits: LIMITS })
  } catch (error) {
    await runInContainer(docker, command)
    throw new Error(
      'This Docker engine cannot start containers with limits for CPU and memory, so it can run no pod. ' +
        'If the engine runs inside a container, such as the dev container, restart that container and let ' +
        '"npm start" start the engine. ' +
        `Or simulate the pods with "npm start -- --runtime fake". The engine said: ${describeError(error)}`,
      { cause: error },
    )
  }
}

type EngineInfo = Readonly<Partial<Record<'MemoryLimit' | 'CpuCfsQuota', boolean>>>

/**
 * On a kernel without a controller, the engine drops the limit and starts the container. Returns a warning for that
 * case.
 */
export function ignoredLimitsWarning({ MemoryLimit, CpuCfsQuota }: EngineInfo): string | undefined {
  const ignored = [...(CpuCfsQuota === false ? ['cpu'] : []), ...(MemoryLimit === false ? ['memory'] : [])].join(
    ' and ',
  )
  if (!ignored) return undefined
  return (
    `The ${ignored} limits of pods have no effect, because the Docker engine finds no control group for them. ` +
    '"docker info" lists what the kernel lacks.'
  )
}
