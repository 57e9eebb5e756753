/**
 * Whether a step has passed when its tests last ran, in `npm run lab` or in a cluster under `--watch`. So either of them
 * knows what the learner has finished in the other. This only chooses advice, and gives no points.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { writeFiles } from '#kit/system/file-tree.ts'
import type { Lab, Step } from '../../catalog.ts'
import { makeNote } from '../../passes/make-note.ts'
import { readCode, readNotes } from '../../passes/note-file.ts'
import { hashOfCode, isCurrent } from '../../passes/pass-note.ts'
import { couldNotBeTested, type StepOutcome, type StepStatus } from '../outcomes/outcome.ts'
import { isSettled } from '../reports/lab-report.ts'
import { hashTrees } from './result-cache.ts'

/** By the id of a step. The hash is that of the code that was tested, its tests, and the lab's given code. */
type Verdicts = Record<string, { readonly hash: string; readonly status: StepStatus } | undefined>

type Judged = Pick<StepOutcome, 'step' | 'status' | 'tests' | 'problem' | 'leftOutBy'>

/** Call it before the tests run, and its result afterwards, because the learner may save a file in between. */
export function prepareVerdicts(root: string, lab: Lab): (outcomes: readonly Judged[]) => void {
  const hashOf = hashesOf(root, lab)
  return (outcomes) => {
    const judged = outcomes.filter((each) => each.status !== 'not begun' && !each.leftOutBy && !isWithoutVerdict(each))
    if (judged.length === 0) return
    const verdicts = readVerdicts(root, lab)
    for (const each of judged) verdicts[each.step.id] = { hash: hashOf(each.step), status: each.status }
    try {
      writeFiles(root, [[fileOf(lab), JSON.stringify(verdicts)]])
    } catch {
      // The tests also run in a folder that is not writable.
    }
  }
}

function isWithoutVerdict(outcome: Judged): boolean {
  return outcome.status !== 'passed' && couldNotBeTested(outcome)
}

/** The returned function answers undefined for a step whose present code has not been tested. */
export function knownVerdicts(root: string, lab: Lab): (step: Step) => boolean | undefined {
  const texts = readCode(root, lab.name)
  const verdicts = readVerdicts(root, lab)
  const hashOf = hashesOf(root, lab)
  const notes = readNotes(root, lab.name).filter((note) => isCurrent(note, (path) => texts.get(path)))
  return (step) => {
    const verdict = verdicts[step.id]
    if (verdict?.hash === hashOf(step)) return isSettled(verdict)
    return notes.some((note) => note.step === step.id) ? true : undefined
  }
}

/** Whether the tests have found a mistake in the present code of this step. */
export function isKnownWrong(root: string, lab: Lab, step: Step): boolean {
  const verdict = readVerdicts(root, lab)[step.id]
  const isWrong = verdict?.status === 'wrong' || verdict?.status === 'broken'
  return isWrong && verdict?.hash === hashesOf(root, lab)(step)
}

/** The steps that passed when they last ran, even if their code has changed since. */
export function passedLastTime(root: string, lab: Lab): Step[] {
  const verdicts = readVerdicts(root, lab)
  return lab.steps.filter(({ id }) => verdicts[id]?.status === 'passed')
}

/** The returned function describes the files as they are now. */
function hashesOf(root: string, lab: Lab): (step: Step) => string {
  const texts = readCode(root, lab.name)
  const ours = hashTrees(root, [`labs/${lab.name}/tests`, `labs/${lab.name}/given`], [])
  return (step) => hashOfCode(JSON.stringify([makeNote(step, lab.steps, texts).files, ours]))
}

/** A damaged file counts as none. */
function readVerdicts(root: string, lab: Lab): Verdicts {
  try {
    return { ...JSON.parse(readFileSync(join(root, fileOf(lab)), 'utf8')) }
  } catch {
    return {}
  }
}

function fileOf({ name }: Lab): string {
  return `.lab/verdicts/${name}.json`
}
