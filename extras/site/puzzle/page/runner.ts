/**
 * Runs the reader's lines. Each run gets a Worker of its own, so that nothing is left of the one before. That Worker is
 * started in advance, so that a run does not wait for it.
 */

import { COMPILER } from '../../workers/compiler-chunk.ts'
import { mayPause } from '../../workers/may-pause.ts'
import { startProgram } from '../../workers/page/start-worker.ts'
import type { Puzzle, Round } from '../puzzle.ts'
import type { PuzzleMessage } from '../run-puzzle.ts'

export interface PlayedRound extends Round {
  readonly printed: string[]
}

/** All situations together take a fraction of a second. */
const STUCK_AFTER_SECONDS = 5
const STUCK = {
  message: `Your lines were stopped after ${STUCK_AFTER_SECONDS} seconds.`,
  advice: 'Look for a loop that never ends.',
}

/** The returned function rejects if the page cannot run code at all. A later call abandons the earlier run. */
export function createRunner(puzzle: Puzzle): (text: string) => Promise<PlayedRound[]> {
  let prepared: ReturnType<typeof prepare> | undefined = prepare(puzzle)
  let running: typeof prepared | undefined
  return async (text) => {
    running?.end()
    const own = prepared && !prepared.hasFailed() ? prepared : prepare(puzzle)
    running = own
    prepared = undefined
    try {
      return await own.play(text)
    } finally {
      own.end()
      prepared ??= prepare(puzzle)
    }
  }
}

function prepare(puzzle: Puzzle) {
  const rounds: PlayedRound[] = []
  let timer: number | undefined
  let hasFailed = false
  const program = startProgram<void, PuzzleMessage>({
    chunks: [COMPILER, 'run-puzzle', `puzzle-${puzzle.step}`],
    moved: {},
    program: 'extras/site/puzzle/run-puzzle.ts',
    input: puzzle,
    onSign(message) {
      if ('printed' in message) rounds.at(-1)?.printed.push(message.printed)
      else rounds[message.index] = { ...message.round, printed: rounds[message.index]?.printed ?? [] }
    },
  })
  program.result.catch(() => {
    hasFailed = true
    end()
  })

  async function play(text: string): Promise<PlayedRound[]> {
    await program.result
    const timeUp = new Promise((resolve) => {
      if (!mayPause(text)) timer = window.setTimeout(resolve, STUCK_AFTER_SECONDS * 1000, STUCK)
    })
    if ((await Promise.race([program.ask(text), timeUp])) !== STUCK) return rounds
    const { about = '', printed = [] } = rounds.at(-1) ?? {}
    return [...rounds.slice(0, -1), { about, printed, failure: STUCK }]
  }

  function end(): void {
    clearTimeout(timer)
    program.end()
  }

  return { play, end, hasFailed: () => hasFailed }
}
