/** What a lesson in the terminal waits for: a line that the learner types, or a save of their file. */

import { createInterface } from 'node:readline'
import { type SaveWatch, watchSaves } from '#kit/system/saves.ts'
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

const INTERRUPTED = 130

export function createInputs(): Inputs {
  const waiting: Input[] = []
  let wake = () => {}
  let hasEnded = false
  let saves: SaveWatch | undefined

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
  const onSave = () => {
    if (!waiting.includes('saved')) waiting.push('saved')
    wake()
  }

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
      saves?.stop()
      saves = watchSaves(() => [path], onSave)
    },
    close() {
      saves?.stop()
      lines.close()
    },
  }
}
