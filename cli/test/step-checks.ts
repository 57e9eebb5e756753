/** What `npm test -- --step 5.4` runs and reports: the step's own tests, and the gates that apply to the step. */

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { TestModule } from 'vitest/node'
import type { Lab, Step } from '#course/catalog.ts'
import { readParts } from '#course/runner/parts/parts.ts'
import { ADD_ONS, type AddedStepCheck } from '#extras/list.mjs'

export interface StepCheck {
  readonly claim: string
  /** Test files, from the repository's root. */
  readonly files: readonly string[]
  /** What to do if one of them fails. */
  readonly advice: string
}

const gate = (name: string) => `authoring/gate/${name}.test.ts`

export function ownTestsOf(lab: Lab, step: Step): StepCheck {
  return {
    claim: 'The solution passes the tests',
    files: step.tests.map((test) => `labs/${lab.name}/${test}`),
    advice: 'Correct the test or the solution. The other checks run only after these tests have passed.',
  }
}

export function gatesOf(root: string, lab: Lab, step: Step): StepCheck[] {
  const { id } = step
  const checks: StepCheck[] = [
    {
      claim: 'The stubs and guides are current, and the mutants are well formed',
      files: [gate('stubs')],
      advice: 'Run npm run stubs. If the failure stays, correct the lab.yaml or the mutant that it names.',
    },
    {
      claim: 'The guides name only files, symbols, headings and commands that exist',
      files: [gate('guides')],
      advice: 'Correct the line that the failure names. To try again: npm test -- gate/guides',
    },
    {
      claim: 'The tests fail on the stub',
      files: [gate('red-run')],
      advice: `Give each part a test that calls it. To try again: npm run red ${id}`,
    },
    {
      claim: 'The tests catch all mutants',
      files: [gate('mutants')],
      advice: `Add a test that fails with the mutant. To try again: npm run mutants ${id}`,
    },
    {
      claim: 'The step passes while other steps are not written',
      files: [gate('green-run')],
      advice: `Make the test independent of other steps. To try again: npm run green ${id}`,
    },
    {
      claim: 'A right part passes while later parts are missing',
      files: readParts(root, lab, step).length > 1 ? ['cli/command-tests/green-parts.test.ts'] : [],
      advice: `Do not catch NotImplemented in a test. To try again: npm run green -- --parts ${id}`,
    },
    {
      claim: 'The report marks right parts, and names a wrong one',
      files: step.whole ? [] : [gate('part-marks')],
      advice: 'Give the part a test that calls no later part, and that fails with its mutant.',
    },
    {
      claim: 'The demo shows the idea of the step',
      files: [gate('demos')],
      advice: `Correct the demo, or its mutant. To read both runs: DEMOS=${id} npm test -- gate/demos`,
    },
    {
      claim: "The lab's figures are right and current",
      files: [gate('figures')],
      advice: `Run npm run stubs -- ${lab.number}. If the failure stays, correct the demo or its mutant.`,
    },
    ...ADD_ONS.flatMap(({ stepCheck }) => (stepCheck ? addedCheck(root, lab, step, stepCheck) : [])),
    {
      claim: 'Work from earlier releases still passes and type-checks',
      files: [gate('released-steps'), gate('released-work')],
      advice: `Demand only what the last release asked for, or add "changed" to the step in lab.yaml. To try again: npm run green -- --released ${id}`,
    },
    {
      claim: 'The checker gives the solution all points',
      files: ['checker/full-points.test.ts'],
      advice: 'The checker runs tests and code in separate processes. Hand the code only functions and plain data.',
    },
  ]
  return checks.filter(({ files }) => files.length > 0)
}

function addedCheck(root: string, lab: Lab, { id }: Step, { claim, folder, test }: AddedStepCheck): StepCheck {
  const file = `${folder}/${id}.yaml`
  return {
    claim,
    files: existsSync(join(root, file)) ? [test] : [],
    advice: `Run npm run stubs -- ${lab.number}. If the failure stays, correct ${file}.`,
  }
}

/** A file that has not run counts as failed. */
export function hasPassed({ files }: StepCheck, modules: readonly TestModule[]): boolean {
  return files.every((file) => modules.find(({ relativeModuleId }) => relativeModuleId === file)?.ok())
}

export function describeCheck(check: StepCheck, modules: readonly TestModule[]): string {
  return hasPassed(check, modules) ? `✔ ${check.claim}` : `✖ ${check.claim}\n    ${check.advice}`
}
