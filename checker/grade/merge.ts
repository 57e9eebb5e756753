/**
 * The results of several runs as one. What is merged in never takes a grade away: a step that was not judged this time keeps the result
 * that it had.
 */
import type { Lab as CatalogLab } from '#course/catalog.ts'
import { isHidden } from '../judge/hidden-tests.ts'
import type { ProgressRules } from '../shared/progress.ts'
import type { KeptLab, KeptStep, LabGrade, SubmissionGrade } from '../shared/results.ts'
import { withEarlierPoints } from './lost-points.ts'

/**
 * The new grade over the old one. A submission that could not be graded now keeps what it had.
 *
 * @param tutorial tells whether one of its steps has lost partial credit
 */
export function merge(
  old: SubmissionGrade | undefined,
  next: SubmissionGrade,
  tutorial?: ProgressRules,
): SubmissionGrade {
  if (!old || old.labs.length === 0) return next
  const [under, over] = next.status === 'rejected' ? [next.labs, old.labs] : [old.labs, next.labs]
  const labs = over.reduce((merged, lab) => mergeLab(merged, lab, tutorial), under)
  return { ...next, ...sum(labs), labs }
}

export function mergeLab(labs: readonly KeptLab[], next: KeptLab, tutorial?: ProgressRules): KeptLab[] {
  const old = labs.find(({ lab }) => lab === next.lab)
  const merged = old ? mergeSteps(old, next, tutorial) : next
  return [...labs.filter((lab) => lab !== old), merged].sort((a, b) => a.lab - b.lab)
}

function mergeSteps(old: KeptLab, judged: KeptLab, tutorial: ProgressRules | undefined): KeptLab {
  const before = ({ step }: KeptStep) => old.steps.find((each) => each.step === step)
  const next = { ...judged, steps: judged.steps.map((step) => withEarlierPoints(before(step), step, tutorial)) }
  const kept = old.steps.filter(({ step }) => !next.steps.some((each) => each.step === step))
  if (kept.length === 0) return next
  // Hidden tests, `3.2h`, come after their step.
  const order = (id: string) => Number.parseInt(id.split('.')[1]!, 10) + (isHidden(id) ? 0.5 : 0)
  const steps = [...kept, ...next.steps].sort((a, b) => order(a.step) - order(b.step))
  // If some of the code ran without a sandbox, the points are provisional.
  const sandbox = old.sandbox === 'process' ? old.sandbox : (next.sandbox ?? old.sandbox)
  return { ...next, steps, judgedApart: old.judgedApart && next.judgedApart, ...(sandbox && { sandbox }) }
}

/** The grade for only these steps. The folder of results may also have those of other weeks. */
export function limitTo(grade: SubmissionGrade, asked: readonly CatalogLab[]): SubmissionGrade {
  const ids = new Set(asked.flatMap((lab) => lab.steps.map(({ id }) => id)))
  const labs = onlySteps(grade.labs, ({ step }) => ids.has(step))
  if (grade.status !== 'error')
    return labs.length === 0 ? { ...grade, points: 0, labs } : { ...grade, ...sum(labs), labs }
  const steps = asked.flatMap((lab) => lab.steps).map(({ id, points }) => ({ step: id, maxPoints: points }))
  const unjudged = steps.filter(({ step }) => !labs.some((lab) => lab.steps.some((each) => each.step === step)))
  const maxPoints = steps.reduce((total, step) => total + step.maxPoints, 0)
  return { ...grade, points: sum(labs).points, maxPoints, labs, unjudged }
}

/** The labs with only some of their steps, and without those that have none of them. */
export function onlySteps<Step, Lab extends { readonly steps: readonly Step[] }>(
  labs: readonly Lab[],
  isWanted: (step: Lab['steps'][number], lab: Lab) => boolean,
): Lab[] {
  return labs
    .map((lab) => ({ ...lab, steps: lab.steps.filter((step) => isWanted(step, lab)) }))
    .filter(({ steps }) => steps.length > 0)
}

export function sum(labs: readonly LabGrade[]): { points: number; maxPoints: number } {
  const steps = labs.flatMap((lab) => lab.steps)
  return {
    points: steps.reduce((total, step) => total + step.points, 0),
    maxPoints: steps.reduce((total, step) => total + step.maxPoints, 0),
  }
}
