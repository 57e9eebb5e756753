/** What a lesson in the terminal waits for: a line that the learner types, or a save of their file. */

import { statSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { isScreen } from '#kit/system/screen.mjs'
import type { Completion } from '#simulation/terminal/complete.ts'

/** `line` is in small letters, and `typed` is not. `end` means that there will be no more lines. */
export type Input = { readonly line: string; readonly typed: string } | 'saved' | 'end'

export interface Inputs {
  next(): Promise<Input>
  /** Asks for a command, which the Tab key completes. Resolves with undefined at the end of the input. */
  prompt(text: string, complete: (line: string) => Promise<Completion>): Promise<string | undefined>
  /** From now on, changes of this file count. Changes until now do not. */
  watch(path: string): void
  close(): void
}

/** Looking at the file's time finds every change, however an editor writes it. */
const LOOK_EVERY_MS = 200
/** Some editors truncate a file before they write it. So an empty file counts as saved only if it stays empty. */
const LOOKS_AT_EMPTY_FILE = 10
const INTERRUPTED = 130

export function createInputs(): Inputs {
  const waiting: Input[] = []
  let wake = () => {}
  let hasEnded = false
  let watched: { readonly path: string; savedMs: number | undefined } | undefined

  let complete: ((line: string) => Promise<Completion>) | undefined
  const isTerminal = process.stdin.isTTY && isScreen(process.stdout)

  const lines = createInterface({
    input: process.stdin,
    output: isTerminal ? process.stdout : undefined,
    prompt: '',
    completer(line: string, done: (error: null, result: [string[], string]) => void) {
      const none: Completion = { from: 0, candidates: [] }
      void Promise.resolve(complete?.(line) ?? none)
        .catch(() => none)
        .then(({ from, candidates }) => done(null, [[...candidates], line.slice(from)]))
    },
  })
  // With a line editor, Ctrl-C is a key, and sends no signal.
  lines.on('SIGINT', () => process.exit(INTERRUPTED))
  lines.on('line', (line) => {
    waiting.push({ line: line.trim().toLowerCase(), typed: line })
    wake()
  })
  lines.on('close', () => {
    hasEnded = true
    wake()
  })
  let emptyLooks = 0
  const looker = setInterval(() => {
    const file = watched && statSync(watched.path, { throwIfNoEntry: false })
    if (!watched || !file || file.mtimeMs === watched.savedMs) return
    if (file.size === 0 && ++emptyLooks < LOOKS_AT_EMPTY_FILE) return
    emptyLooks = 0
    watched.savedMs = file.mtimeMs
    if (!waiting.includes('saved')) waiting.push('saved')
    wake()
  }, LOOK_EVERY_MS)

  async function next(): Promise<Input> {
    if (waiting.length === 0 && !hasEnded) {
      await new Promise<void>((resolve) => {
        wake = resolve
      })
    }
    return waiting.shift() ?? 'end'
  }

  return {
    next,
    async prompt(text, completer) {
      complete = completer
      const isTyping = isTerminal && waiting.length === 0 && !hasEnded
      lines.setPrompt(text)
      if (isTyping) lines.prompt(true)
      let input = await next()
      while (input === 'saved') input = await next()
      lines.setPrompt('')
      complete = undefined
      if (input === 'end') return undefined
      // A line from a pipe, or one that was typed ahead, is not on the screen beside a prompt.
      if (!isTyping) process.stdout.write(`${text}${input.typed}\n`)
      return input.typed
    },
    watch(path) {
      watched = { path, savedMs: statSync(path, { throwIfNoEntry: false })?.mtimeMs }
    },
    close() {
      clearInterval(looker)
      lines.close()
    },
  }
}
