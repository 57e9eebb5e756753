/** Step 5.3: translating between CRI and Docker. These tests need no Docker; step-3-runtime.docker.test.ts does. */
import { describe, expect } from 'vitest'
import type { ContainerConfig } from '#kit/contracts/cri.ts'
import { containerOptions, sandboxOptions } from '#kubelet/docker-options.ts'
import { createOnce } from '#kubelet/docker-runtime.ts'
import { containerStatus } from '#kubelet/docker-status.ts'
import { type ContainerCreateBody, type DockerEngine, DockerError } from '#kubelet/given/docker/docker-engine.ts'
import * as podIpsModule from '#kubelet/pod-ips.ts'
import { expectSameItems } from '#testing/by-meaning.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { config, place, sandbox } from './docker-fixtures.ts'
import { withNotedInputs } from './noted-inputs.ts'

const { nextPodIp } = withNotedInputs(podIpsModule)

const DOCKERSHIM = 'dockershim docker_container.go'
const SHIM_SANDBOX = 'dockershim docker_sandbox.go'

function options(changes: Partial<ContainerConfig> = {}) {
  noteInput(Object.keys(changes).length > 0 ? changes : 'a container with nothing but a name and an image')
  return containerOptions(config(changes), sandbox, 'sandbox-id', place)
}

describe('The pod sandbox', () => {
  labTest(
    'has the address of the pod, and uses its node as gateway',
    {
      scenario: 'Pod web gets the address 10.244.1.5 on the network bm-demo; its node is 10.244.0.11.',
      rule: 'The sandbox is in the network of the cluster. EndpointsConfig has its address, under the name of the network.',
      source: SHIM_SANDBOX,
    },
    () => {
      const body = sandboxOptions(sandbox, place)
      expect(body).toMatchObject({
        HostConfig: { NetworkMode: 'bm-demo' },
        NetworkingConfig: { EndpointsConfig: { 'bm-demo': { IPAMConfig: { IPv4Address: '10.244.1.5' } } } },
      })
      noteRule('With the variable NODE_IP and the capability NET_ADMIN, the sandbox makes its node its gateway.')
      expect(body).toMatchObject({ Env: ['NODE_IP=10.244.0.11'], HostConfig: { CapAdd: ['NET_ADMIN'] } })
      noteRule('A sandbox runs `place.sandboxImage`, has the host name of its config, and shares its IPC.')
      expect(body).toMatchObject({
        Image: 'brain-and-muscle/pause:1',
        Hostname: 'www',
        HostConfig: { IpcMode: 'shareable' },
      })
    },
  )

  labTest(
    'has labels with everything that a kubelet needs after a restart',
    {
      scenario: 'The kubelet is killed. The next one knows only what is on the containers.',
      rule: 'The labels of the config, its annotations with a prefix, and the cluster, node, type, attempt and address.',
      source: 'dockershim naming.go, labels.go',
    },
    () => {
      expect(sandboxOptions(sandbox, place).Labels).toMatchObject({
        'io.kubernetes.pod.uid': 'uid-1',
        app: 'web',
        'annotation.note': 'hello',
        'brain-and-muscle.cluster': 'demo',
        'brain-and-muscle.node': 'node-1',
        'io.kubernetes.docker.type': 'podsandbox',
        'io.kubernetes.docker.attempt': '2',
        'brain-and-muscle.pod-ip': '10.244.1.5',
      })
    },
  )

  labTest(
    'of a pod with hostNetwork uses the network of its node, and does not change it',
    {
      scenario: 'A pod has hostNetwork: true, so the kubelet gives it no address.',
      rule: 'It joins the network of the container that is the node. With NODE_IP and NET_ADMIN, it would change the routes of the node. Docker allows it neither a host name nor an address.',
      source: SHIM_SANDBOX,
    },
    () => {
      const body = sandboxOptions({ ...sandbox, ip: undefined }, place)
      expect(body.HostConfig?.NetworkMode).toBe('container:bm-demo-node-1')
      expect(body.Hostname, 'Hostname').toBeUndefined()
      expect(body.NetworkingConfig).toBeUndefined()
      expect({
        'variables for its routes': body.Env ?? [],
        'added capabilities': body.HostConfig?.CapAdd ?? [],
      }).toEqual({
        'variables for its routes': [],
        'added capabilities': [],
      })
      noteRule(
        'A sandbox without an address has the same image, IPC and labels as any other. Only the label of the address is empty or missing.',
      )
      expect(body).toMatchObject({ Image: 'brain-and-muscle/pause:1', HostConfig: { IpcMode: 'shareable' } })
      const labels = sandboxOptions(sandbox, place).Labels
      const ipLabel = 'brain-and-muscle.pod-ip'
      expect({ ...body.Labels, [ipLabel]: body.Labels?.[ipLabel] ?? '' }).toMatchObject({ ...labels, [ipLabel]: '' })
    },
  )
})

