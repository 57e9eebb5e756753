/** Plays a scenario of step 1.15, and puts a failure into words. */
import type { Status } from '#etcd/given/whole-raft/host.ts'
import type { Input, Member } from '#etcd/given/whole-raft/recorded-raft.ts'
import { isNotImplemented } from '#kit/contracts/not-implemented.ts'
import { type Instead, REAL_TIME_ERROR, simulateGlobals } from '#kit/simulated-globals.ts'
import type { World } from '../raft/options.ts'
import { LAST_FEW } from '../raft/recorder.ts'
import { InvariantViolation, RULES } from '../raft/rules.ts'
import { type CreateCore, type Played, playScenario } from '../raft/scenario.ts'
import { createRandom } from '../random.ts'
import type { SeenTurn } from './describe-turn.ts'
import { describeMembers, lastEvents, withBreakingTurn } from './explain.ts'
import { refereedCore, type StartMember } from './referee.ts'
import { isCheckedInTurn, type Rule, ruleOf, WHOLE_RULES } from './rules.ts'
import { stageOf, type WholeRaftScenario } from './scenarios.ts'

export interface Verdict extends Played {
  /** The rule that was broken. The error's message then tells what led to it. */
  readonly rule?: Rule
}

const COUNT_TICKS = 'Count the calls of `tick` instead.'
const WITH_TICKS: Instead = { ofClock: COUNT_TICKS, ofTimer: COUNT_TICKS }
const KEPT_TURNS = 500
const NOTATION = '(5@2 is index 5 with term 2)'
const IDLE_MEMBER: Member = {
  handle: () => ({ calls: [], status: { role: 'follower', term: 0, leader: null, commitIndex: 0 } }),
}

/** The last turns of the present run, or of the last one. */
let turns: SeenTurn[] = []

/** A run that passes needs no record of all its events. */
export function passes(scenario: WholeRaftScenario, seed: number, start: StartMember): boolean {
  return play(scenario, seed, start, LAST_FEW).error === undefined
}

export function playWholeRaft(scenario: WholeRaftScenario, seed: number, start: StartMember): Verdict {
  const { trace: played, error } = play(scenario, seed, start)
  const whole = { ...played, title: `${stageOf(scenario)}: ${played.title}` }
  if (!(error instanceof Error) || isNotImplemented(error) || !whole.failure) return { trace: whole, error }

  const { rule: text, message } = whole.failure
  const isStuck = text === scenario.rule
  const rule = isStuck ? { text, source: scenario.source, hint: scenario.hint } : ruleOf(text)
  const trace = isCheckedInTurn(text) ? withBreakingTurn(whole, turns.at(-1)!) : whole
  const events = isStuck
    ? [`The last events ${NOTATION}:`, ...lastEvents(turns, whole), ...describeMembers(whole, scenario.stageNumber > 1)]
    : lastEventsOfMember(whole)
  error.message = [`${stageOf(scenario)}: ${message}`, events.join('\n'), `Hint: ${rule.hint}`].join('\n\n')
  // A broken rule is no exception in the learner's code, so a report must not look for its place there.
  if (error instanceof InvariantViolation && text !== RULES.neverThrows) {
    return { trace, rule, error: Object.assign(new Error(error.message), { name: 'AssertionError' }) }
  }
  return { trace, rule, error }
}

/**
 * A promise of a Raft runs only after the scenario has ended, so its failure has no events and no trace. The error keeps
 * its stack, so that a report can name the line of the learner's code.
 */
export function explainFailedPromise(scenario: WholeRaftScenario, reason: unknown): Error {
  const error = reason instanceof Error ? reason : new Error(String(reason))
  error.message = `${stageOf(scenario)}: A promise has failed. ${error.message}\n\nHint: ${WHOLE_RULES.noPromises.hint}`
  return error
}

/** The lines are about the member that has got the last input. Code that never returns is still handling that one. */
export function lastEventsOfMember(trace?: Played['trace']): string[] {
  const culprit = turns.at(-1)?.member
  const own = turns.filter(({ member }) => member === culprit)
  return [`The last events of ${culprit} ${NOTATION}:`, ...lastEvents(own, trace)]
}

function play(scenario: WholeRaftScenario, seed: number, start: StartMember, keepEvents?: number): Played {
  const { stageNumber, maxEntries } = scenario
  const create: CreateCore = (options, world) =>
    refereedCore(recordingTurns(start, world), stageNumber, maxEntries)(options, world)
  turns = []
  const endSimulation = simulateGlobals(createRandom(seed).below(2 ** 31), WITH_TICKS)
  let played: Played
  try {
    played = playScenario(scenario, seed, create, keepEvents)
  } catch (error) {
    if (isNotImplemented(error)) {
      endSimulation()
      throw error
    }
    played = failedFirstStart(scenario, seed, error)
  }
  try {
    endSimulation()
    return played
  } catch (error) {
    if ((error as Error).name !== REAL_TIME_ERROR) throw error
    const { trace } = played
    const failure = { event: trace.events.length - 1, rule: WHOLE_RULES.simulatedTime.text }
    return { error, trace: { ...trace, failure: { ...failure, message: (error as Error).message } } }
  }
}

/** If the first start of a member throws, there is no cluster, and so no trace. A cluster of idle members records the error. */
function failedFirstStart(scenario: WholeRaftScenario, seed: number, error: unknown): Played {
  const fail = () => {
    throw error
  }
  const create = refereedCore(() => IDLE_MEMBER, scenario.stageNumber)
  return playScenario({ ...scenario, play: ({ cluster }) => cluster.watched(fail) }, seed, create)
}

function recordingTurns(start: StartMember, world: World): StartMember {
  return (settings) => {
    let before: Status | undefined
    const beginTurn = (input: Input) => {
      const turn: SeenTurn = { atMs: world.nowMs, member: settings.id, stored: settings.stored, input, before }
      if (turns.push(turn) > 2 * KEPT_TURNS) turns = turns.slice(-KEPT_TURNS)
      return turn
    }
    // The first turn begins before `createRaft` is called, so that a report has it even if that call throws.
    const firstTurn = beginTurn({ kind: 'start' })
    const member = start(settings)
    return {
      handle(input) {
        const turn = input.kind === 'start' ? firstTurn : beginTurn(input)
        turn.output = member.handle(input)
        before = turn.output.status
        return turn.output
      },
    }
  }
}
