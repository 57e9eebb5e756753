/** The simulated iptables answers as iptables 1.8.9 has answered to the same lines. */
import { expect, it } from 'vitest'
import { parseIptablesSave } from '#kit/contracts/proxy-rules.ts'
import { MemoryIptables } from '#proxy/given/memory-iptables.ts'
import { simulatedIptables } from '#proxy/given/small/simulated-iptables.ts'

function restore(table: string, lines: string): Promise<void> {
  return simulatedIptables(new MemoryIptables()).restore(`*${table}\n:A - [0:0]\n:B - [0:0]\n${lines}\nCOMMIT\n`)
}

it.each([
  ['nat', '-A A -p tcp --dport 80 -j DNAT --to-destination 10.0.0.1:80'],
  ['nat', '-A A -j DNAT --to-destination 10.0.0.1'],
  ['filter', '-A A -p TCP --dport 80 -j REJECT'],
  ['filter', '-A A -p sctp --dport 80 -j REJECT'],
  ['filter', '-A A -p tcp --dport 0 -j REJECT'],
  ['nat', '-A A -m statistic --mode nth --every 3 --packet 0'],
  ['nat', '-A A -m statistic --mode nth --every 1 --packet 0'],
  ['nat', '-A A -m statistic --probability 0.5 --mode random'],
  ['nat', '-A A -m mark ! --mark 0x4000/0x4000 -j RETURN'],
  ['nat', '-A A -m conntrack --ctstate established,related -m addrtype --src-type local'],
  ['nat', '-A A --src 10.0.0.1 -p tcp -j DNAT --to 10.0.0.1:80'],
  ['nat', '-A  A \t-j   B '],
  ['nat', '-F A'],
  ['nat', '-N C'],
  ['nat', '-A A -j B\n-D A -j B'],
  ['nat', '  -A A -j B'],
  ['nat', `:${'C'.repeat(28)} - [0:0]`],
])('accepts in the table %s: %j', async (table, lines) => {
  await expect(restore(table, lines)).resolves.toBeUndefined()
})

it.each([
  ['filter', '-A A -p udp -j REJECT --reject-with tcp-reset', 'only in rules with -p tcp'],
  ['filter', '-A A -p udp -j REJECT --reject-with nonsense', '"nonsense" is unknown'],
  ['filter', '-A A -p undefined -j REJECT', '"undefined" is unknown'],
  ['filter', '-A A -p icmp --dport 80 -j REJECT', 'A port needs -p'],
  ['filter', '-A A --dport 80 -p tcp -j REJECT', 'A port needs -p'],
  ['filter', '-A A -p udp -m tcp --dport 80 -j REJECT', '-m tcp needs -p tcp'],
  ['filter', '-A A -p tcp --dport 80.5 -j REJECT', 'whole number'],
  ['filter', '-A A -p tcp --dport -1 -j REJECT', 'whole number'],
  ['filter', '-A A -d 10.0.0.1 -d 10.0.0.2 -j REJECT', '-d only once'],
  ['filter', '-A A -j REJECT -j DROP', '-j only once'],
  ['filter', '-A PREROUTING -j A', 'has no chain PREROUTING'],
  ['nat', '-A FORWARD -j A', 'has no chain FORWARD'],
  ['nat', '-A A -p tcp -j DNAT --to-destination 10.0.0.1:', 'is no number'],
  ['nat', '-A A -p tcp -j DNAT --to-destination 10.0.0.1/32:80', 'is no IPv4 address'],
  ['nat', '-A A -j DNAT --to-destination 10.0.0.1:80 -p tcp', 'A port needs -p'],
  ['nat', '-A A -m statistic --mode random --probability 1.5', 'from 0 to 1'],
  ['nat', '-A A -m statistic --mode nth --every 3', '--packet'],
  ['nat', '-A A -m statistic --mode nth --every 3 --packet 3', '--packet'],
  ['nat', '-A A -j MASQUERADE\n-A PREROUTING -j A', 'MASQUERADE works only from POSTROUTING'],
  ['nat', '-A A -j DNAT --to-destination 10.0.0.1\n-A POSTROUTING -j A', 'DNAT works only from PREROUTING or OUTPUT'],
  ['nat', '-A A -j DROP', 'only in the table filter'],
  ['nat', '-A A -j REJECT', 'only in the table filter'],
  ['nat', '-A A -j B\n-A B -j A\n-A OUTPUT -j A', 'form a loop'],
  ['nat', '-A A -j OUTPUT', 'a chain of the kernel'],
  ['nat', '-A A -j C\n:C - [0:0]', 'must be created before'],
  ['nat', '-A A -j B # comment', '"#"'],
  ['nat', '-A A ! -m mark --mark 0x4000/0x4000 -j RETURN', '"-m mark ! --mark'],
  ['nat', '-A A -s ! 10.0.0.1 -j B', '"! -s'],
  ['nat', '-A A --mark 1 -j B', 'needs "-m mark"'],
  ['nat', '-A A -m addrtype -j B', 'needs --src-type or --dst-type'],
  ['nat', '-A A -p TCP -m TCP --dport 80', '"-m tcp"'],
  ['nat', '-A A -p tcp --dport 80 --dport 81', '--dport only once'],
  ['nat', '-A A -p tcp --dport 80-90', '8000:8080'],
  ['nat', '-A A -p tcp --dport 90:80', 'lowest port'],
  ['nat', '-A A -m conntrack --ctstate ESTABLISHED, RELATED', 'without spaces'],
  ['nat', '-A A -j MARK --and-mark ~0x4000', 'is no number'],
  ['nat', '-A A -j MARK --or-mark 0x4000/0x4000', 'is no number'],
  ['nat', '-A A -m recent --set --name X --seconds 5', '--seconds needs --rcheck'],
  ['nat', '-A A -m recent --rcheck --name X --reap', '--reap needs --seconds'],
  ['nat', ' :C - [0:0]', 'no spaces'],
  ['nat', '*filter', 'COMMIT is missing'],
  ['nat', '-N A', 'exists already'],
  ['nat', ':C', 'is missing'],
  ['nat', `:${'C'.repeat(29)} - [0:0]`, 'at most 28 characters'],
])('refuses in the table %s: %j', async (table, lines, why) => {
  await expect(restore(table, lines)).rejects.toThrow(why)
})

