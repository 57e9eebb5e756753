/** Tests freeze what they hand to a learner's code. A change of it throws an error that does not say so. */

export const CHANGE_A_COPY =
  'Change a copy: `{ ...object, status }` copies one level, and `structuredClone(object)` copies all.'

/** In the words of Node and Chromium, Firefox, and Safari. */
const CHANGE_OF_FROZEN = [
  /Cannot assign to read only property|Cannot delete property|object is not extensible/,
  /is read-only|is non-configurable and can't be deleted|is not extensible|non-writable length/,
  /assign to readonly property|Unable to delete property/,
]

/** Undefined if the error is about something else. */
export function explainFrozen(message: string): string | undefined {
  if (!CHANGE_OF_FROZEN.some((words) => words.test(message))) return undefined
  return `Your code changes data that the test has frozen, because the caller still needs it. ${CHANGE_A_COPY}`
}
