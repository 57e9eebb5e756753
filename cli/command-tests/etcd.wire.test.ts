/**
 * `npm run etcd` from the outside: what it prints, what it serves, what it leaves behind.
 *
 * @module-tag slow
 */
import { type ChildProcess, execFile, spawn, spawnSync } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startEtcdAlone } from '#cluster/processes/etcd-alone.ts'
import { completeChoices, writeEtcdRecord } from '#cluster/processes/etcd-alone-record.ts'
import { createEtcdClient } from '#kit/etcd-api/client.ts'
import { freePort } from '#kit/etcd-api/real-etcd.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { readFiles, writeFiles } from '#kit/system/file-tree.ts'
import { compileCommand } from '#loading/commands.mjs'
import { eventually } from '#testing/eventually.ts'
import { timeoutFactor } from '#testing/timeout-factor.ts'
import { hasTool } from '#testing/tools.ts'

const START = fileURLToPath(new URL('../start.mjs', import.meta.url))
const COMMAND = fileURLToPath(new URL('../etcd.ts', import.meta.url))
const LIMIT_MS = 90_000 * timeoutFactor

interface Run {
  readonly child: ChildProcess
  output(): string
  /** Resolves when the output has such a line. */
  said(pattern: RegExp): Promise<RegExpExecArray>
  exit(): Promise<number | null>
}

/** As `npm run etcd` does it. */
const etcd = (...args: string[]) => run(START, 'etcd', ...args)

/** Without the process that starts the command: half the processor time. */
async function compiledEtcd(...args: string[]): Promise<Run> {
  const compiled = await compileCommand(repositoryRoot, COMMAND)
  return compiled === undefined ? etcd(...args) : run(compiled, ...args)
}

function run(...args: string[]): Run {
  const child = spawn(process.execPath, args, {
    stdio: ['ignore', 'pipe', 'pipe'],
    // A group of its own, as a terminal gives it one: Ctrl-C reaches all of the group.
    detached: true,
    env: { ...process.env, NO_COLOR: '1' },
  })
  let text = ''
  const listeners = new Set<() => void>()
  for (const stream of [child.stdout!, child.stderr!]) {
    stream.on('data', (more) => {
      text += more
      for (const listener of listeners) listener()
    })
  }
  const ended = new Promise<number | null>((resolve) => child.once('close', resolve))
  return {
    child,
    output: () => text,
    exit: () => ended,
    said: (pattern) =>
      new Promise((resolve, reject) => {
        const look = () => {
          const found = pattern.exec(text)
          if (found) resolve(found)
        }
        listeners.add(look)
        look()
        void ended.then(() => reject(new Error(`it ended, and never said ${pattern}:\n${text}`)))
      }),
  }
}

/** The first port of three members: each listens on two. */
const basePort = () => freePort([1, 10, 11, 20, 21])

/** The processes whose command line names this directory. */
async function processesIn(directory: string): Promise<number[]> {
  const { stdout } = await promisify(execFile)('ps', ['-Aww', '-o', 'pid=', '-o', 'args='])
  const lines = stdout.split('\n').filter((line) => line.includes(directory))
  return lines.map((line) => Number.parseInt(line, 10))
}