describe('A container', () => {
  labTest(
    'joins the sandbox, and is not restarted by Docker',
    {
      scenario: 'A container of pod web.',
      rule: 'It uses the network and IPC of the sandbox. With the restart policy "no", only the kubelet restarts it.',
      source: DOCKERSHIM,
    },
    () => {
      expect(options().HostConfig).toMatchObject({
        NetworkMode: 'container:sandbox-id',
        IpcMode: 'container:sandbox-id',
        RestartPolicy: { Name: 'no' },
      })
      noteRule('The container runs the image of its config.')
      expect(options({ image: 'web:2' }).Image).toBe('web:2')
    },
  )

  labTest(
    'runs the command and args of the pod',
    {
      scenario: 'The four combinations of command and args.',
      rule: 'command is Entrypoint, and args is Cmd. With a command and no args, Cmd is empty, so that the arguments in the image are not used.',
      source: 'Kubernetes: Define a Command and Arguments for a Container',
    },
    () => {
      const run = (changes: Partial<ContainerConfig>) => {
        const { Entrypoint, Cmd } = options(changes)
        return { Entrypoint, Cmd }
      }
      expect(run({})).toEqual({ Entrypoint: undefined, Cmd: undefined })
      expect(run({ args: ['x'] })).toEqual({ Entrypoint: undefined, Cmd: ['x'] })
      expect(run({ command: ['sh'] })).toEqual({ Entrypoint: ['sh'], Cmd: [] })
      expect(run({ command: ['sh'], args: ['-c', 'x'] })).toEqual({ Entrypoint: ['sh'], Cmd: ['-c', 'x'] })
    },
  )

  labTest(
    'has its environment, directory, user and terminal',
    {
      scenario: 'Containers have environment variables, a working directory, a user, an input or a terminal.',
      rule: 'Each of them has a field in the options of Docker.',
      source: DOCKERSHIM,
    },
    () => {
      const envs = [
        { key: 'A', value: '1' },
        { key: 'B', value: 'x=y' },
        { key: 'C', value: '' },
      ]
      expectSameItems(options({ envs }).Env ?? [], ['A=1', 'B=x=y', 'C='], 'Env')
      expect(options({ workingDir: '/app', user: '1000' })).toMatchObject({ WorkingDir: '/app', User: '1000' })
      const switches = (changes: Partial<ContainerConfig>) => {
        const { OpenStdin = false, StdinOnce = false, Tty = false } = options(changes)
        return { OpenStdin, StdinOnce, Tty }
      }
      expect(switches({ stdin: true })).toEqual({ OpenStdin: true, StdinOnce: false, Tty: false })
      expect(switches({ stdin: true, stdinOnce: true })).toEqual({ OpenStdin: true, StdinOnce: true, Tty: false })
      expect(switches({ tty: true })).toEqual({ OpenStdin: false, StdinOnce: false, Tty: true })
    },
  )

  labTest(
    'has limits for CPU and memory, and no swap',
    {
      scenario: 'A container has a limit of memory, or a request or a limit of CPU.',
      rule: 'MemorySwap equal to Memory means that there is no swap. Where there is no limit, the field is undefined.',
      source: 'kubernetes kuberuntime_container_linux.go',
    },
    () => {
      const limits = (resources: ContainerConfig['resources']) => {
        const { CpuShares, CpuQuota, CpuPeriod, Memory, MemorySwap } = options({ resources }).HostConfig ?? {}
        return { CpuShares, CpuQuota, CpuPeriod, Memory, MemorySwap }
      }
      expect(limits({ memoryLimitBytes: 67_108_864 })).toMatchObject({ Memory: 67_108_864, MemorySwap: 67_108_864 })
      expect(limits({})).toEqual({})
      noteRule('CpuShares, CpuQuota and CpuPeriod are those of the config.')
      expect(limits({ cpuShares: 512 })).toEqual({ CpuShares: 512 })
      expect(limits({ cpuQuotaUs: 25_000, cpuPeriodUs: 50_000 })).toEqual({ CpuQuota: 25_000, CpuPeriod: 50_000 })
      noteRule('A quota without a period is for a CpuPeriod of 100,000 microseconds.')
      expect(limits({ cpuQuotaUs: 150_000 })).toEqual({ CpuQuota: 150_000, CpuPeriod: 100_000 })
    },
  )

  labTest(
    'mounts its volumes',
    {
      scenario: 'One volume is writable, and one is read-only.',
      rule: 'Binds has "host path:container path", with ":ro" behind it for read-only.',
      source: DOCKERSHIM,
    },
    () => {
      const mounts = [
        { hostPath: '/data/a', containerPath: '/a', readonly: false },
        { hostPath: '/data/b', containerPath: '/b', readonly: true },
      ]
      expectSameItems(options({ mounts }).HostConfig?.Binds ?? [], ['/data/a:/a', '/data/b:/b:ro'], 'Binds')
    },
  )

  labTest(
    'has labels with its name, its sandbox and its attempt',
    {
      scenario: 'The container main is restarted for the third time.',
      rule: 'A kubelet that has just started finds the container by these labels.',
      source: 'dockershim labels.go',
    },
    () => {
      expect(options({ annotations: { 'io.kubernetes.container.hash': 'h1' } }).Labels).toMatchObject({
        'io.kubernetes.pod.name': 'web',
        'io.kubernetes.pod.namespace': 'default',
        'io.kubernetes.pod.uid': 'uid-1',
        'io.kubernetes.container.name': 'main',
        'annotation.io.kubernetes.container.hash': 'h1',
        'brain-and-muscle.cluster': 'demo',
        'brain-and-muscle.node': 'node-1',
        'io.kubernetes.docker.type': 'container',
        'io.kubernetes.sandbox.id': 'sandbox-id',
        'io.kubernetes.docker.attempt': '3',
      })
    },
  )
})

