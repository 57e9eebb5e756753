/** Which parts are written: read from the text of the learner's files, so it cannot lie. */
import type { Task } from '../stubs/generate-stub.ts'
import type { Lab, Step } from './catalog.ts'
import type { Part } from './outcome.ts'

export type LabPart = Part & { readonly step: string }

/** @param readFile a file of the learner's, from the repository's root; undefined if there is none */
export function writtenParts(tasks: readonly Task[], readFile: (file: string) => string | undefined): LabPart[] {
  return tasks.map(({ step, symbol, task, file }) => {
    return { step, symbol, task, file, ...progressOf(readFile(file), step, symbol) }
  })
}

/** The parts of a step, in the order in which to write them. */
export function partsOfStep(all: readonly LabPart[], lab: Lab, step: Step): Part[] {
  const place = ({ symbol, file }: Part) =>
    step.order?.indexOf(symbol) ?? step.files.findIndex((path) => file === `labs/${lab.name}/src/${path}`)
  return all.filter((part) => part.step === step.id).sort((a, b) => place(a) - place(b))
}

type Progress = Pick<Part, 'written' | 'line' | 'hasLeftoverThrow'>

/** A part is written once the stub's `throw new NotImplemented('3.2', 'symbol', …)` is gone. */
function progressOf(text: string | undefined, step: string, symbol: string): Progress {
  if (text === undefined) return { written: false, line: 1 }
  const calls = text.matchAll(/(?:throw )?new NotImplemented\(\s*(['"])(.{1,20}?)\1,\s*(['"])(.{1,200}?)\3/g)
  const call = [...calls].find((each) => each[2] === step && each[4] === symbol)
  if (!call) return { written: true }
  const line = text.slice(0, call.index).split('\n').length
  return isAloneInBlock(text, call.index) ? { written: false, line } : { written: false, line, hasLeftoverThrow: true }
}

/** The stub's call ends with the path of its file. The group is the first character after the statement. */
const END_OF_THROW = /\.ts['"][\s,]*\)[\s;]*(.)/

/** Whether the `throw` that begins at this offset is all that stands between two braces, as in the stub. */
function isAloneInBlock(text: string, offset: number): boolean {
  const before = text.slice(0, offset).trimEnd().at(-1)
  const after = END_OF_THROW.exec(text.slice(offset))?.[1]
  return before === '{' && after === '}'
}
