import { portRecords } from '#proxy/dns/endpoints.ts'
import type { Demo } from '#testing/demo.ts'

const service = {
  metadata: { namespace: 'shop', name: 'db' },
  spec: { clusterIP: 'None', ports: [{ name: 'sql', port: 80 }] },
}
const PODS = [
  { ip: '10.244.1.2', hostname: 'db-0', port: 5432 },
  { ip: '10.244.2.9', hostname: 'db-1', port: 5433 },
]
const subsets = PODS.map(({ port, ...address }) => ({ addresses: [address], ports: [{ name: 'sql', port }] }))

export const demo: Demo = {
  about: 'A headless Service has the port 80. During an update, db-0 listens at 5432, and db-1 at 5433.',
  play(tell) {
    tell('A client asks for _sql._tcp.db.shop.svc.cluster.local, and tries each answer:')
    for (const { data } of portRecords(service, { subsets }, 'cluster.local')) {
      if (typeof data === 'string') continue
      const listens = PODS.some(({ hostname, port }) => data.target.startsWith(`${hostname}.`) && data.port === port)
      tell(`  ${data.target}:${data.port}: ${listens ? 'connected' : 'connection refused'}`)
    }
  },
}
