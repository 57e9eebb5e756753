/** Step 6.8 ★: names of Services, and answers to questions about them. */
import { describe, expect } from 'vitest'
import type { Service } from '#kit/api/objects.ts'
import { answer, recordsOf } from '#proxy/dns/services.ts'
import type { DnsRecord, DnsRecords } from '#proxy/given/dns/records.ts'
import { expectSameItems } from '#testing/by-meaning.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'

const source = 'kubernetes/dns docs/specification.md'
const DOMAIN = 'cluster.local'
const service = (spec: Service['spec'], namespace = 'shop'): Service =>
  deepFreeze({ metadata: { namespace, name: 'web' }, spec })

describe('the records of a Service', () => {
  labTest(
    'lead from its name to its cluster IP, and back',
    {
      scenario:
        'The Service web has the cluster IP 10.96.0.7. In the namespace "other" there is one with the same name.',
      rule: 'An A record from the name to the address, and a PTR record from the address in reverse to the name.',
      source,
    },
    () => {
      const name = 'web.shop.svc.cluster.local'
      const ports = [{ name: 'http', port: 80 }]
      const specs = [
        {},
        { type: 'ClusterIP', externalIPs: ['192.0.2.9'] },
        { type: 'NodePort' },
        { type: 'LoadBalancer' },
      ]
      for (const spec of specs) {
        noteInput({ clusterIP: '10.96.0.7', ...spec })
        expectSameItems(recordsOf(service({ clusterIP: '10.96.0.7', ports, ...spec }), DOMAIN), [
          { name, type: 'A', data: '10.96.0.7' },
          { name: '7.0.96.10.in-addr.arpa', type: 'PTR', data: name },
        ])
      }
      noteInput({ namespace: 'other', clusterIP: '10.96.0.8', domain: 'k8s.test' })
      expectSameItems(recordsOf(service({ clusterIP: '10.96.0.8' }, 'other'), 'k8s.test'), [
        { name: 'web.other.svc.k8s.test', type: 'A', data: '10.96.0.8' },
        { name: '8.0.96.10.in-addr.arpa', type: 'PTR', data: 'web.other.svc.k8s.test' },
      ])
    },
  )

  labTest(
    'say another name for an ExternalName',
    {
      scenario: 'The Service web has the type ExternalName, and stands for www.example.com.',
      rule: 'A CNAME record: ask for the other name.',
      source,
    },
    () => {
      const records = recordsOf(service({ type: 'ExternalName', externalName: 'www.example.com' }), DOMAIN)
      expect(records).toEqual([{ name: 'web.shop.svc.cluster.local', type: 'CNAME', data: 'www.example.com' }])
    },
  )

  labTest(
    'are missing without a cluster IP',
    {
      scenario: 'One Service is headless. Another one was created a moment ago, and has no cluster IP yet.',
      rule: 'Without a cluster IP there are no records, and "None" is no address. Step 6.9 writes those of headless Services.',
      source,
    },
    () => {
      for (const spec of [{ clusterIP: 'None' }, {}]) {
        noteInput(spec)
        expect(recordsOf(service(spec), DOMAIN)).toEqual([])
      }
    },
  )
})

