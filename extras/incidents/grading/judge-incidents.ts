/**
 * Judges the hand-ins of one submission, in the place of `judge-submission.ts`: from their texts to the points of their
 * steps.
 */
import type { Step } from '#course/catalog.ts'
import type { GradingOptions } from '../../../checker/grade/grade.ts'
import { gradeLab } from '../../../checker/judge/judge.ts'
import type { StepGrade } from '../../../checker/shared/results.ts'
import { type HandIn, parseHandIn } from '../hand-in.ts'
import { kitVersion } from '../kit-version.ts'
import { INCIDENTS } from '../list.ts'
import { MAX_HAND_IN_BYTES } from './find-hand-ins.ts'
import { createGrader, type Grader, type Judged } from './grade-hand-in.ts'
import { listCommands } from './list-commands.ts'

const MAX_REPORT = 200_000
const MAX_DOUBT = 300

export function judgingOfIncidents(root: string): Pick<GradingOptions, 'judgeSubmission' | 'intakeLimits'> {
  const count = INCIDENTS.length
  const version = kitVersion(root)
  let prepared: Promise<Grader> | undefined
  return {
    intakeLimits: {
      filesPerLab: count,
      bytesPerFile: MAX_HAND_IN_BYTES,
      bytesPerLab: count * MAX_HAND_IN_BYTES,
      depth: 1,
    },
    async judgeSubmission(submission, labs, { isolation, bounds }, judged, limit = (task) => task()) {
      for (const lab of labs) {
        for (const step of lab.steps) {
          const nothing = gradeLab({ ...lab, steps: [step] }, undefined)
          const incident = INCIDENTS.find(({ id }) => step.files.includes(id))!
          const text = submission.labs.get(lab.name)?.get(incident.id)
          if (text === undefined) {
            judged(nothing)
            continue
          }
          const handIn = parseHandIn(JSON.parse(text))
          prepared ??= createGrader(root, isolation, bounds)
          const grader = await prepared
          const result = resultOf(step, handIn, await limit(() => grader(incident, handIn)), version)
          judged({ ...nothing, steps: [{ ...nothing.steps[0]!, ...result }], sandbox: isolation.name })
        }
      }
    },
  }
}

/** @param version of this kit */
function resultOf(step: Step, handIn: HandIn, { status, reasons }: Judged, version: string): Partial<StepGrade> {
  const report = [
    ...reasons,
    `Seed ${handIn.seed}. Commands, as the API server got them:\n${listCommands(handIn.moves).join('\n') || 'none'}`,
    ...Object.entries(handIn.code ?? {}).map(([path, text]) => `${path}:\n${text}`),
  ]
  const detail = (reasons[0] ?? '').slice(0, MAX_DOUBT)
  const texts = { detail, report: report.join('\n\n').slice(0, MAX_REPORT) }
  if (status === 'solved') return { ...texts, status: 'passed', points: step.points }
  const reason = detail.replace(/\.$/, '')
  if (status === 'needs a look') return { ...texts, status: 'error', doubt: reason }
  if (handIn.kitVersion === version || !changesSomething(handIn)) return { ...texts, status: 'wrong' }
  // It may have passed the check of the version on which it was played.
  const origin = handIn.kitVersion === undefined ? 'may be' : 'is'
  const doubt = `It does not pass here, and ${origin} from another version of the kit: ${reason}`
  return { ...texts, status: 'wrong', doubt }
}

function changesSomething({ moves, code = {} }: HandIn): boolean {
  const changes = moves.some((move) => (move?.type === 'request' ? move.method !== 'GET' : move?.type !== 'wait'))
  return changes || Object.keys(code).length > 0
}
