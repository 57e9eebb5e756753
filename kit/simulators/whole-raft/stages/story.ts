/** What the stages share: the form of a scenario, and some actions. */
import type { MemberId } from '#etcd/given/raft/messages.ts'
import { TICK_MS, TIMING } from '../../raft/options.ts'
import type { RaftScenario } from '../../raft/scenario.ts'
import type { RaftStage } from '../../raft/stage.ts'
import { CATCH_UP_MS, sizeFor } from '../faults.ts'
import { STEP_DOWN_TIMEOUTS } from '../rules.ts'

export interface Story extends Omit<RaftScenario, 'step'> {
  /** A question for a learner whose Raft breaks the scenario's own rule. */
  readonly hint: string
  /** The limit that the host sets. By default, the seed chooses it. */
  readonly maxEntries?: number
}

export const ELECTION_TIMEOUT_MS = TIMING.electionTicks * TICK_MS
/** The time counts from the last answer, which may still be on its way at the cut. */
const LAST_ANSWER_MS = 5 * TICK_MS
const READ_LIMIT_MS = 2_000

export const anySize = (seed: number) => ({ members: sizeFor(seed) })

/** Waits until all members that are running and connected follow one leader, and returns it. */
export function settledLeader(stage: RaftStage): MemberId {
  const { cluster } = stage
  const leaders = () => new Set(stage.present.map((id) => cluster.status(id)!.leader))
  const isSettled = () =>
    leaders().size === 1 && leaders().has(cluster.leader() ?? '') && stage.present.includes(cluster.leader()!)
  const hasSettled = stage.waitFor(isSettled, 50 * ELECTION_TIMEOUT_MS)
  stage.check(hasSettled, `${stage.present.join(', ')} have not agreed on a leader within 50 election timeouts.`)
  return cluster.leader()!
}

/** Hands a command to the leader, and waits until all members that are running and connected have applied it. */
export function commit(stage: RaftStage, command: string): void {
  const { cluster } = stage
  const lacking = () => stage.present.filter((id) => !cluster.applied(id).includes(command))
  const deadlineMs = cluster.nowMs + CATCH_UP_MS
  while (lacking().length > 0 && cluster.nowMs < deadlineMs) {
    const leader = settledLeader(stage)
    const { term } = cluster.status(leader)!
    cluster.propose(leader, command)
    // The next leader may lack the command, so it gets it again.
    stage.waitFor(() => lacking().length === 0 || cluster.status(leader)!.term !== term, deadlineMs - cluster.nowMs)
  }
  const seconds = CATCH_UP_MS / 1000
  stage.check(
    lacking().length === 0,
    `After ${seconds} seconds without a fault, ${lacking().join(', ')} did not apply "${command}".`,
  )
}

/** Hands commands such as `old1` and `old2` to a member, without waiting for them. */
export function proposeMany(stage: RaftStage, leader: MemberId, prefix: string, count: number): string[] {
  const commands = Array.from({ length: count }, (_, place) => `${prefix}${place + 1}`)
  stage.propose(leader, ...commands)
  return commands
}

/** Asks a member for reads, and waits for all its answers. */
export function readFrom(stage: RaftStage, id: MemberId, ...reads: readonly string[]): void {
  for (const read of reads) stage.cluster.read(id, read)
  waitForReads(stage, id, reads)
}

/** Waits for reads that a leader has been asked for. If it has lost its office in a fault, it may forget them. */
export function answers(stage: RaftStage, leader: MemberId, ...reads: readonly string[]): void {
  const status = () => stage.cluster.status(leader)!
  const { term } = status()
  waitForReads(stage, leader, reads, () => status().role !== 'leader' || status().term !== term)
}

function waitForReads(stage: RaftStage, id: MemberId, reads: readonly string[], mayForget = () => false): void {
  const { cluster } = stage
  const open = () => reads.filter((read) => !cluster.reads(id).some(({ context }) => context === read))
  const isDone = stage.waitFor(() => open().length === 0 || mayForget(), READ_LIMIT_MS)
  stage.check(isDone, `After 2 seconds without a fault, ${id} has not answered the read "${open()[0]}".`)
}

export function staysLeader(stage: RaftStage, leader: MemberId, ms: number): void {
  const { cluster } = stage
  const { term } = cluster.status(leader)!
  const isOver = () => cluster.status(leader)!.role !== 'leader' || cluster.status(leader)!.term !== term
  stage.check(!stage.waitFor(isOver, ms), `${leader} no longer leads term ${term}, although a majority can answer it.`)
}

/** @param meanwhile is called every few milliseconds */
export function stepsDown(stage: RaftStage, leader: MemberId, meanwhile = () => {}): void {
  const limitMs = STEP_DOWN_TIMEOUTS * ELECTION_TIMEOUT_MS
  const hasEnded = stage.waitFor(() => {
    meanwhile()
    return stage.cluster.status(leader)!.role !== 'leader'
  }, limitMs + LAST_ANSWER_MS)
  stage.check(hasEnded, `${leader} has not heard a majority for ${limitMs / TICK_MS} ticks, and is still a leader.`)
}
