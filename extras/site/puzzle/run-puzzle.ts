/** The program of a puzzle's Worker. It loads the demo while the reader is still typing, and then waits for the text. */

import { captureConsole } from '#course/diagnostics/capture-console.ts'
import { formatValues } from '#course/diagnostics/format-values.ts'
import type { Host } from '#pages/linker/program.ts'
import { playPuzzle } from './play-puzzle.ts'
import type { Puzzle, Round } from './puzzle.ts'

/** A message from the Worker to the page. A printed line belongs to the latest round. */
export type PuzzleMessage = { readonly index: number; readonly round: Round } | { readonly printed: string }

/** For each situation. An endless loop that prints must not flood the page. */
const MAX_PRINTED_LINES = 100
const MAX_LINE_LENGTH = 1000

export async function run(puzzle: Puzzle, host: Host): Promise<void> {
  const say = (message: PuzzleMessage) => host.say(message)
  let count = 0
  captureConsole((values) => {
    if (count > MAX_PRINTED_LINES) return
    for (const line of formatValues(values).split('\n')) {
      count++
      if (count <= MAX_PRINTED_LINES) say({ printed: line.slice(0, MAX_LINE_LENGTH) })
      if (count === MAX_PRINTED_LINES + 1) say({ printed: '… (further lines are left out)' })
    }
  })
  await host.load(puzzle.demo)
  host.listen((text: string) =>
    playPuzzle(puzzle, text, host, (index, round) => {
      count = 0
      say({ index, round })
    }),
  )
}
