/** What clients expect of lists, watches and writes that lose. */

import type { Change, KeyValue, Listing } from '#kit/contracts/small-store.ts'
import { about } from '#simulation/judge/finding.ts'
import { describeChange, describeItems, type EtcdWorld, type Request, type Watch } from './world.ts'

export function item(key: string, value: string, modRevision: number): KeyValue {
  return { key, value, modRevision }
}

export function expectItems(world: EtcdWorld, request: Request<Listing>, expected: readonly KeyValue[]): void {
  const { items, revision } = request.answer!
  const got = describeItems(items)
  const wanted = describeItems(expected)
  if (got !== wanted) world.failFor(request, `has answered ${got}. The confirmed writes have left ${wanted}.`)
  if (items.some(({ modRevision }) => modRevision > revision))
    world.failFor(request, `has the revision ${revision}, but contains a later change.`)
}

/** Returns the revision of the list. */
export async function expectList(
  world: EtcdWorld,
  name: string,
  prefix: string,
  expected: readonly KeyValue[],
): Promise<number> {
  const request = world.sendList(name, prefix)
  const { revision } = await world.answerTo(request)
  expectItems(world, request, expected)
  return revision
}

/** @param why is the reason that the write must not succeed */
export async function expectRefusal(
  world: EtcdWorld,
  why: string,
  ...write: Parameters<EtcdWorld['sendWrite']>
): Promise<void> {
  const request = world.sendWrite(...write)
  if ((await world.answerTo(request)).succeeded) world.failFor(request, `has succeeded, although ${why}.`)
}

/** Waits for these changes, and a little longer for one too many. */
export async function expectChanges({ judge }: EtcdWorld, watch: Watch, expected: readonly Change[]): Promise<void> {
  const wanted = expected.map(describeChange)
  const end = judge.always(() => {
    const at = watch.changes.findIndex((change, at) => describeChange(change) !== wanted[at])
    if (at < 0) return undefined
    const instead = wanted[at] ? `It should report ${wanted[at]} instead.` : 'It should report nothing more.'
    return about(watch.id, `${watch.text} has reported ${describeChange(watch.changes[at])}. ${instead}`)
  })
  const missing = () => wanted[watch.changes.length]
  await judge.eventually(() => missing() && about(watch.id, `${watch.text} has not reported ${missing()}.`), 3_000)
  await judge.run(300)
  end()
}
