/** Step 6.9 ★: names of the pods behind a headless Service, and of ports. */
import { describe, expect } from 'vitest'
import type { Endpoints, Service } from '#kit/api/objects.ts'
import { headlessRecords, portRecords } from '#proxy/dns/endpoints.ts'
import type { DnsRecord } from '#proxy/given/dns/records.ts'
import { expectSameItems } from '#testing/by-meaning.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'

const source = 'kubernetes/dns docs/specification.md'
const DOMAIN = 'cluster.local'
const NAME = 'db.shop.svc.cluster.local'
const service = (spec: Service['spec']): Service => deepFreeze({ metadata: { namespace: 'shop', name: 'db' }, spec })
const headless = service({ clusterIP: 'None', ports: [{ name: 'sql', port: 80, targetPort: 5432 }] })
const subsets = (...all: NonNullable<Endpoints['subsets']>): Endpoints => deepFreeze({ subsets: all })
const members = subsets({
  addresses: [{ ip: '10.244.1.2', hostname: 'db-0' }, { ip: '10.244.2.3' }],
  ports: [{ name: 'sql', port: 5432 }],
})
const starting = subsets(
  { notReadyAddresses: [{ ip: '10.244.2.5' }], ports: [{ name: 'sql', port: 5433 }] },
  { ...members.subsets![0], notReadyAddresses: [{ ip: '10.244.2.4', hostname: 'db-2' }] },
)

/** Each record as a line of a zone file: "db.shop.svc.cluster.local A 10.244.1.2". */
function lines(records: readonly DnsRecord[], only?: DnsRecord['type']): string[] {
  return records
    .filter(({ type }) => only === undefined || type === only)
    .map(({ name, type, data }) => `${name} ${type} ${typeof data === 'string' ? data : `${data.port} ${data.target}`}`)
}

describe('a headless Service', () => {
  labTest(
    'has the addresses of all ready pods, and each pod has a name',
    {
      scenario: 'Two pods are ready. One has the hostname db-0, and the other one has none.',
      rule: "The Service's name has one A record for each ready pod. The pod's own name is its hostname, or its address with dashes, before the name of the Service.",
      source,
    },
    () => {
      const expected = (name: string) => [
        `${name} A 10.244.1.2`,
        `${name} A 10.244.2.3`,
        `db-0.${name} A 10.244.1.2`,
        `10-244-2-3.${name} A 10.244.2.3`,
      ]
      expectSameItems(lines(headlessRecords(headless, members, DOMAIN), 'A'), expected(NAME))
      noteInput({ domain: 'k8s.test' })
      expectSameItems(lines(headlessRecords(headless, members, 'k8s.test'), 'A'), expected('db.shop.svc.k8s.test'))
      noteRule('Pods that are not ready are in notReadyAddresses. They get no records.')
      noteInput('10.244.2.4 and 10.244.2.5 are in notReadyAddresses')
      const records = headlessRecords(headless, starting, DOMAIN)
      expectSameItems(lines(records, 'A'), expected(NAME))
      expect(lines(records, 'PTR'), 'PTR records').toHaveLength(2)
    },
  )

  labTest(
    'has names for the addresses of its pods',
    {
      scenario: 'A pod wants to know who 10.244.1.2 is.',
      rule: "A PTR record leads from the address in reverse to the pod's own name.",
      source,
    },
    () => {
      expectSameItems(lines(headlessRecords(headless, members, DOMAIN), 'PTR'), [
        `2.1.244.10.in-addr.arpa PTR db-0.${NAME}`,
        `3.2.244.10.in-addr.arpa PTR 10-244-2-3.${NAME}`,
      ])
    },
  )

  labTest(
    'names each address once',
    {
      scenario: 'The pods differ in their ports. So the Endpoints have two subsets, and 10.244.1.2 is in both.',
      rule: 'Each address of all subsets gets its three records once. A client that chooses at random would prefer a pod that is there twice.',
      source: 'RFC 2181 §5',
    },
    () => {
      const twice = subsets(
        { addresses: [{ ip: '10.244.1.2' }], ports: [{ name: 'sql', port: 5432 }] },
        { addresses: [{ ip: '10.244.1.2' }, { ip: '10.244.2.3' }], ports: [{ name: 'admin', port: 9 }] },
      )
      expectSameItems(lines(headlessRecords(headless, twice, DOMAIN)), [
        `${NAME} A 10.244.1.2`,
        `10-244-1-2.${NAME} A 10.244.1.2`,
        `2.1.244.10.in-addr.arpa PTR 10-244-1-2.${NAME}`,
        `${NAME} A 10.244.2.3`,
        `10-244-2-3.${NAME} A 10.244.2.3`,
        `3.2.244.10.in-addr.arpa PTR 10-244-2-3.${NAME}`,
      ])
    },
  )

  labTest(
    'has the ports of all subsets',
    {
      scenario: 'During an update, the old pod listens at 5432 and the new one at 5433. So they are in two subsets.',
      rule: 'Whichever record a client picks, it reaches a ready pod at the port where this pod listens.',
      source: 'staging/src/k8s.io/api/core/v1/types.go (EndpointSubset)',
    },
    () => {
      const first = { ip: '10.244.1.2', hostname: 'db-0' }
      const groups = subsets(
        { addresses: [first], ports: [{ name: 'sql', port: 5432 }] },
        { addresses: [{ ip: '10.244.2.3', hostname: 'db-1' }], ports: [{ name: 'sql', port: 5433 }] },
      )
      noteInput(groups)
      expectSameItems(lines(portRecords(headless, groups, DOMAIN)), [
        `_sql._tcp.${NAME} SRV 5432 db-0.${NAME}`,
        `_sql._tcp.${NAME} SRV 5433 db-1.${NAME}`,
      ])

      noteRule('A client can find each named port of each ready pod, under the protocol of this port.')
      const many = subsets(
        {
          addresses: [first],
          ports: [
            { name: 'sql', port: 5432 },
            { name: 'gossip', port: 7946, protocol: 'UDP' },
          ],
        },
        { addresses: [first], ports: [{ name: 'admin', port: 9000, protocol: 'TCP' }] },
      )
      const ports = many.subsets!.flatMap((subset) => subset.ports!)
      noteInput('db-0 is in a subset with sql and gossip (UDP), and in one with admin')
      expectSameItems(lines(portRecords(service({ clusterIP: 'None', ports }), many, DOMAIN)), [
        `_sql._tcp.${NAME} SRV 5432 db-0.${NAME}`,
        `_gossip._udp.${NAME} SRV 7946 db-0.${NAME}`,
        `_admin._tcp.${NAME} SRV 9000 db-0.${NAME}`,
      ])
    },
  )

  labTest(
    'may have no pods, and other Services have no such records',
    {
      scenario: 'A headless Service was just created, and has no Endpoints yet. Another Service has a cluster IP.',
      rule: 'Without ready pods there are no records. The Endpoints, their subsets and their addresses may be missing.',
      source,
    },
    () => {
      for (const endpoints of [undefined, {}, subsets({})]) {
        noteInput({ endpoints })
        expect(headlessRecords(headless, endpoints, DOMAIN)).toEqual([])
      }
      noteRule(
        'Only a Service with clusterIP: None has these records. Clients of a cluster IP must not see the pods behind it.',
      )
      for (const spec of [{ clusterIP: '10.96.0.7' }, { type: 'ExternalName', externalName: 'db.example.com' }, {}]) {
        noteInput(spec)
        expect(headlessRecords(service(spec), members, DOMAIN)).toEqual([])
      }
    },
  )
})

