import type { Isolation } from '#kit/contracts/network-policy.ts'
import { mergeRules } from '#kit/contracts/proxy-rules.ts'
import { policyRules } from '#proxy/policies/policy-rules.ts'
import { walkPacket } from '#simulators/packet-walk.ts'
import type { Demo } from '#testing/demo.ts'
import { OUTSIDER, packet } from '../fixtures.ts'
import { db, web } from '../policy-fixtures.ts'

const forwarding = { filter: { FORWARD: ['-j KUBE-FORWARD'], 'KUBE-FORWARD': [] } }
const onlyWeb = [{ peers: [`${web.ip}/32`], ports: [{ protocol: 'TCP', first: 5432, last: 5432 }] }] as const
const PACKETS = [
  ['web → db:5432', web.ip, db.ip, 5432, 'NEW'],
  ['db answers web', db.ip, web.ip, 40_000, 'ESTABLISHED'],
  ['web → db:22', web.ip, db.ip, 22, 'NEW'],
  ['outside → db:5432', OUTSIDER, db.ip, 5432, 'NEW'],
  ['db → outside:443', db.ip, OUTSIDER, 443, 'NEW'],
] as const

export const demo: Demo = {
  about: 'A policy closes db in both directions, and allows only web to connect to its port 5432.',
  play(tell) {
    const isolations: Isolation[] = [{}, { ingress: onlyWeb, egress: [] }]
    const nodes = isolations.map((isolation) => mergeRules(forwarding, policyRules(db, isolation)))
    tell(`${''.padEnd(20)}before     after`)
    for (const [story, source, destination, port, connection] of PACKETS) {
      const walks = nodes.map((rules) => walkPacket(rules, packet({ source, destination, port }), { connection }))
      tell(`${story.padEnd(20)}${walks.map(({ outcome }) => outcome).join('  ')}`)
    }
  },
}
