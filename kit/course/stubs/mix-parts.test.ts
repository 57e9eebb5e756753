import { expect, it } from 'vitest'
import { compileOwnCode } from '#loading/compile-own-code.ts'
import { mixParts } from './mix-parts.ts'

const SOLUTION = `import { join } from 'node:path'

export class Stack {
  readonly #items: string[] = []

  /** @lab 3.1 Push */
  push(item: string): void {
    this.#items.push(item)
  }

  /** @lab 3.1 Show */
  show(): string {
    return join(...decorate(this.#all()))
  }

  /** @solution-only */
  #all(): string[] {
    return this.#items
  }
}

/** @solution-only */
function decorate(items: string[]): string[] {
  return items.map((item) => item + '!')
}
`

/** Its helpers have the names of the solution's, and do other things. A tag has lost its function. */
const OWN = `/** @lab 3.1 Push */

export class Stack {
  readonly #items: string[] = []
  push(item: string): void { this.#items.push(decorate(item) + this.#all()) }
  show(): string { throw new Error('not written') }
  #all(): number { return this.#items.length }
}
const decorate = (item: string) => item.toUpperCase()`

function showAfterPush(text: string): string {
  const exports: { Stack?: new () => { push(item: string): void; show(): string } } = {}
  const path = { join: (...parts: string[]) => parts.join('/') }
  new Function('exports', 'require', compileOwnCode(text, 'stack.ts'))(exports, () => path)
  const stack = new exports.Stack!()
  stack.push('a')
  stack.push('b')
  return stack.show()
}

it("takes a method from the solution, with its helpers and imports, and leaves the learner's helpers alone", () => {
  expect(showAfterPush(mixParts(OWN, SOLUTION, ['Stack.show']))).toBe('A0!/B1!')
})

it('replaces a written part, too', () => {
  expect(showAfterPush(mixParts(OWN, SOLUTION, ['Stack.push', 'Stack.show']))).toBe('a!/b!')
})

it('throws if the learner has removed the part', () => {
  expect(() => mixParts('export {}', SOLUTION, ['Stack.show'])).toThrow('does not declare Stack.show')
})

const WITH_CHORE = `import { join } from 'node:path'

/** @written 3.1 Describe */
export function describe(name: string): string {
  const parts = { label }
  return join(parts.label(name), label(name))
}

function label(name: string): string {
  return \`label \${name}\`
}
`

it("gives our code its own helper and import, if the learner's file uses their names for something else", () => {
  const own = `export function describe(): string { return '' }
export function mine(): string { return join() + label() }
function label(): string { return 'label' }
function join(): string { return 'my ' }`
  const exports: Record<string, (name?: string) => string> = {}
  const path = { join: (...parts: string[]) => parts.join('/') }
  new Function('exports', 'require', compileOwnCode(mixParts(own, WITH_CHORE, ['describe']), 'a.ts'))(
    exports,
    () => path,
  )
  expect([exports.describe!('a'), exports.mine!()]).toEqual(['label a/label a', 'my label'])
})

it('leaves strings and fields alone that have the name of a renamed helper', () => {
  const solution = `/** @lab 2.11 Groups */
export function groups(): object { return { member: member(), also: 'system:member' } }
/** @solution-only */
function member(): boolean { return true }`
  const own = '// Is the user a member?\nexport function groups(): object { return {} }'
  const exports: { groups?: () => object } = {}
  new Function('exports', compileOwnCode(mixParts(own, solution, ['groups']), 'a.ts'))(exports)
  expect(exports.groups!()).toEqual({ member: true, also: 'system:member' })
})
