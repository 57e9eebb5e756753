/** The scripts that a puzzle loads at its first click: the editor, the Worker's program, and the step's demo. */
import { bundlePage } from '#loading/bundle-page.ts'
import { compileModule } from '#loading/compile-module.ts'
import { type Collector, createCollector, type ModuleTexts, packChunk } from '#pages/linker/collect-modules.ts'
import { lazy, type Recipe, type Recipes } from '../course-data/recipes.ts'
import { pageCode } from '../workers/page-code.ts'
import type { PuzzleSource } from './read-puzzles.ts'
import type { Trail } from './trail.ts'

const PROGRAM = ['extras/site/puzzle/run-puzzle.ts', 'kit/pages/linker/node/globals.ts']

export function puzzleScripts(root: string, sources: readonly PuzzleSource[]): Recipes {
  if (sources.length === 0) return new Map()
  const collector = createCollector(root)
  const scripts = new Map<string, Recipe>([
    ['puzzle.js', () => pageCode('puzzle/page/main.ts', { PUZZLES: sources.map(({ puzzle }) => puzzle) })],
    ['run-puzzle.js', async () => packChunk('run-puzzle', await collector.modulesOf(PROGRAM))],
  ])
  for (const source of sources) {
    const name = `puzzle-${source.puzzle.step}`
    scripts.set(`${name}.js`, async () => packChunk(name, await puzzleModules(source, collector)))
  }
  return scripts
}

export async function puzzleModules({ puzzle, caller }: PuzzleSource, collector: Collector): Promise<ModuleTexts> {
  const modules = await collector.modulesOf([puzzle.demo])
  return modules.set(caller.path, compileModule(caller.text, caller.path))
}

/** A puzzle with switches has a single script, which includes its recorded runs. */
export function switchPuzzleScripts(trail: Trail): Recipes {
  const code = lazy(() => bundlePage(new URL('./page/switch-puzzle.ts', import.meta.url)))
  const puzzles = trail.filter(({ task }) => 'recording' in task)
  return new Map(
    puzzles.map(({ id, task }) => [`puzzle-${id}.js`, () => `const PUZZLE = ${JSON.stringify(task)};\n${code()}`]),
  )
}
