/**
 * Finds a program of the host and every library it needs to run elsewhere.
 *
 * Images are made from what the host has, because classrooms and CI often have no image registry. A program runs in a
 * bare image once the libraries that the dynamic loader would load, as `ldd` lists them, are at the same paths.
 */
import { execFile } from 'node:child_process'
import { constants, existsSync } from 'node:fs'
import { access, readFile, realpath } from 'node:fs/promises'
import { basename, join, normalize } from 'node:path'

/** Also the folders of system tools (iptables, nft), which the PATH of an ordinary user leaves out on Debian. */
export function searchPath({ PATH = '' } = process.env): string[] {
  return [...new Set([...PATH.split(':').filter(Boolean), '/usr/sbin', '/sbin', '/usr/bin', '/bin'])]
}

/** The program's path with all links resolved, or undefined when the host does not have it. */
export async function findProgram(name: string): Promise<string | undefined> {
  for (const directory of searchPath()) {
    const path = join(directory, name)
    if (await isExecutable(path)) return await realpath(path)
  }
  return undefined
}

/** Throws an error that says how to get it. @param purpose what needs it: "--proxy-mode nftables" */
export async function demandProgram(name: string, debianPackage: string, purpose: string): Promise<string> {
  const path = await findProgram(name)
  if (path) return path
  throw new Error(`${purpose} needs the program "${name}". On Debian or Ubuntu: sudo apt-get install ${debianPackage}`)
}

export interface ProgramResult {
  readonly ok: boolean
  readonly stdout: string
  readonly stderr: string
}

const PROGRAM_TIMEOUT_MS = 120_000

/** Never throws. A program that takes too long is killed. @param environment is added to that of this process */
export function runProgram(
  program: string,
  args: readonly string[],
  environment = {},
  timeoutMs = PROGRAM_TIMEOUT_MS,
): Promise<ProgramResult> {
  const env = { ...process.env, PATH: searchPath().join(':'), ...environment }
  const options = { env, maxBuffer: Number.POSITIVE_INFINITY, timeout: timeoutMs, killSignal: 'SIGKILL' } as const
  return new Promise((resolve) => {
    const child = execFile(program, args, options, (error, stdout, stderr) => {
      const tooLate = error?.killed ? `${program} did not end within ${timeoutMs / 1000} seconds.\n` : ''
      resolve({ ok: !error, stdout, stderr: stderr + tooLate || (error?.message ?? '') })
    })
    child.stdin?.end()
  })
}

/** Absolute paths of the shared libraries (and the loader) that these programs need. None for static programs. */
export async function librariesOf(programs: readonly string[]): Promise<string[]> {
  if (programs.length === 0) return []
  // Exit code 1 says that one of them is static; the answers for the others are still there.
  const { stdout } = await runProgram('ldd', programs, { LC_ALL: 'C' })
  return parseLdd(stdout)
}

/** Conda's programs look for libraries beside themselves: `/opt/conda/bin/../lib/libz.so.1`. In the image they are in /usr/bin. */
export function placeOf(library: string): string {
  return normalize(library.replace(/^.*\/\.\.\/lib\//, '/usr/lib/'))
}

/** Debian's own Node loads parts of itself, such as `fetch`, from here. The paths are in the program, or in its library libnode. */
export const PARTS_OF_NODE = '/usr/share/nodejs/'

/** @param programs Node and its libraries */
export async function partsOfNode(programs: readonly string[]): Promise<string[]> {
  const own = programs.filter((path) => /^(lib)?node/.test(basename(path)))
  const named = await Promise.all(own.map(async (path) => partsNamedIn(await readFile(path))))
  return [...new Set(named.flat())].filter((path) => existsSync(path))
}

export function partsNamedIn(program: Buffer): string[] {
  const paths: string[] = []
  for (let at = program.indexOf(PARTS_OF_NODE); at !== -1; at = program.indexOf(PARTS_OF_NODE, at + 1)) {
    paths.push(program.toString('latin1', at, program.indexOf(0, at)))
  }
  return paths.filter((path) => path.endsWith('.js'))
}

/** `libc.so.6 => /lib/libc.so.6 (0x…)` and `/lib64/ld-linux-x86-64.so.2 (0x…)`; the kernel's vdso has no path. */
export function parseLdd(listing: string): string[] {
  const paths = new Set<string>()
  for (const line of listing.split('\n')) {
    const path = /^\s+(?:\S+ => )?(\/\S+) \(0x[0-9a-f]+\)$/.exec(line)?.[1]
    if (path) paths.add(path)
  }
  return [...paths]
}

async function isExecutable(path: string): Promise<boolean> {
  return access(path, constants.X_OK).then(
    () => true,
    () => false,
  )
}
