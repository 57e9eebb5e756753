/**
 * Runs a script: commands, pipes, `&&` and `||`, `for`, variables, redirections and here-documents.
 *
 * The commands of a pipe run at the same time, so `kubectl get pods -w | grep web` shows each line when it comes. A
 * script ends when its commands with `&` have ended, too.
 */
import type { AndOr, Command, ParsedScript, PipelineNode, Redirection, Statement, Word } from 'unbash'
import { Channel } from '#kubelet/given/fake-runtime/channel.ts'
import { afterOtherEvents } from '../../event-loop.ts'
import { flagsOf } from '../args.ts'
import {
  Ended,
  fail,
  findProgram,
  type Io,
  joinTexts,
  NotFound,
  type Programs,
  readInput,
  waitUntil,
} from '../program.ts'
import { parseScript } from './parse.ts'
import { expandHereDocument, expandToFields, expandToText, type Scope } from './words.ts'

const EXIT = { failed: 1, syntax: 2, timedOut: 124, notFound: 127, interrupted: 130 }
/** Ctrl-C arrives as an event. So after this many commands, a script yields to the event loop. */
const COMMANDS_PER_TURN = 50
/** By the signal of a script, which the shells that it starts share. */
const commandCounts = new WeakMap<AbortSignal, number>()

export class Shell {
  readonly #programs: Programs
  readonly #pauseMs: number

  /** @param pauseMs between the lines of a script */
  constructor(programs: Programs, pauseMs = 0) {
    this.#pauseMs = pauseMs
    this.#programs = programs
  }

  /** Never rejects. Resolves with the exit code. */
  run(script: string, io: Io): Promise<number> {
    return reported(io, EXIT.syntax, () => this.#statements(parseScript(script).commands, io, script))
  }

  /** Runs one program. Never rejects. */
  start(words: readonly string[], io: Io): Promise<number> {
    return reported(io, EXIT.failed, async () => {
      if (words[0] === 'timeout') return this.#withTimeout(words.slice(1), io)
      const { name, program, args } = findProgram(this.#programs, words)
      if (!args.has('help')) {
        const exitCode = await program.run(args, io)
        return typeof exitCode === 'number' ? exitCode : 0
      }
      const flags = flagsOf(program.flags ?? '').map(
        ({ spellings, takesValue }) => `  ${spellings.join(', ')}${takesValue ? ' VALUE' : ''}\n`,
      )
      io.out(`Usage: ${name} ${program.usage ?? ''}\n${flags.join('')}`)
      return 0
    })
  }

  async #statements(statements: readonly Statement[], io: Io, script = ''): Promise<number> {
    const jobs: Promise<number>[] = []
    let exitCode = 0
    for (const [at, { command, background, pos }] of statements.entries()) {
      const beginsLine = at > 0 && script.slice(statements[at - 1]!.end, pos).includes('\n')
      if (beginsLine) await waitUntil(io, () => false, this.#pauseMs)
      if (background) jobs.push(this.#node(command, io))
      else exitCode = await this.#node(command, io)
    }
    await Promise.all(jobs)
    return io.signal.aborted ? EXIT.interrupted : exitCode
  }

  async #node(node: PipelineNode | AndOr, io: Io): Promise<number> {
    const exitCode = await reported(io, EXIT.failed, async () => {
      if (isTimeToYield(io.signal)) await afterOtherEvents()
      io.signal.throwIfAborted()
      if (node.type === 'Command') return this.#command(node, io)
      if (node.type === 'Pipeline') return this.#pipe(node.commands, io)
      let last = 0
      if (node.type === 'AndOr') {
        for (const [at, command] of node.commands.entries()) {
          if (at === 0 || (node.operators[at - 1] === '&&') === (last === 0)) last = await this.#node(command, io)
        }
      } else if (node.type === 'For') {
        for (const value of await this.#fields(node.wordlist ?? [], io)) {
          io.signal.throwIfAborted()
          io.variables.set(node.name.value, value)
          last = await this.#statements(node.body.commands, io)
        }
      }
      return last
    })
    io.variables.set('?', String(exitCode))
    if (exitCode !== 0 && exitCode !== EXIT.interrupted) io.onFailure?.(exitCode)
    return exitCode
  }

  /** A command that has ended interrupts the one before it, if that one waits. */
  async #pipe([first, ...others]: readonly PipelineNode[], io: Io): Promise<number> {
    if (others.length === 0) return this.#node(first!, io)
    const pipe = new Channel<string>()
    let isRead = true
    const sleep = (ms: number) => (isRead ? io.sleep(ms) : Promise.reject(new Ended()))
    const writer = this.#node(first!, { ...io, sleep, out: (text) => pipe.push(text) }).then(() => pipe.end())
    const exitCode = await this.#pipe(others, { ...io, stdin: pipe })
    isRead = false
    await writer
    return exitCode
  }

  async #withTimeout([seconds = '', ...words]: readonly string[], io: Io): Promise<number> {
    if (!/^[\d.]+s?$/.test(seconds) || words.length === 0) fail('Usage: timeout SECONDS COMMAND')
    const endMs = io.cluster.elapsedMs + Number.parseFloat(seconds) * 1000
    const isOver = () => io.cluster.elapsedMs >= endMs
    const sleep = (ms: number) => (isOver() ? Promise.reject(new Ended()) : io.sleep(ms))
    const exitCode = await this.start(words, { ...io, sleep })
    return exitCode === EXIT.interrupted && isOver() ? EXIT.timedOut : exitCode
  }

