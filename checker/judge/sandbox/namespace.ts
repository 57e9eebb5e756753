/**
 * Linux namespaces, made by bubblewrap (`bwrap`): no network, no other processes, and no files but Node's libraries, the program and its
 * two pipes. It needs no daemon and no root.
 *
 * Without control groups, memory is limited for each process by itself, and processes are not counted when root grades.
 */
import { spawn, spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import type { Readable } from 'node:stream'
import { PARTS_OF_NODE, parseLdd } from '#cluster/images/host-program.ts'
import { isMissingProgram } from '#kit/system/missing-program.ts'
import { PROGRAM } from '../rpc/program-name.ts'
import { activityOf } from './activity.ts'
import { dataLimitBytes } from './data-limit.ts'
import { listenTo } from './output.ts'
import { LIMITS, MEMORY_FLAG, type Sandbox, type SandboxPlace } from './sandbox.ts'

const SCRATCH_BYTES = 16 * 1024 * 1024
const NOBODY = '65534'
/** Folders of Linux distributions with the libraries that Node needs. Missing ones are left out. */
const LIBRARIES = ['/usr/lib', '/usr/lib64', '/lib', '/lib64', PARTS_OF_NODE]
const NODE = '/node/bin/node'
const ENVIRONMENT = { PATH: '/usr/bin:/bin' }
/** 1 where AppArmor lets only programs with a profile of their own make namespaces, as on Ubuntu 24.04. */
const APPARMOR_SWITCH = '/proc/sys/kernel/apparmor_restrict_unprivileged_userns'

/** @param canSize false for bubblewrap before 0.7, which cannot limit the size of a scratch folder: then, there is none */
export function startNamespace(place: SandboxPlace, canSize = knowsSize()): Sandbox {
  const child = spawn('bwrap', argsOf(place, canSize), {
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
    env: ENVIRONMENT,
  })
  let pid: number | undefined
  const information = child.stdio[3] as Readable
  information.setEncoding('utf8').on('data', (text: string) => {
    pid ??= Number(/"child-pid": (\d+)/.exec(text)?.[1])
  })
  const kill = () => {
    // Killing the first process of a namespace ends all of them.
    for (const each of [pid, child.pid]) {
      try {
        if (each) process.kill(each, 'SIGKILL')
      } catch {
        // It is gone already.
      }
    }
  }
  return { kill, ended: listenTo(child, kill), activity: () => activityOf(pid) }
}

function argsOf({ program, pipes, packages }: Omit<SandboxPlace, 'owner'>, canSize: boolean): string[] {
  const scratch = canSize ? ['--size', `${SCRATCH_BYTES}`, '--tmpfs', '/tmp'] : ['--dir', '/tmp']
  return [
    '--unshare-all',
    '--unshare-user',
    '--uid',
    NOBODY,
    '--gid',
    NOBODY,
    '--cap-drop',
    'ALL',
    '--die-with-parent',
    '--new-session',
    '--as-pid-1',
    '--info-fd',
    '3',
    '--clearenv',
    ...LIBRARIES.flatMap((folder) => ['--ro-bind-try', folder, folder]),
    '--ro-bind',
    '/usr/bin/prlimit',
    '/prlimit',
    '--ro-bind',
    process.execPath,
    NODE,
    ...librariesBesideNode().flatMap((path) => ['--ro-bind', path, `/node/lib/${basename(path)}`]),
    '--ro-bind',
    program,
    '/program',
    '--ro-bind',
    pipes,
    '/pipes',
    ...(packages ? ['--ro-bind', packages, '/node_modules'] : []),
    // Bubblewrap makes `/` and `/dev` in memory, and whoever can write there can use all of it.
    '--proc',
    '/proc',
    '--dev',
    '/dev',
    ...scratch,
    '--remount-ro',
    '/dev',
    '--remount-ro',
    '/',
    '--chdir',
    '/tmp',
    '/prlimit',
    `--nproc=${LIMITS.processes}`,
    `--data=${dataLimitBytes()}`,
    `--fsize=${SCRATCH_BYTES}`,
    '--core=0',
    '--nofile=256',
    NODE,
    MEMORY_FLAG,
    `/program/${PROGRAM}`,
    '/pipes',
  ]
}

let beside: readonly string[] | undefined

/** Conda's Node looks for its libraries in `../lib`. Not the whole folder: global packages are there, too. */
function librariesBesideNode(): readonly string[] {
  beside ??= parseLdd(spawnSync('ldd', [process.execPath], { encoding: 'utf8' }).stdout ?? '').filter((path) =>
    path.includes('/../lib/'),
  )
  return beside
}

let sizeIsKnown: boolean | undefined

function knowsSize(): boolean {
  sizeIsKnown ??= spawnSync('bwrap', ['--help'], { env: ENVIRONMENT, encoding: 'utf8' }).stdout?.includes('--size')
  return sizeIsKnown ?? false
}

/** Undefined when bubblewrap is installed and can make a sandbox here. */
export function whyNoNamespaces(): string | undefined {
  const folder = mkdtempSync(join(tmpdir(), 'namespace-'))
  try {
    writeFileSync(join(folder, PROGRAM), 'process.exit(0)')
    const tried = spawnSync('bwrap', argsOf({ program: folder, pipes: folder }, knowsSize()), {
      stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
      env: ENVIRONMENT,
      encoding: 'utf8',
    })
    const isRestricted = existsSync(APPARMOR_SWITCH) && readFileSync(APPARMOR_SWITCH, 'utf8').trim() === '1'
    return explain(tried, isRestricted)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

interface Attempt {
  readonly status: number | null
  readonly stderr?: string | null
  readonly error?: Error | undefined
}

/** @param isRestricted by AppArmor */
export function explain({ status, stderr, error }: Attempt, isRestricted: boolean): string | undefined {
  if (status === 0) return undefined
  if (isMissingProgram(error, 'bwrap')) return 'bubblewrap is not installed'
  const said = (stderr?.trim() || error?.message) ?? `it ended with ${status}`
  // Of a denied namespace, bubblewrap sees one of several later errors.
  const isDenied = isRestricted && /permission denied|not permitted|no permission/i.test(said)
  const cause = isDenied ? 'AppArmor does not let it create namespaces' : 'it cannot create a sandbox here'
  return `bubblewrap is installed, but ${cause} (${reasonIn(said)})`
}

/** bubblewrap names its reason last. A Node that crashes names it first, above a stack trace. */
function reasonIn(output: string): string | undefined {
  const lines = output.split('\n')
  return lines.findLast((line) => line.startsWith('bwrap:')) ?? lines[0]
}
