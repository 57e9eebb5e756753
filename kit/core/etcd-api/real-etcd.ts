/**
 * Starts a real etcd for a test: one member, its own directory, free ports, stopped and removed afterwards.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { rmdirSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { claimPort } from '../port-claims.ts'
import { createEtcdClient } from './client.ts'

export interface RealEtcd {
  readonly endpoint: string
  stop(): Promise<void>
}

export interface RealEtcdOptions {
  /** A snapshot file, from which its data is made. Needs etcdutl or etcdctl. */
  readonly snapshot?: string
  /** The program's file. Default: `etcd` from the PATH. */
  readonly program?: string
}

export async function startRealEtcd({ snapshot, program = 'etcd' }: RealEtcdOptions = {}): Promise<RealEtcd> {
  const directory = await mkdtemp(join(tmpdir(), 'real-etcd-'))
  const endpoint = `http://127.0.0.1:${await freePort()}`
  const peer = `http://127.0.0.1:${await freePort()}`
  if (snapshot) restore(snapshot, { directory, peer })
  const child = spawn(
    program,
    [
      '--name',
      'real',
      '--data-dir',
      directory,
      '--log-level',
      'error',
      '--listen-client-urls',
      endpoint,
      '--advertise-client-urls',
      endpoint,
      '--listen-peer-urls',
      peer,
      '--initial-advertise-peer-urls',
      peer,
      '--initial-cluster',
      `real=${peer}`,
    ],
    { stdio: 'ignore', env: { ...process.env, ETCD_UNSUPPORTED_ARCH: process.arch } },
  )
  await untilServing(endpoint, child)
  return {
    endpoint,
    async stop() {
      await ended(child)
      await rm(directory, { recursive: true, force: true })
    },
  }
}

/** However busy the machine is. */
async function untilServing(endpoint: string, child: ChildProcess): Promise<void> {
  const client = createEtcdClient({ endpoints: [endpoint] })
  let serves = false
  while (!serves && child.exitCode === null) serves = await client.status().then(Boolean, () => false)
  client.close()
  if (!serves) throw new Error(`etcd ended with exit code ${child.exitCode}`)
}

function restore(snapshot: string, { directory, peer }: { directory: string; peer: string }): void {
  // The command wants to make the directory itself.
  rmdirSync(directory)
  const member = ['--name', 'real', '--initial-cluster', `real=${peer}`, '--initial-advertise-peer-urls', peer]
  snapshotCommand('restore', snapshot, '--data-dir', directory, ...member)
}

/**
 * Runs `snapshot status` or `snapshot restore`, which work on a file, and returns what the command printed. etcd 3.5 moved both from etcdctl to etcdutl,
 * and 3.6 removed them from etcdctl; before 3.5 there was no etcdutl.
 */
export function snapshotCommand(command: 'status' | 'restore', ...args: readonly string[]): string {
  const run = (tool: string) => {
    const env = { ...process.env, ETCDCTL_API: '3' }
    return spawnSync(tool, ['snapshot', command, ...args], { env, encoding: 'utf8' })
  }
  const newer = run('etcdutl')
  const { status, stdout, stderr } = newer.error ? run('etcdctl') : newer
  if (status !== 0) throw new Error(`snapshot ${command} failed: ${stderr}`)
  return stdout
}

/** Below those that the system gives to outgoing connections. */
const PORTS = [20_000, 32_000] as const
let asked = 0

/**
 * A port for a program that will listen on it in a moment. Until this process ends, nobody else gets it: not the tests of other
 * processes, and no cluster.
 *
 * @param offsets the program also listens on its port plus each of these
 */
export async function freePort(offsets: readonly number[] = []): Promise<number> {
  for (;;) {
    const port = randomInt(...PORTS)
    const ports = [port, ...offsets.map((offset) => port + offset)]
    const owner = `${process.pid}: ${asked++}`
    if (ports.every((one) => claimPort(one, owner)) && (await Promise.all(ports.map(isFree))).every(Boolean))
      return port
  }
}

async function isFree(port: number): Promise<boolean> {
  const server = createServer()
  const listens = await new Promise<boolean>((resolve) => {
    server.once('error', () => resolve(false))
    server.listen(port, '127.0.0.1', () => resolve(true))
  })
  if (listens) await new Promise((resolve) => server.close(resolve))
  return listens
}

async function ended(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return
  const exit = new Promise((resolve) => child.once('exit', resolve))
  child.kill('SIGTERM')
  await exit
}
