import { expect, it, vi } from 'vitest'
import { codeBlock } from './code-block.ts'

it('gives the same HTML on a machine that is very busy', ({ onTestFinished }) => {
  const code = "const name: string = 'web'"
  const usual = codeBlock(code, 'ts')
  expect(usual).toContain('--code-token-string')
  let readings = 0
  const clock = vi.spyOn(Date, 'now').mockImplementation(() => 60_000 * readings++)
  onTestFinished(() => clock.mockRestore())
  expect(codeBlock(code, 'ts')).toBe(usual)
})
