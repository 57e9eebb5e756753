/** Reads the puzzles. An edition lacks their files, and so has none. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import { figuresFile } from '#course/guides/figure-blocks.ts'
import { frontPageOf } from '#course/guides/guide-files.ts'
import { findDemo } from '#course/runner/demos/find-demo.ts'
import { dedent } from '#course/stubs/guide-includes.ts'
import { parseYaml } from '#kit/yaml.ts'
import { applyEdit, type Edit } from '#loading/find-and-replace.ts'
import type { Puzzle, PuzzleFile } from './puzzle.ts'

export interface PuzzleSource extends Pick<PuzzleFile, 'secondDesign' | 'wrong'> {
  readonly puzzle: Puzzle
  /** The file of our solution that calls the reader's lines. */
  readonly caller: { readonly path: string; readonly text: string }
}

interface MutantEntry extends Edit {
  readonly step: string
  readonly file: string
  readonly demo?: boolean
}

export const PUZZLES_FOLDER = 'extras/site/authoring/puzzles'
const IMPORT = "import { required, yourLines } from '#site/puzzle/your-lines.ts'"

export function hasPuzzles(root: string): boolean {
  return existsSync(join(root, PUZZLES_FOLDER))
}

export function readPuzzles(root: string, labs: readonly Lab[]): PuzzleSource[] {
  const read = (path: string) => parseYaml(readFileSync(join(root, path), 'utf8'))
  const fileOf = (step: string) => `${PUZZLES_FOLDER}/${step}.yaml`
  return labs.flatMap((lab) => {
    const steps = lab.steps.filter(({ id }) => existsSync(join(root, fileOf(id))))
    if (steps.length === 0) return []
    const mutants = read(`authoring/mutants/${lab.name}.yaml`) as MutantEntry[]
    const figures = JSON.parse(readFileSync(join(root, figuresFile(frontPageOf(lab))), 'utf8'))
    return steps.map((step) => {
      const { call, secondDesign, wrong, ...texts } = read(fileOf(step.id)) as PuzzleFile
      const mutant = mutants.find((each) => each.step === step.id && each.demo)!
      const path = `solutions/${lab.name}/${mutant.file}`
      const { before, lines, after } = applyEdit(root, path, mutant)
      const { module } = findDemo(root, lab, step) as { module: string }
      const figure = figures[`${step.id} obvious`]
      const puzzle = { ...texts, step: step.id, obvious: dedent(lines), demo: module, figure }
      return { puzzle, secondDesign, wrong, caller: { path, text: `${IMPORT}\n${before}${call}${after}` } }
    })
  })
}
