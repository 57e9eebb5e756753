/**
 * Reads one iptables rule into its matches and its target, in whatever order and spelling they come.
 *
 * Source: iptables(8), iptables-extensions(8). Only what kube-proxy's rules use; anything else is an error that names
 * it, so that a rule the simulator does not understand is never taken for one that does nothing.
 */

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
      readonly action: 'set' | 'check'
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

/** Known modules: naming one does nothing by itself. */
const MODULES = ['comment', 'tcp', 'udp', 'sctp', 'addrtype', 'mark', 'conntrack', 'statistic', 'recent', 'nfacct']

export function parseRule(text: string): ParsedRule {
  const words = new RuleWords(text)
  const matches: Match[] = []
  let target: Target = { kind: 'none' }
  while (!words.atEnd()) {
    const not = words.take('!')
    const given = words.next()
    const option = LONG_OPTIONS[given] ?? given
    const parse = MATCHES[option]
    if (option === '-j') target = parseTarget(words)
    else if (parse) matches.push(...parse(words, not))
    else throw words.unknown(given)
  }
  if (target.kind === 'reject' && target.reply === 'tcp-reset' && !matches.some(isTcp)) {
    throw new Error(`The kernel accepts --reject-with tcp-reset only in rules with -p tcp: ${text}`)
  }
  return { matches, target }
}

function isTcp(match: Match): boolean {
  return match.kind === 'protocol' && !match.not && match.protocol.toLowerCase() === 'tcp'
}

type ParseMatch = (words: RuleWords, not: boolean) => Match[]

const LONG_OPTIONS: Readonly<Record<string, string>> = {
  '--match': '-m',
  '--source': '-s',
  '--destination': '-d',
  '--protocol': '-p',
  '--jump': '-j',
  '--destination-port': '--dport',
  '--source-port': '--sport',
}

const MATCHES: Readonly<Record<string, ParseMatch>> = {
  '-m': parseModule,
  '--comment': ignored,
  '--nfacct-name': ignored,
  '-s': (words, not) => [{ kind: 'source', not, cidr: words.next() }],
  '-d': (words, not) => [{ kind: 'destination', not, cidr: words.next() }],
  '-p': (words, not) => [{ kind: 'protocol', not, protocol: words.next() }],
  '--dport': (words, not) => [{ kind: 'destination-port', not, ...words.portRange() }],
  '--sport': (words, not) => [{ kind: 'source-port', not, ...words.portRange() }],
  '--src-type': (words, not) => [{ kind: 'source-type', not, type: words.next() }],
  '--dst-type': (words, not) => [{ kind: 'destination-type', not, type: words.next() }],
  '--mark': (words, not) => [{ kind: 'mark', not, ...words.valueAndMask() }],
  '--ctstate': (words, not) => [{ kind: 'connection', not, states: words.next().split(',') }],
}

function ignored(words: RuleWords): Match[] {
  words.next()
  return []
}

/** `-m statistic …` and `-m recent …` mean something as a whole; the other modules only through their options. */
function parseModule(words: RuleWords): Match[] {
  const module = words.next()
  if (module === 'statistic') return [parseStatistic(words)]
  if (module === 'recent') return [parseRecent(words)]
  if (!MODULES.includes(module)) throw words.unknown(`-m ${module}`)
  return []
}

function parseStatistic(words: RuleWords): Match {
  const mode = words.take('--mode') && words.next()
  if (mode === 'nth') return parseEveryNth(words)
  if (mode !== 'random') throw words.unknown('-m statistic without --mode random or --mode nth')
  if (!words.take('--probability')) throw words.unknown('-m statistic without --probability')
  return { kind: 'random', probability: Number(words.next()) }
}

/** Of many connections, every nth is the same share as a random one in n. */
function parseEveryNth(words: RuleWords): Match {
  const every = words.take('--every') ? Number(words.next()) : Number.NaN
  const packet = words.take('--packet') ? Number(words.next()) : Number.NaN
  if (!(Number.isInteger(every) && Number.isInteger(packet) && packet >= 0 && packet < every)) {
    throw words.unknown('--mode nth without --every N --packet P, where P is from 0 to N - 1')
  }
  return { kind: 'random', probability: 1 / every }
}

function parseRecent(words: RuleWords): Match {
  let action: 'set' | 'check' | undefined
  let list = 'DEFAULT'
  let seconds: number | undefined
  for (;;) {
    if (words.take('--set')) action = 'set'
    else if (words.take('--rcheck')) action = 'check'
    else if (words.take('--name')) list = words.next()
    else if (words.take('--seconds')) seconds = Number(words.next())
    else if (words.take('--mask')) words.next()
    else if (!words.take('--reap') && !words.take('--rsource')) break
  }
  if (!action) throw words.unknown('-m recent without --set or --rcheck')
  return { kind: 'recent', action, list, seconds }
}

const TARGETS: Readonly<Record<string, (words: RuleWords) => Target>> = {
  ACCEPT: () => ({ kind: 'accept' }),
  DROP: () => ({ kind: 'drop' }),
  RETURN: () => ({ kind: 'return' }),
  MASQUERADE(words) {
    words.take('--random-fully')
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
    const { value } = words.valueAndMask()
    return { kind: 'mark', value, mask: value }
  }
  if (option === '--xor-mark') return { kind: 'mark', value: words.valueAndMask().value, mask: 0 }
  if (option === '--and-mark') return { kind: 'mark', value: 0, mask: ~words.valueAndMask().value >>> 0 }
  if (option === '--set-mark') {
    const { value, mask } = words.valueAndMask()
    return { kind: 'mark', value, mask: (value | mask) >>> 0 }
  }
  throw words.unknown(`MARK ${option}`)
}

function parseAddress(words: RuleWords, option: string): { address: string; port: number | undefined } {
  if (!words.take(option)) throw words.unknown(`DNAT or SNAT without ${option}`)
  const [address = '', port] = words.next().split(':')
  return { address, port: port === undefined ? undefined : Number(port) }
}

/** The words of a rule; quoted ones may hold blanks. */
class RuleWords {
  readonly #text: string
  readonly #words: string[]
  #position = 0

  constructor(text: string) {
    this.#text = text
    this.#words = [...text.matchAll(/"((?:[^"\\]|\\.)*)"|(\S+)/g)].map(([, quoted, bare]) => quoted ?? bare ?? '')
  }

  atEnd(): boolean {
    return this.#position >= this.#words.length
  }

  next(): string {
    const word = this.#words[this.#position++]
    if (word === undefined) throw new Error(`This rule is incomplete: ${this.#text}`)
    return word
  }

  /** Steps over the word if it is the next one. */
  take(word: string): boolean {
    if (this.#words[this.#position] !== word) return false
    this.#position++
    return true
  }

  portRange(): { from: number; to: number } {
    const [from = '', to = from] = this.next().split(':')
    return { from: Number(from), to: Number(to) }
  }

  /** "0x4000/0x4000"; without a mask, all bits count. */
  valueAndMask(): { value: number; mask: number } {
    const [value = '', mask = '0xffffffff'] = this.next().split('/')
    return { value: Number(value) >>> 0, mask: Number(mask) >>> 0 }
  }

  unknown(what: string): Error {
    return new Error(`The packet simulator does not know "${what}" in this rule: ${this.#text}`)
  }
}
