/**
 * The arguments of a command, read as kubectl reads them: `-n x`, `-nx`, `--namespace=x`, `-it`, `--wait=false`, and
 * flags in any place.
 *
 * A program declares its flags in one text, such as "o|output= w|watch". A flag with "=" takes a value.
 */
import { parseDuration } from '#kit/go-duration.ts'

interface Flag {
  readonly name: string
  /** Such as "-o" and "--output". */
  readonly spellings: readonly string[]
  readonly takesValue: boolean
}

export class Args {
  /** The arguments before "--" that are no flags. */
  readonly words: string[] = []
  /** The arguments after "--". */
  readonly rest: string[] = []
  readonly #program: string
  readonly #flags: readonly Flag[]
  readonly #unread: string[]
  /** By the flag's name. */
  readonly #values = new Map<string, string[]>()

  /** @param declared is undefined for a program that reads no flags: then all its arguments are words */
  constructor(program: string, given: readonly string[], declared: string | undefined) {
    this.#program = program
    this.#flags = flagsOf(`${declared ?? ''} h|help`)
    this.#unread = [...given]
    if (declared === undefined) this.words = this.#unread.splice(0)
    for (let word = this.#unread.shift(); word !== undefined; word = this.#unread.shift()) {
      const longFlag = /^(--[^=]+)(?:=(.*))?$/s.exec(word)
      // `head -5` means `head --lines 5`.
      const isLineCount = /^-\d+$/.test(word) && this.#flagOf('--lines') !== undefined
      if (word === '--') this.rest = this.#unread.splice(0)
      else if (longFlag) this.#readFlag(longFlag[1]!, longFlag[2])
      else if (isLineCount) this.#readFlag('--lines', word.slice(1))
      else if (/^-./.test(word)) this.#readShortFlags(word)
      else this.words.push(word)
    }
  }

  all(name: string): readonly string[] {
    return this.#values.get(name) ?? []
  }

  /** Returns the values of a flag that may be repeated, or have values with commas between them. */
  list(name: string): string[] {
    return this.all(name).flatMap((value) => value.split(','))
  }

  get(name: string): string | undefined {
    return this.all(name).at(-1)
  }

  has(name: string): boolean {
    return (this.get(name) ?? 'false') !== 'false'
  }

  required(name: string): string {
    const value = this.get(name)
    if (value === undefined) throw new Error(`required flag(s) "${name}" not set`)
    return value
  }

  integer(name: string): number | undefined {
    const value = this.get(name)
    if (value !== undefined && !/^-?\d+$/.test(value)) throw new Error(`--${name} needs a whole number, not "${value}"`)
    return value === undefined ? undefined : Number(value)
  }

  durationMs(name: string): number | undefined {
    const value = this.get(name)
    if (value === undefined) return undefined
    const parsed = parseDuration(value)
    if ('problem' in parsed) throw new Error(`--${name} needs a time such as 30s or 2m, not "${value}"`)
    return parsed.ms
  }

  /** Reads a word such as `-it`, `-nshop` or `-n=shop`. A flag with a value takes the rest of the word. */
  #readShortFlags(word: string): void {
    for (let at = 1; at < word.length; at++) {
      const spelling = `-${word[at]}`
      const tail = word.slice(at + 1)
      const hasValue = tail.startsWith('=') || this.#flagOf(spelling)?.takesValue
      this.#readFlag(spelling, hasValue && tail ? tail.replace(/^=/, '') : undefined)
      if (hasValue) return
    }
  }

  /** @param attached the value, if it is in the same word. Otherwise, a flag with a value takes the next word. */
  #readFlag(spelling: string, attached: string | undefined): void {
    const flag = this.#flagOf(spelling)
    if (!flag) {
      const advice = `Check the spelling, or use the real ${this.#program.split(' ')[0]}.`
      throw new Error(`${this.#program} has no flag ${spelling} in this terminal. ${advice}`)
    }
    const value = attached ?? (flag.takesValue ? this.#unread.shift() : 'true')
    if (value === undefined) throw new Error(`${this.#program}: flag needs an argument: ${spelling}`)
    this.#values.set(flag.name, [...this.all(flag.name), value])
  }

  #flagOf(spelling: string): Flag | undefined {
    return this.#flags.find(({ spellings }) => spellings.includes(spelling))
  }
}

export function flagsOf(declared: string): Flag[] {
  return (declared.match(/\S+/g) ?? []).map((flag) => {
    const names = flag.replace('=', '').split('|')
    const spellings = names.map((name) => (name.length === 1 ? `-${name}` : `--${name}`))
    return { name: names.at(-1)!, spellings, takesValue: flag.endsWith('=') }
  })
}
