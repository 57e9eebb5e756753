/**
 * The packet simulator of lab 6, with small rules whose effect is known, and with the rules of a real kube-proxy.
 */
import { describe, expect, it } from 'vitest'
import { parseIptablesSave, type Rules } from '#kit/contracts/proxy-rules.ts'
import { restoreInto } from '#proxy/given/iptables-restore.ts'
import { parseRule } from '#proxy/given/iptables-rule.ts'
import { MemoryIptables } from '#proxy/given/memory-iptables.ts'
import { recording } from '#tests/recordings/files.ts'
import { allWalks, type Packet, walkPacket } from './packet-walk.ts'

const packet: Packet = { source: '10.244.1.99', destination: '10.96.5.1', protocol: 'tcp', port: 80 }
const nat = (chains: Rules['nat']): Rules => ({ nat: chains, filter: {} })

describe('parsing a rule', () => {
  it('gives the same result for every spelling and order', () => {
    const inOrder = parseRule('-d 10.96.5.1/32 -p tcp -m comment --comment "a: b" -m tcp --dport 80 -j KUBE-SVC-A')
    const otherwise = parseRule(
      '-m comment --comment "x" -p tcp --dport 80 --jump KUBE-SVC-A --destination 10.96.5.1/32',
    )
    const sorted = (rule: typeof inOrder) => [...rule.matches].sort((a, b) => (a.kind < b.kind ? -1 : 1))
    expect(sorted(otherwise)).toEqual(sorted(inOrder))
    expect(otherwise.target).toEqual(inOrder.target)
  })

  it('refuses unknown options, and names them', () => {
    expect(() => parseRule('-m geoip --country XX -j DROP')).toThrow('"-m geoip"')
    expect(() => parseRule('--tcp-flags SYN SYN -j DROP')).toThrow('"--tcp-flags"')
    expect(() => parseRule('-p tcp --dport 80-j KUBE-EXT-A')).toThrow('Is a space missing in "80-j"?')
    expect(() => parseRule('-m comment --comment web-j KUBE-EXT-A')).toThrow('Is a space missing in "web-j"?')
    expect(() => parseRule('-d 10.96.5.1/32 -j')).toThrow('This rule is incomplete')
  })
})

describe('walking a packet', () => {
  it('checks the rules in order, and returns at the end of a chain', () => {
    const rules = nat({
      PREROUTING: ['-j FIRST', '-j SECOND'],
      FIRST: ['-d 10.0.0.0/8 -j RETURN', '-j DNAT --to-destination 1.1.1.1'],
      SECOND: ['! -s 10.0.0.0/8 -j DNAT --to-destination 2.2.2.2', '-p tcp -j DNAT --to-destination 3.3.3.3:8080'],
    })
    expect(walkPacket(rules, packet)).toMatchObject({ destination: '3.3.3.3', port: 8080, outcome: 'forwarded' })
  })

  it('decides between INPUT and FORWARD by the rewritten destination', () => {
    const rules: Rules = {
      nat: { PREROUTING: ['-d 10.96.5.1 -j DNAT --to-destination 10.244.0.11:80'] },
      filter: { INPUT: ['-p tcp --dport 80 -j REJECT'], FORWARD: ['-j DROP'] },
    }
    expect(walkPacket(rules, packet).outcome).toBe('rejected')
    expect(walkPacket(rules, { ...packet, destination: '10.96.5.2' }).outcome).toBe('dropped')
  })

  it('knows marks, connection states and local addresses', () => {
    const rules: Rules = {
      nat: {
        OUTPUT: ['-m addrtype --dst-type LOCAL -j DNAT --to-destination 10.244.1.5:8080'],
        PREROUTING: ['-j MARK --set-xmark 0x4000/0x4000'],
        POSTROUTING: ['-m mark --mark 0x4000/0x4000 -j MASQUERADE'],
      },
      filter: { OUTPUT: ['-m conntrack ! --ctstate DNAT -j DROP'] },
    }
    expect(walkPacket(rules, packet)).toMatchObject({ masqueraded: true, mark: 0x4000, source: '10.244.0.11' })
    expect(walkPacket(rules, { ...packet, from: 'node' }).outcome).toBe('dropped')
    const toItself = { ...packet, from: 'node', destination: '127.0.0.1' } as const
    expect(walkPacket(rules, toItself)).toMatchObject({ destination: '10.244.1.5', masqueraded: false })
  })

  it('leaves nothing to chance at the probabilities 0 and 1', () => {
    const withChance = (probability: number, ip: string) =>
      `-m statistic --mode random --probability ${probability} -j DNAT --to-destination ${ip}`
    const rules = nat({ PREROUTING: [withChance(0, '1.1.1.1'), withChance(1, '2.2.2.2')] })
    for (const answer of [true, false]) {
      expect(walkPacket(rules, packet, { choose: () => answer }).destination).toBe('2.2.2.2')
    }
  })

  it('tells which rules matched', () => {
    const rules = nat({ PREROUTING: ['-p udp -j A', '-j A'], A: ['-j DNAT --to-destination 10.244.1.5:80'] })
    expect(walkPacket(rules, packet).rules.map(({ text }) => text)).toEqual([
      '-t nat -A PREROUTING -j A',
      '-t nat -A A -j DNAT --to-destination 10.244.1.5:80',
    ])
  })

  it('finds loops, and jumps to missing chains', () => {
    expect(() => walkPacket(nat({ PREROUTING: ['-j A'], A: ['-j PREROUTING'] }), packet)).toThrow('loop')
    expect(() => walkPacket(nat({ PREROUTING: ['-j A'] }), packet)).toThrow('No chain A')
  })
})

