/** Step 5.3: translating between CRI and Docker. These tests need no Docker; step-3-runtime.docker.test.ts does. */
import { describe, expect } from 'vitest'
import type { ContainerConfig, PodSandboxConfig } from '#kit/contracts/cri.ts'
import { containerOptions, type DockerPlace, sandboxOptions } from '#kubelet/docker-options.ts'
import { createOnce } from '#kubelet/docker-runtime.ts'
import { containerStatus } from '#kubelet/docker-status.ts'
import { type ContainerCreateBody, type DockerEngine, DockerError } from '#kubelet/given/docker/docker-engine.ts'
import { nextPodIp } from '#kubelet/pod-ips.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { createRandom } from '#testing/simulators/random.ts'

const DOCKERSHIM = 'dockershim docker_container.go'
const SHIM_SANDBOX = 'dockershim docker_sandbox.go'

const place: DockerPlace = deepFreeze({
  clusterName: 'demo',
  nodeName: 'node-1',
  network: 'bm-demo',
  nodeIp: '10.244.0.11',
  nodeContainer: 'bm-demo-node-1',
  sandboxImage: 'brain-and-muscle/pause:1',
})

const sandbox: PodSandboxConfig = deepFreeze({
  metadata: { name: 'web', namespace: 'default', uid: 'uid-1', attempt: 2 },
  hostname: 'web',
  ip: '10.244.1.5',
  labels: { 'io.kubernetes.pod.uid': 'uid-1', app: 'web' },
  annotations: { note: 'hello' },
})

function config(changes: Partial<ContainerConfig> = {}): ContainerConfig {
  return deepFreeze({
    metadata: { name: 'main', attempt: 3 },
    image: 'brain-and-muscle/demo:1',
    envs: [],
    mounts: [],
    labels: { 'io.kubernetes.container.name': 'main' },
    annotations: {},
    resources: {},
    stdin: false,
    stdinOnce: false,
    tty: false,
    ...changes,
  })
}

const options = (changes: Partial<ContainerConfig> = {}) =>
  containerOptions(config(changes), sandbox, 'sandbox-id', place)

