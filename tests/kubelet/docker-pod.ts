/** A pod without a cluster on the real Docker engine, for tests of its containers. */
import Dockerode from 'dockerode'
import { ensureImages } from '#cluster/images/ensure-images.ts'
import type { ContainerConfig, PodSandboxConfig, RuntimeService } from '#kit/contracts/cri.ts'
import { createDockerRuntime } from '#kubelet/docker-runtime.ts'
import { connectDocker } from '#kubelet/given/docker/docker-engine.ts'
import { containerConfig, sandboxConfig } from '#testing/pod-configs.ts'

export interface DockerPod {
  readonly runtime: RuntimeService
  readonly sandboxId: string
  /** Runs a shell script in a new container, and returns the container's id. */
  start(name: string, script: string, changes?: Partial<ContainerConfig>): Promise<string>
  remove(): Promise<void>
}

export async function createDockerPod(name: string, changes: Partial<PodSandboxConfig> = {}): Promise<DockerPod> {
  const sandbox = sandboxConfig(name, changes)
  await ensureImages(new Dockerode())
  const runtime = createDockerRuntime(connectDocker(), {
    clusterName: `test-${sandbox.metadata.uid}`,
    nodeName: 'node-1',
    // The engine's default network, which assigns the address itself.
    network: 'bridge',
    nodeIp: '',
    nodeContainer: undefined,
    sandboxImage: 'brain-and-muscle/pause:1',
  })
  const sandboxId = await runtime.runPodSandbox(sandbox)
  return {
    runtime,
    sandboxId,
    async start(container, script, different = {}) {
      const config = containerConfig(sandbox, container, { command: ['sh', '-c', script], ...different })
      const id = await runtime.createContainer(sandboxId, config, sandbox)
      await runtime.startContainer(id)
      return id
    },
    remove: () => runtime.removePodSandbox(sandboxId),
  }
}
