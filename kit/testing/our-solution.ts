/**
 * With LAB_MINE, the tests of whole components run a learner's code. Some of them demand more than the steps do, such
 * as upstream's exact order of rules. They are fair only to our solutions.
 */
import { TestRunner } from 'vitest'
import { parseMine } from '#loading/component-sources.ts'

/**
 * Skips the rest of the running test if a learner's code of this lab is loaded.
 * @param demand completes the sentence "No step demands …"
 */
export function onlyForOurSolution(lab: number, demand: string): void {
  if (!parseMine(process.env.LAB_MINE).includes(lab)) return
  TestRunner.getCurrentTest()!.context.skip(`only for our solution of lab ${lab}: no step demands ${demand}`)
}
