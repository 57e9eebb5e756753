/**
 * Awards points: runs a lab's tests over a submission in isolation, and believes only what is complete and well formed.
 *
 * A step scores when it passed, with at least one test. A step without a report scores nothing and says why.
 */
import type { Lab } from '#course/catalog.ts'
import type { GradeStatus, JudgedPart, JudgedStep, LabGrade, StepGrade } from '../shared/results.ts'
import { type Execution, runJudge } from './judge-process.ts'
import { bundleOf, JUDGE } from './judge-program.ts'
import { isJudgedOverRpc } from './rpc/labs.ts'
import type { Bounds, Isolation } from './sandbox/isolate.ts'
import { ownerOf } from './sandbox/sandbox.ts'

const MAX_DETAIL = 2_000
const MAX_FAILURE = 500
const MAX_REACH = 200
const MAX_REPORT = 20_000

/**
 * @param lab only the steps that it names are judged
 * @param partial the ids of the steps whose parts are judged, too
 * @param tutorialJudge the path of its source. `buildJudge` must have bundled it
 */
export async function judgeLab(
  lab: Lab,
  folder: string,
  isolation: Isolation,
  bounds: Bounds,
  partial: readonly string[] = [],
  tutorialJudge?: string,
): Promise<LabGrade> {
  const options = [
    ...(tutorialJudge ? ['--tutorial', bundleOf(tutorialJudge)] : []),
    ...lab.steps.filter(({ id }) => partial.includes(id)).map(({ id }) => `--parts=${id}`),
  ]
  const run = async (job: 'steps' | 'parts', ids: readonly string[], seed = bounds.seed) => {
    const args = [JUDGE, job, String(lab.number), String(bounds.stuckAfterMs), isolation.name, ...ids, ...options]
    const execution = await runJudge(folder, args, { ...bounds, seed })
    const report = readReport(execution.report)
    await isolation.removeLeftovers?.(ownerOf(folder, lab.name)).catch((error: unknown) => {
      // An engine that has gone has no sandboxes either, and the judge has said so.
      if (!report.noSandbox) throw error
    })
    if (report.noSandbox) throw new Error(`no sandbox could be started: ${report.noSandbox}`)
    return { execution, report }
  }
  const ids = lab.steps.map((step) => step.id)
  const { execution, report } = await run('steps', ids)
  const isWhole = ids.every((id) => report.steps.some(({ step }) => step === id))
  // It runs nothing of a submission, so its failure is no answer to the submission's code.
  if (isJudgedOverRpc() && execution.ended === 'exit' && execution.exitCode !== 0 && !isWhole) {
    throw new Error(`the judge failed: ${causeIn(execution.output).slice(-MAX_FAILURE)}`)
  }
  const grade = gradeLab(lab, report, execution)
  // If the time has not sufficed, a step's parts get the whole limit, so that one step takes none from another.
  const partsOf = async ({ step }: StepGrade) =>
    report.parts?.[step] ?? (await run('parts', [step], execution.seed)).report.parts?.[step] ?? []
  const steps: StepGrade[] = []
  for (const step of grade.steps) {
    const isWanted = partial.includes(step.step) && mayHaveRightParts(step) && !bounds.signal?.aborted
    steps.push(isWanted ? { ...step, parts: await partsOf(step) } : step)
  }
  return { ...grade, steps, sandbox: isolation.name }
}

/** Whether the code of a step is at fault. After a time-out, that is not known. */
export function mayHaveRightParts({ status }: Pick<JudgedStep, 'status'>): boolean {
  return ['begun', 'wrong', 'broken', 'output', 'memory'].includes(status)
}

/** Node prints the line of code above an error, and its stack below. */
function causeIn(output: string): string {
  return output.match(/^\w*Error: .*$/gm)?.at(-1) ?? output.trim()
}

