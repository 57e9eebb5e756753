import { expect, it } from 'vitest'
import { withProbability } from '#proxy/given/rule-text.ts'

it('refuses the probability of a division by zero, as the kernel does', () => {
  expect(() => withProbability(1 / 0)).toThrow(/from 0 to 1, but got Infinity/)
  expect(withProbability(1)).toContain('--probability 1.00000000000')
})
