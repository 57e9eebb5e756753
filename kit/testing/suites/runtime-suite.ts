/**
 * The contract of a container runtime. The fake runtime, the Docker runtime and the CRI client pass it,
 * so the kubelet can use any of them.
 *
 * Assumes the kit's images, with busybox's shell.
 */
import { expect } from 'vitest'
import type {
  ContainerConfig,
  ContainerState,
  ImageService,
  ProcessStreams,
  RuntimeService,
} from '#kit/contracts/cri.ts'
import { labTest } from '../lab-test.ts'
import { containerConfig, sandboxConfig } from '../pod-configs.ts'
import { timeoutFactor } from '../timeout-factor.ts'

const SOURCE = 'k8s.io/cri-api api.proto'
const timeoutMs = 30_000
const LIMIT_SECONDS = 20 * timeoutFactor
const SOON = { timeout: 1000 * LIMIT_SECONDS }

/**
 * Call inside a `describe`.
 *
 * @param ips addresses to give to pods, where the runtime has a network
 * @param reportsEvents without events, the kubelet learns of changes when it lists all containers, every second
 */
export function runtimeSuite(
  makeRuntime: () => RuntimeService & ImageService,
  ips: readonly string[] = [],
  { reportsEvents = true } = {},
): void {
  let given = 0
  const newSandbox = () => sandboxConfig('suite', { ip: ips[given++ % ips.length], annotations: { note: 'kept' } })

  async function running(runtime: RuntimeService, script: string, changes: Partial<ContainerConfig> = {}) {
    const sandbox = newSandbox()
    const sandboxId = await runtime.runPodSandbox(sandbox)
    const command = ['sh', '-c', script]
    const config = containerConfig(sandbox, 'main', { command, annotations: { hash: 'h1' }, ...changes })
    const id = await runtime.createContainer(sandboxId, config, sandbox)
    await runtime.startContainer(id)
    return { sandbox, sandboxId, config, id }
  }

  async function untilState(runtime: RuntimeService, id: string, state: ContainerState) {
    await expect.poll(async () => (await runtime.containerStatus(id))?.state, SOON).toBe(state)
    return (await runtime.containerStatus(id))!
  }

  labTest(
    'runs and removes a pod',
    {
      scenario: 'A sandbox is created, and a container in it ends with exit code 3. Then both are removed.',
      rule: 'The states come in order. Labels, annotations, address and exit code are the right ones.',
      source: SOURCE,
      timeoutMs,
    },
    async () => {
      const runtime = makeRuntime()
      const { sandbox, sandboxId, id } = await running(runtime, 'echo hello; exit 3')
      const podUid = sandbox.metadata.uid
      expect(await runtime.podSandboxStatus(sandboxId)).toMatchObject({
        state: 'SANDBOX_READY',
        metadata: sandbox.metadata,
        ip: sandbox.ip,
      })
      const ended = await untilState(runtime, id, 'CONTAINER_EXITED')
      expect(ended).toMatchObject({
        exitCode: 3,
        reason: 'Error',
        podSandboxId: sandboxId,
        annotations: { hash: 'h1' },
      })
      // Their order is not checked: Docker takes the two times from different clocks.
      expect(ended.startedAtMs).toBeGreaterThan(0)
      expect(ended.finishedAtMs).toBeGreaterThan(0)
      expect((await runtime.listContainers({ podUid })).map((one) => one.id)).toEqual([id])
      await runtime.stopPodSandbox(sandboxId)
      expect(await runtime.podSandboxStatus(sandboxId)).toMatchObject({ state: 'SANDBOX_NOTREADY', ip: sandbox.ip })
      await runtime.removePodSandbox(sandboxId)
      expect(await runtime.listPodSandbox({ podUid })).toEqual([])
      expect(await runtime.listContainers({ podUid })).toEqual([])
      expect(await runtime.containerStatus(id)).toBeUndefined()
    },
  )

  labTest(
    'accepts repeated calls, and creates nothing twice',
    {
      scenario: 'Every call is repeated, as by a kubelet that was killed before it got the answer.',
      rule: 'The same metadata means the same container. Stopping and removing it again succeeds.',
      source: SOURCE,
      timeoutMs,
    },
    async () => {
      const runtime = makeRuntime()
      const { sandbox, sandboxId, config, id } = await running(runtime, 'trap "exit 0" TERM; sleep 1000')
      expect(await runtime.runPodSandbox(sandbox)).toBe(sandboxId)
      expect(await runtime.createContainer(sandboxId, config, sandbox)).toBe(id)
      await runtime.startContainer(id)
      expect(await runtime.listContainers({ podUid: sandbox.metadata.uid })).toHaveLength(1)
      await runtime.stopPodSandbox(sandboxId)
      await runtime.stopPodSandbox(sandboxId)
      await runtime.stopContainer(id, 1)
      await runtime.removePodSandbox(sandboxId)
      await runtime.removePodSandbox(sandboxId)
      await runtime.removeContainer(id)
    },
  )

  labTest(
    'sends SIGTERM before SIGKILL',
    {
      scenario: 'A process ignores SIGTERM. The timeout is one second.',
      rule: 'After SIGTERM and the timeout comes SIGKILL, so the exit code is 137.',
      source: SOURCE,
      timeoutMs,
    },
    async () => {
      const runtime = makeRuntime()
      const { sandboxId, id } = await running(runtime, 'trap "" TERM; sleep 1000')
      await runtime.stopContainer(id, 1)
      expect(await runtime.containerStatus(id)).toMatchObject({
        state: 'CONTAINER_EXITED',
        exitCode: 137,
        reason: 'Error',
      })
      await runtime.removePodSandbox(sandboxId)
    },
  )

  labTest(
    'reports why a command could not start',
    {
      scenario: 'The command is a path that does not exist.',
      rule: 'The start fails, and the container has exited with code 128 and reason StartError.',
      source: SOURCE,
      timeoutMs,
    },
    async () => {
      const runtime = makeRuntime()
      const sandbox = newSandbox()
      const sandboxId = await runtime.runPodSandbox(sandbox)
      const config = containerConfig(sandbox, 'main', { command: ['/no/such/program'] })
      const id = await runtime.createContainer(sandboxId, config, sandbox)
      await expect(runtime.startContainer(id)).rejects.toThrow('/no/such/program')
      expect(await runtime.containerStatus(id)).toMatchObject({
        state: 'CONTAINER_EXITED',
        exitCode: 128,
        reason: 'StartError',
      })
      await runtime.removePodSandbox(sandboxId)
    },
  )

  labTest(
    'keeps the logs of running and exited containers, and follows them',
    {
      scenario: 'A container writes to both streams, waits, writes once more, and ends.',
      rule: 'Each line has its stream and time. The last lines can be selected. Following ends with the container.',
      source: SOURCE,
      timeoutMs,
    },
    async () => {
      const runtime = makeRuntime()
      const { sandboxId, id } = await running(runtime, 'echo one; echo two >&2; sleep 1; echo three')
      const read = async (request: Parameters<RuntimeService['containerLogs']>[1]) => {
        const entries: string[] = []
        for await (const { stream, text } of runtime.containerLogs(id, request, AbortSignal.timeout(SOON.timeout))) {
          entries.push(`${stream} ${text}`)
        }
        return entries
      }
      const all = ['stdout one\n', 'stderr two\n', 'stdout three\n']
      expect((await read({ follow: true })).sort()).toEqual([...all].sort())
      const stored = await read({ follow: false })
      expect(stored.toSorted()).toEqual([...all].sort())
      // An engine reads the two streams apart. If it is busy, it may store the line of stderr last.
      const last = stored.at(-1) === 'stderr two\n' ? 'stderr two\n' : 'stdout three\n'
      expect(await read({ follow: false, tailLines: 1 })).toEqual([last])
      expect(await read({ follow: false, tailLines: 0 })).toEqual([])
      await runtime.removePodSandbox(sandboxId)
    },
  )

  labTest(
    'runs commands in a container (exec)',
    {
      scenario: 'exec of a command that fails, of one that reads input, and of one that does not exist.',
      rule: 'stdout and stderr are separate, the exit code is returned, and the command gets the end of its input.',
      source: SOURCE,
      timeoutMs,
    },
    async () => {
      const runtime = makeRuntime()
      const { sandboxId, id } = await running(runtime, 'trap "exit 0" TERM; sleep 1000')
      const script = ['sh', '-c', 'echo out; echo err >&2; exit 7']
      const result = await runtime.execSync(id, script, LIMIT_SECONDS)
      expect(result).toEqual({ stdout: 'out\n', stderr: 'err\n', exitCode: 7 })

      const cat = await runtime.exec(id, ['cat'], { stdin: true, stdout: true, stderr: true, tty: false })
      cat.write(Buffer.from('hello\n'))
      cat.endInput()
      expect([await readOutput(cat), await cat.exitCode()]).toEqual(['hello\n', 0])
      await expect(runtime.execSync(id, ['nosuch'], LIMIT_SECONDS)).rejects.toThrow('nosuch')
      await runtime.removePodSandbox(sandboxId)
    },
  )

  labTest(
    'ends a command after its timeout',
    {
      scenario: 'An exec probe with a timeout of one second runs "sleep 1000".',
      rule: 'The result comes in time, and has the reason.',
      source: 'cri-api ExecSyncRequest.timeout',
      timeoutMs,
    },
    async () => {
      const runtime = makeRuntime()
      const { sandboxId, id } = await running(runtime, 'trap "exit 0" TERM; sleep 1000')
      await expect(runtime.execSync(id, ['sleep', '1000'], 1)).rejects.toThrow('command "sleep 1000" timed out')
      await runtime.removePodSandbox(sandboxId)
    },
  )

  if (!reportsEvents) return
  labTest(
    'reports at once that a container has exited',
    {
      scenario: 'A client listens to events while a container exits.',
      rule: 'An event names the pod. It may be lost, but it must not be late.',
      source: SOURCE,
      timeoutMs,
    },
    async () => {
      const runtime = makeRuntime()
      const stop = new AbortController()
      const seen: string[] = []
      const listening = (async () => {
        for await (const { podUid } of runtime.containerEvents(stop.signal)) seen.push(podUid)
      })().catch(() => {})
      const { sandbox, sandboxId } = await running(runtime, 'sleep 1')
      await expect.poll(() => seen, SOON).toContain(sandbox.metadata.uid)
      stop.abort()
      await listening
      await runtime.removePodSandbox(sandboxId)
    },
  )
}

async function readOutput({ output }: ProcessStreams): Promise<string> {
  let text = ''
  for await (const { bytes } of output) text += Buffer.from(bytes).toString('utf8')
  return text
}
