/**
 * Reads one iptables rule into its matches and its target, in whatever order and spelling they come.
 *
 * Source: iptables(8), iptables-extensions(8). Only what kube-proxy's rules use; anything else is an error that names
 * it, so that a rule the simulator does not understand is never taken for one that does nothing. `iptables-checks.ts`
 * checks the values in a rule, and its place.
 */
import { memoize } from '#kit/memoize.ts'
import { RuleWords } from './rule-words.ts'

/** One condition. All of a rule's conditions must hold. */
export type Match =
  | { readonly kind: 'source' | 'destination'; readonly not: boolean; readonly cidr: string }
  | { readonly kind: 'protocol'; readonly not: boolean; readonly protocol: string }
  | {
      readonly kind: 'destination-port' | 'source-port'
      readonly not: boolean
      readonly from: number
      readonly to: number
    }
  | { readonly kind: 'source-type' | 'destination-type'; readonly not: boolean; readonly type: string }
  | { readonly kind: 'mark'; readonly not: boolean; readonly value: number; readonly mask: number }
  | { readonly kind: 'connection'; readonly not: boolean; readonly states: readonly string[] }
  | { readonly kind: 'random'; readonly probability: number }
  | {
      readonly kind: 'recent'
      readonly not: boolean
      readonly action: 'set' | 'check' | 'update'
      readonly list: string
      readonly seconds: number | undefined
    }

export type Target =
  | { readonly kind: 'accept' | 'drop' | 'return' | 'none' }
  | { readonly kind: 'reject'; readonly reply: string }
  /** new mark = (mark & ~mask) ^ value */
  | { readonly kind: 'mark'; readonly value: number; readonly mask: number }
  | Translation
  | { readonly kind: 'chain'; readonly chain: string }

export type Translation =
  | { readonly kind: 'masquerade' }
  | { readonly kind: 'dnat' | 'snat'; readonly address: string; readonly port: number | undefined }

export interface ParsedRule {
  readonly matches: readonly Match[]
  readonly target: Target
}

/** The modules that mean something only through their options. A rule must name the module before such an option. */
const MODULE_OF: Readonly<Record<string, string>> = {
  '--comment': 'comment',
  '--src-type': 'addrtype',
  '--dst-type': 'addrtype',
  '--mark': 'mark',
  '--ctstate': 'conntrack',
  '--nfacct-name': 'nfacct',
}

/** Spellings that iptables accepts and the simulator does not, and what to write instead. */
const INSTEAD: Readonly<Record<string, string>> = {
  '-m state': '"-m conntrack --ctstate"',
  '-m multiport': 'one rule for each port or range, with --dport',
  '-g': '-j',
  '--goto': '-j',
}

/** A proxy writes the same rules again and again, so the results are remembered. */
export const parseRule: (text: string) => ParsedRule = memoize(parse)

function parse(text: string): ParsedRule {
  const words = new RuleWords(text)
  const matches: Match[] = []
  const modules = new Set<string>()
  const options = new Set<string>()
  let target: Target = { kind: 'none' }
  while (!words.atEnd()) {
    const not = words.take('!')
    const given = words.next()
    const option = LONG_OPTIONS[given] ?? given
    const module = MODULE_OF[option]
    if (module && !modules.has(module)) throw words.refused(`${option} needs "-m ${module}" before it`)
    if (not && ['-m', '-j', '--comment'].includes(option)) {
      throw words.refused(`${option} takes no !. Put it before the option of a match, as in "-m mark ! --mark 0x1"`)
    }
    if (options.has(option) && !module && option !== '-m') throw words.refused(`A rule can have ${option} only once`)
    options.add(option)
    const parse = MATCHES[option]
    if (option === '-j') target = parseTarget(words)
    else if (option === '-m') matches.push(...parseModule(words, modules))
    else if (parse) matches.push(...parse(words, not))
    else throw words.unknown(given, INSTEAD[given])
  }
  for (const module of modules) {
    const own = Object.keys(MODULE_OF).filter((option) => MODULE_OF[option] === module)
    if (!own.some((option) => options.has(option))) throw words.refused(`"-m ${module}" needs ${own.join(' or ')}`)
  }
  if (target.kind === 'reject' && target.reply === 'tcp-reset' && !matches.some(isTcp)) {
    throw new Error(`The kernel accepts --reject-with tcp-reset only in rules with -p tcp: ${text}`)
  }
  return { matches, target }
}