it.each([
  ['-m state --state NEW', '-m conntrack --ctstate'],
  ['-p tcp -m multiport --dports 80,443', 'one rule for each port'],
  ['-s 10.0.0.1,10.0.0.2', 'one rule for each address'],
  ['-g B', 'Write -j'],
  ['-m recent --remove --name X', 'does not know "-m recent --remove"'],
])('names another spelling for %j, which only the real iptables knows', async (rule, advice) => {
  await expect(restore('nat', `-A A ${rule}`)).rejects.toThrow(advice)
})

it.each([
  [
    '-p TCP -d 10.96.0.10 --dport 80 -m statistic --mode random --probability 0.3333333333 -j DNAT --to 10.244.1.2:8080',
    '-d 10.96.0.10/32 -p tcp -m tcp --dport 80 -m statistic --mode random --probability 0.33333333349 -j DNAT --to-destination 10.244.1.2:8080',
  ],
  [
    '-m comment --comment "web" --destination 10.96.0.10/32 --protocol udp -m udp --destination-port 53 --jump B',
    '-d 10.96.0.10/32 -p udp -m comment --comment web -m udp --dport 53 -j B',
  ],
  [
    '-p tcp -m comment --comment "shop/web" --dport 80 --sport 5:9 -j MARK --or-mark 0x1',
    '-p tcp -m comment --comment "shop/web" -m tcp --sport 5:9 --dport 80 -j MARK --set-xmark 0x1/0x1',
  ],
  [
    '-m comment --comment a:b -j MARK --set-mark 16384',
    '-m comment --comment "a:b" -j MARK --set-xmark 0x4000/0xffffffff',
  ],
  ['-d 10.244.1.2 ! -s 10.244.1.2/16 -j MASQUERADE', '! -s 10.244.0.0/16 -d 10.244.1.2/32 -j MASQUERADE'],
  [
    '-d 0.0.0.0/0 -p all -m mark --mark 1/1 -j MASQUERADE --random-fully',
    '-m mark --mark 0x1/0x1 -j MASQUERADE --random-fully',
  ],
  ['-m mark ! --mark 1 -j RETURN', '-m mark ! --mark 0x1 -j RETURN'],
])('prints %j as the kernel does, and deletes it by either text', async (written, printed) => {
  const { save, restore } = simulatedIptables(new MemoryIptables())
  await restore(`*nat\n:A - [0:0]\n:B - [0:0]\n-A A ${written}\n-A A ${written}\nCOMMIT\n`)
  expect(parseIptablesSave(await save()).nat.A).toEqual([printed, printed])

  await restore(`*nat\n-D A ${printed}\n-D A ${written}\nCOMMIT\n`)
  expect(parseIptablesSave(await save()).nat.A).toEqual([])
})

it('keeps a table that it has taken when it refuses the next one, as iptables 1.8.9 does', async () => {
  const { save, restore } = simulatedIptables(new MemoryIptables())
  const refused = '*filter\n:B - [0:0]\n-A FORWARD -p tcp --dport 65536 -j REJECT\nCOMMIT\n'
  await expect(restore(`*nat\n:A - [0:0]\nCOMMIT\n${refused}`)).rejects.toThrow('65535')
  const { nat, filter } = parseIptablesSave(await save())
  expect([nat.A, filter.B]).toEqual([[], undefined])
})
