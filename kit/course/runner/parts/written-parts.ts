/** Which parts are written: read from the text of the learner's files, so it cannot lie. */
import { findStubCalls, type StubCall, textAround } from '#loading/stub-calls.ts'
import type { Lab, Step } from '../../catalog.ts'
import type { Task } from '../../stubs/generate-stub.ts'
import type { Part } from '../outcomes/outcome.ts'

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
