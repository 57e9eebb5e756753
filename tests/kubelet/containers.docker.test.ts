/** Features that need a real Docker Engine: new limits for a running container, usage figures, shared process namespaces. */
import Dockerode from 'dockerode'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import type { RuntimeService } from '#kit/contracts/cri.ts'
import { eventually } from '#testing/eventually.ts'
import { timeoutFactor } from '#testing/timeout-factor.ts'
import { describeWith } from '#testing/tools.ts'
import { createDockerPod, type DockerPod } from './docker-pod.ts'

const MEBIBYTE = 1024 * 1024

let pod: DockerPod
let runtime: RuntimeService
let busy = ''

describeWith(['docker'], 'containers of a real engine', () => {
  beforeAll(async () => {
    pod = await createDockerPod('figures')
    runtime = pod.runtime
    const resources = { cpuShares: 102, memoryLimitBytes: 64 * MEBIBYTE }
    busy = await pod.start('busy', 'while :; do :; done', { resources })
  })
  afterAll(() => pod?.remove())

  it('report their usage', async () => {
    const first = await runtime.usage()
    await eventually(async () => {
      const second = await runtime.usage()
      const [before, after] = [first, second].map(({ containers }) => containers.find(({ id }) => id === busy)!)
      expect(after!.cpuNanoseconds).toBeGreaterThan(before!.cpuNanoseconds)
      expect(after!.atMs).toBeGreaterThan(before!.atMs)
      expect(after!.workingSetBytes).toBeGreaterThan(0)
      expect(after!.workingSetBytes).toBeLessThan(64 * MEBIBYTE)
      expect(second.sandboxes.map(({ id }) => id)).toEqual([pod.sandboxId])
    })
  })

  /**
   * What the kernel enforces: bytes of memory, and microseconds of CPU in each period. The files of cgroup v2 come
   * first.
   */
  async function kernelLimits(id: string): Promise<{ memory: string | undefined; quota: string | undefined }> {
    const read = async (v2: string, v1: string) => {
      const { stdout } = await runtime.execSync(
        id,
        ['sh', '-c', `cd /sys/fs/cgroup; cat ${v2} || cat ${v1}`],
        30 * timeoutFactor,
      )
      return stdout.split(/\s/)[0]
    }
    return {
      memory: await read('memory.max', 'memory/memory.limit_in_bytes'),
      quota: await read('cpu.max', 'cpu/cpu.cfs_quota_us'),
    }
  }

  it('can be resized while they run', async () => {
    const before = await runtime.containerStatus(busy)
    expect(before?.resources).toEqual({ cpuShares: 102, memoryLimitBytes: 64 * MEBIBYTE })
    expect((await kernelLimits(busy)).memory).toBe(`${64 * MEBIBYTE}`)
    const wanted = { cpuShares: 307, cpuQuotaUs: 20_000, cpuPeriodUs: 100_000, memoryLimitBytes: 128 * MEBIBYTE }
    await runtime.updateContainerResources(busy, wanted)
    const after = await runtime.containerStatus(busy)
    expect(after?.resources).toEqual(wanted)
    expect(after?.startedAtMs).toBe(before?.startedAtMs)
    expect(await kernelLimits(busy)).toEqual({ memory: `${128 * MEBIBYTE}`, quota: '20000' })
    await expect(runtime.updateContainerResources(busy, { memoryLimitBytes: 1 })).rejects.toThrow()
  })

  it('do not run the HEALTHCHECK of their image', async () => {
    const docker = new Dockerode()
    const { Id: image } = await docker.getContainer(busy).commit({ changes: 'HEALTHCHECK CMD false', pause: false })
    const id = await pod.start('checked', 'sleep 1000', { image })
    onTestFinished(async () => {
      await runtime.removeContainer(id)
      await docker.getImage(image).remove()
    })
    const { State } = await docker.getContainer(id).inspect()
    expect(State.Running).toBe(true)
    expect(State.Health).toBeUndefined()
  })

  it('keep sending output to clients that attached without input', async () => {
    const script = 'until test -e /attached; do sleep 0.1; done; echo done'
    const talker = await pod.start('talker', script, { stdin: true })
    const streams = await runtime.attach(talker, { stdin: true, stdout: true, stderr: true, tty: false })
    streams.endInput()
    await runtime.execSync(talker, ['touch', '/attached'], 30)
    let said = ''
    for await (const { bytes } of streams.output) said += Buffer.from(bytes).toString('utf8')
    expect(said).toBe('done\n')
  })

  it('get every key at once, also Ctrl-P', async () => {
    const script = 'stty raw -echo; echo ready; dd bs=1 count=1 2> /dev/null | od -An -tx1'
    const options = { stdin: true, stdout: true, stderr: false, tty: true }
    const streams = await runtime.exec(busy, ['sh', '-c', script], options)
    let said = ''
    for await (const { bytes } of streams.output) {
      if (!said.includes('ready')) await streams.write(Buffer.of(0x10))
      said += Buffer.from(bytes).toString('utf8')
    }
    expect(said.split(/\s+/).filter(Boolean)).toEqual(['ready', '10'])
  })

  it('end a command after its timeout', async () => {
    const command = ['sh', '-c', 'sleep 4321; true']
    await expect(runtime.execSync(busy, command, 1)).rejects.toThrow('command "sh -c sleep 4321; true" timed out')
    await eventually(async () => {
      const { stdout } = await runtime.execSync(busy, ['ps', '-o', 'args'], 30)
      expect(stdout).not.toContain('sleep 4321')
    })
  })

  it.each([false, true])('do not break long lines; with a terminal: %s', async (tty) => {
    const script = `head -c 40000 /dev/zero | tr '\\0' x; echo; echo end`
    const talker = await pod.start(`talker-${tty}`, script, { tty })
    let text = ''
    let entries = 0
    for await (const entry of runtime.containerLogs(
      talker,
      { follow: true },
      AbortSignal.timeout(30_000 * timeoutFactor),
    )) {
      expect(entry.time).toHaveLength('2026-01-01T00:00:00.000000000Z'.length)
      text += entry.text
      entries++
    }
    expect(text.replaceAll('\r', '') === `${'x'.repeat(40_000)}\nend\n`, 'the log is what was written').toBe(true)
    expect(entries).toBeGreaterThan(2)
  })

  it('can see the processes of another container', async () => {
    const debug = await pod.start('debug', 'sleep 1000', { processes: { container: busy } })
    const { stdout } = await runtime.execSync(debug, ['cat', '/proc/1/cmdline'], 30)
    expect(stdout.split('\0')).toContain('while :; do :; done')
  })
})
