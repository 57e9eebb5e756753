/** The kubelet's client of the Container Runtime Interface: its requests, and how it reads answers and log files. */
import { appendFile, mkdtemp, open, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import type { Pod, Stored } from '#kit/api/objects.ts'
import type { ContainerConfig, LogRequest } from '#kit/contracts/cri.ts'
import { GrpcError } from '#kit/http2/grpc-status.ts'
import { containerConfig, sandboxConfig } from '#kubelet/given/containers/container-config.ts'
import { cgroupParent } from '#kubelet/given/cri/cri-cgroups.ts'
import type { CriClient } from '#kubelet/given/cri/cri-client.ts'
import { containerMessage, sandboxMessage } from '#kubelet/given/cri/cri-config.ts'
import { readLogFile, rotateLogFile } from '#kubelet/given/cri/cri-logs.ts'
import { createCriRuntime } from '#kubelet/given/cri/cri-runtime.ts'

const place = { clusterName: 'test', nodeName: 'node-1', logDirectory: '/nowhere' }

/** A runtime that gives these answers, and what it was asked. */
function runtimeWith(answers: Readonly<Record<string, object>>) {
  const asked: unknown[] = []
  const client = {
    async call(method: string, request: object) {
      asked.push(request)
      return answers[method]
    },
    close() {},
  } as CriClient
  return { runtime: createCriRuntime(client, place), asked }
}

describe('log files', () => {
  let folder: string
  let path: string
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'cri-logs-'))
    path = join(folder, '0.log')
  })
  afterEach(() => rm(folder, { recursive: true, force: true }))

  const line = (second: number, stream: string, tag: string, text: string) =>
    `2026-01-01T00:00:0${second}.000000001Z ${stream} ${tag} ${text}\n`

  async function textsOf(request: LogRequest, isRunning = async () => false) {
    const texts: string[] = []
    for await (const { stream, text } of readLogFile(path, request, isRunning, new AbortController().signal)) {
      texts.push(`${stream}: ${text}`)
    }
    return texts
  }

  it('are read with their streams, and long lines stay one', async () => {
    await writeFile(path, line(1, 'stdout', 'P', 'long ') + line(1, 'stdout', 'F', 'line') + line(2, 'stderr', 'F', ''))
    expect(await textsOf({ follow: false })).toEqual(['stdout: long ', 'stdout: line\n', 'stderr: \n'])
    expect(await textsOf({ follow: false, tailLines: 1 })).toEqual(['stderr: \n'])
    expect(await textsOf({ follow: false, tailLines: 0 })).toEqual([])
    expect(await textsOf({ follow: false, tailLines: 9 })).toHaveLength(3)
    expect(await textsOf({ follow: false, sinceMs: Date.parse('2026-01-01T00:00:02Z') })).toEqual(['stderr: \n'])
  })

  it('are followed without leaving listeners on the file', async () => {
    await writeFile(path, line(1, 'stdout', 'F', 'one'))
    const file = await open(path)
    const listen = vi.spyOn(Object.getPrototypeOf(file), 'on')
    onTestFinished(() => listen.mockRestore())
    await file.close()
    let looks = 0
    expect(await textsOf({ follow: true }, async () => ++looks < 2)).toEqual(['stdout: one\n'])
    expect(listen).not.toHaveBeenCalled()
  })

  it('are followed until the container has ended, also from the middle of a line', async () => {
    const [first = '', rest = ''] = line(2, 'stdout', 'F', 'two halves').split(' h')
    await writeFile(path, line(1, 'stdout', 'F', 'one') + first)
    let looks = 0
    const isRunning = async () => {
      if (++looks === 2) await appendFile(path, ` h${rest}${line(3, 'stdout', 'F', 'last')}`)
      return looks < 2
    }
    expect(await textsOf({ follow: true }, isRunning)).toEqual([
      'stdout: one\n',
      'stdout: two halves\n',
      'stdout: last\n',
    ])
  })
})

describe('a log file that is too long', () => {
  let folder: string
  let path: string
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'cri-logs-'))
    path = join(folder, '0.log')
  })
  afterEach(() => rm(folder, { recursive: true, force: true }))

  it('is put aside, and who follows the log misses nothing', async () => {
    const line = (text: string) => `2026-01-01T00:00:01.000000001Z stdout F ${text}\n`
    await writeFile(path, line('one'))
    let looks = 0
    const isRunning = async () => {
      looks++
      if (looks === 2) {
        await appendFile(path, line('two'))
        await rotateLogFile(path, () => writeFile(path, line('three')), 10)
      }
      return looks < 4
    }
    const texts: string[] = []
    for await (const { text } of readLogFile(path, { follow: true }, isRunning, new AbortController().signal)) {
      texts.push(text)
    }
    expect(texts).toEqual(['one\n', 'two\n', 'three\n'])
  })

  it('is deleted after four newer ones', async () => {
    vi.useFakeTimers({ toFake: ['Date'] })
    onTestFinished(() => void vi.useRealTimers())
    for (let round = 0; round < 7; round++) {
      // Their names are times.
      vi.setSystemTime(round)
      await writeFile(path, `round ${round}`)
      await rotateLogFile(path, async () => {}, 1)
    }
    const contents = (await readdir(folder)).sort().map((name) => readFile(join(folder, name), 'utf8'))
    expect(await Promise.all(contents)).toEqual(['round 3', 'round 4', 'round 5', 'round 6'])
  })
})

