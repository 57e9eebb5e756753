/** What a program of the terminal is, what it gets, and how a command line finds it. */
import type { SimulatedCluster } from '../cluster.ts'
import { Args } from './args.ts'
import { whyMissing } from './why-missing.ts'

export interface Io {
  readonly cluster: SimulatedCluster
  readonly stdin: AsyncIterable<string> | Iterable<string>
  out(text: string): void
  err(text: string): void
  /** Ctrl-C */
  readonly signal: AbortSignal
  readonly files: Map<string, string>
  readonly variables: Map<string, string>
  /** Lets simulated time pass. Throws after Ctrl-C. */
  sleep(ms: number): Promise<void>
  /** Hears of each command that fails, also inside a script, a loop or a pipe. */
  readonly onFailure?: ((exitCode: number) => void) | undefined
  readonly edit?: ((text: string, name: string) => Promise<string | undefined>) | undefined
}

export interface Program {
  /** What follows the program's name. Without it, help and completion leave the program out. */
  readonly usage?: string | undefined
  /** As `Args` reads them. Without it, all arguments are words. */
  readonly flags?: string
  /** Throws if the terminal cannot do what the arguments ask for. It must not need a cluster. */
  check?(args: Args): void
  /** Returns the exit code if it is not 0. The shell prints what is thrown. */
  run(args: Args, io: Io): unknown
}

/** By name. A name may have several words: "kubectl rollout status". */
export type Programs = ReadonlyMap<string, Program>

export class NotFound extends Error {}

/** Ends a waiting command without a message. */
export class Ended extends Error {}

/** Throws if there is no such program, or if it does not know a flag. */
export function findProgram(
  programs: Programs,
  words: readonly string[],
): { name: string; program: Program; args: Args } {
  let [name = '', ...rest] = withoutAlias(words)
  for (let at = 0; at < rest.length;) {
    const word = rest[at]!
    if (nextWords(programs, name).includes(word)) name += ` ${rest.splice(at, 1)}`
    // These flags may stand between the words of a name.
    else if (/^(-n|--namespace|--as|--context)$/.test(word)) at += 2
    else if (/^(-n.|--[\w-]+=|-A$)/.test(word)) at += 1
    else break
  }
  const program = programs.get(name)
  if (!program) throw new NotFound(whyMissing(name, rest, nextWords(listed(programs), name).sort()))
  const args = new Args(name, rest, program.flags)
  if (!args.has('help')) program.check?.(args)
  return { name, program, args }
}

/** Most people have the alias `k` for kubectl. */
export function withoutAlias(words: readonly string[]): string[] {
  return words.map((word, at) => (at === 0 && word === 'k' ? 'kubectl' : word))
}

/** The words that can follow in the name of a program. */
export function nextWords(programs: Iterable<readonly [string, Program]>, start: string): string[] {
  const prefix = start && `${start} `
  const names = [...programs].map(([name]) => name).filter((name) => name.startsWith(prefix))
  return [...new Set(names.map((name) => name.slice(prefix.length).split(' ')[0]!))]
}

export function listed(programs: Programs): [string, Program][] {
  return [...programs].filter(([, { usage }]) => usage !== undefined)
}

export async function readInput(io: Io, file = '-'): Promise<string> {
  let text = ''
  if (file === '-') for await (const chunk of io.stdin) text = joinTexts(text, chunk)
  else
    text = io.files.get(file.replace(/^\.\//, '')) ?? fail(`${file}: No such file or directory${similarFile(io, file)}`)
  return text
}

/** The end of a message about a missing file. It is empty unless another folder has a file of this name. */
export function similarFile({ files }: Io, path: string): string {
  const found = [...files.keys()].find((other) => other.endsWith(`/${path.split('/').at(-1)}`))
  return found ? `. Did you mean ${found}?` : ''
}

const MAX_TEXT = 4_000_000

/** A loop that doubles a variable or a file would fill the memory within seconds. */
export function joinTexts(first: string, second: string): string {
  if (first.length + second.length <= MAX_TEXT) return first + second
  return fail(`In this terminal, a file, a variable or a command has room for ${MAX_TEXT / 1e6} million characters.`)
}

export function fail(message: string): never {
  throw new Error(message)
}

const POLL_MS = 100

/** Lets time pass until `isDone`. Returns false after the timeout. */
export async function waitUntil(io: Io, isDone: () => boolean, timeoutMs = Number.POSITIVE_INFINITY): Promise<boolean> {
  const endMs = io.cluster.elapsedMs + timeoutMs
  while (!isDone()) {
    if (io.cluster.elapsedMs >= endMs) return false
    await io.sleep(Math.min(POLL_MS, endMs - io.cluster.elapsedMs))
  }
  return true
}
