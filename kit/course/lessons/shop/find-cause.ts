/**
 * Whether the learner's code keeps a shop lesson from being solved.
 *
 * The lesson's own answer is rehearsed on their files, apart from the cluster that they type into. So the verdict never
 * depends on their manifest or their commands, and never blames those.
 */
import type { FileToSeat, Rehearsal, ShopToPlay } from '#shop/serve-shop.ts'
import { ShopConnection, type StartShop } from './shop-connection.ts'
import { type Blame, nameFiles } from './shop-words.ts'

export async function rehearseApart(start: StartShop, shop: ShopToPlay): Promise<Rehearsal> {
  const connection = new ShopConnection(start)
  try {
    return await connection.ask<Rehearsal>({ do: 'rehearse', ...shop })
  } catch (error) {
    return { failure: (error as Error).message, visits: [] }
  } finally {
    connection.end()
  }
}

/** Undefined if the lesson can be solved with these files. */
export async function findCause(start: StartShop, shop: ShopToPlay): Promise<Blame | undefined> {
  const failureWith = async (files: readonly FileToSeat[]) => (await rehearseApart(start, { ...shop, files })).failure
  const failure = shop.files.length > 0 ? await failureWith(shop.files) : undefined
  if (failure === undefined) return undefined
  // The newest file is the likeliest.
  for (const file of shop.files.length > 1 ? shop.files.toReversed() : []) {
    const alone = await failureWith([file])
    if (alone !== undefined) return causeOf([file], alone)
  }
  return causeOf(shop.files, failure)
}

function causeOf(files: readonly FileToSeat[], failure: string): Blame {
  const lead = `With ${nameFiles(files)}, this lesson cannot be solved, and no manifest would help.`
  const why = 'Your code has a mistake, or lacks what an earlier lesson adds.'
  return { files, text: `${lead} ${why} We have tried our own answer: ${failure}` }
}
