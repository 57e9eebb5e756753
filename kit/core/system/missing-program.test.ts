import { basename, dirname } from 'node:path'
import { expect, it } from 'vitest'
import { isMissingProgram } from './missing-program.ts'

const isNodeOnPath = process.env.PATH?.includes(dirname(process.execPath))

it('takes EACCES for a missing program if no folder of the PATH shows it', () => {
  expect(isMissingProgram({ code: 'ENOENT' }, 'no-such-program')).toBe(true)
  expect(isMissingProgram({ code: 'EACCES' }, 'no-such-program')).toBe(true)
  expect(isMissingProgram({ code: 'EACCES' }, './login')).toBe(false)
  expect(isMissingProgram(undefined, 'no-such-program')).toBe(false)
})

it.runIf(isNodeOnPath)('does not take a program for missing that is on the PATH', () => {
  expect(isMissingProgram({ code: 'EACCES' }, basename(process.execPath))).toBe(false)
})
