/** The cluster's DNS server: the records of all names (kubernetes/dns, docs/specification.md), and its answers over the network. */
import { createSocket, Socket } from 'node:dgram'
import { connect, createServer } from 'node:net'
import * as packets from 'dns-packet'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import type { Endpoints, Service } from '#kit/api/objects.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { freePort } from '#kit/etcd-api/real-etcd.ts'
import { startDnsServer } from '#proxy/given/dns/dns-server.ts'
import { askNameservers, messagesOf, withLength } from '#proxy/given/dns/name-servers.ts'
import { serviceRecords, Zone } from '#proxy/given/dns/zone.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'

const metadata = { namespace: 'shop', name: 'web' }
const ports = [{ name: 'http', port: 80 }, { port: 443 }]
const web: Service = { metadata, spec: { clusterIP: '10.96.0.7', ports } }
const headless: Service = { metadata: { ...metadata, name: 'db' }, spec: { clusterIP: 'None' } }
const databases: Endpoints = {
  subsets: [
    {
      addresses: [{ ip: '10.244.1.2', hostname: 'db-0' }, { ip: '10.244.2.3' }],
      notReadyAddresses: [{ ip: '10.244.2.4', hostname: 'db-2' }],
      ports: [{ name: 'sql', port: 5432 }],
    },
  ],
}
const outside: Service = {
  metadata: { ...metadata, name: 'mail' },
  spec: { type: 'ExternalName', externalName: 'mail.example' },
}
const many: Endpoints = {
  subsets: [{ addresses: Array.from({ length: 60 }, (_, at) => ({ ip: `10.244.9.${at}` })) }],
}
const zone = new Zone(
  [
    ...serviceRecords(web, undefined, 'cluster.local'),
    ...serviceRecords(headless, databases, 'cluster.local'),
    ...serviceRecords(outside, undefined, 'cluster.local'),
    ...serviceRecords({ ...headless, metadata: { ...metadata, name: 'many' } }, many, 'cluster.local'),
  ],
  'cluster.local',
)

describe('a name of the cluster', () => {
  const look = (name: string, type = 'A') => {
    const answer = zone.answer({ name, type })
    return answer.result === 'found' ? answer.records.map(({ data }) => data) : answer.result
  }

  it('of a Service gives its cluster IP, in upper and lower case', () => {
    expect(look('web.shop.svc.cluster.local')).toEqual(['10.96.0.7'])
    expect(look('WEB.Shop.svc.cluster.local.')).toEqual(['10.96.0.7'])
    expect(look('web.other.svc.cluster.local')).toBe('no such name')
  })

  it('of a headless Service gives all ready endpoints, and each has its own name, too', () => {
    expect(look('db-0.db.shop.svc.cluster.local')).toEqual(['10.244.1.2'])
    expect(look('10-244-2-3.db.shop.svc.cluster.local')).toEqual(['10.244.2.3'])
    expect(look('db-2.db.shop.svc.cluster.local')).toBe('no such name')
    expect([...look('db.shop.svc.cluster.local')].sort()).toEqual(['10.244.1.2', '10.244.2.3'])
    onlyForOurSolution(6, 'an order of the records in an answer')
    expect(look('db.shop.svc.cluster.local')).toEqual(['10.244.1.2', '10.244.2.3'])
  })

  it('of a port gives its number and its host (SRV)', () => {
    const target = 'web.shop.svc.cluster.local'
    expect(look(`_http._tcp.${target}`, 'SRV')).toEqual([{ port: 80, target }])
    expect(look('_sql._tcp.db.shop.svc.cluster.local', 'SRV')).toHaveLength(2)
  })

  it('exists without an IPv6 address, and above other names: the answer is not NXDOMAIN', () => {
    expect(look('web.shop.svc.cluster.local', 'AAAA')).toEqual([])
    expect(look('shop.svc.cluster.local')).toEqual([])
  })

  it('can be made from the address of a pod, or be a reverse name (PTR)', () => {
    expect(look('10-244-1-2.shop.pod.cluster.local')).toEqual(['10.244.1.2'])
    expect(look('7.0.96.10.in-addr.arpa', 'PTR')).toEqual(['web.shop.svc.cluster.local'])
    expect(look('1.1.96.10.in-addr.arpa', 'PTR')).toBe('elsewhere')
  })

  it('must end with the whole cluster domain', () => {
    expect(look('www.example')).toBe('elsewhere')
    expect(look('web.xcluster.local')).toBe('elsewhere')
  })
})

