/**
 * Runs in the container for submitted code, and starts a process there when the judge asks for one through a socket. The judge is in another
 * container of the pod. Both see the folder with the programs and their pipes, in which the code cannot write.
 *
 * Each process has a user of its own. So it cannot touch this program or other processes, and Linux counts its processes alone.
 */
import { spawn } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import { chmodSync, existsSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { connect, createServer, type Socket } from 'node:net'
import { dirname, join } from 'node:path'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { PROGRAM } from '../judge/rpc/program-name.ts'
import { activityOf } from '../judge/sandbox/activity.ts'
import { dataLimitBytes } from '../judge/sandbox/data-limit.ts'
import { listenTo } from '../judge/sandbox/output.ts'
import { CODE_MEMORY_BYTES, LAUNCHER, type LauncherMessage, type Request } from '../judge/sandbox/pod-isolation.ts'
import { LIMITS, MEMORY_FLAG, type SandboxEnd } from '../judge/sandbox/sandbox.ts'

/** In the image. An empty folder lies over it here. */
const KIT = '/kit'
const SERVICE_ACCOUNT = '/var/run/secrets/kubernetes.io'
/** CAP_SETGID and CAP_SETUID, as in /proc/self/status. */
const CAPABILITIES = '00000000000000c0'
/** Network policies may reach a node a little later than the pod. */
const POLICY_WITHIN_MS = 30_000
const CONNECTS_WITHIN_MS = 2_000
const TELL_ACTIVITY_EVERY_MS = 500
const FIRST_USER = 2 ** 24
const LAST_USER = 2 ** 31 - 1
/** Shells differ in the letter for the number of processes. */
const WITH_LIMITS =
  '{ ulimit -p "$1" 2>/dev/null || ulimit -u "$1"; } && ulimit -d "$2" && ulimit -f 0 && ulimit -c 0 && ulimit -n 256 && shift 2 && exec "$@"'

const problem = findProblem()
rmSync(LAUNCHER, { force: true })
chmodSync(dirname(LAUNCHER), 0o711)
process.umask(0o077)
createServer({ allowHalfOpen: true }, (socket) => void serve(socket)).listen(LAUNCHER)
// The first process of a container has no other way to end.
process.on('SIGTERM', () => process.exit(0))

async function serve(socket: Socket): Promise<void> {
  const tell = (answer: LauncherMessage) => socket.writable && socket.write(`${JSON.stringify(answer)}\n`)
  socket.on('error', () => {})
  const lines = createInterface({ input: socket })
  const [line] = (await once(lines, 'line')) as [string]
  const refusal = await problem
  if (refusal) tell({ refused: refusal })
  else {
    const request = JSON.parse(line) as Request
    tell({ end: request ? await run(request, socket, tell) : { by: 'exit', output: '' } })
  }
  socket.end()
}

async function run(
  { program, pipes }: NonNullable<Request>,
  socket: Socket,
  tell: (answer: LauncherMessage) => void,
): Promise<SandboxEnd> {
  const user = randomInt(FIRST_USER, LAST_USER)
  const as = { uid: user, gid: user, cwd: '/', env: {} }
  const kilobytes = Math.ceil(dataLimitBytes() / 1024)
  const command = [process.execPath, MEMORY_FLAG, join(program, PROGRAM), pipes]
  const child = spawn('/bin/sh', ['-c', WITH_LIMITS, 'sh', `${LIMITS.processes}`, `${kilobytes}`, ...command], {
    ...as,
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  /** All processes of that user at once, so that none can escape by starting others. */
  const kill = () => void spawn('/bin/sh', ['-c', 'kill -9 -1'], { ...as, stdio: 'ignore' })
  // The judge closes its end when it wants no more, and also when it is gone.
  socket.on('end', kill).on('close', kill)
  const timer = setInterval(() => tell({ activity: activityOf(child.pid) }), TELL_ACTIVITY_EVERY_MS)
  try {
    return await listenTo(child, kill)
  } finally {
    clearInterval(timer)
  }
}

/** A missing restriction of this container. If there is one, the container runs no submission. */
async function findProblem(): Promise<string | undefined> {
  const status = readFileSync('/proc/self/status', 'utf8')
  if (!/^NoNewPrivs:\t1$/m.test(status) || !status.includes(`CapBnd:\t${CAPABILITIES}\n`)) {
    return 'the container has more rights than it was given'
  }
  if (existsSync(SERVICE_ACCOUNT)) return 'the container has a token for the API server'
  if (readdirSync(KIT).length > 0) return 'the container can read the tests'
  // Where there is no limit, this is 0 or more than any machine has.
  const memoryBytes = process.constrainedMemory()
  if (memoryBytes === 0 || memoryBytes > CODE_MEMORY_BYTES) {
    return 'the memory of the container has no limit: this cluster does not enforce limits'
  }
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } = process.env
  if (!host || !port) return 'the container does not know the address that tells whether it has a network'
  for (const startMs = Date.now(); await reaches(host, Number(port)); await sleep(1000)) {
    if (Date.now() - startMs > POLICY_WITHIN_MS) {
      return 'the pod has a network: this cluster does not enforce NetworkPolicies'
    }
  }
  return undefined
}

/** @param host the API server, which every pod knows and which always answers */
async function reaches(host: string, port: number): Promise<boolean> {
  const socket = connect({ host, port })
  try {
    await once(socket, 'connect', { signal: AbortSignal.timeout(CONNECTS_WITHIN_MS) })
    return true
  } catch {
    return false
  } finally {
    socket.destroy()
  }
}
