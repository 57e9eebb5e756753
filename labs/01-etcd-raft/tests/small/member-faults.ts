/** The faults of the random stage: those of the network, and those of the members' machines. */
import type { Message } from '#etcd/given/raft/messages.ts'
import type { Fault } from '#simulation/judge/random-stage.ts'
import { MEMBERS } from '#simulation/small/members.ts'
import type { Random } from '#simulators/random.ts'
import type { Machines } from './machines.ts'
import type { EtcdWorld } from './world.ts'

const SECOND_MS = 1_000
const HOUR_MS = 3_600_000

const KINDS_OF_MESSAGES: Readonly<Record<string, (message: Message) => boolean>> = {
  messages: () => true,
  proposals: ({ type }) => type === 'ProposeRequest',
  'messages with new entries': (message) => message.type === 'AppendRequest' && message.entries.length > 0,
  'answers to readIndex': ({ type }) => type === 'ReadIndexResponse',
}

export function memberFaults(world: EtcdWorld, machines: Machines): Record<string, Fault> {
  const pickVictim = (random: Random) => {
    const member = random.pick(MEMBERS)
    return (random.chance(0.4) && machines.leader) || member
  }
  const all = { ...networkFaults(world, pickVictim), ...machineFaults(world, machines, pickVictim) }
  return Object.fromEntries(Object.entries(all).map(([name, fault]) => [name, disturbing(machines, fault)]))
}

function disturbing(machines: Machines, fault: Fault): Fault {
  return {
    ...fault,
    begin(random, lengthMs) {
      const begun = fault.begin(random, lengthMs)
      if (!begun) return undefined
      const endDisturbance = machines.disturb()
      if (lengthMs === 0) endDisturbance()
      return {
        text: begun.text,
        end() {
          begun.end?.()
          endDisturbance()
        },
      }
    },
  }
}

function networkFaults(world: EtcdWorld, pickVictim: (random: Random) => string): Record<string, Fault> {
  const { members } = world

  /** @param change gets the usual delay of a message. It returns another one, or undefined to lose the message */
  function changeDelays(change: (message: Message, usualMs: number) => number | undefined): () => void {
    const { delayOf } = members
    let isOn = true
    members.delayOf = (message) => {
      const usualMs = delayOf(message)
      return isOn && usualMs !== undefined ? change(message, usualMs) : usualMs
    }
    return () => {
      isOn = false
    }
  }

  const lose = (isLost: (message: Message) => boolean) =>
    changeDelays((message, usualMs) => (isLost(message) ? undefined : usualMs))
  const pickKind = (random: Random) => random.pick(Object.entries(KINDS_OF_MESSAGES))

  return {
    partition: {
      longestMs: 120 * SECOND_MS,
      begin(random) {
        const victim = pickVictim(random)
        return { text: `${victim} is cut off`, end: lose(({ from, to }) => from === victim || to === victim) }
      },
    },
    'broken links': {
      longestMs: 30 * SECOND_MS,
      begin(random) {
        const victim = pickVictim(random)
        const other = random.pick(MEMBERS.filter((name) => name !== victim))
        const cuts: Record<string, (message: Message) => boolean> = {
          [`no message reaches ${victim}`]: ({ to }) => to === victim,
          [`no message leaves ${victim}`]: ({ from }) => from === victim,
          [`${victim} and ${other} cannot reach each other`]: ({ from, to }) =>
            [from, to].includes(victim) && [from, to].includes(other),
          'no member can reach another': () => true,
        }
        const [text, isLost] = random.pick(Object.entries(cuts))
        return { text, end: lose(isLost) }
      },
    },
    'lost messages': {
      longestMs: 20 * SECOND_MS,
      begin(random) {
        const [kind, isOfKind] = pickKind(random)
        return { text: `some ${kind} are lost`, end: lose((message) => isOfKind(message) && random.chance(0.4)) }
      },
    },
    'late messages': {
      longestMs: 30 * SECOND_MS,
      begin(random, lengthMs) {
        const [kind, isOfKind] = pickKind(random)
        const longestMs = random.pick([200, SECOND_MS, 10 * SECOND_MS])
        const endMs = world.elapsedMs + lengthMs
        // Each message arrives before the fault ends, so that the deadlines can count from that end.
        const end = changeDelays((message, usualMs) =>
          isOfKind(message) ? usualMs + random.below(Math.min(longestMs, endMs - world.elapsedMs)) : usualMs,
        )
        return { text: `${kind} are up to ${longestMs / 1000} s late`, end }
      },
    },
    'follower that is behind': {
      longestMs: 20 * SECOND_MS,
      begin(random) {
        const victim = random.pick(MEMBERS)
        const hasEntries = KINDS_OF_MESSAGES['messages with new entries']!
        return {
          text: `no new entry reaches ${victim}`,
          end: lose((message) => message.to === victim && hasEntries(message)),
        }
      },
    },
  }
}

