/**
 * What a learner's mistake does to a cluster: a figure of the step's demo in which something goes wrong, and the failing
 * test that is about the same mistake. It only chooses what a report shows first, and never changes a verdict.
 */
import type { Lab, Step } from '../../catalog.ts'
import { type Figure, hasHarm } from './figure.ts'
import type { PlayedDemo } from './record-demo.ts'

/** It stands between the situation and its figure. */
export const WITH_YOUR_CODE = 'This happens with your code:'

export interface Harm<Test> {
  readonly figure: Figure
  /** Undefined if the figure names none of the tests that fail. */
  readonly test: Test | undefined
}

/** Whether the step's demo is a `FigureDemo`, which also plays when the step fails. */
export function showsHarm(lab: Lab, step: Step): boolean {
  return step.showsHarm === true || lab.core.steps.includes(step.id)
}

export function findHarm<Test>(
  played: PlayedDemo | undefined,
  failing: readonly Test[],
  titleOf: (test: Test) => string,
): Harm<Test> | undefined {
  const figures = Object.values(played?.figures ?? {}).filter(hasHarm)
  const harms = figures.map((figure) => {
    const [test] = figure.tests.flatMap((words) => failing.filter((each) => titleOf(each).includes(words)))
    return { figure, test }
  })
  return harms.find(({ test }) => test !== undefined) ?? harms[0]
}

/** Whether the figure is about the same situation as the test with this title. */
export function belongsTo({ tests }: Figure, title: string): boolean {
  return tests.some((words) => title.includes(words))
}

/** The sentence between a figure and a test that the figure does not name. Otherwise, it is empty. */
export function warningAbout(figure: Figure, title: string): string {
  if (belongsTo(figure, title)) return ''
  return 'The test below checks another situation than the figure, so the two may show different faults.'
}