describe('npm run etcd', () => {
  let directory: string
  const runs: Run[] = []
  const kept = (run: Run) => {
    runs.push(run)
    return run
  }
  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'etcd-alone-'))
  })
  afterAll(async () => {
    for (const { child, exit } of runs) {
      child.kill('SIGTERM')
      await exit()
    }
    await rm(directory, { recursive: true, force: true })
  })

  it(
    'serves clients, restarts a killed member, leaves no process after Ctrl-C, and keeps its data',
    async () => {
      const port = await basePort()
      const first = kept(etcd('--data-dir', directory, '--client-port', String(port), '--json'))
      const [line] = await first.said(/^\{"ready":true.*\}$/m)
      const { members } = JSON.parse(line) as { members: { name: string; clientUrl: string; dataDirectory: string }[] }
      expect(members.map(({ clientUrl }) => clientUrl)).toEqual(
        [0, 10, 20].map((more) => `http://127.0.0.1:${port + more}`),
      )
      const client = createEtcdClient({ endpoints: members.map(({ clientUrl }) => clientUrl) })
      // A busy machine can cause an election, and the client does not repeat a write whose outcome is unknown.
      await eventually(() => client.put({ key: 'hello', value: 'world' }))
      if (hasTool('etcdctl')) {
        const endpoints = members.map(({ clientUrl }) => clientUrl).join(',')
        const get = () =>
          spawnSync('etcdctl', ['--endpoints', endpoints, 'get', 'hello'], {
            encoding: 'utf8',
            env: { ...process.env, ETCDCTL_API: '3' },
          })
        await eventually(() => expect(get().stdout).toBe('hello\nworld\n'))
      }

      const [victim] = await processesIn(members[0]!.dataDirectory)
      process.kill(victim!, 'SIGKILL')
      await first.said(/etcd-1 was killed by SIGKILL; it is started again\. Its log: .*etcd-1\.log/)
      expect((await eventually(() => client.range({ key: 'hello' }))).count, 'with one member down').toBe(1)

      process.kill(-first.child.pid!, 'SIGINT')
      expect(await first.exit()).toBe(130)
      expect(await processesIn(directory), 'processes left').toEqual([])
      client.close()

      const second = kept(await compiledEtcd('--data-dir', directory))
      await second.said(/Ready: 3 members\.[\s\S]*etcdctl put hello world/)
      const again = createEtcdClient({ endpoints: [members[2]!.clientUrl] })
      const { kvs } = await eventually(() => again.range({ key: 'hello' }))
      expect(kvs[0]!.value.toString()).toBe('world')
      again.close()

      const other = kept(await compiledEtcd('--data-dir', directory, '--members', '5'))
      expect(await other.exit(), other.output()).toBe(1)
      expect(other.output()).toMatch(
        /holds a cluster with --members 3 and --client-port \d+.*choose another --data-dir/,
      )

      await expect(startEtcdAlone({ dataDirectory: directory, onDeath: () => {} })).rejects.toThrow(
        'is in use by process',
      )

      second.child.kill('SIGTERM')
      expect(await second.exit()).toBe(0)
      expect(await processesIn(directory), 'processes left').toEqual([])
    },
    LIMIT_MS,
  )

  it(
    'runs your lab, and says that the solution stands in for an untouched one',
    async () => {
      const port = String(await basePort())
      const mine = join(directory, 'mine')
      writeFiles(mine, [['etcd-1/lost+found/earlier', 'data']])
      const own = kept(etcd('--data-dir', mine, '--client-port', port, '--members', '1', '--mine'))
      await own.said(/Lab 1 \(etcd with Raft\): you have written nothing/)
      const [, copy] = await own.said(/it was copied to (.+?)\. To go back/)
      expect([...readFiles(copy!)]).toEqual([['etcd-1/lost+found/earlier', 'data']])
      own.child.kill('SIGTERM')
      expect(await own.exit()).toBe(0)
    },
    LIMIT_MS,
  )

  it(
    'explains a wrong command line, with exit code 2',
    async () => {
      const explanations = [
        [compiledEtcd, ['--members', '0'], 'must be a whole number'],
        [compiledEtcd, ['--bogus'], 'Unknown option'],
        [compiledEtcd, ['--cert-file', 'a.crt'], 'must be set together'],
        [etcd, ['--mine', '9'], 'no lab'],
      ] as const
      for (const [start, args, explanation] of explanations) {
        const wrong = kept(await start('--data-dir', join(directory, 'wrong'), ...args))
        expect(await wrong.exit(), args.join(' ')).toBe(2)
        expect(wrong.output(), args.join(' ')).toContain(explanation)
      }
    },
    LIMIT_MS,
  )

  it('keeps its certificates until they are dropped', () => {
    const clientTls = { certFile: 'a.crt', keyFile: 'a.key' }
    const folder = join(directory, 'tls')
    // This is the record as version 1.6 writes it.
    writeFiles(folder, [['founded.json', '{ "members": 1, "clientPort": 2479 }']])
    writeEtcdRecord(folder, completeChoices(folder, { clientTls }))
    expect(completeChoices(folder, {})).toEqual({ members: 1, clientPort: 2479, clientTls })
    expect(completeChoices(folder, { clientTls: 'none' }).clientTls).toBeUndefined()
  })

  it('refuses a port that is in use', async () => {
    const clientPort = await basePort()
    const peerPort = clientPort + 1
    const server = createServer()
    await new Promise<void>((resolve) => server.listen(peerPort, '127.0.0.1', resolve))
    const started = startEtcdAlone({ dataDirectory: join(directory, 'taken'), clientPort, onDeath: () => {} })
    await expect(started).rejects.toThrow(new RegExp(`port ${peerPort} is taken.*--client-port`))
    server.close()
  })
})
