/** What a kubelet tells a container runtime, with defaults, so that a test names only what matters to it. */
import { randomUUID } from 'node:crypto'
import { type ContainerConfig, criLabels, type PodSandboxConfig } from '#kit/contracts/cri.ts'

export function sandboxConfig(name: string, different: Partial<PodSandboxConfig> = {}): PodSandboxConfig {
  const uid = randomUUID()
  return {
    metadata: { name, namespace: 'default', uid, attempt: 0 },
    hostname: name,
    labels: { [criLabels.podName]: name, [criLabels.podNamespace]: 'default', [criLabels.podUid]: uid },
    annotations: {},
    ...different,
  }
}

export function containerConfig(
  { labels }: PodSandboxConfig,
  name: string,
  different: Partial<ContainerConfig> = {},
): ContainerConfig {
  return {
    metadata: { name, attempt: 0 },
    image: 'brain-and-muscle/demo:1',
    labels: { ...labels, [criLabels.containerName]: name },
    envs: [],
    mounts: [],
    annotations: {},
    resources: {},
    stdin: false,
    stdinOnce: false,
    tty: false,
    ...different,
  }
}
