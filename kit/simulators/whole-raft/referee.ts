/**
 * Puts a whole Raft (step 1.15) into the simulator, and checks each of its turns against the rules of figure 2.
 *
 * The simulator's judge notices a mistake when it does harm, which may need a rare run, and come long after the cause.
 * The checks here notice the first message or write that breaks a rule. They see only what the member hands to its host.
 */
import { WholeRaftAdapter } from '#etcd/given/whole-raft/adapter.ts'
import type { Status } from '#etcd/given/whole-raft/host.ts'
import type { Input, Member, Output, Settings } from '#etcd/given/whole-raft/recorded-raft.ts'
import { SavedLog } from '#etcd/given/whole-raft/saved-log.ts'
import type { World } from '../raft/options.ts'
import type { CreateCore } from '../raft/scenario.ts'
import { type Commits, checkCommit } from './check-commit.ts'
import {
  checkHeartbeats,
  checkKnownLeader,
  checkRole,
  checkStepDown,
  checkTimeoutRange,
  checkTimer,
  checkVotes,
} from './check-elections.ts'
import { checkLogInMessages, checkRefusedVotes, checkWrites, type LeaderLogs } from './check-log.ts'
import { checkForm, checkKeptVote, checkSavedVote, checkTerms } from './check-messages.ts'
import { checkReads, type ReadClock } from './check-reads.ts'
import { broken } from './rules.ts'
import type { Check } from './turn.ts'

export type StartMember = (settings: Settings) => Member

/** What the checks of all members of one run share. */
interface Run {
  readonly leaderLogs: LeaderLogs
  readonly commits: Commits
  readonly readClock: ReadClock
  /** How many more messages the members may send. */
  allowance: number
}

/** A small limit splits a leader's entries, as figure 8 needs. The seed chooses one. */
const ENTRY_LIMITS = [2, 64, 1, 5]
/** The allowance is many times what a plain design needs. It ends a storm of messages before that slows the tests down. */
const MESSAGES = { atStart: 2_000, perTick: 10, perRequest: 100 }

const runs = new WeakMap<World, Run>()

/**
 * @param stage from 1 to 5. The rules of later stages are not checked.
 * @param entryLimit the host's `maxEntries`. By default, the seed chooses it
 */
export function refereedCore(start: StartMember, stage: number, entryLimit?: number): CreateCore {
  return (options, world) => {
    const run = runs.get(world) ?? beginRun(world)
    const maxEntries = entryLimit ?? ENTRY_LIMITS[world.random.seed % ENTRY_LIMITS.length]!
    return new WholeRaftAdapter({ ...options, maxEntries, start: (settings) => refereed(start, settings, stage, run) })
  }
}

function beginRun(world: World): Run {
  const readClock = { begunReads: 0, committedIndex: () => world.judge.committed.length }
  const run = { leaderLogs: new Map(), commits: new Set<string>(), readClock, allowance: MESSAGES.atStart }
  runs.set(world, run)
  return run
}

function checksOf(settings: Settings, stage: number, { leaderLogs, commits, readClock }: Run): Check[] {
  const log = new SavedLog(settings.stored)
  const checks = [checkForm(settings), checkTerms(settings), checkVotes(settings), checkRole(settings)]
  checks.push(checkKnownLeader(settings), checkTimer(settings), checkTimeoutRange(settings))
  checks.push(checkHeartbeats(settings), checkStepDown(settings))
  if (stage >= 2) {
    checks.push(checkWrites(settings, log, leaderLogs), checkLogInMessages(settings, log, leaderLogs))
    checks.push(checkRefusedVotes(settings, log), checkCommit(settings, log, commits))
  }
  if (stage >= 3) checks.push(checkSavedVote(settings), checkKeptVote(settings))
  if (stage >= 4) checks.push(checkReads(settings, log, readClock))
  return checks
}

function refereed(start: StartMember, settings: Settings, stage: number, run: Run): Member {
  const checks = checksOf(settings, stage, run)
  const member = start(settings)
  let before: Status = { role: 'follower', term: settings.stored.term, leader: null, commitIndex: 0 }
  return {
    handle(input) {
      const output = member.handle(input)
      const { calls, status: after } = output
      const sent = calls.filter((call) => call.kind === 'send').map(({ message }) => message)
      const turn = { input, received: input.kind === 'receive' ? input.message : undefined, before, after, calls, sent }
      for (const check of checks) check(turn)
      before = after
      run.allowance += allowanceFor(input) - sent.length
      if (run.allowance < 0) broken('fewMessages', 'The members send messages much faster than their work needs.')
      return stage === 1 ? withoutLog(output) : output
    },
  }
}

function allowanceFor({ kind }: Input): number {
  if (kind === 'tick') return MESSAGES.perTick
  return kind === 'propose' || kind === 'read' ? MESSAGES.perRequest : 0
}

/** The first stage is only about elections, so the simulator's judge sees no log there. */
function withoutLog({ calls, status }: Output): Output {
  return { calls: calls.filter(({ kind }) => kind === 'send'), status: { ...status, commitIndex: 0 } }
}
