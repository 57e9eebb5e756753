/**
 * The arguments of a command, read as kubectl reads them: `-n x`, `-nx`, `--namespace=x`, `-it`, `--wait=false`, and
 * flags in any place.
 *
 * A program declares its flags in one text, such as "o|output= w|watch". A flag with "=" takes a value.
 */
import { parseDuration } from '#kit/go-duration.ts'

export class Args {
  /** Without the flags, and up to "--". */
  readonly words: string[] = []
  /** After "--". */
  readonly rest: string[] = []
  readonly #values = new Map<string, string[]>()

  constructor(program: string, given: readonly string[], declared: string | undefined) {
    const left = [...given]
    if (declared === undefined) this.words = left.splice(0)
    const flags = flagsOf(`${declared ?? ''} h|help`)
    const take = (spelling: string, attached: string | undefined): boolean => {
      const flag = flags.find(({ spellings }) => spellings.includes(spelling))
      if (!flag)
        throw new Error(
          `${program} has no flag ${spelling} in this terminal. ` +
            `Check the spelling, or use the real ${program.split(' ')[0]}.`,
        )
      const value = attached ?? (flag.takesValue ? left.shift() : 'true')
      if (value === undefined) throw new Error(`${program}: flag needs an argument: ${spelling}`)
      this.#values.set(flag.name, [...this.all(flag.name), value])
      return flag.takesValue
    }
    for (let word = left.shift(); word !== undefined; word = left.shift()) {
      const long = /^(--[^=]+)(?:=(.*))?$/s.exec(word)
      if (word === '--') this.rest = left.splice(0)
      else if (long) take(long[1]!, long[2])
      else if (/^-\d+$/.test(word) && flags.some(({ name }) => name === 'lines')) take('--lines', word.slice(1))
      else if (!/^-./.test(word)) this.words.push(word)
      else {
        for (let at = 1; at < word.length; at++) {
          const spelling = `-${word[at]}`
          const tail = word.slice(at + 1)
          const isValue =
            tail.startsWith('=') || flags.some((flag) => flag.takesValue && flag.spellings.includes(spelling))
          take(spelling, isValue && tail ? tail.replace(/^=/, '') : undefined)
          if (isValue) break
        }
      }
    }
  }

  all(name: string): readonly string[] {
    return this.#values.get(name) ?? []
  }

  /** Of a flag that may be repeated, or have values with commas between them. */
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
}

export function flagsOf(declared: string): { name: string; spellings: string[]; takesValue: boolean }[] {
  return (declared.match(/\S+/g) ?? []).map((flag) => {
    const names = flag.replace('=', '').split('|')
    const spellings = names.map((name) => (name.length === 1 ? `-${name}` : `--${name}`))
    return { name: names.at(-1)!, spellings, takesValue: flag.endsWith('=') }
  })
}
