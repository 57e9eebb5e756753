import { expect, it } from 'vitest'
import type { LabGrade, StepGrade } from '../shared/results.ts'
import { explainMissingFiles } from './missing-files.ts'

const step: StepGrade = {
  step: '3.2',
  title: 'The node cache',
  star: false,
  status: 'not begun',
  points: 0,
  maxPoints: 10,
  passed: 0,
  total: 0,
  detail: '',
  report: '',
}
const grade: LabGrade = { lab: 3, name: '03-scheduler', title: '', steps: [step], processorMs: 0, judgedApart: true }
const stubs = new Map([
  ['cache.ts', 'export class NodeCache {}'],
  ['queue.ts', 'export class Queue {}'],
])

function explain(
  submitted: Readonly<Record<string, string>>,
  steps: readonly StepGrade[] = [step],
): string | undefined {
  const files = { id: '3.2', title: '', points: 10, star: false, files: ['cache.ts'], tests: [], hints: [] }
  return explainMissingFiles({ ...grade, steps }, { steps: [files] }, stubs, new Map(Object.entries(submitted)))
    .steps[0]?.detail
}

it('names a missing file and the one that it probably became', () => {
  const renamed = { 'queue.ts': 'export class Queue {}', 'node-cache.ts': 'export class NodeCache { real = true }' }
  expect(explain(renamed)).toBe('cache.ts is missing. node-cache.ts seems to be it: files must keep their names.')
})

it('says nothing where nothing is missing, and nothing was lost', () => {
  expect(explain({ 'cache.ts': '', 'more.ts': 'export class NodeCache {}' })).toBe('')
  expect(explain({ 'more.ts': 'export class NodeCache {}' }, [{ ...step, points: 10 }])).toBe('')
  expect(explain({ 'other.ts': 'export class Other {}' })).toBe('')
})
