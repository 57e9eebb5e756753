/** The fake runtime passes the tests of a real one. */
import { describe, expect, it } from 'vitest'
import type { Container, Pod, Stored } from '#kit/api/objects.ts'
import { systemClock } from '#kit/contracts/clock.ts'
import { containerConfig } from '#kubelet/given/containers/container-config.ts'
import { runPostStart } from '#kubelet/given/containers/lifecycle-hooks.ts'
import { createFakeRuntime } from '#kubelet/given/fake-runtime/fake-runtime.ts'
import { askOnce } from '#kubelet/given/probes/probe-questions.ts'
import { runtimeSuite } from '#testing/suites/runtime-suite.ts'

describe('the fake runtime', () => {
  const runtime = createFakeRuntime()
  runtimeSuite(() => runtime)
})

/** Charts have probes and hooks for the programs in their images. In a simulation, these must not fail. */
describe('probes and hooks of a simulated container', async () => {
  const runtime = createFakeRuntime()
  const about = { labels: {}, annotations: {} }
  const metadata = { name: 'web', namespace: 'default', uid: 'u', attempt: 0 }
  const sandbox = { ...about, metadata, hostname: 'web', ip: '' }
  const config = { ...about, metadata, image: 'web:1', envs: [], mounts: [], resources: {}, stdin: false }
  const sandboxId = await runtime.runPodSandbox(sandbox)
  const id = await runtime.createContainer(sandboxId, { ...config, stdinOnce: false, tty: false }, sandbox)
  await runtime.startContainer(id)
  /** Nothing can be asked without an address. */
  const podIp = ''

  it.each([
    { httpGet: { path: '/healthz', port: 8080 } },
    { tcpSocket: { port: 5432 } },
    { grpc: { port: 9090 } },
    { exec: { command: ['pg_isready', '-U', 'postgres'] } },
    { exec: { command: ['cat', '/tmp/healthy'] } },
  ])('succeed: %j', async (handler) => {
    const container: Container = { name: 'web', lifecycle: { postStart: handler } }
    expect(await askOnce(runtime, handler, container, id, podIp)).toBeUndefined()
    const pod = { metadata } as unknown as Stored<Pod>
    expect(await runPostStart({ runtime, clock: systemClock }, pod, container, id, podIp)).toBeUndefined()
  })

  it('and of an init container or a Job: it ends', async () => {
    const spec = { containers: [], initContainers: [{ name: 'init' }] }
    const surroundings = { environment: {}, mounts: [], attempt: 0 }
    const stateOf = async (container: Container, owner = 'ReplicaSet') => {
      const pod = { metadata: { ...metadata, ownerReferences: [{ kind: owner }] }, spec } as unknown as Stored<Pod>
      const made = await runtime.createContainer(sandboxId, containerConfig(pod, container, surroundings), sandbox)
      await runtime.startContainer(made)
      return (await runtime.containerStatus(made))?.state
    }
    expect(await stateOf({ name: 'init', image: 'migrate:1', args: ['up'] })).toBe('CONTAINER_EXITED')
    expect(await stateOf({ name: 'backup', image: 'backup:1', command: ['pg_dump'] }, 'Job')).toBe('CONTAINER_EXITED')
    expect(await stateOf({ name: 'main', image: 'web:1' })).toBe('CONTAINER_RUNNING')
  })

  it('fail if the command says so', async () => {
    expect(await askOnce(runtime, { exec: { command: ['false'] } }, { name: 'web' }, id, podIp)).toBeDefined()
  })
})
