/** The Docker runtime gives a container exactly the privileges that its security context asks for. */
import { expect, it } from 'vitest'
import type { ContainerConfig } from '#kit/contracts/cri.ts'
import { createDockerRuntime } from '#kubelet/docker-runtime.ts'
import type { ContainerCreateBody, DockerEngine } from '#kubelet/given/docker/docker-engine.ts'

const place = {
  clusterName: 'demo',
  nodeName: 'node-1',
  network: 'demo',
  nodeIp: '10.244.0.11',
  nodeContainer: undefined,
  sandboxImage: 'pause:1',
}
const sandbox = {
  metadata: { name: 'web', namespace: 'default', uid: 'uid-1', attempt: 0 },
  hostname: 'web',
  labels: {},
  annotations: {},
}

async function rightsOf(changes: Partial<ContainerConfig>) {
  let sent: ContainerCreateBody | undefined
  const docker = {
    async createContainer(_name: string, body: ContainerCreateBody) {
      sent = body
      return 'id'
    },
  } as unknown as DockerEngine
  const config: ContainerConfig = {
    metadata: { name: 'main', attempt: 0 },
    image: 'demo:1',
    envs: [],
    mounts: [],
    labels: {},
    annotations: {},
    resources: {},
    stdin: false,
    stdinOnce: false,
    tty: false,
    ...changes,
  }
  await createDockerRuntime(docker, place).createContainer('sandbox-id', config, sandbox)
  const { Privileged, ReadonlyRootfs } = sent?.HostConfig ?? {}
  return { Privileged, ReadonlyRootfs }
}

it('is privileged, or has a read-only root file system, if the pod says so', async () => {
  expect(await rightsOf({})).toEqual({ Privileged: undefined, ReadonlyRootfs: undefined })
  expect(await rightsOf({ privileged: true })).toEqual({ Privileged: true, ReadonlyRootfs: undefined })
  expect(await rightsOf({ readonlyRootfs: true })).toEqual({ Privileged: undefined, ReadonlyRootfs: true })
})