describe('The pod sandbox', () => {
  labTest(
    'has the address of the pod, and uses its node as gateway',
    {
      scenario: 'Pod web gets the address 10.244.1.5 on the network bm-demo; its node is 10.244.0.11.',
      rule: 'EndpointsConfig has the address, under the name of the network. With NODE_IP and NET_ADMIN, the sandbox sets its default route.',
      source: SHIM_SANDBOX,
    },
    () => {
      const body = sandboxOptions(sandbox, place)
      expect(body).toMatchObject({
        Image: 'brain-and-muscle/pause:1',
        Hostname: 'web',
        Env: ['NODE_IP=10.244.0.11'],
        HostConfig: { NetworkMode: 'bm-demo', IpcMode: 'shareable', CapAdd: ['NET_ADMIN'] },
        NetworkingConfig: { EndpointsConfig: { 'bm-demo': { IPAMConfig: { IPv4Address: '10.244.1.5' } } } },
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
      expect(options().Entrypoint).toBeUndefined()
    },
  )

  labTest(
    'has its environment, directory, user and terminal',
    {
      scenario: 'A container with env A=1 and B=x=y, workingDir /app, user 1000, stdin and tty.',
      rule: 'Each of them has a field in the options of Docker.',
      source: DOCKERSHIM,
    },
    () => {
      const envs = [
        { key: 'A', value: '1' },
        { key: 'B', value: 'x=y' },
      ]
      expect(
        options({ envs, workingDir: '/app', user: '1000', stdin: true, stdinOnce: true, tty: true }),
      ).toMatchObject({
        Env: ['A=1', 'B=x=y'],
        WorkingDir: '/app',
        User: '1000',
        OpenStdin: true,
        StdinOnce: true,
        Tty: true,
      })
    },
  )

  labTest(
    'has limits for CPU and memory, and no swap',
    {
      scenario: 'A container requests half a core. Its limits are one and a half cores and 64 MiB of memory.',
      rule: 'MemorySwap equal to Memory means that there is no swap. A missing limit stays undefined. A quota without a period is for a CpuPeriod of 100,000 microseconds.',
      source: 'kubernetes kuberuntime_container_linux.go',
    },
    () => {
      const resources = { cpuShares: 512, cpuQuotaUs: 150_000, cpuPeriodUs: 100_000, memoryLimitBytes: 67_108_864 }
      expect(options({ resources }).HostConfig).toMatchObject({
        CpuShares: 512,
        CpuQuota: 150_000,
        CpuPeriod: 100_000,
        Memory: 67_108_864,
        MemorySwap: 67_108_864,
      })
      expect(options().HostConfig?.Memory).toBeUndefined()
      expect(options().HostConfig?.CpuQuota).toBeUndefined()
      const { CpuQuota, CpuPeriod } = options({ resources: { cpuQuotaUs: 150_000 } }).HostConfig ?? {}
      expect({ CpuQuota, CpuPeriod }).toEqual({ CpuQuota: 150_000, CpuPeriod: 100_000 })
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
      expect(options({ mounts }).HostConfig?.Binds).toEqual(['/data/a:/a', '/data/b:/b:ro'])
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
      expect(options({ annotations: { 'io.kubernetes.container.hash': 'h1' } }).Labels).toEqual({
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
  /** A Docker engine that knows only names. */
  function engine(refuse?: DockerError) {
    const made: string[] = []
    const docker = {
      async createContainer(name: string, _: ContainerCreateBody) {
        if (refuse) throw refuse
        if (made.includes(name)) throw new DockerError(409, `The container name "/${name}" is already in use`)
        made.push(name)
        return `id of ${name}`
      },
      inspectContainer: async (name: string) => (made.includes(name) ? { Id: `id of ${name}` } : undefined),
    }
    return { docker: docker as unknown as DockerEngine, made }
  }

  labTest(
    'twice makes only one',
    {
      scenario:
        'The kubelet is killed right after Docker has created the container. The next kubelet creates it again.',
      rule: 'If the name is taken, the container exists already. Return its id.',
      source: 'dockershim helpers.go, recoverFromCreationConflictIfNeeded',
    },
    async () => {
      const { docker, made } = engine()
      expect(await createOnce(docker, 'k8s_POD_web', {})).toBe('id of k8s_POD_web')
      expect(await createOnce(docker, 'k8s_POD_web', {})).toBe('id of k8s_POD_web')
      expect(made).toEqual(['k8s_POD_web'])
    },
  )

  labTest(
    'throws every other error',
    {
      scenario: 'Docker refuses, because the image does not exist.',
      rule: 'Only status code 409 means that the container exists. All other errors go to the caller, and their message into the status of the pod.',
      source: DOCKERSHIM,
    },
    async () => {
      const { docker } = engine(new DockerError(404, 'No such image: nope:1'))
      await expect(createOnce(docker, 'k8s_main_web', {})).rejects.toThrow('No such image: nope:1')
    },
  )
})

describe('The status of a container', () => {
  const inspection = (state: object) => ({
    Id: 'container-id',
    Name: '/k8s_main',
    Created: '2026-01-01T00:00:00.5Z',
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

  labTest(
    'that runs has its name and its times',
    {
      scenario: 'docker inspect of a container that runs.',
      rule: 'The name and the attempt are in the labels, and the times in the state. The year 1 means "never", which is 0 here.',
      source: DOCKERSHIM,
    },
    () => {
      expect(containerStatus(inspection({}))).toMatchObject({
        id: 'container-id',
        podSandboxId: 'sandbox-id',
        metadata: { name: 'main', attempt: 3 },
        state: 'CONTAINER_RUNNING',
        annotations: { 'io.kubernetes.container.hash': 'h1' },
        image: 'brain-and-muscle/demo:1',
        imageRef: 'sha256:abc',
        createdAtMs: Date.UTC(2026, 0, 1, 0, 0, 0, 500),
        startedAtMs: Date.UTC(2026, 0, 1, 0, 0, 1),
        finishedAtMs: 0,
        reason: '',
      })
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
      const reason = (ExitCode: number, OOMKilled = false) => {
        const ended = { Status: 'exited', Running: false, ExitCode, OOMKilled, FinishedAt: '2026-01-01T00:00:09Z' }
        const { exitCode, reason, finishedAtMs, state } = containerStatus(inspection(ended))
        expect([state, finishedAtMs]).toEqual(['CONTAINER_EXITED', Date.UTC(2026, 0, 1, 0, 0, 9)])
        return [exitCode, reason]
      }
      expect(reason(0)).toEqual([0, 'Completed'])
      expect(reason(3)).toEqual([3, 'Error'])
      expect(reason(137, true)).toEqual([137, 'OOMKilled'])
      expect(reason(0, true)).toEqual([0, 'OOMKilled'])
    },
  )

  labTest(
    'that could not start is exited',
    {
      scenario: 'The command does not exist. In Docker, the container stays "created", with an error.',
      rule: 'In CRI it has exited: code 128, reason StartError, at the time of its creation. Otherwise the kubelet would wait for it for ever.',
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
      expect(containerStatus(inspection(failed))).toMatchObject({
        state: 'CONTAINER_EXITED',
        exitCode: 128,
        reason: 'StartError',
        message: error,
        startedAtMs: 0,
        finishedAtMs: Date.UTC(2026, 0, 1, 0, 0, 0, 500),
      })
      const made = { Status: 'created', Running: false, StartedAt: '0001-01-01T00:00:00Z' }
      expect(containerStatus(inspection(made)).state).toBe('CONTAINER_CREATED')
    },
  )
})

describe('The address of a pod', () => {
  labTest(
    'is the next free one after the last',
    {
      scenario: 'A node has the range 10.244.1.0/29. Pods are created and deleted.',
      rule: 'Search after the last address, and not from the beginning. So a released address is used again as late as possible.',
      source: 'containernetworking plugins, host-local',
    },
    () => {
      const cidr = '10.244.1.0/29'
      expect(nextPodIp(cidr, undefined, new Set())).toBe('10.244.1.2')
      expect(nextPodIp(cidr, '10.244.1.4', new Set(['10.244.1.4']))).toBe('10.244.1.5')
      expect(nextPodIp(cidr, '10.244.1.6', new Set(['10.244.1.6', '10.244.1.2']))).toBe('10.244.1.3')
    },
  )

  labTest(
    'is never one of the three reserved addresses, and never one that is taken',
    {
      scenario: 'A node uses up all addresses of its range. The ranges are random.',
      rule: 'All addresses but three can be used, each one once. After that, the result is undefined.',
      source: 'containernetworking plugins, host-local',
    },
    (context) => {
      const random = createRandom(53)
      context.seed(random.seed)
      for (let run = 0; run < 20; run++) {
        const bits = 26 + random.below(4)
        const cidr = `10.244.${random.below(200)}.0/${bits}`
        const size = 2 ** (32 - bits)
        const taken = new Set<string>()
        let last: string | undefined
        for (let ip = nextPodIp(cidr, last, taken); ip; ip = nextPodIp(cidr, last, taken)) {
          expect(taken).not.toContain(ip)
          taken.add(ip)
          last = ip
          expect(taken.size).toBeLessThan(size)
        }
        const lastParts = [...taken].map((ip) => Number(ip.split('.')[3]))
        expect([taken.size, Math.min(...lastParts), Math.max(...lastParts)]).toEqual([size - 3, 2, size - 2])
      }
    },
  )
})
