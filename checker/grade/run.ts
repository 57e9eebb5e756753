/**
 * A run over many submissions that can be left alone: several labs at once, each grade on disk when it is known, and nothing lost
 * by Ctrl-C or by a machine that is busy.
 *
 * A time-out is no wrong answer. Each step that did not finish runs once more, alone. If it still does not finish although the code had
 * the processor, it becomes a question; otherwise the submission is to be graded again.
 */
import { availableParallelism } from 'node:os'
import { type MachineShare, processorTimes, shareSince } from '#kit/processor-times.ts'
import { availableMemoryBytes } from '#kit/system/memory.ts'
import { type Delivery, groupByWork } from '../intake/deliveries.ts'
import type { Limit } from '../judge/judge-submission.ts'
import { readKitParts } from '../judge/pristine-tree.ts'
import type { Decisions } from '../shared/decisions.ts'
import type { ProgressRules } from '../shared/progress.ts'
import type { KeptStep, SubmissionGrade } from '../shared/results.ts'
import { describeTotal, finalGrade } from './final-grade.ts'
import { describeDelivery, type GradingOptions, gradeDelivery } from './grade.ts'
import { limitTo, merge, onlySteps, sum } from './merge.ts'
import type { Store } from './store.ts'

export interface RunOptions extends GradingOptions {
  readonly store?: Store | undefined
  /** Judge also what is known and has not changed: all of it, or the steps that the function chooses. */
  readonly again?: boolean | ((delivery: Delivery, step: string) => boolean)
  readonly labsAtOnce?: number
  readonly progress?: (message: string) => void
  /** They apply to the points in the lines of progress. Stored results never depend on them. */
  readonly decisions?: Decisions
  readonly tutorial?: ProgressRules | undefined
}

const BYTES_PER_LAB = 2 ** 30
/** Of the time that it ran. Code that has to wait for a processor gets less. */
const BUSY_SHARE = 0.8
/** Of all processors while the code ran alone. With more, nothing kept it from finishing. */
const IDLE_SHARE = 0.25

/** Replaced as soon as all labs of the submission are judged. */
const STOPPED = { status: 'error', reason: 'grade again: the run was stopped before all labs were judged' } as const
const DID_NOT_FINISH = { triedAlone: true, detail: 'did not finish within the time limit, twice' } as const

export function defaultLabsAtOnce(): number {
  return Math.max(1, Math.min(availableParallelism(), Math.floor(availableMemoryBytes() / BYTES_PER_LAB)))
}

/**
 * Returns each grade with all steps that the store has for the student. A group's work is judged once, so that its
 * members get the same result.
 *
 * Rejects when the signal of the bounds aborts it; what was known by then is in the store.
 */
export async function gradeAll(deliveries: readonly Delivery[], run: RunOptions): Promise<SubmissionGrade[]> {
  const options = { ...run, parts: run.parts ?? readKitParts(run.root, run.hidden) }
  const { store, tutorial, labsAtOnce = defaultLabsAtOnce(), progress = () => {} } = options
  const grades = new Map<string, SubmissionGrade>()
  const startedMs = Date.now()

  const groups = new Map(groupByWork(deliveries).map((members) => [members[0].student.id, members]))
  const judged = [...groups.values()].map(([first]) => first)
  const gradesOfMembers = ({ id, status, reason, points, maxPoints, labs }: SubmissionGrade): SubmissionGrade[] =>
    groups.get(id)!.map((member) => ({
      ...describeDelivery(member),
      status,
      ...(reason !== undefined && { reason }),
      points,
      maxPoints,
      labs,
    }))
  const settle = (result: SubmissionGrade) => {
    for (const own of gradesOfMembers(result)) {
      const whole = merge(store?.read(own.id), own, tutorial)
      grades.set(own.id, whole)
      store?.write(whole)
    }
  }
  /** The instructor's decisions can give the members of a group different points. */
  const describe = (result: SubmissionGrade) => {
    const summaries = gradesOfMembers(result).map((own) => summarize(limitTo(own, options.labs), options.decisions))
    return `${result.group ?? result.name}: ${[...new Set(summaries)].join(', ')}`
  }
  /** The result on disk if the run is stopped. */
  const keep = (partial: SubmissionGrade) =>
    store?.write(merge(store.read(partial.id), { ...withoutOpenSteps(partial), ...STOPPED }, tutorial))
  const gradeFirst = async (delivery: Delivery) => {
    options.bounds.signal?.throwIfAborted()
    const { again } = options
    const stored = store?.read(delivery.student.id)?.labs ?? []
    const known = onlySteps(stored, ({ step }) => !(typeof again === 'function' ? again(delivery, step) : again))
    return gradeDelivery(delivery, options, limit, known, keep)
  }

  const unfinished: { delivery: Delivery; result: SubmissionGrade }[] = []
  const limit = createLimit(labsAtOnce)
  // One submission more than can be judged, so that none waits while the next is prepared.
  const places = createLimit(labsAtOnce + 1)
  let done = 0
  const ends = await Promise.allSettled(
    judged.map((delivery) =>
      places(async () => {
        const result = await gradeFirst(delivery)
        if (openSteps(result).length === 0) settle(result)
        else unfinished.push({ delivery, result })
        progress(progressLine(describe(result), ++done, judged.length, Date.now() - startedMs))
      }),
    ),
  )
  const failed = ends.find((end) => end.status === 'rejected')
  if (failed) throw failed.reason

  for (const { delivery, result } of unfinished) {
    progress(`${result.group ?? result.name}: running again, alone, because the time limit was reached`)
    let whole = result
    const open = openSteps(result).flatMap(({ step }) => onlySteps(options.labs, ({ id }) => id === step))
    for (const lab of open) {
      const before = processorTimes()
      const again = await gradeDelivery(delivery, { ...options, labs: [lab] })
      whole = decide(whole, again, shareSince(before), tutorial)
      keep(whole)
    }
    settle(whole)
    progress(describe(whole))
  }
  return deliveries.map(({ student }) => grades.get(student.id)!)
}

