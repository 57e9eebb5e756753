/** Checks a member's votes, its role, the leader that it names, and its timers. Source: Raft §5.2. */
import type { MemberId } from '#etcd/given/whole-raft/messages.ts'
import type { Settings } from '#etcd/given/whole-raft/recorded-raft.ts'
import { counted } from '#kit/counted.ts'
import { broken, STEP_DOWN_TIMEOUTS } from './rules.ts'
import { type Check, hasBecomeLeader, isFromLeader, isMajority } from './turn.ts'

/** A right timer draws the same timeout this often in a row less than once in a billion times. */
const MAX_EQUAL_TIMEOUTS = 12
/**
 * A message arrives between two ticks, so a design may leave out the first tick after it, which is not a whole one. Or it
 * may act only when a time is exceeded. So a timer of 10 ticks ends with the tenth tick or the eleventh, but never earlier.
 */
const SLACK_TICKS = 1

export function checkVotes({ id, members, stored }: Settings): Check {
  let vote = { term: stored.term, for: stored.votedFor }
  let supporters = { term: 0, ids: new Set<MemberId>() }
  let ledTerm = 0
  const voteFor = (candidate: MemberId, term: number) => {
    if (vote.term === term && vote.for !== null && vote.for !== candidate) {
      broken('oneVote', `${id} has voted for ${vote.for} in term ${term}, and now votes for ${candidate}.`)
    }
    vote = { term, for: candidate }
  }
  return (turn) => {
    const { received, after, sent } = turn
    for (const message of sent) {
      if (message.type === 'VoteRequest') voteFor(id, message.term)
      if (message.type === 'VoteResponse' && message.granted) voteFor(message.to, message.term)
    }
    if (supporters.term !== after.term) supporters = { term: after.term, ids: new Set() }
    if (received?.type === 'VoteResponse' && received.granted && received.term === after.term) {
      supporters.ids.add(received.from)
    }
    if (hasBecomeLeader(turn)) {
      const voters = [id, ...supporters.ids]
      if (!isMajority(voters.length, members)) {
        const count = `${voters.length} of ${members.length} votes (${voters.join(', ')})`
        broken('majorityOfVotes', `${id} becomes the leader of term ${after.term} with ${count}.`)
      }
      voteFor(id, after.term)
      ledTerm = after.term
    }
    const order = sent.find((message) => isFromLeader(message) && message.term !== ledTerm)
    if (order) broken('followLeader', `${id} sends ${order.type} in term ${order.term}, which it has not won.`)
  }
}

export function checkRole({ id }: Settings): Check {
  return (turn) => {
    const { before, after } = turn
    const isSameTerm = after.term === before.term
    const isNewCandidate = after.role === 'candidate' && before.role !== 'candidate'
    if ((isNewCandidate && isSameTerm) || (hasBecomeLeader(turn) && before.role !== 'candidate')) {
      broken('changeOfRole', `${id} was a ${before.role} in term ${before.term}, and is now a ${after.role} in it.`)
    }
  }
}

export function checkKnownLeader({ id }: Settings): Check {
  let heard: { readonly from: MemberId; readonly term: number } | undefined
  return ({ input, received, before, after: { role, term, leader } }) => {
    if (received && before.role === 'follower' && before.leader !== null && leader === null && term === before.term) {
      broken('keptLeader', `${id} has followed ${before.leader} in term ${term}, and now names nobody in that term.`)
    }
    if (received && isFromLeader(received) && received.term === term) heard = received
    const isKnown = leader === null || (heard?.term === term && heard.from === leader)
    // The next input shows the same status, and has events to tell.
    if (input.kind === 'start' || (role === 'leader' ? leader === id : isKnown)) return
    const named = leader === id ? 'itself' : leader
    broken('knownLeader', `${id} is a ${role} in term ${term}, and its status names ${named} as the leader.`)
  }
}