/** @param report undefined for a lab that was not run because it is as the stubs are */
export function gradeLab(lab: Lab, report?: Report, execution?: Execution): LabGrade {
  const steps = lab.steps.map((step): StepGrade => {
    const shape = { step: step.id, title: step.title, star: step.star, maxPoints: step.points }
    const nothing = { ...shape, points: 0, passed: 0, total: 0, detail: '', report: '' }
    if (!report) return { ...nothing, status: 'not begun' }
    const judged = report.steps.find((each) => each.step === step.id)
    if (!judged) return { ...nothing, ...explainSilence(execution) }
    const points = judged.status === 'passed' && judged.passed > 0 ? step.points : 0
    const texts = { detail: judged.detail.slice(0, MAX_DETAIL), report: judged.report.slice(0, MAX_REPORT) }
    const added = report.addedFields?.[step.id]
    const otherFault = report.otherFaults?.[step.id]
    return { ...judged, ...texts, ...shape, points, ...added, ...(otherFault && { otherFault }) }
  })
  const { reaches = [], processorMs = 0 } = report ?? {}
  return {
    lab: lab.number,
    name: lab.name,
    title: lab.title,
    steps,
    processorMs,
    judgedApart: isJudgedOverRpc(),
    ...(execution && { seed: execution.seed }),
    ...(reaches.length > 0 && { reaches: reaches.map((reach) => reach.slice(0, MAX_REACH)) }),
  }
}

function explainSilence(execution: Execution | undefined): { status: GradeStatus; detail: string } {
  if (execution?.ended === 'timeout') return { status: 'timeout', detail: 'the time limit was reached' }
  if (execution?.ended === 'output') return { status: 'output', detail: 'it printed more than the limit' }
  const output = execution?.output.trim().slice(-MAX_DETAIL)
  return { status: 'error', detail: output || `the judging process ended without a report (${execution?.exitCode})` }
}

/** What the judge has written, as JSON texts in lines of their own. */
export interface Report {
  readonly steps: readonly JudgedStep[]
  readonly processorMs?: number
  readonly reaches?: readonly string[]
  /** A tutorial's own fields for the stored result, by the id of the step. */
  readonly addedFields?: Readonly<Record<string, object>>
  /** By the id of a step that passes only with our code for the other steps. */
  readonly otherFaults?: Readonly<Record<string, string>>
  /** By the id of a step whose parts were judged. */
  readonly parts?: Readonly<Record<string, readonly JudgedPart[]>>
  /** Why no sandbox could be started. */
  readonly noSandbox?: string
}

/**
 * Lines that are not what the judge writes are ignored. The first word about a step counts, but a pass is taken back:
 * an error that no test waited for comes to light later. A step that is reopened waits for its second run.
 */
export function readReport(text: string): Report {
  const steps = new Map<string, JudgedStep>()
  let others: Omit<Report, 'steps'> = {}
  for (const line of text.split('\n')) {
    const word = parseLine(line)
    if (isJudgedStep(word)) {
      const known = steps.get(word.step)
      if (!known || (known.status === 'passed' && word.status !== 'passed')) steps.set(word.step, word)
    } else if (word && 'reopened' in word) {
      const id = String(word.reopened)
      if (steps.get(id)?.status === 'passed') steps.delete(id)
    } else if (word && !('step' in word)) others = { ...others, ...word }
  }
  return { ...others, steps: [...steps.values()] }
}

function parseLine(line: string): object | undefined {
  try {
    return Object(JSON.parse(line))
  } catch {
    return undefined
  }
}

const STATUSES: readonly unknown[] = [
  'passed',
  'not begun',
  'begun',
  'wrong',
  'broken',
  'skipped',
  'timeout',
  'output',
  'memory',
] satisfies GradeStatus[]

function isJudgedStep(word: object | undefined): word is JudgedStep {
  const { step, status, passed, total, detail, report, failed = [] } = (word ?? {}) as Record<string, unknown>
  const hasTexts = [step, detail, report].every((text) => typeof text === 'string')
  const hasCounts = [passed, total].every((count) => Number.isInteger(count) && Number(count) >= 0)
  const hasTitles = Array.isArray(failed) && failed.every((title) => typeof title === 'string')
  return hasTexts && hasCounts && hasTitles && STATUSES.includes(status)
}