/**
 * The grades that the store has for exactly these files and steps. Judges nothing, and leaves out who has no such
 * grade.
 */
export async function recallAll(deliveries: readonly Delivery[], run: RunOptions): Promise<SubmissionGrade[]> {
  if (deliveries.length === 0) return []
  const judgeSubmission = () => Promise.reject(new Error('not judged yet'))
  const options = { ...run, parts: run.parts ?? readKitParts(run.root, run.hidden), judgeSubmission }
  const grades = await Promise.all(
    deliveries.map((delivery) =>
      gradeDelivery(delivery, options, undefined, run.store?.read(delivery.student.id)?.labs),
    ),
  )
  return grades.filter(({ status }) => status !== 'error')
}

/** The steps whose time ran out once. */
function openSteps({ labs }: SubmissionGrade): KeptStep[] {
  return labs.flatMap((lab) => lab.steps).filter(isOpen)
}

function isOpen({ status, triedAlone }: KeptStep): boolean {
  return status === 'timeout' && !triedAlone
}

function withoutOpenSteps(result: SubmissionGrade): SubmissionGrade {
  const labs = onlySteps(result.labs, (step) => !isOpen(step))
  return { ...result, ...sum(labs), labs }
}

/** Adds the second attempt at one step. After a second time-out: was it the code, or the machine? */
export function decide(
  first: SubmissionGrade,
  again: SubmissionGrade,
  machine: MachineShare,
  tutorial?: ProgressRules,
): SubmissionGrade {
  const [lab] = again.labs
  if (again.status !== 'graded' || !lab) return { ...withoutOpenSteps(first), ...problemOf(again) }
  const wasBusy = lab.processorMs < BUSY_SHARE * machine.elapsedMs && machine.idle < IDLE_SHARE
  const steps = lab.steps.map((step) => (isOpen(step) && !wasBusy ? { ...step, ...DID_NOT_FINISH } : step))
  const whole = { ...merge(first, { ...again, labs: [{ ...lab, steps }] }, tutorial), ...problemOf(first) }
  if (!steps.some(isOpen)) return whole
  return {
    ...withoutOpenSteps(whole),
    status: 'error',
    reason: `grade again: the machine was too busy for lab ${lab.lab}`,
  }
}

/** That one lab was judged in the end does not help another. */
function problemOf({ status, reason }: SubmissionGrade): Partial<SubmissionGrade> {
  return status === 'graded' ? {} : { status, ...(reason !== undefined && { reason }) }
}

function progressLine(result: string, done: number, all: number, elapsedMs: number): string {
  const left = Math.ceil(((elapsedMs / done) * (all - done)) / 60_000)
  const estimate = done < all ? `   about ${left} min left` : ''
  return `${done} of ${all}: ${result}${estimate}`
}

function summarize(grade: SubmissionGrade, decisions: Decisions | undefined): string {
  if (grade.status !== 'graded') return `${grade.status}: ${grade.reason}`
  const final = finalGrade(grade, decisions)
  return final.isExcused ? 'excused' : `${describeTotal(final)} points`
}

/** No more than this many tasks at once, in the order of asking. */
export function createLimit(places: number): Limit {
  const waiting: (() => void)[] = []
  let free = places
  return async (task) => {
    if (free > 0) free--
    else await new Promise<void>((resolve) => waiting.push(resolve))
    try {
      return await task()
    } finally {
      const next = waiting.shift()
      if (next) next()
      else free++
    }
  }
}
