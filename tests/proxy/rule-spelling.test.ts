/** The kernel prints rules in its own format. Equal rules are recognised, and no others. */
import { describe, expect, it } from 'vitest'
import { inSpellingOf as inNftSpellingOf } from '#proxy/given/nftables/rule-spelling.ts'
import { inSpellingOf } from '#proxy/given/rule-spelling.ts'

/** True if the kernel's output contains the wanted rule. */
function recognises(wanted: string, printed: string): boolean {
  const inNat = (rule: string) => ({ nat: { KUBE: [rule] }, filter: {} })
  return inSpellingOf(inNat(wanted), inNat(printed)).nat.KUBE?.[0] === wanted
}

describe('a rule that the kernel prints', () => {
  it.each([
    ['-s 10.244.1.5/16 -j RETURN', '-s 10.244.0.0/16 -j RETURN'],
    ['-p TCP --dport 80 -d 10.96.5.1 -j RETURN', '-d 10.96.5.1/32 -p tcp -m tcp --dport 80 -j RETURN'],
    ['-j MARK --or-mark 0x4000', '-j MARK --set-xmark 0x4000/0x4000'],
    ['-j MARK --xor-mark 0x4000', '-j MARK --set-xmark 0x4000/0x0'],
    ['-j MARK --and-mark 0xffffbfff', '-j MARK --set-xmark 0x0/0x4000'],
    [' -p 6  --dport 0:65535 -j RETURN ', '-p tcp -m tcp -j RETURN'],
    ['-m conntrack --ctstate established,related', '-m conntrack --ctstate RELATED,ESTABLISHED'],
    ['-m addrtype --dst-type LOCAL --src-type LOCAL', '-m addrtype --src-type LOCAL --dst-type LOCAL'],
    ['-j REJECT', '-j REJECT --reject-with icmp-port-unreachable'],
    [
      '-m statistic --mode random --probability 0.3333 -j RETURN',
      '-m statistic --mode random --probability 0.33330000006 -j RETURN',
    ],
    ['-m comment --comment "plain" -j RETURN', '-m comment --comment plain -j RETURN'],
  ])('is the same as %s', (wanted, printed) => {
    expect(recognises(wanted, printed)).toBe(true)
  })

  it.each([
    ['-d 10.96.5.1 -j RETURN', '-d 10.96.5.2/32 -j RETURN'],
    ['! -d 10.96.5.1 -j RETURN', '-d 10.96.5.1/32 -j RETURN'],
    ['-m comment --comment "new" -j RETURN', '-m comment --comment old -j RETURN'],
    ['-j MASQUERADE --random-fully', '-j MASQUERADE'],
    ['-d 10.96.5.1 -j RETURN', '-m geoip --country XX -j DROP'],
  ])('is different from %s', (wanted, printed) => {
    expect(recognises(wanted, printed)).toBe(false)
  })
})

describe('a rule that nft prints', () => {
  const recognises = (wanted: string, printed: string) =>
    inNftSpellingOf({ firewall: [wanted] }, { firewall: [printed] }).firewall?.[0] === wanted

  it.each([
    ['{ 198.51.100.0/24, 9.0.0.0/8, 10.0.0.0/8 }', '{ 9.0.0.0-10.255.255.255, 198.51.100.0/24 }'],
    ['{ 10.1.2.3/8, 10.7.0.0/16 }', '{ 10.0.0.0/8 }'],
    ['{ 9.0.0.1/32 }', '9.0.0.1'],
    [' {9.0.0.1,9.0.0.3} ', '{ 9.0.0.1, 9.0.0.3 }'],
    // In the words of IPv4, as the kernel's text is translated: 2001:db8::/32 and one address.
    ['{ fd00::1/32, 2001:db8::/032 }', '{ 2001:db8::/032, fd00::1 }'],
  ])('is the same as %s', (wanted, printed) => {
    expect(recognises(`ip saddr != ${wanted} drop`, `ip saddr != ${printed} drop`)).toBe(true)
  })

  it.each([
    ['ip saddr != { 10.0.0.0/8 } drop', 'ip saddr != { 10.0.0.0/9 } drop'],
    ['ip saddr != { 10.0.0.0/8 } drop', 'ip saddr != { 10.0.0.0/8 } accept'],
    ['ip saddr 10.0.0.1 goto a', 'ip saddr 10.0.0.2 goto a'],
  ])('is different from %s', (wanted, printed) => {
    expect(recognises(wanted, printed)).toBe(false)
  })
})
