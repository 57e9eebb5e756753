import { expect, it } from 'vitest'
import { performExpecting } from '#controllers/given/framework/expected-writes.ts'
import { Expectations } from '#controllers/replicaset/expectations.ts'
import type { Action } from '#kit/contracts/controllers.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'

it('writes that were never sent, because an earlier one failed, are not expected', async () => {
  const expectations = new Expectations()
  const clock = new VirtualClock()
  const executor = { perform: () => Promise.reject(new Error('Conflict')) }
  const creation = { do: 'create', resource: 'pods', object: {} } as const
  const actions: Action[] = [
    { do: 'update', resource: 'controllerRevisions', object: {} },
    { do: 'together', writes: [creation, creation] },
    { do: 'together', writes: [{ do: 'delete', resource: 'pods', namespace: 'default', name: 'agent-1' }] },
  ]
  await expect(performExpecting({ expectations, executor, clock }, 'default/agent', actions)).rejects.toThrow()
  expect(expectations.met('default/agent', clock.now())).toBe(true)
})
