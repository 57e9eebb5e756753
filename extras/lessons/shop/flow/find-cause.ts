/**
 * Whether the learner's code keeps our answer to a shop lesson from working.
 *
 * The answer is rehearsed on their files, apart from the cluster that they type into. So the verdict never depends on
 * their manifest or their commands, and never blames those.
 */

import { Connection } from '../../engine/connection.ts'
import type { ComponentFile, Rehearsal, ShopToPlay } from '../serve-shop.ts'
import type { StartShop } from './shop-lesson.ts'
import { nameFiles, type Obstacle } from './shop-words.ts'

export async function rehearseInIsolation(start: StartShop, shop: ShopToPlay): Promise<Rehearsal> {
  const connection = new Connection(start)
  try {
    return await connection.ask<Rehearsal>({ do: 'rehearse', ...shop })
  } catch (error) {
    return { failure: (error as Error).message, visits: [] }
  } finally {
    connection.end()
  }
}

/** Undefined if our answer works with these files, or if it fails without them, too. */
export async function findCause(start: StartShop, shop: ShopToPlay): Promise<Obstacle | undefined> {
  const failureWith = async (files: readonly ComponentFile[]) =>
    (await rehearseInIsolation(start, { ...shop, files })).failure
  const failure = shop.files.length > 0 ? await failureWith(shop.files) : undefined
  if (failure === undefined || (await failureWith([])) !== undefined) return undefined
  // The newest file is the likeliest.
  for (const file of shop.files.length > 1 ? shop.files.toReversed() : []) {
    const alone = await failureWith([file])
    if (alone !== undefined) return causeOf([file], alone)
  }
  return causeOf(shop.files, failure)
}

function causeOf(files: readonly ComponentFile[], failure: string): Obstacle {
  const lead = `Our answer does not reach the goals with ${nameFiles(files)}, although it does with ours.`
  const why = 'Your code may have a mistake, or lack what an earlier lesson adds.'
  return { files, text: `${lead} ${why} This is what happened: ${failure}` }
}
