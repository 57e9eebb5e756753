/**
 * The id of a step with a hand-in has the name of an add-on's command in the place of a lab's number, as `incident.3`
 * has. So the checker can tell such a step from code in any stored result. See `add-ons/hand-ins.ts`.
 */

export function isHandIn(step: string): boolean {
  return /^[a-z]+\.\d+$/.test(step)
}

/** The command with which a student checks the step at home. */
export function commandOf(step: string): string {
  return isHandIn(step) ? `npm run ${step.split('.')[0]} check` : `npm run lab ${step}`
}
