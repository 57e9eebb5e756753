/**
 * Finds a mistake that the other scenes cannot see: request ids that come from a counter outside `startMember`.
 *
 * In a real cluster, each member is a process with its own copy of that counter. So two members give the same id to
 * different requests, and a client gets the wrong answer. In the tests, all members share one copy of the learner's
 * file, so the counter never repeats a number.
 *
 * The check starts two new clusters with the same seed, and sends the same write to both. If the first proposes
 * `{"id":7,…}` and the second `{"id":8,…}`, a counter has outlived the first cluster. If anything else in the proposal
 * could make the id unique, such as a time or a random string, the check lets the code pass.
 */
import { MEMBERS } from '#simulation/small/members.ts'
import type { EtcdWorld } from './world.ts'

/** A larger number is no plain counter: it may have begun at a random value, or at a time. */
const MAX_COUNT = 100_000
/** One write may raise the counter several times. */
const MAX_STEP = 10
/**
 * A word of six or more characters that is not the name of a JSON field. It may be a random string that happens to have
 * no digit from 1 to 9, so that `positiveNumbersIn` does not notice it.
 */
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

/** The write's key and value have no digits, and its revision is 0. So each other number is the learner's. */
async function firstProposal(world: EtcdWorld, leader: string): Promise<string> {
  await world.write(leader, '/a', 0, 'new')
  return world.monitor.proposals[0] ?? ''
}

/** Whether the proposals are equal except for one number, which has grown a little. */
function differOnlyByCounter(first: string, second: string): boolean {
  if (withoutDigits(first) !== withoutDigits(second)) return false
  const firstNumbers = positiveNumbersIn(first)
  const secondNumbers = positiveNumbersIn(second)
  // A second number may be a time or a random value, which makes the id unique.
  if (firstNumbers.length > 1 || secondNumbers.length > 1) return false
  const before = firstNumbers[0] ?? 0
  const after = secondNumbers[0] ?? 0
  return before < after && after - before <= MAX_STEP && after < MAX_COUNT
}

function withoutDigits(proposal: string): string {
  return proposal.replace(/\d+/g, '')
}

/** Leaves out the revision, which is 0, and the digits in the names of members. */
function positiveNumbersIn(proposal: string): number[] {
  const withoutNames = MEMBERS.reduce((rest, name) => rest.replaceAll(name, ''), proposal)
  const numbers = (withoutNames.match(/\d+/g) ?? []).map(Number)
  return numbers.filter((number) => number > 0)
}
