/** Step 4.10: leader election with a simulated API server and a virtual clock. */
import { expect } from 'vitest'
import { runAsLeader } from '#controllers/given/leader-election/elector.ts'
import type { Lease } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { MemoryApiServer } from '#simulation/judge/memory-api-server.ts'
import { inSimulatedTime } from '#simulation/judge/test-world.ts'
import { labTest } from '#testing/lab-test.ts'

const lease = 'kube-system/kube-controller-manager'

labTest(
  'only one process works, and another one replaces it',
  {
    scenario: 'The holder of the Lease has died. Two candidates start. Later the leader is stopped.',
    rule: 'No candidate works before the old Lease has ended. Then exactly one works. When it stops, the other one does.',
    source: 'client-go leaderelection.go',
  },
  () =>
    inSimulatedTime(async (world) => {
      const { clock, log } = world
      const server = new MemoryApiServer(world)
      const client = server.client()
      const metadata = { namespace: 'kube-system', name: 'kube-controller-manager' }
      const ghost = { holderIdentity: 'ghost', leaseDurationSeconds: 15, leaseTransitions: 0 }
      await client.create<Lease>(resources.leases, { metadata, spec: ghost })
      const working = new Set<string>()
      const candidates = new Map(
        ['one', 'two'].map((identity) => [
          identity,
          runAsLeader({
            component: 'kube-controller-manager',
            client,
            clock,
            log,
            identity,
            lead() {
              working.add(identity)
              return { stop: async () => void working.delete(identity) }
            },
          }),
        ]),
      )
      await world.pass(12_000)
      expect([...working], 'the ghost may still be alive').toEqual([])
      await world.pass(8_000)
      expect(working.size, 'the ghost is dead').toBe(1)
      const [first = ''] = working
      await server.until<Lease>(resources.leases, lease, ({ spec }) => spec?.holderIdentity === first)
      await candidates.get(first)?.stop()
      expect(working.size).toBe(0)
      await world.pass(4_000)
      expect([...working]).toEqual(['one', 'two'].filter((identity) => identity !== first))
    }),
)
