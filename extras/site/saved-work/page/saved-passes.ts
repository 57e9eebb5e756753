/** The pass notes of the steps that have passed in this browser. They go into each download. */
import { makeNote, type NotedStep } from '#course/passes/make-note.ts'
import { isCurrent, isSameNote, type PassNote, parseNotes, printNotes } from '#course/passes/pass-note.ts'
import { type Texts, textsOfLab } from '../../course-data/lab-data.ts'
import { allStepStatuses, saveStepStatus, stepStatus } from './saved-results.ts'
import { workTexts } from './saved-work.ts'
import { keysWith, read, write } from './storage.ts'

/** The name of a lab follows. */
const NOTES = 'kit.passed.'

/**
 * A step that passes gets a note. It loses that note if a new test finds a mistake in the same code.
 *
 * @param texts what the tests have run with
 */
export function noteResult(
  lab: { readonly name: string; readonly steps: readonly NotedStep[] },
  step: NotedStep,
  status: string,
  texts: Texts,
): void {
  const note = makeNote(step, lab.steps, textsOfLab(texts, lab.name))
  const others = readNotes(lab.name).filter((each) => !isSameNote(each, note))
  if (status === 'passed') writeNotes(lab.name, [...others, note])
  if (status === 'wrong') writeNotes(lab.name, others)
}

/** The ids of the steps that have passed. A step keeps its note while later edits fail, unlike its status. */
export function passedSteps(): string[] {
  const noted = keysWith(NOTES).flatMap((key) => readNotes(key.slice(NOTES.length)).map(({ step }) => step))
  return [...noted, ...Object.keys(allStepStatuses()).filter((step) => stepStatus(step) === 'passed')]
}

/** Whether the step has passed with these texts. */
export function hasCurrentNote(lab: string, step: string, texts: Texts): boolean {
  const ofLab = textsOfLab(texts, lab)
  return readNotes(lab).some((note) => note.step === step && isCurrent(note, (path) => ofLab.get(path)))
}

/**
 * Keeps those notes of an opened download that are about the saved files, and counts their steps as passed. A note about
 * other code still says that its step has passed once, which counts unless the step has a status.
 */
export function importNotes(lab: string, notes: readonly PassNote[], stubs: Texts): void {
  const texts = textsOfLab({ ...stubs, ...workTexts() }, lab)
  const current = notes.filter((note) => isCurrent(note, (path) => texts.get(path)))
  writeNotes(lab, [...readNotes(lab), ...current])
  for (const note of notes) if (current.includes(note) || !stepStatus(note.step)) saveStepStatus(note.step, 'passed')
}

/** By path from the root. */
export function noteFiles(): [path: string, text: string][] {
  const labs = keysWith(NOTES).map((key) => key.slice(NOTES.length))
  return labs.map((lab) => [`labs/${lab}/src/passed-in-browser.txt`, printNotes(readNotes(lab))])
}

function readNotes(lab: string): PassNote[] {
  return parseNotes(read(NOTES + lab) ?? '')
}

function writeNotes(lab: string, notes: readonly PassNote[]): void {
  write(NOTES + lab, notes.length > 0 ? printNotes(notes) : undefined)
}
