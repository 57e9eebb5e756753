/** The scripts that a puzzle loads at its first click: the editor, the Worker's program, and the step's demo. */
import { bundlePage } from '#loading/bundle-page.ts'
import { createCollector, packChunk } from '#pages/linker/collect-modules.ts'
import { pageCode } from '../workers/page-code.ts'
import { type PuzzleSource, puzzleModules } from './read-puzzles.ts'
import type { Trail } from './trail.ts'

const PROGRAM = ['extras/site/puzzle/run-puzzle.ts', 'kit/pages/linker/node/globals.ts']

export async function puzzleScripts(root: string, sources: readonly PuzzleSource[]): Promise<Map<string, string>> {
  if (sources.length === 0) return new Map()
  const collector = createCollector(root)
  const files = new Map([
    ['puzzle.js', await pageCode('puzzle/page/main.ts', { PUZZLES: sources.map(({ puzzle }) => puzzle) })],
    ['run-puzzle.js', packChunk('run-puzzle', await collector.modulesOf(PROGRAM))],
  ])
  for (const source of sources) {
    const name = `puzzle-${source.puzzle.step}`
    files.set(`${name}.js`, packChunk(name, await puzzleModules(source, collector)))
  }
  return files
}

/** A puzzle with switches has a single script, which includes its recorded runs. */
export function switchPuzzleScripts(trail: Trail): [name: string, text: string][] {
  const code = bundlePage(new URL('./page/switch-puzzle.ts', import.meta.url))
  return trail.flatMap(({ id, task }) =>
    'recording' in task ? [[`puzzle-${id}.js`, `const PUZZLE = ${JSON.stringify(task)};\n${code}`]] : [],
  )
}
