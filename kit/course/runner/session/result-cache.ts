/**
 * Remembers what the tests said about a lab, so that the overview is quick. It cannot lie: the key is a hash of
 * everything the tests could depend on, from the learner's files to the Node version. Runs in which a test was skipped
 * or given up are not kept, since a tool may have been installed, or the machine have more time.
 */
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { listOwnFiles } from '#loading/own-files.ts'
import type { Lab } from '../../catalog.ts'
import { NOTE_FILE } from '../../passes/pass-note.ts'
import { labNames } from '../../stubs/stub-tree.ts'
import { couldNotBeTested, isEndless, type StepOutcome, type TestOutcome, timeLimitOf } from '../outcomes/outcome.ts'

/** As StepOutcome, without the objects of the catalogue. */
type Kept = Omit<StepOutcome, 'lab' | 'step'> & { readonly stepId: string }

/** Hashes what all labs share once. */
export function createResultCache(root: string) {
  const given = labNames(root).map((name) => `labs/${name}/given`)
  const shared = hashTrees(root, ['kit', 'solutions', ...given], ['package-lock.json', 'package.json'])
  const fileOf = (lab: Lab) => join(root, '.lab', 'results', `${lab.name}.json`)
  const keyOf = (lab: Lab) => {
    const own = hashTrees(root, [`labs/${lab.name}/src`, `labs/${lab.name}/tests`], [`labs/${lab.name}/lab.yaml`])
    return `${process.version} ${shared} ${own}`
  }
  const keysBeforeRun = new Map<Lab, string>()
  return {
    read(lab: Lab): StepOutcome[] | undefined {
      keysBeforeRun.set(lab, keyOf(lab))
      const file = fileOf(lab)
      if (!existsSync(file)) return undefined
      try {
        const { key, steps } = JSON.parse(readFileSync(file, 'utf8')) as { key: string; steps: Kept[] }
        if (key !== keysBeforeRun.get(lab)) return undefined
        return steps.map(({ stepId, ...kept }) => {
          const step = lab.steps.find((each) => each.id === stepId)
          if (!step) throw new Error('unknown step')
          return { ...kept, lab, step }
        })
      } catch {
        return undefined
      }
    },
    write(lab: Lab, outcomes: readonly StepOutcome[]): void {
      if (outcomes.some((outcome) => outcome.tests.some(dependsOnMachine) || isEndless(outcome.problem))) return
      if (outcomes.some(couldNotBeTested)) return
      // If the learner has saved a file since `read`, the outcomes may be about either version.
      const key = keyOf(lab)
      if (key !== (keysBeforeRun.get(lab) ?? key)) return
      const steps = outcomes.map(({ lab: _, step, ...kept }): Kept => ({ ...kept, stepId: step.id }))
      mkdirSync(dirname(fileOf(lab)), { recursive: true })
      writeFileSync(fileOf(lab), JSON.stringify({ key, steps }))
    },
  }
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
