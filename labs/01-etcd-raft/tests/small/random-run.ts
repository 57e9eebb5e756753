/**
 * Clients write, list and watch while members crash and the network fails. Afterwards, one history must explain all
 * that they were told.
 */

import type { Change, KeyValue, Listing, Outcome } from '#kit/contracts/small-store.ts'
import { about, type Finding } from '#simulation/judge/finding.ts'
import { MEMBERS } from '#simulation/small/members.ts'
import { createRandom } from '#simulators/random.ts'
import { expectChanges } from './expectations.ts'
import { describeChange, describeItems, type EtcdWorld, type Request, type Watch } from './world.ts'

interface Write {
  readonly request: Request<Outcome>
  readonly key: string
  readonly modRevision: number
  readonly value: string | undefined
}

interface Read {
  readonly request: Request<Listing>
  /** The newest revision that a client knew when the read began. */
  readonly knownRevision: number
}

const KEYS = ['/a', '/b', '/c']
const ROUNDS = 60
const ROUND_MS = 200
const ROUNDS_PER_FAULT = 10

export async function playRandomRun(world: EtcdWorld): Promise<void> {
  const { judge, members } = world
  const random = createRandom(judge.seed, 0)
  const writes: Write[] = []
  const reads: Read[] = []
  const watches: Watch[] = []
  const usualDelayOf = members.delayOf
  members.delayOf = (message) => (usualDelayOf(message) && !random.chance(0.03) ? 1 + random.below(40) : undefined)
  members.diskMsOf = () => 1 + random.below(30)

  const revisionsOf = (requests: readonly { readonly request: Request<Outcome | Listing> }[]) =>
    requests.map(({ request: { answer } }) => (answer && 'revision' in answer ? answer.revision : 0))
  const heal = () => {
    world.cutOff.clear()
    world.start(...MEMBERS.filter((name) => !world.running.includes(name)))
  }
  for (let round = 0; round < ROUNDS; round++) {
    if (round % ROUNDS_PER_FAULT === 0) {
      heal()
      const leader = [...members.raftStatus().values()].find(({ role }) => role === 'leader')?.id
      const victim = (random.chance(0.6) && leader) || random.pick(MEMBERS)
      const isCrash = random.chance(0.5)
      judge.note(`${victim} ${isCrash ? 'crashes' : 'is cut off'}, and the others are well`)
      if (isCrash) world.crash(victim)
      else world.cutOff.add(victim)
      if (round === 0) watches.push(...world.running.map((name) => world.watch(name, '/', 0)))
    }
    const seen = reads.findLast(({ request }) => request.answer)?.request.answer?.items ?? []
    reads.push({
      knownRevision: Math.max(0, ...revisionsOf(writes)),
      request: world.sendList(random.pick(world.running), '/'),
    })
    const key = random.pick(KEYS)
    const modRevision = seen.find((each) => each.key === key)?.modRevision ?? 0
    const value = modRevision > 0 && random.chance(0.2) ? undefined : `v${round}`
    writes.push({
      key,
      modRevision,
      value,
      request: world.sendWrite(random.pick(world.running), key, modRevision, value),
    })
    await judge.run(ROUND_MS)
  }

  judge.note('all faults end')
  heal()
  members.delayOf = usualDelayOf
  for (const { request } of [...writes, ...reads]) await world.end(request)
  const { leader, followers } = await world.elect()
  // After this write, nothing older can still be committed.
  const last = await world.write(leader, '/end', 0, 'end')
  const whole = world.watch(leader, '/', 0)
  await judge.eventually(
    () =>
      whole.changes.at(-1)?.revision === last
        ? undefined
        : about(whole.id, `${whole.text} has not reported revision ${last}.`),
    3_000,
  )
  const history = whole.changes
  const problem = problemOfWrites(history.slice(0, -1), writes) ?? problemOfReads(history, reads)
  if (problem) judge.fail(problem)
  for (const name of followers) await expectChanges(world, world.watch(name, '/', 0), history)
  for (const watch of watches) await expectChanges(world, watch, history.slice(0, watch.changes.length))
}

function stateAt(history: readonly Change[], until: number): KeyValue[] {
  const keys = new Map<string, KeyValue>()
  for (const { key, value, revision } of history.filter(({ revision }) => revision <= until)) {
    if (value === undefined) keys.delete(key)
    else keys.set(key, { key, value, modRevision: revision })
  }
  return [...keys.values()]
}

function problemOfWrites(history: readonly Change[], writes: readonly Write[]): Finding | undefined {
  const unused = new Set(writes)
  for (const [at, change] of history.entries()) {
    const { key, value, revision } = change
    if (revision <= (history[at - 1]?.revision ?? 0)) return `In the history, revision ${revision} comes too late.`
    const modRevision = stateAt(history, revision - 1).find((each) => each.key === key)?.modRevision ?? 0
    const fitting = [...unused].filter(
      (write) => write.key === key && write.value === value && write.modRevision === modRevision,
    )
    const cause =
      fitting.find(({ request: { answer } }) => answer?.succeeded && answer.revision === revision) ??
      fitting.find(({ request }) => !request.answer)
    if (cause) unused.delete(cause)
    else if (fitting[0])
      return `The history has ${describeChange(change)}, but ${fitting[0].request.text} was told otherwise.`
    else
      return (
        `The history has ${describeChange(change)}. ` +
        `No client has asked for that with the modRevision ${modRevision}, which the key had.`
      )
  }
  const lost = [...unused].find(({ request }) => request.answer?.succeeded)
  return lost && about(lost.request.id, `${lost.request.text} was confirmed, but the history does not have it.`)
}

function problemOfReads(history: readonly Change[], reads: readonly Read[]): Finding | undefined {
  for (const { request, knownRevision } of reads) {
    if (!request.answer) continue
    const { revision, items } = request.answer
    const got = describeItems(items)
    const wanted = describeItems(stateAt(history, revision))
    if (revision < knownRevision)
      return (
        `${request.text} has answered with revision ${revision}. ` +
        `Before it began, revision ${knownRevision} was confirmed.`
      )
    if (got !== wanted)
      return about(
        request.id,
        `${request.text} has answered ${got} at revision ${revision}. The history has ${wanted} there.`,
      )
  }
  return undefined
}
