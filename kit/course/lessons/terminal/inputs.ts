/** What a lesson in the terminal waits for: a line that the learner types, or a save of their file. */
import { statSync } from 'node:fs'
import { createInterface } from 'node:readline'

/** `end` means that there will be no more lines. */
export type Input = { readonly line: string } | 'saved' | 'end'

export interface Inputs {
  next(): Promise<Input>
  /** From now on, changes of this file count. Changes until now do not. */
  watch(path: string): void
  close(): void
}

/** Looking at the file's time finds every change, however an editor writes it. */
const LOOK_EVERY_MS = 200

export function createInputs(): Inputs {
  const waiting: Input[] = []
  let wake = () => {}
  let hasEnded = false
  let watched: { readonly path: string; savedMs: number | undefined } | undefined
  const savedMsOf = (path: string) => statSync(path, { throwIfNoEntry: false })?.mtimeMs

  const lines = createInterface({ input: process.stdin })
  lines.on('line', (line) => {
    waiting.push({ line: line.trim().toLowerCase() })
    wake()
  })
  lines.on('close', () => {
    hasEnded = true
    wake()
  })
  const looker = setInterval(() => {
    const savedMs = watched && savedMsOf(watched.path)
    if (!watched || savedMs === undefined || savedMs === watched.savedMs) return
    watched.savedMs = savedMs
    if (!waiting.includes('saved')) waiting.push('saved')
    wake()
  }, LOOK_EVERY_MS)

  return {
    async next() {
      if (waiting.length === 0 && !hasEnded) {
        await new Promise<void>((resolve) => {
          wake = resolve
        })
      }
      return waiting.shift() ?? 'end'
    },
    watch(path) {
      watched = { path, savedMs: savedMsOf(path) }
    },
    close() {
      clearInterval(looker)
      lines.close()
    },
  }
}