describe('Creating a container', () => {
  const body = deepFreeze({ Image: 'web:1' })

  /** A Docker engine that knows only names. It answers the first request to create a container with `refusal`. */
  function engine(refusal?: Error) {
    const refusals = refusal ? [refusal] : []
    const made: { name: string; body: ContainerCreateBody }[] = []
    const exists = (name: string) => made.some((one) => one.name === name)
    const docker = {
      async createContainer(name: string, body: ContainerCreateBody) {
        if (refusals.length > 0) throw refusals.pop()
        if (exists(name)) throw new DockerError(409, `The container name "/${name}" is already in use`)
        made.push({ name, body })
        return `id of ${name}`
      },
      inspectContainer: async (name: string) => (exists(name) ? { Id: `id of ${name}` } : undefined),
    }
    return { docker: docker as unknown as DockerEngine, made }
  }

  labTest(
    'twice makes only one',
    {
      scenario:
        'The kubelet is killed right after Docker has created the container. The next kubelet creates it again.',
      rule: 'Docker creates the container, with this name and body. Return its id.',
      source: 'dockershim helpers.go, recoverFromCreationConflictIfNeeded',
    },
    async () => {
      const { docker, made } = engine()
      noteInput('createOnce with the name k8s_POD_web, twice')
      expect(await createOnce(docker, 'k8s_POD_web', body)).toBe('id of k8s_POD_web')
      expect(made).toEqual([{ name: 'k8s_POD_web', body }])
      noteRule('The same call again ends with the same single container.')
      expect(await createOnce(docker, 'k8s_POD_web', body)).toBe('id of k8s_POD_web')
    },
  )

  labTest(
    'throws every other error',
    {
      scenario: 'Docker refuses, because the image does not exist. Or it does not answer.',
      rule: 'If there is no container in the end, the caller gets the error of Docker.',
      source: DOCKERSHIM,
    },
    async () => {
      for (const error of [new DockerError(404, 'No such image: web:1'), new Error('socket hang up')]) {
        noteInput(`createContainer throws ${error}`)
        await expect(createOnce(engine(error).docker, 'k8s_main_web', body)).rejects.toThrow(error.message)
      }
      noteRule('The result is the id of a container that exists, or an error.')
      noteInput('The name is taken. Before you can inspect that container, somebody removes it.')
      const { docker } = engine(new DockerError(409, 'The container name is already in use'))
      const result = await createOnce(docker, 'k8s_main_web', body).catch(() => 'an error')
      expect(['an error', 'id of k8s_main_web']).toContain(result)
    },
  )
})

