import { describe, expect, it } from 'vitest'
import { codeForSandbox, isPresent, type LabCode, withOurParts } from './judged-code.ts'
import { findRightParts } from './right-parts.ts'

const FILE = 'labs/03-scheduler/src/sums.ts'
const part = (symbol: string) => ({ symbol, file: FILE })

describe('the right parts', () => {
  const written = ['delay', 'Queue.add', 'Queue.pop'].map(part)
  const rightIf = async (passes: (own: string[]) => boolean) => {
    const right = await findRightParts(written, async (own) => passes(own.map(({ symbol }) => symbol)))
    return right.map(({ symbol }) => symbol)
  }

  it('are all but the wrong one, wherever that stands', async () => {
    expect(await rightIf((own) => !own.includes('delay'))).toEqual(['Queue.add', 'Queue.pop'])
    expect(await rightIf((own) => !own.includes('Queue.add'))).toEqual(['delay', 'Queue.pop'])
    expect(await rightIf(() => false)).toEqual([])
  })

  it('include methods that share fields, although another method is wrong', async () => {
    const methods = ['Queue.add', 'Queue.wrong', 'Queue.pop'].map(part)
    const passes = async (own: readonly unknown[]) => own.length === 2 && !own.includes(methods[1])
    expect(await findRightParts(methods, passes)).toEqual([methods[0], methods[2]])
  })

  it('include the methods of a class that only work with each other', async () => {
    const isWholeClass = (own: string[]) => own.join() === 'Queue.add,Queue.pop'
    expect(await rightIf(isWholeClass)).toEqual(['Queue.add', 'Queue.pop'])
  })
})

describe("our code beside a learner's part", () => {
  const SOLUTION = `export function add() { return secretOfAdd() + shared() }
export function pop() { return shared() }
/** @solution-only */
function secretOfAdd() { return 1 }
/** @solution-only */
function shared() { return 2 }
`
  const codeOf = (own: string): LabCode => ({
    lab: { steps: [] },
    tasks: [
      { ...part('add'), step: '3.1', task: '' },
      { ...part('pop'), step: '3.2', task: '' },
    ],
    edited: [FILE],
    read: (path) => (path === FILE ? own : SOLUTION),
    suffix: '$x',
  })
  const mixed = (own: string) => withOurParts(codeOf(own), [part('pop')])?.get(FILE)

  it('keeps our version out of the sandbox, and the lines in place, if two steps share the file', () => {
    const own = "export function pop() {\n  throw new NotImplemented('3.2', 'pop')\n}\nexport function add() {}"
    const texts = codeForSandbox(codeOf(own), ['3.1'])
    expect([...texts.values()].join()).toContain('return shared()')
    expect([...texts.values()].join()).not.toContain('secretOfAdd')
    expect(texts.get(FILE)!.split('\n')[3]).toBe('export function add() {}')
  })

  it('has neither our version of that part, nor helpers that it could call', () => {
    const text = mixed('export function add() { return secretOfAdd() + shared() }\nexport function pop() {}')
    expect(text).toContain('function pop() { return shared$x() }')
    expect(text).not.toMatch(/function secretOfAdd|function shared\(/)
  })

  it('counts a part that has moved to a file of its own, and not one that is missing', () => {
    const code = codeOf("export { myAdd as add } from './mine.ts'")
    expect(['add', 'pop'].filter((symbol) => isPresent(code, part(symbol)))).toEqual(['add'])
  })

  it.each(['export function pop() {}', 'export function add( {'])('does not stand in for it: %s', (own) => {
    expect(mixed(own)).toBeUndefined()
  })
})
