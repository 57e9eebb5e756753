import { afterEach, expect, it } from 'vitest'
import { withCallRecords } from './call-records.ts'
import { compileOwnCode } from './compile-own-code.ts'
import { withStandIns } from './stand-ins.ts'

const TEXT = `export function where(this: unknown, a: number, b: number) {
  return { self: this, frames: new Error().stack!.split('\\n').slice(1, 3) }
}
export function outer() { return where(1, 2) }
export class Queue {
  #items = [7]
  pop() { return this.#items.pop() }
  get size() { return this.#items.length }
}
/*
export function old() {}
*/
`

interface Exported {
  where(): { self: unknown }
  outer(): { frames: string[] }
  Queue: new () => { pop(): number; size: number }
}

function load(text: string): Exported {
  const exports = {}
  const require = () => ({ isJudged: () => true })
  new Function('exports', 'require', `${compileOwnCode(text, 'own.ts')}\n//# sourceURL=own.ts`)(exports, require)
  return exports as Exported
}

afterEach(() => Reflect.deleteProperty(globalThis, 'calledParts'))

it('notes calls of functions and methods, also from inside the file', () => {
  const called = new Set<string>()
  Object.assign(globalThis, { calledParts: called })
  const { outer, Queue } = load(withCallRecords(TEXT))
  expect([...called]).toEqual([])
  outer()
  expect(new Queue().pop()).toBe(7)
  expect([...called]).toEqual(['outer', 'where', 'Queue.pop'])
})

it('notes the methods of a class that is not finished', () => {
  const called = new Set<string>()
  Object.assign(globalThis, { calledParts: called })
  const text = TEXT.replace('  get size', "  add() { throw new NotImplemented('3.1', 'Queue.add') }\n  get size")
  ;new (load(withStandIns(withCallRecords(text), 'solution.ts')).Queue)().pop()
  expect([...called]).toEqual(['Queue.pop'])
})

it('changes nothing that a test can see', () => {
  const seen = ({ where, outer, Queue }: Exported) => ({
    frames: outer().frames,
    shape: [where.name, where.length, String(where), where.call('me').self],
    queue: [new Queue().size, new Queue().constructor === Queue, Object.keys(Queue.prototype)],
  })
  expect(seen(load(withCallRecords(TEXT)))).toEqual(seen(load(TEXT)))
})