it('a container gets its user, capabilities, filter and processes', () => {
  const config: ContainerConfig = {
    metadata: { name: 'main', attempt: 2 },
    image: 'demo:1',
    envs: [],
    mounts: [],
    labels: {},
    annotations: {},
    resources: { memoryLimitBytes: 5 },
    stdin: false,
    stdinOnce: false,
    tty: false,
    user: '1000:2000',
    capabilities: { add: ['NET_ADMIN'], drop: ['ALL'] },
    seccomp: { profile: '{}', path: '/profiles/strict.json' },
    processes: { container: 'c1' },
  }
  expect(containerMessage(config, false)).toMatchObject({
    logPath: 'main/2.log',
    linux: {
      resources: { memoryLimitInBytes: 5 },
      securityContext: {
        runAsUser: { value: 1000 },
        runAsGroup: { value: 2000 },
        capabilities: { addCapabilities: ['NET_ADMIN'], dropCapabilities: ['ALL'] },
        seccomp: { profileType: 'Localhost', localhostRef: '/profiles/strict.json' },
        namespaceOptions: { network: 'POD', pid: 'TARGET', targetId: 'c1' },
      },
    },
  })
})

const podWith = (spec: object) => ({ metadata: { name: 'web', uid: 'u' }, spec }) as Stored<Pod>

it.each([
  [{}, 'CONTAINER'],
  [{ shareProcessNamespace: true }, 'POD'],
  [{ hostPID: true }, 'NODE'],
])('the sandbox of a pod with %j has the PID mode %s', (spec, pid) => {
  const message = sandboxMessage(sandboxConfig(podWith(spec), 0, ''), '/logs', '')
  expect(message).toHaveProperty('linux.securityContext.namespaceOptions.pid', pid)
})

it.each([
  ['', { runAsUser: { value: 0 } }],
  ['1000:1000', { runAsUser: { value: 1000 } }],
  ['app', { runAsUsername: 'app' }],
])('runAsGroup alone applies to the user "%s" of the image', (imageUser, user) => {
  const pod = podWith({ securityContext: { runAsGroup: 3000 } })
  const config = containerConfig(pod, { name: 'main' }, { environment: {}, mounts: [], attempt: 0, imageUser })
  const securityContext = { ...user, runAsGroup: { value: 3000 } }
  expect(containerMessage(config, false)).toMatchObject({ linux: { securityContext } })
})

it('the limits of a running container are known where the runtime tells them', async () => {
  const status = { id: 'c1', labels: {}, annotations: {}, createdAt: 2e6, startedAt: 0, finishedAt: 0, resources: null }
  const linux = { cpuShares: 102, cpuQuota: 20_000, cpuPeriod: 100_000, memoryLimitInBytes: 0 }
  const resourcesIn = async (resources: object | null) => {
    const { runtime } = runtimeWith({ ContainerStatus: { status: { ...status, resources } } })
    return (await runtime.containerStatus('c1'))?.resources
  }
  expect(await resourcesIn({ linux })).toEqual({ cpuShares: 102, cpuQuotaUs: 20_000, cpuPeriodUs: 100_000 })
  expect(await resourcesIn(null)).toBeUndefined()
})

it('an image is pulled with the credentials for its registry', async () => {
  const { runtime, asked } = runtimeWith({ PullImage: { imageRef: 'sha256:1' } })
  const auth = { serverAddress: 'registry.example', username: 'me', password: 'secret' }
  await runtime.pullImage('registry.example/web:1', [{ ...auth, serverAddress: 'other.example' }, auth])
  await runtime.pullImage('web:1', [auth])
  expect(asked).toEqual([
    { image: { image: 'registry.example/web:1' }, auth: { ...auth, serverAddress: '' } },
    { image: { image: 'web:1' } },
  ])
})

it('sandboxes are in a slice of systemd if the runtime says that it wants one', async () => {
  const parentFor = (answers: Readonly<Record<string, object>>) =>
    cgroupParent({
      async call(method) {
        if (method in answers) return answers[method]
        throw new GrpcError('UNIMPLEMENTED', `unknown method ${method}`)
      },
      close() {},
    } as CriClient)
  expect(await parentFor({ RuntimeConfig: { linux: { cgroupDriver: 'SYSTEMD' } } })).toBe('kubepods.slice')
  expect(await parentFor({ RuntimeConfig: { linux: { cgroupDriver: 'CGROUPFS' } } })).toBe('')
  // containerd 1
  const config = (SystemdCgroup: boolean) =>
    JSON.stringify({ containerd: { defaultRuntimeName: 'runc', runtimes: { runc: { options: { SystemdCgroup } } } } })
  expect(await parentFor({ Status: { info: { config: config(true) } } })).toBe('kubepods.slice')
  expect(await parentFor({ Status: { info: { config: config(false) } } })).toBe('')
  expect(await parentFor({ Status: { info: {} } })).toBe('')
})
