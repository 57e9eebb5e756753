/**
 * Runs etcd members as processes of their own, for tests that kill them: each with its directory and ports, on loopback.
 *
 * Any member can be the first leader, and a busy machine can cause an election at any time. So a test with several
 * members either repeats a request that fails, or starts them with `STEADY_ELECTION_TIMEOUT_MS`.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { rmSync } from 'node:fs'
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { freePort } from '#kit/etcd-api/real-etcd.ts'
import { ensurePrograms } from '#loading/programs.ts'

const ROOT = fileURLToPath(new URL('../../..', import.meta.url))

/** With this election timeout, a leader stays the leader even if its process or its disk stands still for seconds. */
export const STEADY_ELECTION_TIMEOUT_MS = 5000

export type EtcdProcesses = Awaited<ReturnType<typeof startEtcdProcesses>>

export interface EtcdProcessesOptions {
  readonly members: number
  readonly heartbeatIntervalMs?: number
  readonly electionTimeoutMs?: number | undefined
  /** More flags for every member, such as certificates. */
  readonly flags?: readonly string[] | undefined
  readonly scheme?: 'http' | 'https'
  /** Ours, of which a bundle is made here; ours, bundled already; or the real etcd. Default: `ours`. */
  readonly program?: 'ours' | 'real' | { readonly bundle: string } | undefined
  /** Puts something between the members, such as a proxy: where should the others dial the one that listens at `address`? */
  readonly exposePeer?: (name: string, address: Address) => Promise<Address>
}

interface Address {
  readonly host: string
  readonly port: number
}

interface Member {
  readonly clientPort: number
  readonly peerPort: number
  /** Where the others dial it. */
  readonly advertised: Address
  process?: ChildProcess
  /** Resolves with the exit code when the process has ended, and all its output is read. */
  closed?: Promise<number | null>
  output: string
}

export async function startEtcdProcesses(options: EtcdProcessesOptions) {
  const directory = await mkdtemp(join(tmpdir(), 'etcd-processes-'))
  const program = await commandOf(options.program ?? 'ours', directory)
  const scheme = options.scheme ?? 'http'
  const names = 'abcdefg'.slice(0, options.members).split('')
  const members = new Map<string, Member>()
  const reserve = async (name: string) => {
    const listening = { host: '127.0.0.1', port: await freePort() }
    const advertised = (await options.exposePeer?.(name, listening)) ?? listening
    members.set(name, { clientPort: await freePort(), peerPort: listening.port, advertised, output: '' })
  }
  for (const name of names) await reserve(name)
  const member = (name: string) => members.get(name)!
  const advertisedUrl = (name: string) => `${scheme}://${member(name).advertised.host}:${member(name).advertised.port}`
  /** `127.0.0.1:port` for clients. */
  const endpoint = (name: string) => `127.0.0.1:${member(name).clientPort}`

  const founders = names.map((one) => `${one}=${advertisedUrl(one)}`).join(',')
  /** @param joining the `--initial-cluster` of a running cluster that has added this member */
  const start = (name: string, joining?: string) => {
    const child = spawn(
      program[0],
      [
        ...program.slice(1),
        '--name',
        name,
        '--data-dir',
        join(directory, name),
        '--listen-client-urls',
        `${scheme}://${endpoint(name)}`,
        '--listen-peer-urls',
        `${scheme}://127.0.0.1:${member(name).peerPort}`,
        '--initial-cluster',
        joining ?? founders,
        ...(joining === undefined ? [] : ['--initial-cluster-state', 'existing']),
        '--heartbeat-interval',
        String(options.heartbeatIntervalMs ?? 100),
        '--election-timeout',
        String(options.electionTimeoutMs ?? (names.length > 1 ? 1000 : 500)),
        ...(options.program === 'real' ? upstreamFlags(`${scheme}://${endpoint(name)}`, advertisedUrl(name)) : []),
        ...(options.flags ?? []),
      ],
      {
        cwd: ROOT,
        stdio: ['ignore', 'ignore', 'pipe'],
        env: { ...process.env, ETCD_UNSUPPORTED_ARCH: process.arch },
      },
    )
    child.stderr.on('data', (text) => {
      member(name).output += text
    })
    member(name).process = child
    member(name).closed = new Promise((resolve) => child.once('close', resolve))
  }
  /** Resolves with its exit code when a member's process has ended by itself. */
  const exited = async (name: string) => member(name).closed
  /** As `kill -9`. */
  const kill = async (name: string) => {
    member(name).process?.kill('SIGKILL')
    await exited(name)
  }
  /** A program that ends without stopping its members, for whatever reason, must not leave them behind. */
  const endWithUs = () => {
    for (const each of members.values()) each.process?.kill('SIGKILL')
    rmSync(directory, { recursive: true, force: true, maxRetries: 5 })
  }
  process.once('exit', endWithUs)
  for (const name of names) start(name)
  return {
    names,
    endpoint,
    endpoints: names.map(endpoint),
    /** Where the other members reach one. */
    peerAddress: (name: string) => ({ host: '127.0.0.1', port: member(name).peerPort }),
    peerUrl: advertisedUrl,
    /** One more member, with ports of its own, that is not started. Returns its name. */
    async reserve(): Promise<string> {
      const name = 'abcdefg'[members.size]!
      await reserve(name)
      return name
    },
    start,
    kill,
    signal: (name: string, signal: NodeJS.Signals) => member(name).process?.kill(signal),
    /** The standard error of a member. */
    output: (name: string) => member(name).output,
    exited,
    dataDirectory: (name: string) => join(directory, name),
    /** Kills all members and removes their data. */
    async stop(): Promise<void> {
      await Promise.all([...members.keys()].map(kill))
      process.off('exit', endWithUs)
      await rm(directory, { recursive: true, force: true })
    },
  }
}

async function commandOf(
  program: NonNullable<EtcdProcessesOptions['program']>,
  directory: string,
): Promise<readonly [string, ...string[]]> {
  if (program === 'real') return ['etcd']
  if (program !== 'ours') return [process.execPath, program.bundle]
  const folder = join(directory, 'program')
  await mkdir(folder)
  files ??= bundledFiles()
  for (const [name, content] of await files) await writeFile(join(folder, name), content)
  return [process.execPath, join(folder, 'etcd.mjs')]
}

let files: ReturnType<typeof bundledFiles> | undefined

/** From a bundle a member starts several times faster than from its sources. The files of our bundle, made once in a process. */
async function bundledFiles(): Promise<readonly (readonly [name: string, content: Buffer])[]> {
  const directory = await mkdtemp(join(tmpdir(), 'etcd-program-'))
  try {
    await ensurePrograms({ programs: ['etcd'], directory, mine: process.env.LAB_MINE })
    const names = await readdir(directory)
    return await Promise.all(names.map(async (name) => [name, await readFile(join(directory, name))] as const))
  } finally {
    await rm(directory, { recursive: true, force: true })
  }
}

/** Flags that the real etcd requires. */
function upstreamFlags(clientUrl: string, peerUrl: string): readonly string[] {
  const advertised = ['--advertise-client-urls', clientUrl, '--initial-advertise-peer-urls', peerUrl]
  return [...advertised, '--log-level', 'error']
}
