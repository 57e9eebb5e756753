import { expect, it, vi } from 'vitest'
import { StoppableSteps } from './stoppable-steps.ts'

it('runs the remaining clean-ups after one has failed, and then reports its error', async () => {
  const steps = new StoppableSteps()
  const removeSecrets = vi.fn()
  steps.onStop(removeSecrets)
  steps.onStop(() => Promise.reject(new Error('The engine does not answer.')))
  await expect(steps.stop()).rejects.toThrow('The engine does not answer.')
  expect(removeSecrets).toHaveBeenCalledOnce()
})
