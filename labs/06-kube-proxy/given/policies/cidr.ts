/** Ranges of addresses without some of their parts. A rule can match one range, but no exceptions. */
import { formatIp, type IpRange, parseCidr, parseIp } from '#kit/api/ip-address.ts'
import { markRange } from '../families/ipv6-spelling.ts'

/**
 * `withoutRanges('10.0.0.0/8', ['10.128.0.0/9'])` is `['10.0.0.0/9']`: the range is cut into halves until each of them is in an
 * exception or touches none.
 */
export function withoutRanges(cidr: string, exceptions: readonly string[] = []): string[] {
  const range = parseCidr(cidr)
  if (!range) return []
  return cut(
    range,
    exceptions.flatMap((each) => parseCidr(each) ?? []),
  )
}

/** Returns a test for an address. As in rules, "/32" is one address in both families, and "0.0.0.0/0" is all of them. */
export function addressesIn(cidrs: readonly string[]): (ip: string) => boolean {
  const all = new Set(cidrs)
  if (all.has('0.0.0.0/0')) return () => true
  const ranges = cidrs.flatMap((cidr) => (cidr.endsWith('/32') ? [] : (parseCidr(cidr) ?? [])))
  return (ip) => {
    const { family, number = -1n } = parseIp(ip) ?? {}
    return (
      all.has(`${ip}/32`) ||
      ranges.some((range) => range.family === family && range.first <= number && number <= range.last)
    )
  }
}

function cut(range: IpRange, exceptions: readonly IpRange[]): string[] {
  const { family, first, last, length } = range
  const touching = exceptions.filter((each) => each.family === family && each.first <= last && first <= each.last)
  if (touching.length === 0) return [markRange(`${formatIp({ family, number: first })}/${length}`)]
  if (touching.some((each) => each.first <= first && last <= each.last)) return []
  const middle = (first + last + 1n) / 2n
  const halves: IpRange[] = [
    { family, first, last: middle - 1n, length: length + 1 },
    { family, first: middle, last, length: length + 1 },
  ]
  return halves.flatMap((half) => cut(half, touching))
}
