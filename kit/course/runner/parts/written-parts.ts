/** Which parts are written: read from the text of the learner's files, so it cannot lie. */
import { ownerOf } from '#loading/stand-ins.ts'
import { findStubCalls, type StubCall, textAround } from '#loading/stub-calls.ts'
import type { Lab, Step } from '../../catalog.ts'
import { firstTaskIn } from '../../first-task.ts'
import type { Task } from '../../stubs/generate-stub.ts'
import type { Part, StepOutcome } from '../outcomes/outcome.ts'

export type LabPart = Part & { readonly step: string }

/**
 * A chore is no part, unless the learner's file still has the `throw` of an older stub in it.
 *
 * @param readFile a file of the learner's, from the repository's root; undefined if there is none
 */
export function writtenParts(tasks: readonly Task[], readFile: (file: string) => string | undefined): LabPart[] {
  return tasks.flatMap(({ step, symbol, task, file, isChore }) => {
    const text = readFile(file)
    const progress = progressOf(text, step, symbol)
    return isChore && (progress.written || text === undefined) ? [] : [{ step, symbol, task, file, ...progress }]
  })
}

/** The parts of a step, in the order in which to write them. */
export function partsOfStep(all: readonly LabPart[], lab: Lab, step: Step): Part[] {
  const place = ({ symbol, file }: Part) =>
    step.order?.indexOf(symbol) ?? step.files.findIndex((path) => file === `labs/${lab.name}/src/${path}`)
  return all.filter((part) => part.step === step.id).sort((a, b) => place(a) - place(b))
}

/** The part to write next. A class that is begun is finished first, because it runs only as a whole. */
export function nextPart(parts: readonly Part[]): Part | undefined {
  const unwritten = parts.filter(({ written }) => !written)
  const begun = new Set(parts.filter(({ written }) => written).map(({ symbol }) => ownerOf(symbol)))
  return unwritten.find(({ symbol }) => begun.has(ownerOf(symbol))) ?? unwritten[0]
}

/** The part of the first task, if the learner has written it and has begun no other part of its step. */
export function writtenFirstTask({ lab, step, parts }: Pick<StepOutcome, 'lab' | 'step' | 'parts'>): Part | undefined {
  const [part, ...others] = parts.filter(({ written, hasLeftoverThrow }) => written || hasLeftoverThrow)
  return part?.written && others.length === 0 && part.symbol === firstTaskIn(lab, step)?.part ? part : undefined
}

type Progress = Pick<Part, 'written' | 'line' | 'hasLeftoverThrow' | 'isFileMissing'>

/** A part is written once the stub's `throw new NotImplemented('3.2', 'symbol', …)` is gone. */
function progressOf(text: string | undefined, step: string, symbol: string): Progress {
  if (text === undefined) return { written: false, line: 1, isFileMissing: true }
  const call = findStubCalls(text).find((each) => each.step === step && each.symbol === symbol)
  if (!call) return { written: true }
  const line = text.slice(0, call.start).split('\n').length
  return isAloneInBlock(text, call) ? { written: false, line } : { written: false, line, hasLeftoverThrow: true }
}

/** Whether the `throw` is all that stands between two braces, as in the stub. */
function isAloneInBlock(text: string, call: StubCall): boolean {
  const around = textAround(text, call)
  if (!around) return false
  return around.before.endsWith('{') && around.after.startsWith('}')
}