describe('over the wire', () => {
  let server: Awaited<ReturnType<typeof startDnsServer>>
  /** Another name server, on UDP and TCP. Its UDP answers have at most one record. */
  const elsewhere = createSocket('udp4')
  const elsewhereTcp = createServer(async (connection) => {
    for await (const message of messagesOf(connection)) connection.write(withLength(outsideAnswer(message)))
  })
  function outsideAnswer(message: Buffer, most = Number.POSITIVE_INFINITY): Buffer {
    const { id, questions = [] } = packets.decode(message)
    const [name = ''] = questions.map((question) => question.name)
    const answers = Array.from({ length: name === 'long.example' ? 50 : 1 }, (_, at) => ({
      type: 'A' as const,
      name,
      ttl: 60,
      data: `192.0.2.${9 + at}`,
    }))
    const flags = answers.length > most ? packets.TRUNCATED_RESPONSE : 0
    return packets.encode({ type: 'response', id, flags, questions, answers: answers.slice(0, most) })
  }
  beforeAll(async () => {
    elsewhere.on('message', (message, from) => elsewhere.send(outsideAnswer(message, 1), from.port, from.address))
    // A port that the system chooses for TCP may be in use for UDP.
    const port = await freePort()
    await new Promise<void>((resolve) => elsewhereTcp.listen(port, '127.0.0.1', resolve))
    await new Promise<void>((resolve) => elsewhere.bind(port, '127.0.0.1', resolve))
    server = await startDnsServer({
      address: '127.0.0.1',
      port: 0,
      answer: (question) => zone.answer(question),
      // Nobody listens at the first one.
      nameservers: ['127.0.0.1:1', `127.0.0.1:${port}`],
      log: silentLog,
    })
  })
  afterAll(async () => {
    await server.stop()
    elsewhere.close()
    elsewhereTcp.close()
  })

  const query = (name: string, type: 'A' | 'SRV' = 'A') =>
    packets.encode({ type: 'query', id: 7, flags: packets.RECURSION_DESIRED, questions: [{ name, type }] })

  type Response = packets.DecodedPacket & { readonly rcode?: string }

  function ask(name: string): Promise<Response> {
    const socket = createSocket('udp4')
    return new Promise<Response>((resolve) => {
      socket.once('message', (response) => resolve(packets.decode(response)))
      socket.send(query(name), server.port, '127.0.0.1')
    }).finally(() => socket.close())
  }
  const data = ({ answers = [] }: packets.DecodedPacket) => answers.map((answer) => 'data' in answer && answer.data)

  it('answers with the records, or with NXDOMAIN', async () => {
    const found = await ask('web.shop.svc.cluster.local')
    expect({ id: found.id, rcode: found.rcode, data: data(found) }).toEqual({
      id: 7,
      rcode: 'NOERROR',
      data: ['10.96.0.7'],
    })
    expect((await ask('nobody.shop.svc.cluster.local')).rcode).toBe('NXDOMAIN')
  })

  it('forwards all other names, also the target of an ExternalName Service', async () => {
    expect(data(await ask('www.example'))).toEqual(['192.0.2.9'])
    expect(data(await ask('mail.shop.svc.cluster.local'))).toEqual(['mail.example', '192.0.2.9'])
  })

  async function askOverTcp(name: string): Promise<Response> {
    const connection = connect(server.port, '127.0.0.1')
    connection.write(withLength(query(name)))
    for await (const message of messagesOf(connection)) return packets.decode(message)
    throw new Error('The connection ended without an answer.')
  }

  it.each([
    ['of the cluster', 'many.shop.svc.cluster.local', 60],
    ['of other name servers', 'long.example', 50],
  ])('gives long answers %s over TCP, and says so over UDP', async (_, name, count) => {
    const short = await ask(name)
    expect({ isCut: short.flag_tc, answers: short.answers }).toEqual({ isCut: true, answers: [] })
    expect((await askOverTcp(name)).answers).toHaveLength(count)
  })

  it('gives up a name server to which no way leads, as on a machine without a network', async () => {
    /** As Node does it: an error goes to the callback, if there is one. */
    const connect = vi.spyOn(Socket.prototype, 'connect').mockImplementation(function (
      this: Socket,
      ...args: unknown[]
    ) {
      const error = new Error('connect ENETUNREACH')
      const callback = args.find((arg) => typeof arg === 'function')
      queueMicrotask(() => (callback ? callback(error) : this.emit('error', error)))
    })
    expect(await askNameservers(['127.0.0.1'], query('www.example'))).toBeUndefined()
    connect.mockRestore()
  })

  it('asks name servers that have IPv6 addresses', async () => {
    const ipv6 = createSocket('udp6')
    ipv6.on('message', (message, from) => ipv6.send(outsideAnswer(message), from.port, from.address))
    const hasIpv6 = await new Promise<boolean>((resolve) => {
      ipv6.once('error', () => resolve(false))
      ipv6.bind(0, '::1', () => resolve(true))
    })
    // Some containers have no IPv6 at all.
    if (hasIpv6) {
      const answer = await askNameservers([`[::1]:${ipv6.address().port}`], query('www.example'))
      expect(data(packets.decode(answer!))).toEqual(['192.0.2.9'])
    }
    ipv6.close()
  })
})
