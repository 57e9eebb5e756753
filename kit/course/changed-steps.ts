/**
 * Steps that ask for something else than they did in an earlier version, so that right code for that version can fail.
 * `changed` in a step's entry of `lab.yaml` is the one home of that fact.
 */
import { unwrittenParts } from '#loading/stand-ins.ts'

export interface StepChange {
  /** The first version that asks for it, such as "2.0.0". */
  readonly version: string
  /** One sentence on what the step now asks. */
  readonly asks: string
}

/** The changes that code for this version of the kit does not know. */
export function changesSince(changes: readonly StepChange[] | undefined, version: string): StepChange[] {
  return (changes ?? []).filter((change) => change.version.localeCompare(version, 'en', { numeric: true }) > 0)
}

/** The update, the page and the step's report all say this. */
export function describeChange({ id }: { readonly id: string }, { version, asks }: StepChange): string {
  return `Step ${id} has changed in version ${version}. ${asks}`
}

/**
 * Whether the learner has worked on this step in a file, which may have parts of other steps, too.
 *
 * @param stub the text with which the file began
 */
export function hasWorkIn(stepId: string, text: string | undefined, stub = ''): boolean {
  if (text === undefined || text.replaceAll('\r\n', '\n') === stub.replaceAll('\r\n', '\n')) return false
  const countUnwritten = (each: string) => unwrittenParts(each).filter(({ step }) => step === stepId).length
  return countUnwritten(stub) === 0 || countUnwritten(text) < countUnwritten(stub)
}
