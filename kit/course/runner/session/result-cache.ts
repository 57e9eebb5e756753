/**
 * Remembers what the tests said about each step, so that the overview is quick. It cannot lie: the key is a hash of
 * everything the tests could depend on, from the learner's files to the Node version. It leaves out only those files of
 * other steps that the tests do not load, so work on one step does not run a whole lab again.
 *
 * Runs in which a test was skipped or given up are not kept, since a tool may have been installed, or the machine have
 * more time.
 */
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { memoize } from '#kit/memoize.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { listOwnFiles } from '#loading/own-files.ts'
import type { Lab, Step } from '../../catalog.ts'
import { NOTE_FILE } from '../../passes/pass-note.ts'
import { labNames } from '../../stubs/stub-tree.ts'
import { couldNotBeTested, isEndless, type StepOutcome, type TestOutcome, timeLimitOf } from '../outcomes/outcome.ts'
import { filesLoadedBy } from '../verdict/loaded-files.ts'

interface Kept {
  readonly stepId: string
  readonly key: string
  /** The files that the key leaves out, by path under `src`. */
  readonly unrelated: readonly string[]
  /** Without the objects of the catalogue. */
  readonly outcome: Omit<StepOutcome, 'lab' | 'step'>
}

/** Returns the key of the files as they were when the function was made. */
type KeyOf = (unrelated: readonly string[]) => string

/** These tests may start programs, whose imports cannot be followed. */
const STARTS_PROGRAMS = /\.(wire|docker)\.test\.ts$/

/** Hashes what all labs share once. */
export function createResultCache(root: string) {
  const given = labNames(root).map((name) => `labs/${name}/given`)
  const shared = hashTrees(root, ['kit', 'solutions', ...given], ['package-lock.json', 'package.json'])
  const keysBeforeRun = new Map<Lab, KeyOf>()
  const readText = memoize((path) => readFileSync(join(root, path), 'utf8'))
  return {
    /** The outcomes of those steps that have been tested with their present code. */
    read(lab: Lab): StepOutcome[] {
      const keyOf = readKeys(root, lab, shared)
      keysBeforeRun.set(lab, keyOf)
      return readKept(root, lab, keyOf).flatMap(({ stepId, outcome }) => {
        const step = lab.steps.find(({ id }) => id === stepId)
        return step ? { ...outcome, lab, step } : []
      })
    },
    /** Adds these outcomes to those that still hold. */
    write(lab: Lab, outcomes: readonly StepOutcome[]): void {
      const keyOf = readKeys(root, lab, shared)
      // If the learner has saved a file since `read`, the outcomes may be about either version.
      if (keyOf([]) !== (keysBeforeRun.get(lab) ?? keyOf)([])) return
      const others = readKept(root, lab, keyOf).filter(({ stepId }) => outcomes.every(({ step }) => step.id !== stepId))
      const added = outcomes.filter(isLasting).map(({ lab: _, step, ...outcome }): Kept => {
        const unrelated = unrelatedFiles(lab, step, readText)
        return { stepId: step.id, key: keyOf(unrelated), unrelated, outcome }
      })
      writeFiles(root, [[fileOf(lab), JSON.stringify([...others, ...added])]])
    },
  }
}

function readKeys(root: string, lab: Lab, shared: string): KeyOf {
  const ofLab = hashTrees(root, [`labs/${lab.name}/tests`], [`labs/${lab.name}/lab.yaml`])
  const folder = `labs/${lab.name}/src`
  const paths = listOwnFiles(join(root, folder), true).filter((path) => !NOTE_FILE.test(path))
  const hashes = paths.map((path) => ({ path, hash: hashTrees(root, [], [`${folder}/${path}`]) }))
  return (unrelated) => {
    const own = hashes.filter(({ path }) => !unrelated.includes(path)).map(({ hash }) => hash)
    return createHash('sha256')
      .update([process.version, shared, ofLab, ...own].join(' '))
      .digest('hex')
  }
}

/** A file that is missing or damaged counts as empty. */
function readKept(root: string, lab: Lab, keyOf: KeyOf): Kept[] {
  try {
    const kept = JSON.parse(readFileSync(join(root, fileOf(lab)), 'utf8')) as Kept[]
    return kept.filter(({ key, unrelated }) => key === keyOf(unrelated))
  } catch {
    return []
  }
}

/** A step can begin to load one of these only by a change in a file that it loads already. */
function unrelatedFiles(lab: Lab, step: Step, read: (path: string) => string): string[] {
  const ofOthers = lab.steps.flatMap(({ files }) => files).filter((file) => !step.files.includes(file))
  // A whole component is tested with our version of all other files.
  if (step.whole) return ofOthers
  if (step.tests.some((test) => STARTS_PROGRAMS.test(test))) return []
  const tests = step.tests.map((test) => `labs/${lab.name}/${test}`)
  const loaded = filesLoadedBy(tests, read)
  return ofOthers.filter((file) => !loaded.has(`solutions/${lab.name}/${file}`))
}

function fileOf({ name }: Lab): string {
  return `.lab/results/${name}.json`
}

function isLasting(outcome: StepOutcome): boolean {
  return !outcome.tests.some(dependsOnMachine) && !isEndless(outcome.problem) && !couldNotBeTested(outcome)
}

function dependsOnMachine({ state, failure }: TestOutcome): boolean {
  return state === 'skipped' || timeLimitOf(failure) !== undefined
}

/** Of everything that a grade depends on besides the learner's files. */
export function hashKit(root: string): string {
  const labs = labNames(root).flatMap((name) => ['given', 'tests'].map((part) => `labs/${name}/${part}`))
  const catalog = labNames(root).map((name) => `labs/${name}/lab.yaml`)
  return hashTrees(
    root,
    ['kit', 'checker', 'extras', 'solutions', ...labs],
    ['package-lock.json', 'package.json', ...catalog],
  )
}

export function hashTrees(root: string, folders: readonly string[], files: readonly string[]): string {
  const hash = createHash('sha256')
  const add = (path: string) =>
    hash
      .update(`${path}\0`)
      .update(readFileSync(join(root, path)))
      .update('\0')
  for (const folder of folders) {
    // Pass notes are a result of the tests, and no input.
    for (const path of listOwnFiles(join(root, folder), true)) if (!NOTE_FILE.test(path)) add(`${folder}/${path}`)
  }
  for (const path of files) if (existsSync(join(root, path))) add(path)
  return hash.digest('hex')
}
