import { expect, it } from 'vitest'
import { strongestIsolation, whyNoSandbox } from './choose-isolation.ts'
import { processIsolation } from './isolate.ts'

it('makes no Linux image of the programs of a Mac, and says what to do there', async () => {
  expect(await strongestIsolation('darwin')).toBe(processIsolation)
  expect(whyNoSandbox('darwin')).toMatch(/dev container.*--on-cluster/)
})
