/**
 * Spells a rule as `iptables-save` prints it. The kernel keeps what a rule means, and not its text: `-d 10.96.0.10`
 * comes back as `-d 10.96.0.10/32`. So a proxy that looks for its own text on a node may never find it.
 *
 * Left out: the spelling of `-m recent`, `-m conntrack` and `-m addrtype`, whose options stay as they were written.
 * Source: the output of iptables-save 1.8.9.
 */
import { formatIp, parseCidr } from '#kit/api/ip-address.ts'
import { memoize } from '#kit/memoize.ts'
import { LONG_OPTIONS, type Match, parseRule, type Target } from '../iptables-rule.ts'
import { withSingleSpaces } from '../rule-words.ts'

/** `! --dport 80`: an option, with its value if it has one. */
const OPTION = /(! )?(-\S+)(?: ("(?:[^"\\]|\\.)*"|[^-!\s]\S*))?/g
const PORT_OPTIONS = ['--sport', '--dport']
const ALL_BITS = 0xffff_ffff
/** The kernel keeps a probability as a share of this number. */
const CERTAIN = 2 ** 31

/** @param rule one that the kernel has accepted, without `-A CHAIN` */
export const asSaved: (rule: string) => string = memoize(spellRule)

function spellRule(rule: string): string {
  const { matches, target } = parseRule(rule)
  const protocol = matches.find((match) => match.kind === 'protocol')?.protocol
  /** The words of each module, in the order in which the rule first uses it. */
  const modules: string[][] = []
  const ports = [`-m ${protocol}`]
  const targetWords: string[] = []
  let words = targetWords
  for (const [, not = '', given = '', value] of withSingleSpaces(rule).matchAll(OPTION)) {
    const option = LONG_OPTIONS[given] ?? given
    if (['-s', '-d', '-p'].includes(option)) continue
    if (PORT_OPTIONS.includes(option) || (option === '-m' && value === protocol)) {
      if (!modules.includes(ports)) modules.push(ports)
      if (option !== '-m') ports.splice(option === '--sport' ? 1 : ports.length, 0, `${not}${option} ${value}`)
      continue
    }
    if (option === '-j') words = targetWords
    if (option === '-m') {
      words = []
      modules.push(words)
    }
    words.push(`${not}${option}${value === undefined ? '' : ` ${spellValue(option, value)}`}`)
  }
  const head = ['source', 'destination', 'protocol'].flatMap((kind) => matches.filter((match) => match.kind === kind))
  return [...head.flatMap(spellMatch), ...modules.flat(), ...spellTarget(target, targetWords)].join(' ')
}

function spellMatch(match: Match): string[] {
  const not = 'not' in match && match.not ? '! ' : ''
  if (match.kind === 'protocol') return [`${not}-p ${match.protocol}`]
  if (!('cidr' in match)) return []
  const { family, first, length } = parseCidr(match.cidr)!
  if (length === 0 && !not) return []
  return [`${not}${match.kind === 'source' ? '-s' : '-d'} ${formatIp({ family, number: first })}/${length}`]
}

function spellValue(option: string, value: string): string {
  if (option === '--probability') return (Math.round(Number(value) * CERTAIN) / CERTAIN).toFixed(11)
  if (option === '--mark')
    return value
      .split('/')
      .map(Number)
      .map(hex)
      .join('/')
      .replace(`/${hex(ALL_BITS)}`, '')
  if (option !== '--comment') return value
  const text = value.replace(/^"(.*)"$/, '$1')
  return /^[\w-]+$/.test(text) ? text : `"${text}"`
}

function spellTarget(target: Target, written: readonly string[]): readonly string[] {
  switch (target.kind) {
    case 'reject':
      return [`-j REJECT --reject-with ${target.reply}`]
    case 'mark':
      return [`-j MARK --set-xmark ${hex(target.value)}/${hex(target.mask)}`]
    case 'dnat':
    case 'snat':
      return written.map((words) =>
        words.replace('--to ', target.kind === 'dnat' ? '--to-destination ' : '--to-source '),
      )
    default:
      return written
  }
}

function hex(number: number): string {
  return `0x${number.toString(16)}`
}