export function checkHeartbeats({ id, members, heartbeatTicks }: Settings): Check {
  const followers = members.filter((member) => member !== id)
  const sentAtTick = new Map<MemberId, number>()
  let ticks = 0
  return (turn) => {
    if (turn.after.role !== 'leader') return
    if (turn.input.kind === 'tick') ticks += 1
    if (hasBecomeLeader(turn)) for (const follower of followers) sentAtTick.set(follower, ticks)
    for (const message of turn.sent) if (isFromLeader(message)) sentAtTick.set(message.to, ticks)
    const neglected = followers.find((follower) => ticks - sentAtTick.get(follower)! >= heartbeatTicks)
    if (!neglected) return
    const silence = `has sent ${neglected} nothing in ${counted(heartbeatTicks, 'tick')}`
    broken(
      'heartbeats',
      `${id} leads term ${turn.after.term}, and ${silence}. \`heartbeatTicks\` is ${heartbeatTicks}.`,
    )
  }
}

/** This counts the ticks of a leader that hears nobody. The scenarios check a leader that still hears a minority. */
export function checkStepDown({ id, electionTicks }: Settings): Check {
  const limit = STEP_DOWN_TIMEOUTS * electionTicks
  let silence = 0
  return ({ input, received, after }) => {
    if (after.role !== 'leader' || received?.term === after.term) silence = 0
    else if (input.kind === 'tick') silence += 1
    if (silence >= limit + SLACK_TICKS) {
      const late = `${id} has had no answer for ${silence} ticks, and still leads term ${after.term}.`
      broken('stepDown', `${late} \`electionTicks\` is ${electionTicks}.`)
    }
  }
}

export function checkTimer({ id, electionTicks }: Settings): Check {
  let ticks = 0
  /** The last event that must restart the timer. */
  let restarted = { atTick: 0, why: 'started' }
  /** A new term or role may restart it, too, as in etcd. */
  let mayRestartAtTick = 0
  let equalTimeouts = { ticks: 0, count: 0 }
  const longestTimeout = 2 * electionTicks - 1
  return ({ input, received, before, after, sent }) => {
    if (input.kind === 'tick') ticks += 1
    const beginsElection = after.role === 'candidate' && after.term > before.term
    if (beginsElection) {
      const waited = ticks - restarted.atTick
      if (waited < electionTicks) {
        const early = `${id} begins an election only ${counted(waited, 'tick')} after it has ${restarted.why}.`
        broken('patientTimer', `${early} \`electionTicks\` is ${electionTicks}.`)
      }
      equalTimeouts = { ticks: waited, count: waited === equalTimeouts.ticks ? equalTimeouts.count + 1 : 1 }
      if (equalTimeouts.count >= MAX_EQUAL_TIMEOUTS) {
        broken('randomTimer', `${id} has waited for exactly ${waited} ticks, ${MAX_EQUAL_TIMEOUTS} times in a row.`)
      }
    }
    if (beginsElection) restarted = { atTick: ticks, why: 'begun the last one' }
    else if (received && isFromLeader(received) && received.term === after.term) {
      restarted = { atTick: ticks, why: 'heard from its leader' }
    } else if (sent.some((message) => message.type === 'VoteResponse' && message.granted)) {
      restarted = { atTick: ticks, why: 'given its vote' }
    }
    if (after.term !== before.term || after.role !== before.role || after.role === 'leader') mayRestartAtTick = ticks
    const silence = ticks - Math.max(mayRestartAtTick, restarted.atTick)
    if (silence >= longestTimeout + SLACK_TICKS) {
      const late = `${id} has heard no leader of term ${after.term} for ${silence} ticks, and is still a ${after.role} in it.`
      broken('timerEnds', `${late} \`electionTicks\` is ${electionTicks}.`)
    }
  }
}

/**
 * `checkTimer` allows both `electionTicks` and twice as many, because designs count in different ways. But one design
 * counts in one way, so a candidate cannot wait for both. Only the time from one of its elections to the next is compared.
 */
export function checkTimeoutRange({ id, electionTicks }: Settings): Check {
  const timeouts = new Set<number>()
  let ticks = 0
  return ({ input, before, after }) => {
    if (input.kind === 'tick') ticks += 1
    if (after.role !== 'candidate' || after.term === before.term) return
    if (before.role === 'candidate') timeouts.add(ticks)
    ticks = 0
    if (timeouts.has(electionTicks) && timeouts.has(2 * electionTicks)) {
      const both = `${electionTicks} ticks between two of its elections, and ${2 * electionTicks} between two others`
      broken('timeoutRange', `${id} has waited for ${both}. \`electionTicks\` is ${electionTicks}.`)
    }
  }
}
