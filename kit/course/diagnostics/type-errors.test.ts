import { expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { readDiagnostics } from './read-diagnostics.ts'

function notesAbout(text: string): string[] {
  return readDiagnostics(repositoryRoot, { file: 'labs/03-scheduler/src/own.ts', text }, true).map((note) => note.text)
}

it.each([
  ['export function fits(a: number): boolean { a++ }', '`fits` has no `return`'],
  ['export class Queue { async pop(): Promise<number> {} }', '`pop` has no `return`'],
  ['export function fits(a: number): boolean { if (a) return true }', '`fits` can end without a `return`'],
  ['export const half = (a: number) => { if (a) return a / 2 }', '`half` can end without a `return`'],
  ['export const all = [1].map((a) => { if (a) return a })', 'The function in this line can end without'],
  ['function fits(a: number) { a++ }\nif (fits(1)) fits(2)', 'the result of a function without a `return`'],
])('names the missing return in %s', (text, note) => {
  expect(notesAbout(text)).toEqual([expect.stringContaining(note)])
})

it.each([
  'export function find(a: number): number | undefined { if (a) return a }',
  "export function pop(): number { throw new Error('not written') }",
  'export function add(all: number[]) { if (all.length > 9) return\n all.push(1) }',
  'export class Queue { constructor() { this.count = 0 } pop() { return this.count } }',
])('has no note for %s', (text) => {
  expect(notesAbout(text)).toEqual([])
})

it.each([
  ["import type { objectKey } from '#kit/api/objects.ts'\nobjectKey({})", 'without the word `type`'],
  ["type State = 'IS_UP' | 'IS_DOWN'\nexport const up = (a: State) => a === 'UP'", "values are 'IS_UP', 'IS_DOWN'."],
  ["type State = 'A' | 'B'\nexport function up(a: State) { switch (a) { case 'a': } }", "values are 'A', 'B'."],
])('says what to write instead of %s', (text, note) => {
  expect(notesAbout(text)).toEqual([expect.stringContaining(note)])
})
