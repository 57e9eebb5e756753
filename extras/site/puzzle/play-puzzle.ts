/** Plays a puzzle's situations with the reader's lines, up to the first one that shows harm or throws. */
import { recordFigure } from '#course/runner/demos/record-demo.ts'
import type { FigureDemo } from '#testing/demo.ts'
import { isHarmless, type Puzzle, type Round } from './puzzle.ts'
import { describeFailure, loadLines, type Modules } from './your-lines.ts'

/** @param tell hears of each round when it begins and when it ends, so that a page knows which one hangs */
export async function playPuzzle(
  puzzle: Puzzle,
  text: string,
  modules: Modules,
  tell: (index: number, round: Round) => void,
): Promise<void> {
  const demos = (await modules.load(puzzle.demo)) as Readonly<Record<string, FigureDemo>>
  for (const [index, name] of puzzle.situations.entries()) {
    const demo = demos[name]!
    const { about } = demo
    tell(index, { about })
    let round: Round
    try {
      if (index === 0) await loadLines(puzzle, text, modules)
      round = { about, figure: await recordFigure(demo) }
    } catch (error) {
      round = { about, failure: describeFailure(error, puzzle, text) }
    }
    tell(index, round)
    if (!isHarmless(round)) return
  }
}