describe('a question', () => {
  const name = 'web.shop.svc.cluster.local'
  const address: DnsRecord = { name, type: 'A', data: '10.96.0.7' }
  const other: DnsRecord = { name: `mail.shop.svc.${DOMAIN}`, type: 'CNAME', data: 'mail.example.com' }
  const reverse: DnsRecord = { name: '7.0.96.10.in-addr.arpa', type: 'PTR', data: name }
  const db = 'db.shop.svc.cluster.local'
  const members: DnsRecord[] = [
    { name: db, type: 'A', data: '10.244.1.2' },
    { name: db, type: 'AAAA', data: 'fd00::2' },
    { name: db, type: 'A', data: '10.244.2.3' },
  ]
  const port: DnsRecord = { name: `_sql._tcp.${db}`, type: 'SRV', data: { port: 5432, target: db } }
  const records: DnsRecords = new Map<string, DnsRecord[]>([
    [name, [address]],
    [other.name, [other]],
    [reverse.name, [reverse]],
    [db, deepFreeze(members)],
    [port.name, deepFreeze([port])],
    ['shop.svc.cluster.local', []],
  ])
  function ask(asked: string, type = 'A', domain = DOMAIN) {
    noteInput({ name: asked, type, domain })
    return answer(deepFreeze({ name: asked, type }), records, domain)
  }
  function expectFound(asked: string, type: string, expected: readonly DnsRecord[]): void {
    const given = ask(asked, type)
    expect(given.result, 'result').toBe('found')
    if (given.result === 'found') expectSameItems(given.records, expected)
  }

  labTest(
    'is answered with the records of its type',
    {
      scenario: 'A client asks for the address (A) of a Service, and another one for the name of an address (PTR).',
      rule: 'The client gets the records of its name that have the wanted type.',
      source: 'RFC 1034 §4.3.2',
    },
    () => {
      expectFound(name, 'A', [address])
      expectFound(reverse.name, 'PTR', [reverse])
      expectFound(port.name, 'SRV', [port])
      noteRule('A name may have several records. The answer has all of the wanted type, and no others.')
      expectFound(db, 'A', [members[0]!, members[2]!])
      expectFound(db, 'AAAA', [members[1]!])
    },
  )

  labTest(
    'may use capital letters, and a dot at the end',
    {
      scenario: 'A client asks for "Web.SHOP.svc.cluster.local.".',
      rule: 'Names in DNS are the same in small and capital letters. A dot at the end says that the name is complete.',
      source: 'RFC 4343; RFC 1034 §3.1',
    },
    () => {
      for (const asked of ['Web.SHOP.svc.cluster.local', `${name}.`, 'Web.SHOP.svc.cluster.local.'])
        expectFound(asked, 'A', [address])
    },
  )

  labTest(
    'for a missing type does not make the client give up',
    {
      scenario:
        'A client asks for the IPv6 address (AAAA) of the Service. Another one asks for the name of its namespace.',
      rule: 'A client must not give up a name that this server knows, and gets no records of another type.',
      source: 'RFC 2308 §2.2',
    },
    () => {
      expectFound(name, 'AAAA', [])
      expectFound(name, 'CNAME', [])
      expectFound('shop.svc.cluster.local', 'A', [])
      expectFound(reverse.name, 'A', [])
    },
  )

  labTest(
    'is answered with another name, whatever its type',
    {
      scenario: 'Clients ask about an ExternalName, with questions of several types.',
      rule: 'A CNAME answers all questions about its name.',
      source: 'RFC 1034 §3.6.2',
    },
    () => {
      for (const type of ['A', 'AAAA', 'SRV', 'TXT', 'CNAME']) expectFound(other.name, type, [other])
    },
  )

  labTest(
    'about an unknown name of the cluster is not passed on',
    {
      scenario: 'A client asks for a Service that does not exist, and for the domain itself.',
      rule: 'Nobody else knows names of this domain. So the answer is `no such name`.',
      source,
    },
    () => {
      for (const asked of ['nobody.shop.svc.cluster.local', 'NOBODY.Cluster.Local.']) {
        expect(ask(asked).result).toBe('no such name')
      }
      expect(ask('nobody.k8s.test', 'A', 'k8s.test').result).toBe('no such name')
      noteRule(
        'The domain itself has no records. The answer is `no such name`, or `found` because names below it exist.',
      )
      for (const asked of [DOMAIN, `${DOMAIN}.`]) {
        const given = ask(asked)
        expect(given).toMatchObject(given.result === 'found' ? { records: [] } : { result: 'no such name' })
      }
    },
  )

  labTest(
    'about a name outside the cluster is passed on',
    {
      scenario: 'Clients ask for unknown names. Some look like names of the cluster.',
      rule: 'A name belongs to the cluster only if it is the domain, or ends with a dot and the domain.',
      source,
    },
    () => {
      const names = [
        'www.example.com',
        'web.xcluster.local',
        'xcluster.local',
        'web.cluster-local',
        'local',
        'web.cluster.local.example.com',
      ]
      for (const asked of names) expect(ask(asked).result).toBe('elsewhere')
      expect(ask('8.2.0.192.in-addr.arpa', 'PTR').result).toBe('elsewhere')
      expect(ask('nobody.cluster.local', 'A', 'k8s.test').result).toBe('elsewhere')
    },
  )
})
