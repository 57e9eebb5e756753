/**
 * Fills in a guide's figures and its obvious code, so that neither can drift from the code that runs.
 *
 *     <!-- obvious: 4.3 -->                            the `replace` of the step's mutant with `demo: true`
 *     <!-- figure: 4.3 obvious -->                     the step's demo with that mutant
 *     <!-- figure: 4.3 ours -->                        the same demo with the solution
 *     <!-- figure: 4.3 ours rest -->                   without the beginning that it shares with the obvious code
 *     <!-- figure: 4.3#lostEvent waits-for-ever -->    another export of the demo's file, with another mutant
 *     <!-- figure: kit/…/apply.ts ours -->             a demo that belongs to no step
 *
 * Each is followed by `<!-- /obvious -->` or `<!-- /figure -->`. The text between the two comments is generated.
 */
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { FIGURE_BLOCK, figuresFile } from '#course/guides/figure-blocks.ts'
import type { Mutant } from '#course/mutants.ts'
import type { Figure } from '#course/runner/demos/figure.ts'
import { figureLines, outcomeLines } from '#course/runner/demos/figure-lines.ts'
import { findDemo } from '#course/runner/demos/find-demo.ts'
import { playDemo } from '#course/runner/demos/play-demo.ts'
import { dedent } from '#course/stubs/guide-includes.ts'
import type { Course } from './read-course.ts'

export const OBVIOUS_BLOCK = /<!-- obvious: (\S+) -->\n[\s\S]*?<!-- \/obvious -->/g

/** The figures of each run, by its demo and code. One run records all exports of a demo. */
type Runs = Map<string, Readonly<Record<string, Figure>>>

/**
 * Plays the figures of some pages. Returns the new texts of the pages and of their records of figures, by path.
 *
 * @param guides if they include a step's page, they must include all pages of its lab, which share one record
 */
export async function fillFigures(
  course: Course,
  guides: readonly string[],
  read: (guide: string) => string,
): Promise<Map<string, string>> {
  const files = new Map<string, string>()
  const records = new Map<string, Map<string, Figure>>()
  for (const guide of guides) {
    const figures = records.get(figuresFile(guide)) ?? new Map<string, Figure>()
    files.set(guide, await fillPage(course, guide, read(guide), figures))
    if (figures.size > 0) records.set(figuresFile(guide), figures)
  }
  for (const [path, figures] of records) files.set(path, recordOf(figures))
  return files
}

/** Returns the new text of the page, and adds its figures to `figures`. */
async function fillPage(course: Course, guide: string, text: string, figures: Map<string, Figure>): Promise<string> {
  // Otherwise, a block would reach to the end of the next one, and the prose between them would be lost.
  for (const kind of ['figure', 'obvious']) {
    const count = (comment: string) => text.split(comment).length
    if (count(`<!-- ${kind}:`) !== count(`<!-- /${kind} -->`)) throw new Error(`${guide} lacks a <!-- /${kind} -->.`)
  }

  const runs: Runs = new Map()
  for (const [, name = ''] of text.matchAll(FIGURE_BLOCK)) {
    const figure = await playFigure(course, name, runs).catch((error: Error) => {
      throw new Error(`${guide}, figure "${name}": ${error.message}`, { cause: error })
    })
    figures.set(name, figure)
  }
  return text
    .replace(OBVIOUS_BLOCK, (_, id: string) => block('obvious', id, 'ts', dedent(mutantOf(course, id).changedLines!)))
    .replace(FIGURE_BLOCK, (_, name: string) => block('figure', name, 'text', textOf(figures.get(name)!)))
}

async function playFigure(course: Course, name: string, runs: Runs): Promise<Figure> {
  const { root, labs } = course
  const [place = '', code, rest] = name.split(' ')
  const [id = '', exported = 'demo'] = place.split('#')
  const lab = labs.find(({ number }) => id.startsWith(`${number}.`))
  const step = lab?.steps.find((each) => each.id === id)
  const source = (lab && step && findDemo(root, lab, step)) ?? { module: id }
  const mutant = code === 'ours' ? undefined : mutantOf(course, id, code)
  const replaced = mutant && new Map([[join(root, mutant.file), mutant.source]])
  const run = `${id} ${code}`
  if (!runs.has(run)) runs.set(run, (await playDemo(root, source, { replaced })).figures)
  const figure = runs.get(run)![exported]
  if (!figure) throw new Error(`The file exports no FigureDemo named ${exported}, or that demo has thrown an error.`)
  return rest === 'rest' ? withoutSharedBeginning(figure, await playFigure(course, `${id} obvious`, runs)) : figure
}

function mutantOf({ mutants }: Course, id: string, name = 'obvious'): Mutant {
  const mutant = mutants.find(
    (each) => each.step.id === id && (name === 'obvious' ? each.changesDemo : each.name === name),
  )
  if (mutant) return mutant
  const wanted = name === 'obvious' ? 'with `demo: true`' : `named "${name}"`
  throw new Error(`Step ${id} has no mutant ${wanted}. Add it in authoring/mutants.`)
}

/** The figure begins with the last state that both runs have. */
function withoutSharedBeginning(figure: Figure, other: Figure): Figure {
  const parting = figure.moments.findIndex((moment, index) => !isDeepStrictEqual(moment, other.moments[index]))
  const first = figure.moments.findLastIndex(({ holds }, index) => holds && index < parting)
  if (first < 1) return figure
  return {
    ...figure,
    moments: [{ text: 'The run is the same as before, up to here:' }, ...figure.moments.slice(first)],
  }
}

function block(kind: string, name: string, language: string, text: string): string {
  return `<!-- ${kind}: ${name} -->\n\`\`\`${language}\n${text}\n\`\`\`\n<!-- /${kind} -->`
}

function textOf(figure: Figure): string {
  return [...figureLines(figure), ...outcomeLines(figure)].join('\n')
}

/** JSON with one line for each figure. People read the figures in the guide. */
function recordOf(figures: ReadonlyMap<string, Figure>): string {
  const lines = [...figures].map(([name, figure]) => `  ${JSON.stringify(name)}: ${JSON.stringify(figure)}`)
  return `{\n${lines.join(',\n')}\n}\n`
}