describe('The status of a container', () => {
  const inspection = (state: object) => ({
    Id: 'container-id',
    Name: '/k8s_main',
    Created: '2026-01-01T00:00:00Z',
    Image: 'sha256:abc',
    Config: {
      Image: 'brain-and-muscle/demo:1',
      Labels: {
        'io.kubernetes.container.name': 'main',
        'io.kubernetes.docker.attempt': '3',
        'io.kubernetes.sandbox.id': 'sandbox-id',
        'annotation.io.kubernetes.container.hash': 'h1',
      },
    },
    State: {
      Status: 'running',
      Running: true,
      OOMKilled: false,
      ExitCode: 0,
      Error: '',
      StartedAt: '2026-01-01T00:00:01Z',
      FinishedAt: '0001-01-01T00:00:00Z',
      ...state,
    },
  })
  const statusOf = (state: object) => {
    noteInput({ State: state })
    return containerStatus(deepFreeze(inspection(state)))
  }

  labTest(
    'that runs has its name and its times',
    {
      scenario: 'docker inspect of a container that runs.',
      rule: '`containerFromSummary` reads the labels. `image` is the name in Config, and `imageRef` the id. The year 1 means "never", which is 0 here.',
      source: DOCKERSHIM,
    },
    () => {
      expect(statusOf({ Status: 'running' })).toMatchObject({
        id: 'container-id',
        podSandboxId: 'sandbox-id',
        metadata: { name: 'main', attempt: 3 },
        state: 'CONTAINER_RUNNING',
        labels: { 'io.kubernetes.container.name': 'main' },
        annotations: { 'io.kubernetes.container.hash': 'h1' },
        image: 'brain-and-muscle/demo:1',
        imageRef: 'sha256:abc',
        createdAtMs: Date.UTC(2026, 0, 1),
        startedAtMs: Date.UTC(2026, 0, 1, 0, 0, 1),
        finishedAtMs: 0,
        reason: '',
      })
      noteRule('Until a container has exited, it has no reason. A paused one has not exited.')
      const notExited = { state: 'CONTAINER_RUNNING', exitCode: 0, reason: '', finishedAtMs: 0 }
      expect(statusOf({ Status: 'paused' })).toMatchObject(notExited)
      expect(statusOf({ Status: 'running', OOMKilled: true })).toMatchObject(notExited)
    },
  )

  labTest(
    'that has exited has a reason',
    {
      scenario:
        'Containers exited with 0 and with 3. Others were killed because they ran out of memory, with different exit codes.',
      rule: 'The reason is OOMKilled if Docker says so, else Completed for exit code 0, and Error for all others.',
      source: DOCKERSHIM,
    },
    () => {
      const exited = (state: object) =>
        statusOf({ Status: 'exited', Running: false, FinishedAt: '2026-01-01T00:00:09Z', ...state })
      expect(exited({ ExitCode: 0 })).toMatchObject({ exitCode: 0, reason: 'Completed' })
      expect(exited({ ExitCode: 3 })).toMatchObject({ exitCode: 3, reason: 'Error' })
      expect(exited({ ExitCode: 137 })).toMatchObject({ exitCode: 137, reason: 'Error' })
      expect(exited({ ExitCode: 137, OOMKilled: true })).toMatchObject({ exitCode: 137, reason: 'OOMKilled' })
      expect(exited({ ExitCode: 0, OOMKilled: true })).toMatchObject({ exitCode: 0, reason: 'OOMKilled' })
      noteRule(
        'A container that is "exited" or "dead" in Docker has exited, with its code and its times. A text in State.Error does not change that.',
      )
      for (const state of [{}, { Status: 'dead' }, { Error: 'cannot unmount' }]) {
        expect(exited({ ExitCode: 3, ...state })).toMatchObject({
          state: 'CONTAINER_EXITED',
          exitCode: 3,
          reason: 'Error',
          startedAtMs: Date.UTC(2026, 0, 1, 0, 0, 1),
          finishedAtMs: Date.UTC(2026, 0, 1, 0, 0, 9),
        })
      }
    },
  )

  labTest(
    'that could not start is exited',
    {
      scenario: 'The command does not exist. In Docker, the container stays "created", with an error.',
      rule: 'In CRI it has exited when it was created: code 128, reason StartError, and the error as its message. Otherwise the kubelet would wait for it for ever.',
      source: 'containerd internal/cri, setExitedError',
    },
    () => {
      const error = 'exec: "nosuch": executable file not found in $PATH'
      const failed = {
        Status: 'created',
        Running: false,
        ExitCode: 127,
        Error: error,
        StartedAt: '0001-01-01T00:00:00Z',
      }
      expect(statusOf(failed)).toMatchObject({
        id: 'container-id',
        imageRef: 'sha256:abc',
        state: 'CONTAINER_EXITED',
        exitCode: 128,
        reason: 'StartError',
        message: error,
        startedAtMs: 0,
        finishedAtMs: Date.UTC(2026, 0, 1),
      })
      const made = { Status: 'created', Running: false, StartedAt: '0001-01-01T00:00:00Z' }
      noteRule('A container that is "created" without an error has neither started nor exited.')
      expect(statusOf(made)).toMatchObject({ state: 'CONTAINER_CREATED', startedAtMs: 0, finishedAtMs: 0, reason: '' })
    },
  )
})

