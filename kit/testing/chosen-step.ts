/**
 * `npm test -- --step 5.4` runs the gates for one step. They run in processes of their own, so an environment variable
 * names the step.
 */

interface WithSteps {
  readonly steps: readonly { readonly id: string }[]
}

/** From now on, the gates that this process starts check only this step. */
export function chooseStep(id: string): void {
  process.env.TEST_STEP = id
}

export function isStepChosen(): boolean {
  return Boolean(process.env.TEST_STEP)
}

/** All labs, unless a step is chosen. Then it returns only that step's lab, without its other steps. */
export function labsToCheck<Lab extends WithSteps>(labs: readonly Lab[]): Lab[] {
  if (!isStepChosen()) return [...labs]
  return labs
    .map((lab) => ({ ...lab, steps: lab.steps.filter(({ id }) => id === process.env.TEST_STEP) }))
    .filter(({ steps }) => steps.length > 0)
}
