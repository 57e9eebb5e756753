/** Step 4.10 over the wire: leader election with a simulated API server and a virtual clock. */
import { expect } from 'vitest'
import { runAsLeader } from '#controllers/given/leader-election/elector.ts'
import type { Lease } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { labTest } from '#testing/lab-test.ts'
import { startSimApiServer } from '#testing/simulators/api-server.ts'
import { VirtualClock } from '#testing/simulators/virtual-clock.ts'

const lease = 'kube-system/kube-controller-manager'

labTest(
  'only one process works, and another one replaces it',
  {
    scenario: 'The holder of the Lease has died. Two candidates start. Later the leader is stopped.',
    rule: 'No candidate works before the old Lease has ended. Then exactly one works. When it stops, the other one does.',
    source: 'client-go leaderelection.go',
    timeoutMs: 20_000,
  },
  async () => {
    const server = await startSimApiServer()
    const clock = new VirtualClock()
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
          log: silentLog,
          identity,
          lead() {
            working.add(identity)
            return { stop: async () => void working.delete(identity) }
          },
        }),
      ]),
    )
    /** Half a second at a time; the candidates' requests are answered before time goes on. */
    const pass = async (ms: number) => {
      for (let passed = 0; passed < ms; passed += 500) {
        clock.advance(500)
        for (let turn = 0; turn < 4; turn++) await client.get(resources.leases, metadata)
      }
    }
    try {
      await pass(12_000)
      expect([...working], 'the ghost may still be alive').toEqual([])
      await pass(8_000)
      expect(working.size, 'the ghost is dead').toBe(1)
      const [first = ''] = working
      await server.until<Lease>(resources.leases, lease, ({ spec }) => spec?.holderIdentity === first)
      await candidates.get(first)?.stop()
      expect(working.size).toBe(0)
      await pass(4_000)
      expect([...working]).toEqual(['one', 'two'].filter((identity) => identity !== first))
    } finally {
      await Promise.all([...candidates.values()].map((candidate) => candidate.stop()))
      await server.stop()
    }
  },
)
