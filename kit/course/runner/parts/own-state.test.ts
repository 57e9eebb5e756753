import { expect, it } from 'vitest'
import { compileOwnCode } from '#loading/compile-own-code.ts'
import { parseSource } from '#loading/parse-source.ts'
import { type LabCode, withOurParts } from './judged-code.ts'
import { ownStateOf, solutionWithOwnFields, usesOwnState } from './own-state.ts'

const FILE = 'labs/03-scheduler/src/queue.ts'
const SOLUTION = queue('#moves = 0', 'this.#moves')
const tasks = ['add', 'move', 'pop'].map((name) => ({ step: '3.1', symbol: `Queue.${name}`, task: '', file: FILE }))

function queue(member: string, counter: string, variable = ''): string {
  return `${variable}
  export class Queue {
    ${member}
    add(pod) { /* Unlike move, this changes nothing. */ return pod.changes ?? pod.constructor }
    move() { ${counter} = (${counter} ?? 0) + 1 }
    pop() { return ${counter} }
  }`
}

function codeOf(own: string, solution = SOLUTION): LabCode {
  return { lab: { steps: [] }, tasks, edited: [FILE], read: (path) => (path === FILE ? own : solution) }
}

it.each([
  ['a private field', queue('#changes = 0', 'this.#changes')],
  ['a field with a type', queue('private changes: number = 0', 'this.changes')],
  ['a field that a constructor sets', queue('constructor() { this.changes = 0 }', 'this.changes')],
  ['a parameter property', queue('constructor(private changes = 0) {}', 'this.changes')],
  ['a field that its first use creates', queue('', "(this as any)['changes']")],
  [
    'a field that is assigned as an object',
    queue('constructor() { Object.assign(this, { changes: 0 }) }', 'this.changes'),
  ],
  ['a static field', queue('static changes = 0', 'Queue.changes')],
  ['a variable', queue('', 'changes', 'let changes = 0')],
  ['an object', queue('', 'state.changes', 'const state = { changes: 0 }')],
])('finds a counter in %s, and lets our method count there', (_, own) => {
  const code = codeOf(own)
  expect(tasks.map((part) => usesOwnState(code, part))).toEqual([false, true, true])
  // A page reads our file with this stricter parser.
  expect(parseSource(solutionWithOwnFields(code, FILE), { checksNames: true }).error).toBeUndefined()
  const mixed = compileOwnCode(withOurParts(code, [tasks[1]!])!.get(FILE)!, 'queue.ts')
  expect(new Function('exports', `${mixed}; const queue = new Queue(); queue.move(); return queue.pop()`)({})).toBe(1)
})

it.each([
  ['an array', queue('', 'counts[0]', 'const counts = [0]'), 'counts'],
  ['a Map', queue('#seen = new Map()', 'this.#seen'), 'this.#seen'],
  ['a field with our name and another kind of value', queue('#moves = []', 'this.#moves'), 'this.#moves'],
  ['a counter of other methods', queue('#n = 0', 'this.#n').replace('pod.changes', 'this.#n++'), 'this.#n'],
])('finds %s, but does not take it for our counter', (_, own, state) => {
  expect(ownStateOf(codeOf(own), tasks)).toContain(state)
  expect(solutionWithOwnFields(codeOf(own), FILE)).toBe(SOLUTION)
})

it('does not take our field for state of the learner, even if its # is missing', () => {
  expect(ownStateOf(codeOf(SOLUTION.replace('return this.#moves', 'return this.moves')), tasks)).toEqual([])
})

it('finds no state in the text of a string, and reads a file with a private name that is not declared', () => {
  const withString = SOLUTION.replace('pop() {', "pop() { console.log('this.count = 0');")
  expect(ownStateOf(codeOf(withString), tasks)).toEqual([])
  expect(ownStateOf(codeOf(queue('', 'this.#count')), tasks)).toEqual(['this.#count'])
})

it('changes the minified solution of an edition, too', () => {
  const minified = 'export class Queue{#moves=0;add(){}move(){this.#moves++}pop(){return this.#moves}}'
  const mixed = withOurParts(codeOf(queue('#n = 0', 'this.#n'), minified), [tasks[1]!])
  expect(mixed?.get(FILE)).toContain('get #moves() { return this.#n ??= 0 }')
})
