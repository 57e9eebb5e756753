import { describe, expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { helpersOf, passageOf, readHelpers, readSolution } from './solution-text.ts'
import { generateStubTree } from './stub-tree.ts'

const QUEUE = `export class Queue {
  /**
   * Takes.
   *
   * @lab 3.1 Take
   */
  pop(): number {
    return this.#wake() + sum(1)
  }

  /** @solution-only */
  #wake(): number {
    return this.#due()
  }

  /** @solution-only */
  #due(): number {
    return dueAt
  }

  /** @solution-only */
  #other(): number {
    return 0
  }
}

/** Given to learners. */
function sum(n: number): number {
  return n
}
`
const DUE = `/** When. @solution-only */

/** @solution-only */
export const dueAt = 7
`
const OTHER = `/** @solution-only */
export function sum(): number {
  return 8
}
`
const files = new Map([
  ['queue.ts', QUEUE],
  ['due.ts', DUE.replace('When. @', 'When.\n *\n * @')],
  ['other.ts', OTHER],
])

describe('the solution of a symbol', () => {
  const pop = passageOf('queue.ts', QUEUE, 'Queue.pop')!

  it('is its text without JSDoc, moved to the left edge', () => {
    expect(pop.text).toBe('pop(): number {\n  return this.#wake() + sum(1)\n}')
  })

  it('includes all helpers that it uses and the stub lacks', () => {
    expect(helpersOf([pop], readHelpers(files)).map(({ symbol }) => symbol)).toEqual([
      'Queue.#wake',
      'Queue.#due',
      'dueAt',
    ])
  })

  it('is undefined if the file has a syntax error', () => {
    expect(passageOf('queue.ts', 'export class {', 'Queue.pop')).toBeUndefined()
  })
})

it('has the code of a chore for a learner who has begun it, apart from the parts', () => {
  const { tasks } = generateStubTree(repositoryRoot, '03-scheduler')
  const { parts, chores } = readSolution(repositoryRoot, '03-scheduler', tasks)('3.3')
  expect(chores.find(({ symbol }) => symbol === 'hasRequestedName')?.text).toContain('pod.spec?.nodeName')
  expect(parts.map(({ symbol }) => symbol)).not.toContain('hasRequestedName')
})