function isTcp(match: Match): boolean {
  return match.kind === 'protocol' && !match.not && match.protocol === 'tcp'
}

type ParseMatch = (words: RuleWords, not: boolean) => Match[]

export const LONG_OPTIONS: Readonly<Record<string, string>> = {
  '--match': '-m',
  '--source': '-s',
  '--src': '-s',
  '--destination': '-d',
  '--dst': '-d',
  '--protocol': '-p',
  '--jump': '-j',
  '--destination-port': '--dport',
  '--source-port': '--sport',
}

const MATCHES: Readonly<Record<string, ParseMatch>> = {
  '--comment': ignored,
  '--nfacct-name': ignored,
  '-s': (words, not) => [{ kind: 'source', not, cidr: words.next() }],
  '-d': (words, not) => [{ kind: 'destination', not, cidr: words.next() }],
  '-p': parseProtocol,
  '--dport': (words, not) => [{ kind: 'destination-port', not, ...words.portRange() }],
  '--sport': (words, not) => [{ kind: 'source-port', not, ...words.portRange() }],
  '--src-type': (words, not) => [{ kind: 'source-type', not, type: parseAddressType(words) }],
  '--dst-type': (words, not) => [{ kind: 'destination-type', not, type: parseAddressType(words) }],
  '--mark': (words, not) => [{ kind: 'mark', not, ...words.valueAndMask() }],
  '--ctstate': (words, not) => [{ kind: 'connection', not, states: parseStates(words) }],
}

function ignored(words: RuleWords): Match[] {
  words.next()
  return []
}

const PROTOCOL_NUMBERS: Readonly<Record<string, string>> = { 6: 'tcp', 17: 'udp', 132: 'sctp' }

function parseProtocol(words: RuleWords, not: boolean): Match[] {
  const name = words.next().toLowerCase()
  return name === 'all' && !not ? [] : [{ kind: 'protocol', not, protocol: PROTOCOL_NUMBERS[name] ?? name }]
}

function parseAddressType(words: RuleWords): string {
  const type = words.next()
  if (type.toUpperCase() !== 'LOCAL') throw words.unknown(type, 'LOCAL')
  return 'LOCAL'
}

const STATES = ['INVALID', 'NEW', 'RELATED', 'ESTABLISHED', 'DNAT']

function parseStates(words: RuleWords): string[] {
  const list = words.next()
  const states = list.toUpperCase().split(',')
  if (states.every((state) => STATES.includes(state))) return STATES.filter((state) => states.includes(state))
  throw words.unknown(list, `some of ${STATES.join(',')}, without spaces`)
}

/** @param modules gets the name of a module whose options follow */
function parseModule(words: RuleWords, modules: Set<string>): Match[] {
  const module = words.next()
  if (module === 'statistic') return [parseStatistic(words)]
  if (module === 'recent') return [parseRecent(words)]
  if (['tcp', 'udp', 'sctp'].includes(module)) return []
  if (/^(tcp|udp|sctp)$/i.test(module)) throw words.refused(`Write "-m ${module.toLowerCase()}", in small letters`)
  if (!Object.values(MODULE_OF).includes(module)) throw words.unknown(`-m ${module}`, INSTEAD[`-m ${module}`])
  modules.add(module)
  return []
}

const NEGATABLE_OPTIONS = ['--probability', '--every', '--rcheck']

/** The options of one module, in any order. One without a value has the empty string, and so has `!` if it occurs. */
function parseOptions(words: RuleWords, withValue: readonly string[], flags: readonly string[] = []) {
  const known = [...withValue, ...flags]
  const options = new Map<string, string>()
  for (;;) {
    const negated = known.find((each) => NEGATABLE_OPTIONS.includes(each) && words.take('!', each))
    if (negated) options.set('!', '')
    const option = negated ?? known.find((each) => words.take(each))
    if (!option) return options
    options.set(option, withValue.includes(option) ? words.next() : '')
  }
}

