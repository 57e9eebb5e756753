/**
 * The gate for puzzles. It plays right and wrong lines with the modules and the linker that a page uses.
 *
 * @module-tag slow
 */

import { join } from 'node:path'
import { ts } from '@ts-morph/common'
import { describe, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { runsOf, viewOf } from '#course/switches/view.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { listFolder } from '#kit/system/junk-files.ts'
import { createCollector } from '#pages/linker/collect-modules.ts'
import { createLinker } from '#pages/linker/linker.ts'
import { labsToCheck } from '#testing/chosen-step.ts'
import type { playPuzzle } from '../puzzle/play-puzzle.ts'
import { isHarmless, type Round } from '../puzzle/puzzle.ts'
import { puzzleModules } from '../puzzle/puzzle-scripts.ts'
import { type PuzzleSource, readPuzzles } from '../puzzle/read-puzzles.ts'
import { readTrail } from '../puzzle/trail.ts'

const PLAYER = 'extras/site/puzzle/play-puzzle.ts'
const sources = readPuzzles(root, readCatalog())
const trail = readTrail(root, sources)
const steps = labsToCheck(readCatalog()).flatMap((lab) => lab.steps.map(({ id }) => id))
const chosen = sources.filter(({ puzzle }) => steps.includes(puzzle.step))
const collector = createCollector(root)
/** Each play gets new modules. The compiler is loaded only once, because that takes longer than a play. */
const compiler = new Map([['@ts-morph/common', 'exports.ts = globalThis.loadedCompiler']])
Object.assign(globalThis, { loadedCompiler: ts })

async function play(source: PuzzleSource, text: string): Promise<Round[]> {
  const modules = [...compiler, ...(await collector.modulesOf([PLAYER])), ...(await puzzleModules(source, collector))]
  const linker = createLinker(new Map(modules), {})
  const player = (await linker.load(PLAYER)) as { playPuzzle: typeof playPuzzle }
  const rounds: Round[] = []
  await player.playPuzzle(source.puzzle, text, linker, (index, round) => {
    rounds[index] = round
  })
  return rounds
}

it('each file in extras/site/authoring/puzzles is in trail.yaml, once', () => {
  const files = listFolder(join(root, 'extras/site/authoring/puzzles'))
  expect(['trail.yaml', ...trail.map(({ id }) => `${id}.yaml`)].sort()).toEqual(files.sort())
})

it.each(trail)('puzzle $id has the texts for its screen, and its ending names a term', (stop) => {
  const text = expect.any(String)
  expect(stop).toMatchObject({ title: text, story: text, hint: text, found: expect.stringContaining('**') })
})

for (const { id, task, switches = {} } of trail) {
  if (!('recording' in task)) continue
  it(`puzzle ${id} explains each switch, begins with harm, and has a repair that works`, () => {
    const works = (words: string) => {
      const view = viewOf(task.recording, words)
      return runsOf(view, view.discussed[0]!).every(({ meetsGoal }) => meetsGoal)
    }
    expect(Object.keys(switches)).toEqual(task.recording.switches.map(({ name }) => name))
    expect([works(task.goal), works(task.answer)]).toEqual([false, true])
  })
}

describe.each(chosen)('the puzzle of step $puzzle.step', (source) => {
  const { puzzle, secondDesign, wrong } = source

  it('lists few names, and has notes only for its situations', () => {
    expect(Object.keys(puzzle.names).length).toBeLessThanOrEqual(4)
    expect(puzzle.situations).toEqual(expect.arrayContaining(Object.keys(puzzle.notes ?? {})))
  })

  it("draws the chapter's figure with the obvious code", async () => {
    const rounds = await play(source, puzzle.obvious)
    expect(rounds).toMatchObject([{ figure: puzzle.figure }])
    expect(rounds.map(isHarmless)).toEqual([false])
  })

  it.each([
    ['its repair', puzzle.repair],
    ['a second design', secondDesign],
  ])('shows no harm with %s', async (_, text) => {
    const rounds = await play(source, text)
    expect(rounds.filter((round) => !isHarmless(round))).toEqual([])
    expect(rounds).toHaveLength(puzzle.situations.length)
  })

  it('is not solved without code', async () => {
    expect((await play(source, '')).map(isHarmless)).toContain(false)
  })

  it.each(wrong)('shows the harm of wrong attempt %$ in $harms', async ({ harms, lines, throws }) => {
    const rounds = await play(source, lines)
    expect(puzzle.situations[rounds.findIndex((round) => !isHarmless(round))]).toBe(harms)
    // Otherwise, a typing mistake in the attempt would pass for its harm.
    expect(rounds.at(-1)!.failure?.message).toBe(throws)
  })
})

it.each([
  ['a name of our solution', '\nreturn isUpToDate(request, voter)', 2, 'ReferenceError: isUpToDate is not defined'],
  ['a syntax error', 'const add = (a) => {\n\nreturn a +* 2\n}', 3, 'SyntaxError: Unexpected token'],
  ['a name that is declared twice', 'let a\nlet a\nreturn true', 2, 'already been declared'],
  ['a missing bracket', 'if (voter) {\nreturn true\n', 2, 'incomplete'],
  ['a field that would be forgotten', 'voter.hasVoted = true', 1, 'not extensible'],
  ['a missing result', 'const voter = 1', undefined, 'without a result'],
])("a failure names the reader's line, if there is one: %s", async (_, text, line, words) => {
  const [round] = await play(sources.find(({ puzzle }) => puzzle.step === '1.1')!, text)
  expect([round!.failure?.line, round!.failure?.message]).toEqual([line, expect.stringContaining(words)])
})

const rulesWith = (match: string) =>
  `const rules = endpoints.map((pod) => ${match} + ' -j ' + endpointChain(service, pod))`

it.each([
  ['6.2', 'const rules = endpoints.map((pod) => { pod })', 'needs a `return`'],
  ['6.3', 'return { nat: { [firewall]: sourceRanges.map((range) => { range }) } }', 'needs a `return`'],
  ['5.5', 'return [after].map((state) => { state })', 'needs a `return`'],
  ['6.2', rulesWith('0.5'), 'bare number 0.5'],
  ['6.2', rulesWith('withProbability'), 'contains a function'],
  ['6.2', 'const rules = 3', 'Your result was `3`'],
  ['2.1', 'namespace = ‘test’', 'straight quotation marks'],
])("a newcomer's mistake in %s is explained: %s", async (step, text, words) => {
  const [round] = await play(sources.find(({ puzzle }) => puzzle.step === step)!, text)
  expect(`${round!.failure?.message} ${round!.failure?.advice}`).toContain(words)
})
