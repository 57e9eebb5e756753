/** The words of an iptables rule. Any white space separates them, and a quoted word may hold spaces. */

const WORD = /"((?:[^"\\]|\\.)*)"|(\S+)/g
/** A value, and an option without a space before it: `80-j`, `tcp--dport`. */
const GLUED_OPTION = /^\S*[^\s-](-[a-z]|--[a-z-]+)$/
const MAX_MARK = 0xffff_ffff

/** The same rule, with one space between its words, and none around them. */
export function withSingleSpaces(rule: string): string {
  return rule.match(WORD)?.join(' ') ?? ''
}

export class RuleWords {
  readonly #text: string
  readonly #words: string[]
  #position = 0

  constructor(text: string) {
    this.#text = text
    this.#words = [...text.matchAll(WORD)].map(([, quoted, bare]) => quoted ?? bare ?? '')
  }

  atEnd(): boolean {
    return this.#position >= this.#words.length
  }

  next(): string {
    const word = this.#words[this.#position++]
    if (word === undefined) throw new Error(`This rule is incomplete: ${this.#text}`)
    if (word === '!') throw this.refused('One ! stands before an option, as in "! -s 10.244.0.0/16"')
    return word
  }

  /** Steps over these words if they are the next ones. */
  take(...words: string[]): boolean {
    if (words.some((word, offset) => this.#words[this.#position + offset] !== word)) return false
    this.#position += words.length
    return true
  }

  /** "80", or "8000:8080". A range may leave out its first or last port. */
  portRange(): { from: number; to: number } {
    const [from = '', to = from] = this.next().split(':')
    return { from: Number(from), to: to === '' ? 65_535 : Number(to) }
  }

  mark(): number {
    return this.#markOf(this.next())
  }

  /** "0x4000/0x4000"; without a mask, all bits count. */
  valueAndMask(): { value: number; mask: number } {
    const [value = '', mask] = this.next().split('/')
    return { value: this.#markOf(value), mask: mask === undefined ? MAX_MARK : this.#markOf(mask) }
  }

  #markOf(word: string): number {
    if (/^(0x[\da-f]+|\d+)$/i.test(word) && Number(word) <= MAX_MARK) return Number(word)
    throw this.refused(`"${word}" is no number from 0 to 0xffffffff`)
  }

  /** For a spelling that iptables refuses. */
  refused(why: string): Error {
    return new Error(`${why}. iptables refuses this rule: ${this.#text}`)
  }

  /** For a spelling that iptables may know. */
  unknown(what: string, instead?: string): Error {
    const glued = this.#words.slice(0, this.#position).findLast((word) => GLUED_OPTION.test(word))
    const question = glued ? `\nIs a space missing in "${glued}"?` : ''
    const advice = instead ? `\nWrite ${instead}.` : question
    return new Error(`The packet simulator does not know "${what}" in this rule: ${this.#text}${advice}`)
  }
}