describe('The address of a pod', () => {
  labTest(
    'rests before it is used again',
    {
      scenario: 'A node has the range 10.244.1.0/29. Pods are created and deleted.',
      rule: 'Every other free address gets its turn before an address is given out again. A new node gives them out in ascending order.',
      source: 'containernetworking plugins, host-local',
    },
    () => {
      const cidr = '10.244.1.0/29'
      expect(nextPodIp(cidr, undefined, new Set())).toBe('10.244.1.2')
      expect(nextPodIp(cidr, '10.244.1.4', new Set(['10.244.1.4']))).toBe('10.244.1.5')
      expect(nextPodIp(cidr, '10.244.1.6', new Set(['10.244.1.6', '10.244.1.2']))).toBe('10.244.1.3')
      expect(nextPodIp(cidr, '10.244.1.4', new Set())).toBe('10.244.1.5')
      expect(nextPodIp(cidr, '10.244.1.6', new Set())).toBe('10.244.1.2')
      noteRule(
        'An address that is taken is skipped. The result is undefined only when all are taken, also the last one.',
      )
      const taken = (...ends: number[]) => new Set(ends.map((end) => `10.244.1.${end}`))
      expect(nextPodIp(cidr, undefined, taken(2, 3))).toBe('10.244.1.4')
      expect(nextPodIp(cidr, '10.244.1.4', taken(2, 3, 5, 6))).toBe('10.244.1.4')
      expect(nextPodIp(cidr, '10.244.1.4', taken(2, 3, 4, 5, 6))).toBeUndefined()
    },
  )

  labTest(
    'comes from a range of any size, wherever it begins',
    {
      scenario: 'One range is the second half of 192.168.1.x. Another one has 512 addresses.',
      rule: 'Only the first two addresses of the whole range and its last one are reserved. `toNumber` and `toText` let you count across the dots.',
      source: 'containernetworking plugins, host-local',
    },
    () => {
      expect(nextPodIp('192.168.1.128/25', undefined, new Set())).toBe('192.168.1.130')
      expect(nextPodIp('192.168.1.128/25', '192.168.1.254', new Set())).toBe('192.168.1.130')
      expect(nextPodIp('10.244.2.0/23', '10.244.2.254', new Set())).toBe('10.244.2.255')
      expect(nextPodIp('10.244.2.0/23', '10.244.2.255', new Set())).toBe('10.244.3.0')
      expect(nextPodIp('10.244.2.0/23', '10.244.3.254', new Set())).toBe('10.244.2.2')
    },
  )

  labTest(
    'is never one of the three reserved addresses, and never one that is taken',
    {
      scenario: 'A node uses up all addresses of its range, one after the other.',
      rule: 'All addresses but three can be used, each one once. After that, the result is undefined.',
      source: 'containernetworking plugins, host-local',
    },
    () => {
      for (const [cidr, usable] of [
        ['10.244.1.0/30', 1],
        ['10.244.1.0/28', 13],
      ] as const) {
        const taken = new Set<string>()
        let last: string | undefined
        for (let end = 2; end < 2 + usable; end++) {
          last = nextPodIp(cidr, last, new Set(taken))
          expect(last).toBe(`10.244.1.${end}`)
          taken.add(last!)
        }
        expect(nextPodIp(cidr, last, taken)).toBeUndefined()
      }
    },
  )
})
