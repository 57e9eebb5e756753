/**
 * Compares two pieces of code by the runs of their structure, which `structure.ts` computes. Given code counts for
 * neither of them.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import type { Lab } from '#course/catalog.ts'
import { readReleasedStubs } from '#course/migrate/released-stubs.ts'
import { RECORDED_STUBS } from '#course/migrate/releases.ts'
import { generateStubTree } from '#course/stubs/stub-tree.ts'
import { memoize } from '#kit/memoize.ts'
import { listFiles } from '#kit/system/file-tree.ts'
import { type FunctionShape, shapesOf } from './structure.ts'

export interface Author {
  readonly name: string
  /** By lab folder name and path under `src`. */
  readonly labs: ReadonlyMap<string, ReadonlyMap<string, string>>
}

export interface CopiedPair {
  readonly lab: Lab
  readonly names: readonly [string, string]
  /** The second name stands for the code that most of the class shares. */
  readonly isCommon?: true
  /** Of the smaller of the two, from 0 to 1. */
  readonly share: number
  /** The functions that are most alike, beside each other. */
  readonly functions: readonly (readonly [string, string])[]
}

export interface Work {
  readonly name: string
  readonly shapes: readonly FunctionShape[]
  readonly runs: ReadonlySet<number>
}

/**
 * A submission is compared only if the student wrote at least this much code, which is about five functions.
 * Two short functions can match the solution by coincidence.
 */
const MIN_RUNS = 200
const MIN_SHARE = 0.6
const MAX_FUNCTIONS = 4

/** Releases and tutorials repeat most of our files. The students' files are too many to cache. */
const shapesOfOurFile = memoize(shapesOf, Number.POSITIVE_INFINITY)

/** Searches each lab in which somebody has code. The most alike come first. Rejects when the signal aborts it. */
export async function findPairs(
  labs: readonly Lab[],
  authors: readonly Author[],
  signal: AbortSignal | undefined,
  findInLab: (lab: Lab) => Promise<CopiedPair[]>,
): Promise<CopiedPair[]> {
  // Reading a lab's stubs and solution takes time, and less text cannot have enough runs.
  const hasCode = (lab: Lab) =>
    authors.some((author) => [...(author.labs.get(lab.name)?.values() ?? [])].join('').length >= MIN_RUNS)
  const pairs = await collect(labs.filter(hasCode), signal, findInLab)
  return pairs.sort((a, b) => b.share - a.share)
}

/** Like `flatMap`, but it yields to the event loop, so that Ctrl-C arrives and the parser's memory is freed. */
export async function collect<Item, Result>(
  items: readonly Item[],
  signal: AbortSignal | undefined,
  resultsOf: (item: Item, index: number) => Result[] | Promise<Result[]>,
): Promise<Result[]> {
  const results: Result[][] = []
  for (const [index, item] of items.entries()) {
    await setImmediate()
    signal?.throwIfAborted()
    results.push(await resultsOf(item, index))
  }
  return results.flat()
}

/** Returns one pair, or none. */
export function pairIfAlike(lab: Lab, first: Work, second: Work, sharedRuns: number): CopiedPair[] {
  const size = Math.min(first.runs.size, second.runs.size)
  const share = sharedRuns / size
  if (size < MIN_RUNS || share < MIN_SHARE) return []
  return [{ lab, names: [first.name, second.name], share, functions: pairFunctions(first, second) }]
}

/** @param texts files of ours, whose structure is cached */
export function runsIn(texts: readonly string[]): Set<number> {
  return new Set([...new Set(texts)].flatMap((text) => shapesOfOurFile(text).flatMap((shape) => shape.runs)))
}

/** Leaves out the runs that were given. */
export function readWork(name: string, texts: readonly string[], given: ReadonlySet<number>): Work {
  const shapes = texts
    .flatMap(shapesOf)
    .map(({ text, runs }) => ({ text, runs: runs.filter((run) => !given.has(run)) }))
  return { name, shapes, runs: new Set(shapes.flatMap((shape) => shape.runs)) }
}

/** Stubs, and what lies in `given/`: in the first release, it lay beside the learner's files. */
export function readGiven(root: string, lab: Lab): string[] {
  const folder = join(root, 'labs', lab.name, 'given')
  const files = existsSync(folder) ? listFiles(folder).filter((path) => path.endsWith('.ts')) : []
  const released = RECORDED_STUBS.map((release) => readReleasedStubs(lab.name, release))
  const stubs = [generateStubTree(root, lab.name).files, ...released]
  return [
    ...stubs.flatMap((each) => [...each.values()]),
    ...files.map((path) => readFileSync(join(folder, path), 'utf8')),
  ]
}

export function difference(runs: ReadonlySet<number>, given: ReadonlySet<number>): Set<number> {
  return new Set([...runs].filter((run) => !given.has(run)))
}

/** Pairs each large function of `first` with the most similar function of `second`. */
function pairFunctions(first: Work, second: Work): (readonly [string, string])[] {
  return first.shapes
    .filter((shape) => shape.runs.length > 0)
    .flatMap((shape) => {
      const own = new Set(shape.runs)
      const [best] = second.shapes
        .map((other) => ({ other, count: other.runs.filter((run) => own.has(run)).length }))
        .sort((a, b) => b.count - a.count)
      return best && best.count > 0 ? [{ pair: [shape.text, best.other.text] as const, count: best.count }] : []
    })
    .sort((a, b) => b.count - a.count)
    .slice(0, MAX_FUNCTIONS)
    .map(({ pair }) => pair)
}
