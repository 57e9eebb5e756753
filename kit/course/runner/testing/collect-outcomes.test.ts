import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { TestCase, TestModule } from 'vitest/node'
import type { Lab, Step } from '../../catalog.ts'
import { createCollector } from './collect-outcomes.ts'

const step: Step = { id: '3.1', title: '', points: 1, star: false, files: [], tests: ['tests/one.test.ts'], hints: [] }
const lab: Lab = {
  number: 3,
  name: '03-scheduler',
  title: 'Scheduler',
  steps: [step],
  core: { steps: [step.id], built: '' },
}
const path = join('/root', 'labs', lab.name, 'tests/one.test.ts')

/** The step's state after a test that fails in Vitest with this message. */
function stateAfter(message: string, meta: { finished?: boolean }): string | undefined {
  const collector = createCollector('/root', new Map([[path, { lab, step }]]))
  const parent = { type: 'module' }
  const result = () => ({ state: 'failed', errors: [{ message }] })
  const test = { id: 'one', name: 'adds', parent, result, meta: () => meta } as unknown as TestCase
  const children = { allTests: () => [test], allSuites: () => [] }
  collector.reporter.onTestModuleEnd({ moduleId: path, errors: () => [], children } as unknown as TestModule)
  return collector.stepRun(lab, step)?.tests[0]?.state
}

describe('a test that took longer than it may', () => {
  it('has passed if it finished: the machine was busy', () => {
    expect(stateAfter('Test timed out in 10000ms.', { finished: true })).toBe('passed')
  })

  it('fails if it was stopped', () => {
    expect(stateAfter('Test timed out in 10000ms.', {})).toBe('failed')
    expect(stateAfter('expected 1 to be 2', { finished: true })).toBe('failed')
  })
})
