/**
 * Finds a counter that stands outside `startMember`. In the tests, all members share the learner's file, so such a
 * counter never repeats a number. In a cluster, each member is a process, and each counts from the same start.
 *
 * Two new clusters with the same seed get the same write. If their proposals differ, some state has survived.
 */
import { MEMBERS } from '#simulation/small/members.ts'
import type { EtcdWorld } from './world.ts'

/** A larger number may have begun at a random value, or at a time. */
const MAX_COUNT = 100_000
/** A write may take several numbers. */
const MAX_STEP = 10
/** A random text can have no digit but 0. Any longer word may be one, unless it is the name of a field. */
const MAYBE_RANDOM = /[a-z0]{6,}(?![a-z0]*":)/i

export async function expectNoSharedCounter(world: EtcdWorld, leader: string): Promise<void> {
  const first = await firstProposal(world, leader)
  world.judge.note('a new cluster starts, with empty disks')
  const next = world.createTwin()
  next.start(...MEMBERS)
  const second = await firstProposal(next, (await next.elect()).leader)
  if (MAYBE_RANDOM.test(first) || !differOnlyByCounter(first, second)) return
  world.judge.fail(
    `The first write of a new cluster was proposed as ${first}. In the next new cluster, it was ${second}. ` +
      'So a counter outside startMember is all that tells your requests apart.',
  )
}

/** Key and value have no digits, and the revision is 0. */
async function firstProposal(world: EtcdWorld, leader: string): Promise<string> {
  await world.write(leader, '/a', 0, 'new')
  return world.monitor.proposals[0] ?? ''
}

/** False if the proposals have any other number: a time or a random text can make an id unique. */
function differOnlyByCounter(first: string, second: string): boolean {
  const numbersOf = (proposal: string) => {
    const withoutNames = MEMBERS.reduce((rest, name) => rest.replaceAll(name, ''), proposal)
    return (withoutNames.match(/\d+/g) ?? []).map(Number).filter((number) => number > 0)
  }
  const withoutDigits = (proposal: string) => proposal.replace(/\d+/g, '')
  const [before = 0, ...othersBefore] = numbersOf(first)
  const [after = 0, ...othersAfter] = numbersOf(second)
  if (withoutDigits(first) !== withoutDigits(second) || othersBefore.length + othersAfter.length > 0) return false
  return before < after && after - before <= MAX_STEP && after < MAX_COUNT
}
