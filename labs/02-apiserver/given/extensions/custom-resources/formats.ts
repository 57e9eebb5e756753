/**
 * The formats of strings that schemas can ask for. An unknown format is ignored.
 *
 * Source: apiextensions-apiserver `pkg/apiserver/validation/formats.go`; kube-openapi `pkg/validation/strfmt`.
 */
import { isIP, isIPv4, isIPv6 } from 'node:net'
import { RE2JS } from 're2js'
import { memoize } from '#kit/memoize.ts'
import { dnsLabelProblem, subdomainProblem } from '../../validation/names.ts'

const UUID = /^[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}$/i

const formats: Readonly<Record<string, (text: string) => boolean>> = {
  byte: (text) => /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/.test(text),
  cidr: isCidr,
  date: (text) => /^\d{4}-\d\d-\d\d$/.test(text) && !Number.isNaN(Date.parse(text)),
  datetime: isDateTime,
  'date-time': isDateTime,
  duration: isDuration,
  email: (text) => /^[^\s@<>]+@[^\s@<>]+$/.test(text),
  hexcolor: (text) => /^#?(?:[0-9a-f]{3}|[0-9a-f]{6})$/i.test(text),
  hostname: (text) =>
    text.length <= 255 &&
    text.split('.').every((label) => /^[\p{L}\p{N}](?:[\p{L}\p{N}-]{0,61}[\p{L}\p{N}])?$/u.test(label)),
  ipv4: isIPv4,
  ipv6: (text) => isIPv6(text) && !text.includes('%'),
  'k8s-long-name': (text) => !subdomainProblem(text),
  'k8s-short-name': (text) => !dnsLabelProblem(text),
  mac: (text) => /^[0-9a-f]{2}([:-])(?:[0-9a-f]{2}\1){4,6}[0-9a-f]{2}$/i.test(text),
  uri: (text) => URL.canParse(text) || text.startsWith('/'),
  uuid: (text) => UUID.test(text),
  uuid3: (text) => UUID.test(text) && text.replaceAll('-', '')[12] === '3',
  uuid4: (text) => UUID.test(text) && /^.{12}4.{3}[89ab]/i.test(text.replaceAll('-', '')),
  uuid5: (text) => UUID.test(text) && /^.{12}5.{3}[89ab]/i.test(text.replaceAll('-', '')),
}

export function hasFormat(text: string, format: string): boolean {
  return !Object.hasOwn(formats, format) || formats[format]!(text)
}

function isDateTime(text: string): boolean {
  return (
    /^\d{4}-\d\d-\d\d[Tt ]\d\d:\d\d(:\d\d)?(\.\d+)?([Zz]|[+-]\d\d:?\d\d)?$/.test(text) &&
    !Number.isNaN(Date.parse(text))
  )
}

/** Go's durations ("1h30m"), and "2 days". */
function isDuration(text: string): boolean {
  const isGo = /^[+-]?(?:0|(?:(?:\d+(?:\.\d*)?|\.\d+)(?:ns|us|µs|μs|ms|s|m|h))+)$/.test(text)
  return (
    isGo ||
    /^(?:\d+\s*(?:ns|us|µs|ms|s|sec|secs|m|min|mins|h|hr|hour|hours|d|day|days|w|wk|week|weeks)\s*)+$/.test(text)
  )
}

function isCidr(text: string): boolean {
  const [address = '', length = '', ...rest] = text.split('/')
  const bits = isIP(address) === 4 ? 32 : isIP(address) === 6 ? 128 : -1
  return rest.length === 0 && !address.includes('%') && /^\d{1,3}$/.test(length) && Number(length) <= bits
}

/**
 * A regular expression of a schema or a rule. They are Go's. The time to match one grows with the text only, while a pattern such as
 * `(a+)+b` can keep JavaScript's own expressions busy for hours. Throws if it is none.
 */
export const compiledPattern = memoize((pattern) => RE2JS.compile(pattern), Number.POSITIVE_INFINITY)

/** The parts of a text that match, from its beginning. */
export function* matchingParts(text: string, pattern: string): Generator<string> {
  const matcher = compiledPattern(pattern).matcher(text)
  while (matcher.find()) yield matcher.group() ?? ''
}
