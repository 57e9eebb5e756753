import { describe, expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { findOwnFiles } from './component-sources.ts'
import { unwrittenParts, withStandIns } from './stand-ins.ts'

const missing = (step: string, symbol: string) => `throw new NotImplemented('${step}', '${symbol}', 'Do it', 'a.ts')`
const standIn = (text: string) => withStandIns(text, './solution.ts')

describe('a file of a lab', () => {
  it('stays as it is if all its parts are written', () => {
    const text = 'export function add(a: number): number {\n  return a\n}\n'
    expect(standIn(text)).toBe(text)
  })

  it('takes a missing function from the solution, and keeps its lines', () => {
    const own = 'export function mine() {\n  return later()\n}\n'
    const text = `export async function later(): Promise<void> {\n  ${missing('3.2', 'later')}\n}\n${own}`
    const whole = standIn(text)
    expect(whole.split('\n').indexOf('export function mine() {')).toBe(
      text.split('\n').indexOf('export function mine() {'),
    )
    expect(whole).toContain('async function later$own()')
    expect(whole).toContain(
      "export function later(...all) { return (isJudged$('3.2') ? later$own : solution$.later)(...all) }",
    )
    expect(whole).not.toContain('solution$.mine')
  })

  it('takes a class as a whole: its methods share what they store', () => {
    const text = `export class Queue {\n  add() {}\n  pop() {\n    ${missing('3.1', 'Queue.pop')}\n  }\n}\n`
    expect(unwrittenParts(text)).toEqual([{ step: '3.1', symbol: 'Queue.pop' }])
    expect(standIn(text)).toContain("export const Queue = (isJudged$('3.1') ? Queue$own : solution$.Queue)")
  })

  it('may be written in another style', () => {
    const text = `export const later = () => {\n  // soon\n  ${missing('3.2', 'later').replaceAll("'", '"')};\n};\n`
    expect(standIn(text)).toContain('const later$own = () =>')
    expect(standIn(text)).toContain('solution$.later')
  })
})

it('a solution that stands in works with the learner’s other files, however the system writes paths', () => {
  const own = findOwnFiles('3', repositoryRoot)
  const queue = `${repositoryRoot}/labs/03-scheduler/src/queue.ts`
  const importer = `${repositoryRoot}/solutions/03-scheduler/cache.ts`
  expect(own.resolve('./queue.ts', importer)).toBe(queue)
  expect(own.resolve('./queue.ts', importer.replaceAll('/', '\\'))).toBe(queue)
  // Otherwise, the loader would follow a link out of the lab.
  expect(own.resolve('./queue.ts', queue)).toBe(queue)
})
