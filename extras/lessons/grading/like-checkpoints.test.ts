/**
 * Checkpoints in the checker's search for similar code.
 *
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import type { Author } from '../../../checker/report/copies/compare-code.ts'
import { findCopies } from '../../../checker/report/copies/find-copies.ts'
import { OWN } from '../../../checker/report/copies/own-code.fixture.ts'
import { readCheckpoints } from '../engine/checkpoints.ts'
import { readChapters } from '../engine/read-chapters.ts'
import { findLikeCheckpoints } from './like-checkpoints.ts'
import { createTutorial } from './tutorial.ts'

const lab = readCatalog().find((each) => each.number === 3)!
const { offeredCode } = createTutorial(root)
const checkpoints = readCheckpoints(root, readChapters(root).find(({ id }) => id === 'scheduler')!)

function withFile(name: string, text: string): Author {
  return { name, labs: new Map([[lab.name, new Map([['small-scheduler.ts', text]])]]) }
}

async function compare(...authors: Author[]) {
  const copies = await findCopies(root, [lab], authors, { offeredCode })
  const likeCheckpoints = await findLikeCheckpoints(root, [lab], authors)
  return { copies: copies.map(({ names }) => names), likeCheckpoints: likeCheckpoints.map(({ names }) => names) }
}

describe('the file of a chapter', () => {
  it('is marked if it is like a checkpoint, and pairs no students who took the same one', async () => {
    const renamed = checkpoints[10]!.replaceAll(/\bnode\b/g, 'machine')
    const authors = [withFile('ann', checkpoints[10]!), withFile('bob', renamed), withFile('cid', checkpoints.at(-1)!)]
    expect(await compare(...authors)).toEqual({
      copies: [],
      likeCheckpoints: [
        ['ann', 'checkpoint 10 of "scheduler"'],
        ['bob', 'checkpoint 10 of "scheduler"'],
        ['cid', 'the last checkpoint of "scheduler", which is its solution'],
      ],
    })
  })

  it('is like nothing while it is the start file', async () => {
    const authors = [withFile('ann', checkpoints[0]!), withFile('bob', checkpoints[0]!)]
    expect(await compare(...authors)).toEqual({ copies: [], likeCheckpoints: [] })
  })

  it('still pairs students who share code of their own', async () => {
    const text = `${checkpoints[10]}\n${OWN}`
    const { copies } = await compare(withFile('ann', text), withFile('bob', text))
    expect(copies).toContainEqual(['ann', 'bob'])
  })
})