function machineFaults(
  world: EtcdWorld,
  machines: Machines,
  pickVictim: (random: Random) => string,
): Record<string, Fault> {
  const { members, loop } = world
  const restart = (member: string) => machines.takeDown(member)()

  /** @param change gets the usual time that a disk needs for a record, and returns another one */
  function changeDisks(change: (member: string, usualMs: number) => number): () => void {
    const { diskMsOf } = members
    let isOn = true
    members.diskMsOf = (member) => (isOn ? change(member, diskMsOf(member)) : diskMsOf(member))
    return () => {
      isOn = false
    }
  }

  return {
    down: {
      longestMs: 30 * SECOND_MS,
      begin(random) {
        const first = pickVictim(random)
        const victims = random.pick([[first], [first], MEMBERS.filter((name) => name !== first), MEMBERS])
        const starts = victims.map((member) => machines.takeDown(member))
        return {
          text: `${new Intl.ListFormat('en').format(victims)} ${victims.length > 1 ? 'are' : 'is'} down`,
          end() {
            for (const start of starts) start()
          },
        }
      },
    },
    'crash loop': {
      longestMs: 30 * SECOND_MS,
      begin(random) {
        const victim = pickVictim(random)
        const longestLifeMs = random.pick([500, 4 * SECOND_MS])
        let timer = loop.plan(0, undefined, crashAgain)
        function crashAgain(): void {
          restart(victim)
          timer = loop.plan(100 + random.below(longestLifeMs), undefined, crashAgain)
        }
        return { text: `${victim} crashes and starts, again and again`, end: () => timer.cancel() }
      },
    },
    'slow disks': {
      shortestMs: 6 * SECOND_MS,
      longestMs: 30 * SECOND_MS,
      begin(random, lengthMs) {
        const victim = random.chance(0.7) ? pickVictim(random) : undefined
        const longestMs = random.pick([500, 30 * SECOND_MS])
        const endMs = world.elapsedMs + lengthMs
        const end = changeDisks((member, usualMs) =>
          member === (victim ?? member)
            ? usualMs + random.below(Math.min(longestMs, endMs - world.elapsedMs))
            : usualMs,
        )
        return { text: `${victim ? `the disk of ${victim}` : 'each disk'} needs up to ${longestMs / 1000} s`, end }
      },
    },
    'power failures': {
      longestMs: 20 * SECOND_MS,
      begin(random) {
        const victims: readonly string[] = random.chance(0.5) ? [pickVictim(random)] : MEMBERS
        let timer: { cancel(): void } | undefined
        function failPower(): void {
          timer = undefined
          for (const start of victims.map((member) => machines.takeDown(member))) start()
        }
        const endChange = changeDisks((member, usualMs) => {
          // The record may reach the disk, or not.
          if (victims.includes(member) && random.chance(0.2)) timer ??= loop.plan(random.below(8), undefined, failPower)
          return usualMs
        })
        return {
          text: `${victims.length > 1 ? 'all members lose' : `${victims[0]} loses`} power during some writes to a disk`,
          end() {
            endChange()
            timer?.cancel()
          },
        }
      },
    },
    pause: {
      shortestMs: 2 * SECOND_MS,
      longestMs: 30 * SECOND_MS,
      begin(random) {
        const victim = pickVictim(random)
        return { text: `the process of ${victim} is paused`, end: machines.pause(victim) }
      },
    },
    'wrong clock': {
      begin(random) {
        const victim = pickVictim(random)
        const offsetMs = random.pick([-HOUR_MS, HOUR_MS])
        world.clockOffsetMs.set(victim, offsetMs)
        restart(victim)
        return { text: `${victim} starts again, with a clock that is an hour ${offsetMs < 0 ? 'behind' : 'ahead'}` }
      },
    },
  }
}
