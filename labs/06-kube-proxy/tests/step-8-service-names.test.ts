/** Step 6.8 ★: names of Services, and answers to questions about them. */
import { describe, expect } from 'vitest'
import type { Service } from '#kit/api/objects.ts'
import { answer, recordsOf } from '#proxy/dns/services.ts'
import type { DnsRecord, DnsRecords } from '#proxy/given/dns/records.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'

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
      const records = recordsOf(service({ clusterIP: '10.96.0.7', ports: [{ name: 'http', port: 80 }] }), DOMAIN)
      expect(records).toHaveLength(2)
      expect(records).toContainEqual({ name, type: 'A', data: '10.96.0.7' })
      expect(records).toContainEqual({ name: '7.0.96.10.in-addr.arpa', type: 'PTR', data: name })
      expect(recordsOf(service({ clusterIP: '10.96.0.8' }, 'other'), 'k8s.test')).toContainEqual({
        name: 'web.other.svc.k8s.test',
        type: 'A',
        data: '10.96.0.8',
      })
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
      rule: '"None" is no address. Step 6.9 writes the records of headless Services.',
      source,
    },
    () => {
      expect([service({ clusterIP: 'None' }), service({})].map((each) => recordsOf(each, DOMAIN))).toEqual([[], []])
    },
  )
})

describe('a question', () => {
  const name = 'web.shop.svc.cluster.local'
  const address: DnsRecord = { name, type: 'A', data: '10.96.0.7' }
  const other: DnsRecord = { name: `mail.shop.svc.${DOMAIN}`, type: 'CNAME', data: 'mail.example.com' }
  const reverse: DnsRecord = { name: '7.0.96.10.in-addr.arpa', type: 'PTR', data: name }
  const records: DnsRecords = new Map<string, DnsRecord[]>([
    [name, [address]],
    [other.name, [other]],
    [reverse.name, [reverse]],
    ['shop.svc.cluster.local', []],
  ])
  const ask = (asked: string, type = 'A') => answer({ name: asked, type }, records, DOMAIN)

  labTest(
    'is answered with the records of its type',
    {
      scenario: 'A client asks for the address (A) of a Service, and another one for the name of an address (PTR).',
      rule: 'Look up the name, and return the records of the wanted type.',
      source: 'RFC 1034 §4.3.2',
    },
    () => {
      expect(ask(name)).toEqual({ result: 'found', records: [address] })
      expect(ask(reverse.name, 'PTR')).toEqual({ result: 'found', records: [reverse] })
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
      expect(ask('Web.SHOP.svc.cluster.local.')).toEqual({ result: 'found', records: [address] })
    },
  )

  labTest(
    'for a missing type gets an empty answer',
    {
      scenario:
        'A client asks for the IPv6 address (AAAA) of the Service. Another one asks for the name of its namespace.',
      rule: 'The name exists, so the answer is `found` without records. After "no such name", clients give up.',
      source: 'RFC 2308 §2.2',
    },
    () => {
      expect(ask(name, 'AAAA')).toEqual({ result: 'found', records: [] })
      expect(ask('shop.svc.cluster.local')).toEqual({ result: 'found', records: [] })
    },
  )

  labTest(
    'is answered with another name, whatever its type',
    {
      scenario: 'A client asks for the addresses of an ExternalName: A and AAAA.',
      rule: 'A CNAME answers all questions about its name.',
      source: 'RFC 1034 §3.6.2',
    },
    () => {
      expect([ask(other.name), ask(other.name, 'AAAA')]).toEqual(Array(2).fill({ result: 'found', records: [other] }))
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
      const answers = ['nobody.shop.svc.cluster.local', DOMAIN, 'NOBODY.Cluster.Local.'].map((each) => ask(each).result)
      expect(answers).toEqual(['no such name', 'no such name', 'no such name'])
    },
  )

  labTest(
    'about a name outside the cluster is passed on',
    {
      scenario: 'Clients ask for www.example.com, and for web.xcluster.local.',
      rule: 'A name belongs to the domain only if a dot stands before it.',
      source,
    },
    () => {
      expect(['www.example.com', 'web.xcluster.local', 'xcluster.local'].map((each) => ask(each))).toEqual(
        Array(3).fill({ result: 'elsewhere' }),
      )
    },
  )
})
