/** Runs one command in a fresh container, waits for its end, and removes it: for checks and tests of images. */
import { text } from 'node:stream/consumers'
import type Dockerode from 'dockerode'
import { ROTATED_LOG } from '#kubelet/given/docker/docker-logs.ts'
import { type ImageFile, tarStream } from './root-filesystem.ts'
import { withinLimit } from './time-limit.ts'

export interface ContainerCommand {
  readonly image: string
  readonly command: readonly string[]
  readonly label: Readonly<Record<string, string>>
  readonly capabilities?: readonly string[]
  /** It gets these files before it starts, by their paths in it. */
  readonly files?: ReadonlyMap<string, ImageFile> | undefined
  /** What it may use of the engine's machine. */
  readonly access?: Pick<Dockerode.HostConfig, 'Binds' | 'Mounts' | 'NetworkMode' | 'SecurityOpt'>
  readonly limits?: Pick<Dockerode.HostConfig, 'CpuShares' | 'CpuQuota' | 'CpuPeriod' | 'Memory' | 'MemorySwap'>
}

export interface CommandResult {
  readonly exitCode: number
  /** Standard output and standard error as they came, with plain line ends. */
  readonly output: string
}

const TIMEOUT_MS = 120_000

export async function runInContainer(docker: Dockerode, options: ContainerCommand): Promise<CommandResult> {
  const container = await docker.createContainer({
    Image: options.image,
    Entrypoint: [...options.command],
    Labels: { ...options.label },
    Tty: true,
    HostConfig: {
      ...options.limits,
      ...options.access,
      CapAdd: [...(options.capabilities ?? [])],
      LogConfig: ROTATED_LOG,
    },
  })
  try {
    if (options.files) {
      await container.putArchive(tarStream(options.files) as unknown as NodeJS.ReadableStream, { path: '/' })
    }
    await container.start()
    const ended: Promise<{ StatusCode: number }> = container.wait()
    const failure = `"${options.command[0]}" in a container of the image ${options.image} did not end`
    const { StatusCode: exitCode } = await withinLimit(ended, TIMEOUT_MS, failure)
    // Without `follow`, dockerode would parse output that happens to be JSON. The stream ends, because the container has.
    const output = await text(await container.logs({ stdout: true, stderr: true, follow: true }))
    return { exitCode, output: output.replaceAll('\r\n', '\n') }
  } finally {
    await container.remove({ force: true })
  }
}
