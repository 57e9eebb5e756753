import type { Rules } from '#kit/contracts/proxy-rules.ts'
import { allWalks, type Packet } from '#simulators/packet-walk.ts'

/** Where these rules send the packet, and which source the pod sees. */
export function describeEnds(rules: Rules, sent: Packet): string {
  const walks = allWalks(rules, sent)
  const { outcome, source } = walks[0]!
  if (outcome === 'dropped' || outcome === 'rejected') return outcome
  const pods = walks.map(({ destination }) => destination).sort()
  return `${pods.join(' or ')}, which sees the source ${source}`
}