describe('all walks', () => {
  it('have probabilities that add up to 1', () => {
    const rules = nat({
      PREROUTING: [
        '-m statistic --mode random --probability 0.25 -j DNAT --to-destination 1.1.1.1',
        '-m statistic --mode random --probability 0.5 -j DNAT --to-destination 2.2.2.2',
      ],
    })
    const shares = Object.fromEntries(allWalks(rules, packet).map((walk) => [walk.destination, walk.probability]))
    expect(shares).toEqual({ '1.1.1.1': 0.25, '2.2.2.2': 0.375, '10.96.5.1': 0.375 })
  })
})

describe('restoring', () => {
  const before: Rules = { nat: { PREROUTING: ['-j A'], A: ['-j B'], B: [] }, filter: {} }

  it('works like the kernel, and is atomic', () => {
    const text = '*nat\n:A - [0:0]\n-A A -j RETURN\n-X B\nCOMMIT\n'
    expect(restoreInto(before, text).nat).toMatchObject({ PREROUTING: ['-j A'], A: ['-j RETURN'] })
    expect(restoreInto(before, text).nat).not.toHaveProperty('B')
    expect(() => restoreInto(before, '*nat\n-X B\nCOMMIT\n')).toThrow('a rule in A jumps to it')
    expect(() => restoreInto(before, '*nat\n-X A\nCOMMIT\n')).toThrow('because it has rules')
    expect(() => restoreInto(before, '*nat\n-A C -j RETURN\nCOMMIT\n')).toThrow('No chain by that name')
    expect(() => restoreInto(before, '*nat\n-A A -j C\nCOMMIT\n')).toThrow('No chain C')
    expect(() => restoreInto(before, '*nat\n-A A -j B\n')).toThrow('COMMIT is missing')
  })

  it('is the inverse of saving', async () => {
    const stack = new MemoryIptables()
    await stack.restore('*nat\n:A - [0:0]\n-A PREROUTING -j A\n-A A -m comment --comment "x y" -j RETURN\nCOMMIT\n')
    expect(parseIptablesSave(await stack.save())).toEqual(stack.rules)
  })
})

const situations = recording<Record<string, { rules: string }>>('kube-proxy-iptables.json')

describe('the rules of a real kube-proxy', () => {
  const ends = (situation: string, different: Partial<Packet> = {}) =>
    allWalks(
      parseIptablesSave(situations[situation]!.rules),
      { ...packet, ...different },
      { nodeAddresses: ['10.0.0.5'] },
    )
      .map(({ outcome, destination, port, masqueraded, probability }) => {
        const where = outcome === 'forwarded' ? `${destination}:${port}` : outcome
        return `${where}${masqueraded ? ' masqueraded' : ''} ${probability.toFixed(3)}`
      })
      .sort()

  it('do what the documentation of kube-proxy says', () => {
    const outside = { source: '198.51.100.7' }
    const toNodePort = { ...outside, destination: '10.0.0.5', port: 30080 }
    expect(ends('three-endpoints')).toEqual(['10.244.1.5:8080 0.333', '10.244.1.6:8080 0.333', '10.244.2.7:8080 0.333'])
    expect(ends('no-endpoints')).toEqual(['rejected 1.000'])
    expect(ends('one-endpoint', outside)).toEqual(['10.244.1.5:8080 masqueraded 1.000'])
    expect(ends('one-endpoint', { source: '10.244.1.5' })).toEqual(['10.244.1.5:8080 masqueraded 1.000'])
    expect(ends('nodeport', toNodePort)).toEqual([
      '10.244.1.5:8080 masqueraded 0.500',
      '10.244.2.7:8080 masqueraded 0.500',
    ])
    expect(ends('nodeport-local', toNodePort)).toEqual(['10.244.1.5:8080 1.000'])
    expect(ends('nodeport-local-none-here', toNodePort)).toEqual(['dropped 1.000'])
    expect(ends('internal-local-none-here')).toEqual(['dropped 1.000'])
    const toLoadBalancer = { destination: '203.0.113.7', source: '192.0.2.200' }
    expect(ends('loadbalancer-source-ranges', toLoadBalancer)).toEqual(['dropped 1.000'])
  })
})

it.each([
  ['-m statistic --mode random ! --probability 0.25', 0.75],
  ['-m statistic --mode nth ! --every 4 --packet 0', 0.75],
  ['-m statistic --mode random --probability 0.25 ! -s 192.0.2.1', 0.25],
  ['-m recent ! --rcheck --name L', 1],
])('negates only the option after the ! in %s', (match, share) => {
  const walks = allWalks(nat({ PREROUTING: [`${match} -j DNAT --to-destination 1.1.1.1`] }), packet)
  expect(walks.find(({ destination }) => destination === '1.1.1.1')?.probability).toBe(share)
})

it('renews with -m recent --update only an entry that matches', () => {
  const rules = nat({ PREROUTING: ['-m recent --update --seconds 60 --name L -j MARK --set-mark 1'] })
  const recent = new Map([['L', new Map([[packet.source, 0]])]])
  const markAt = (nowSeconds: number) => walkPacket(rules, packet, { recent, nowSeconds }).mark
  expect([50, 100, 200, 201].map(markAt)).toEqual([1, 1, 0, 0])
})