function parseStatistic(words: RuleWords): Match {
  const options = parseOptions(words, ['--mode', '--probability', '--every', '--packet'])
  const mode = options.get('--mode')
  const withShare = (share: number): Match => ({ kind: 'random', probability: options.has('!') ? 1 - share : share })
  if (mode === 'random' && options.has('--probability')) {
    return withShare(Number(options.get('--probability')))
  }
  if (mode !== 'nth') throw words.unknown('-m statistic', '"-m statistic --mode random --probability 0.25"')
  const every = Number(options.get('--every'))
  const packet = Number(options.get('--packet'))
  if (!(Number.isInteger(every) && Number.isInteger(packet) && packet >= 0 && packet < every)) {
    throw words.refused('--mode nth needs --every N --packet P, where P is from 0 to N - 1')
  }
  // Of many connections, every nth is the same share as a random one in n.
  return withShare(1 / every)
}

const WHOLE_ADDRESS = '255.255.255.255'
const RECENT_ACTIONS = { '--set': 'set', '--rcheck': 'check', '--update': 'update' } as const
const UNKNOWN_RECENT_OPTIONS = ['--remove', '--rdest', '--rttl', '--hitcount', '! --set', '! --update']

function parseRecent(words: RuleWords): Match {
  const options = parseOptions(
    words,
    ['--name', '--seconds', '--mask'],
    [...Object.keys(RECENT_ACTIONS), '--reap', '--rsource'],
  )
  const unknown = UNKNOWN_RECENT_OPTIONS.find((option) => words.take(...option.split(' ')))
  if (unknown) throw words.unknown(`-m recent ${unknown}`)
  const [action, second] = Object.entries(RECENT_ACTIONS).flatMap(([option, name]) => (options.has(option) ? name : []))
  const seconds = options.has('--seconds') ? Number(options.get('--seconds')) : undefined
  const mask = options.get('--mask') ?? WHOLE_ADDRESS
  if (!action || second) throw words.unknown('-m recent', 'it with exactly one of --set, --rcheck and --update')
  if (mask !== WHOLE_ADDRESS) throw words.unknown(`--mask ${mask}`, `"--mask ${WHOLE_ADDRESS}"`)
  if (seconds === undefined && options.has('--reap')) throw words.refused('--reap needs --seconds')
  if (seconds !== undefined && (action === 'set' || !Number.isInteger(seconds) || seconds < 1)) {
    throw words.refused('--seconds needs --rcheck or --update, and a whole number from 1 on')
  }
  return { kind: 'recent', not: options.has('!'), action, list: options.get('--name') ?? 'DEFAULT', seconds }
}

const TARGETS: Readonly<Record<string, (words: RuleWords) => Target>> = {
  ACCEPT: () => ({ kind: 'accept' }),
  DROP: () => ({ kind: 'drop' }),
  RETURN: () => ({ kind: 'return' }),
  MASQUERADE(words) {
    if (!words.take('--random-fully')) words.take('--random')
    return { kind: 'masquerade' }
  },
  REJECT: (words) => ({ kind: 'reject', reply: words.take('--reject-with') ? words.next() : 'icmp-port-unreachable' }),
  MARK: parseMarkTarget,
  DNAT: (words) => ({ kind: 'dnat', ...parseAddress(words, '--to-destination') }),
  SNAT: (words) => ({ kind: 'snat', ...parseAddress(words, '--to-source') }),
}

function parseTarget(words: RuleWords): Target {
  const name = words.next()
  return TARGETS[name]?.(words) ?? { kind: 'chain', chain: name }
}

function parseMarkTarget(words: RuleWords): Target {
  const option = words.next()
  if (option === '--set-xmark') return { kind: 'mark', ...words.valueAndMask() }
  if (option === '--or-mark') {
    const value = words.mark()
    return { kind: 'mark', value, mask: value }
  }
  if (option === '--xor-mark') return { kind: 'mark', value: words.mark(), mask: 0 }
  if (option === '--and-mark') return { kind: 'mark', value: 0, mask: ~words.mark() >>> 0 }
  if (option === '--set-mark') {
    const { value, mask } = words.valueAndMask()
    return { kind: 'mark', value, mask: (value | mask) >>> 0 }
  }
  throw words.unknown(`MARK ${option}`)
}

function parseAddress(words: RuleWords, option: string): { address: string; port: number | undefined } {
  if (!words.take(option) && !words.take('--to')) throw words.unknown(`DNAT or SNAT without ${option}`)
  const [address = '', port] = words.next().split(':')
  return { address, port: port === undefined ? undefined : Number(port) }
}
