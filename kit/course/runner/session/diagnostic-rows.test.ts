import { expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { readProgram } from '../../diagnostics/read-diagnostics.ts'
import { errorsAboutUndefined } from '../../diagnostics/type-errors.ts'
import type { TestFailure } from '../outcomes/outcome.ts'
import { explainingUndefined } from './diagnostic-rows.ts'

it('shows a type error about undefined only if it can explain the failure', () => {
  const file = 'labs/03-scheduler/src/own.ts'
  const text = 'const names: string[] = []\nnames.push(names.pop())\nexport const size = names.pop().length'
  const { program, path } = readProgram(repositoryRoot, { file, text })
  const errors = errorsAboutUndefined(program, path).map((error) => ({ ...error, file }))
  const linesAfter = (failure: TestFailure) => explainingUndefined(errors, failure).map(({ line }) => line)
  const thrown = { name: 'TypeError', message: "Cannot read properties of undefined (reading 'length')" }

  expect(linesAfter(thrown)).toEqual([2])
  expect(linesAfter({ ...thrown, code: { file, line: 3, column: 1 } })).toEqual([3])
  expect(linesAfter({ name: 'AssertionError', message: 'expected undefined to be 1' })).toEqual([])
})
