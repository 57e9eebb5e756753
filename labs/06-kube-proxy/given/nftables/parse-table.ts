/**
 * Reads the output of `nft list table`. Comments of tables, maps and elements are left out. A node without the file
 * `/etc/protocols` prints numbers for protocols, which get their names back.
 */
import type { NftTable } from '#kit/contracts/nft-table.ts'

export function parseNftTable(text: string): NftTable {
  const maps: Record<string, Record<string, string>> = {}
  const chains: Record<string, string[]> = {}
  for (const [, kind, name = '', body = ''] of text.matchAll(/^\t(set|map|chain) (\S+) \{\n([\s\S]*?)^\t\}/gm)) {
    if (kind === 'chain') chains[name] = rulesOf(body)
    else maps[name] = elementsOf(body)
  }
  return { maps, chains }
}

const SECONDS_PER_UNIT: Readonly<Record<string, number>> = { d: 86_400, h: 3_600, m: 60, s: 1 }

/** The timeout of each set that has one, in seconds. `nft` prints 5400 seconds as "1h30m". */
export function parseSetTimeouts(text: string): Record<string, number> {
  const timeouts: Record<string, number> = {}
  for (const [, name = '', time = ''] of text.matchAll(/^\tset (\S+) \{\n(?:\t\t.*\n)*?\t\ttimeout (\S+)/gm)) {
    const parts = [...time.matchAll(/(\d+)([dhms])/g)]
    timeouts[name] = parts.reduce((sum, [, count, unit]) => sum + Number(count) * SECONDS_PER_UNIT[unit!]!, 0)
  }
  return timeouts
}

const PROTOCOLS: Readonly<Record<string, string>> = { 6: 'tcp', 17: 'udp', 132: 'sctp' }
const named = (protocol = '') => PROTOCOLS[protocol] ?? protocol

function rulesOf(body: string): string[] {
  const lines = body.split('\n').map((line) => line.trim().replace(/(?<=meta l4proto )\d+/, named))
  return lines.filter((line) => line !== '' && !/^(type|comment) /.test(line))
}

function elementsOf(body: string): Record<string, string> {
  const [, list = ''] = /elements = \{([\s\S]*)\}/.exec(body) ?? []
  const elements = list.replace(/ comment "[^"]*"/g, '').split(',')
  return Object.fromEntries(
    elements.flatMap((element) => {
      const [key = '', verdict = ''] = element.split(' : ').map((part) => part.trim())
      return key === '' ? [] : [[withNamedProtocol(key), verdict]]
    }),
  )
}

/** "10.96.5.1 . 6 . 80" and "6 . 30080": the protocol comes before the port. */
function withNamedProtocol(key: string): string {
  const parts = key.split(' . ')
  return parts.map((part, i) => (i === parts.length - 2 ? named(part) : part)).join(' . ')
}
