/**
 * Checks of IP addresses and ranges. They refuse forms that two programs could read differently: 010.0.0.1 is 8.0.0.1 for
 * the C library, and 10.0.0.5/8 may mean one address or the whole range. KEP-4858.
 *
 * Source: apimachinery `pkg/util/validation/ip.go`.
 */
import { parseCidr, parseIp } from '#kit/api/ip-address.ts'
import { type FieldCheck, textNeeded } from './checks.ts'

const withoutLeadingZeros = (text: string) => text.replace(/(?<=^|[./])0{1,9}(?=\d{1,3}(\.|\/|$))/g, '')

/** "::ffff:10.0.0.7" */
const isMapped = (address: string) => address.includes(':') && parseIp(address)?.family === 'IPv4'

export function addressProblem(text: string): string | undefined {
  if (!parseIp(withoutLeadingZeros(text))) return 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)'
  if (!parseIp(text)) return 'must not have leading 0s'
  return isMapped(text) ? 'must not be an IPv4-mapped IPv6 address' : undefined
}

function rangeProblem(text: string): string | undefined {
  const plain = withoutLeadingZeros(text)
  const [address = '', length] = plain.split('/')
  if (length && isMapped(address)) return 'must not have an IPv4-mapped IPv6 address'
  const parsed = length && parseCidr(plain)
  if (!parsed) return 'must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)'
  if (plain !== text) return 'must not have leading 0s in IP or prefix length'
  return parseIp(address)?.number === parsed.first ? undefined : 'must not have bits set beyond the prefix length'
}

export const ipAddress: FieldCheck = (value, path, part) =>
  value === undefined ? [] : textNeeded(addressProblem)(value, path, part)

/** An address, and how many of its bits count. */
export const range: FieldCheck = textNeeded(rangeProblem)
