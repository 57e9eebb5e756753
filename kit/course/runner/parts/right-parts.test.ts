import { describe, expect, it } from 'vitest'
import { findRightParts, withOurParts } from './right-parts.ts'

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
  const mixed = (own: string) =>
    withOurParts([part('pop')], [part('add')], (path) => (path === FILE ? own : SOLUTION), '$x')?.get(FILE)

  it('has neither our version of that part, nor helpers that it could call', () => {
    const text = mixed('export function add() { return secretOfAdd() + shared() }\nexport function pop() {}')
    expect(text).toContain('function pop() { return shared$x() }')
    expect(text).not.toMatch(/function secretOfAdd|function shared\(/)
  })

  it.each(['export function pop() {}', 'export function add( {'])('does not stand in for it: %s', (own) => {
    expect(mixed(own)).toBeUndefined()
  })
})