  async #command({ name, args, prefix, redirects }: Command, outer: Io): Promise<number> {
    const scope = this.#scope(outer)
    // An assignment before a command holds only for that command.
    let io = name && prefix.length > 0 ? { ...outer, variables: new Map(outer.variables) } : outer
    let words = await this.#fields(name ? [name] : [], outer)
    for (const each of [...prefix, ...args]) {
      if (each.type === 'Assignment') io.variables.set(each.name, await expandToText(each.value as Word, scope))
      else if (each.type === 'Word') words = words.concat(await expandToFields(each, scope))
    }
    for (const each of redirects) io = await redirect(each, io, scope)
    return words.length > 0 ? this.start(words, io) : 0
  }

  async #fields(words: readonly Word[], io: Io): Promise<string[]> {
    let fields: string[] = []
    for (const word of words) fields = fields.concat(await expandToFields(word, this.#scope(io)))
    return fields
  }

  #scope(io: Io): Scope {
    const outputOf = async ({ commands }: ParsedScript) => {
      let output = ''
      const out = (text: string) => {
        output = joinTexts(output, text)
      }
      await this.#statements(commands, { ...io, out })
      return output
    }
    return { variables: io.variables, outputOf }
  }
}

function isTimeToYield(signal: AbortSignal): boolean {
  const count = (commandCounts.get(signal) ?? 0) + 1
  commandCounts.set(signal, count)
  return count % COMMANDS_PER_TURN === 0
}

async function reported(io: Io, exitCode: number, run: () => Promise<number>): Promise<number> {
  try {
    return await run()
  } catch (error) {
    if (io.signal.aborted || error instanceof Ended) return EXIT.interrupted
    io.err(`${error instanceof Error ? error.message : error}\n`)
    return error instanceof NotFound ? EXIT.notFound : exitCode
  }
}

async function redirect(redirection: Redirection, io: Io, scope: Scope): Promise<Io> {
  if (redirection.type === 'HereDoc') return { ...io, stdin: [await expandHereDocument(redirection, scope)] }
  const target = await expandToText(redirection.target, scope)
  const { operator, descriptor } = redirection
  if (operator === '<<<') return { ...io, stdin: [`${target}\n`] }
  if (operator === '<') return { ...io, stdin: [await readInput(io, target)] }
  const write = operator === '>&' ? (target === '2' ? io.err : io.out) : openFile(io, target, operator === '>>')
  if (operator === '&>') return { ...io, out: write, err: write }
  return descriptor?.type === 'FileDescriptor' && descriptor.value === 2 ? { ...io, err: write } : { ...io, out: write }
}

function openFile({ files }: Io, name: string, appends: boolean): (text: string) => void {
  if (name === '/dev/null') return () => {}
  const path = name.replace(/^\.\//, '')
  files.set(path, appends ? (files.get(path) ?? '') : '')
  return (text) => void files.set(path, joinTexts(files.get(path) ?? '', text))
}
