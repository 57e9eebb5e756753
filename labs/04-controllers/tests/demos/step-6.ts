import { evictionTimeMs } from '#controllers/nodes/eviction.ts'
import { conditionsWhenSilent, type Heartbeat, observeHeartbeat } from '#controllers/nodes/heartbeat.ts'
import { UNREACHABLE, wantedTaints } from '#controllers/nodes/taints.ts'
import type { Demo } from '#testing/demo.ts'
import { ago, NOW_MS, node, pod } from '../support/objects.ts'

export const demo: Demo = {
  about:
    'A node falls silent, and its clock is two hours fast. Your code looks at it every 5 seconds. The pod web tolerates an unreachable node for 300 seconds, as most pods do.',
  play(tell) {
    const web = pod('web', {
      spec: { tolerations: [{ key: UNREACHABLE, operator: 'Exists', tolerationSeconds: 300 }] },
    })
    let silent = node('node-1', 'True')
    let heartbeat: Heartbeat | undefined
    const lease = { spec: { renewTime: ago(-2 * 3600) } }
    tell('node-1 sends its last heartbeat, with a time that is two hours ahead.', 0)
    for (let atMs = 0; atMs <= 600_000; atMs += 5_000) {
      const nowMs = NOW_MS + atMs
      heartbeat = observeHeartbeat(heartbeat, silent, lease, nowMs)
      const conditions = conditionsWhenSilent(silent, heartbeat, nowMs, 50_000)
      const taints = wantedTaints(silent, false, nowMs)
      if (conditions) {
        silent = { ...silent, status: { conditions } }
        tell(`Ready is ${conditions.find(({ type }) => type === 'Ready')?.status}.`, atMs)
      } else if (taints) {
        silent = { ...silent, spec: { taints } }
        tell(`Its taints: ${taints.map(({ key, effect }) => `${key.split('/')[1]}:${effect}`).join(', ')}`, atMs)
      }
      const dueMs = evictionTimeMs(web, silent.spec?.taints ?? [], nowMs)
      if (dueMs !== undefined && dueMs <= nowMs) return tell('The pod web is evicted.', atMs)
    }
    tell('The pod web is still on the dead node.', 600_000)
  },
}