describe('a named port', () => {
  labTest(
    'of a cluster IP leads to the Service',
    {
      scenario:
        'A Service has the ports http (80), dns (53 over UDP) and calls (5060 over SCTP). Its pods listen at other ports.',
      rule: 'Clients of a Service with a cluster IP use that address, and learn nothing about the pods.',
      source,
    },
    () => {
      const ports = [
        { name: 'http', port: 80, targetPort: 8080 },
        { name: 'dns', port: 53, protocol: 'UDP' },
        { name: 'calls', port: 5060, protocol: 'SCTP' },
      ]
      const expected = (name: string) => [
        `_http._tcp.${name} SRV 80 ${name}`,
        `_dns._udp.${name} SRV 53 ${name}`,
        `_calls._sctp.${name} SRV 5060 ${name}`,
      ]
      noteInput({ clusterIP: '10.96.0.7', ports })
      expectSameItems(lines(portRecords(service({ clusterIP: '10.96.0.7', ports }), members, DOMAIN)), expected(NAME))
      noteInput({ type: 'NodePort', domain: 'k8s.test', endpoints: 'none' })
      const open = service({ type: 'NodePort', clusterIP: '10.96.0.7', ports })
      expectSameItems(lines(portRecords(open, undefined, 'k8s.test')), expected('db.shop.svc.k8s.test'))

      noteRule('A port without a name has no SRV record.')
      for (const clusterIP of ['10.96.0.7', 'None']) {
        const unnamed = [{ port: 5432 }]
        noteInput({ clusterIP, ports: unnamed })
        const endpoints = subsets({ addresses: [{ ip: '10.244.1.2' }], ports: unnamed })
        expect(portRecords(service({ clusterIP, ports: unnamed }), endpoints, DOMAIN)).toEqual([])
      }
    },
  )

  labTest(
    'of a headless Service leads to each ready pod',
    {
      scenario: 'The headless Service has the port 80, but its two ready pods listen at 5432.',
      rule: 'A client can choose each single ready pod, and reaches it at the port where it listens.',
      source,
    },
    () => {
      const expected = (name: string) => [
        `_sql._tcp.${name} SRV 5432 db-0.${name}`,
        `_sql._tcp.${name} SRV 5432 10-244-2-3.${name}`,
      ]
      noteInput(members)
      expectSameItems(lines(portRecords(headless, members, DOMAIN)), expected(NAME))
      noteInput({ domain: 'k8s.test' })
      expectSameItems(lines(portRecords(headless, members, 'k8s.test')), expected('db.shop.svc.k8s.test'))
      noteRule('Pods that are not ready are in notReadyAddresses. They get no records.')
      noteInput('10.244.2.4 and 10.244.2.5 are in notReadyAddresses')
      expectSameItems(lines(portRecords(headless, starting, DOMAIN)), expected(NAME))
    },
  )

  labTest(
    'needs pods or a cluster IP',
    {
      scenario: 'A headless Service has no pods, or its pods have no ports. An ExternalName has a port.',
      rule: 'An SRV record needs a port, and a host in this cluster. Each list in Endpoints may be missing.',
      source,
    },
    () => {
      for (const endpoints of [undefined, {}, subsets({ addresses: [{ ip: '10.244.1.2' }] })]) {
        noteInput({ endpoints })
        expect(portRecords(headless, endpoints, DOMAIN)).toEqual([])
      }
      const external = service({
        type: 'ExternalName',
        externalName: 'db.example.com',
        ports: [{ name: 'sql', port: 1 }],
      })
      noteInput(external.spec)
      expect(portRecords(external, undefined, DOMAIN)).toEqual([])
    },
  )
})
