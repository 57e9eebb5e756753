/** The questions about the changes that `falling-grades.ts` finds. The instructor accepts a change by its `token`. */
import { basename, parse } from 'node:path'
import type { Decisions, LineToPaste, Question, Subject } from '../shared/decisions.ts'
import { hashOf } from '../shared/hash-of.ts'
import type { SubmissionGrade } from '../shared/results.ts'
import { answerAbout, joinAnswers, pointsField } from './pasted-answers.ts'

const CAUSES = {
  kit: 'The same code gets fewer points with this version of the kit',
  download: 'The upload is older than the one that was graded before. Download the submissions again',
  roster: 'The time of submission was known before, and is missing now. Name the roster again',
  sent: 'was graded before, and is missing now. Name it with the submissions again',
  code: 'The upload lacks code that was graded before. If an earlier upload has it, name that with the submissions',
  order: 'The upload has changed, but nothing shows that it is newer than the one that was graded before',
  untimed:
    "The code has changed, and has no time of submission, so it may be a later week's work. Name the code as it was at the deadline",
  same: 'The code has not changed. --again judges it once more',
  time: 'The code has not changed, but its time of submission or its due date has',
} as const
export type Cause = keyof typeof CAUSES

interface Difference {
  readonly earlier: number
  readonly next: number
}

export interface Change {
  readonly student: string
  readonly cause: Cause
  readonly what:
    | { readonly steps: readonly (Difference & { readonly step: string })[] }
    | { readonly lateDays: Difference }
  /** The paths that the instructor had named beside the download, and has left out now. */
  readonly lacking: readonly string[]
  readonly token: string
}

export type MissingUpload = Pick<SubmissionGrade, 'id' | 'name'> & Pick<Change, 'lacking' | 'token'>

export type SetupCause =
  | { readonly kind: 'lost option'; readonly flag: string }
  | { readonly kind: 'lost decisions'; readonly file: string; readonly lines: readonly string[] }
  | { readonly kind: 'old steps'; readonly file: string | undefined; readonly column: string | undefined }
  | { readonly kind: 'fewer steps' | 'old worksheet'; readonly steps: readonly string[] }
  | { readonly kind: 'other worksheet' }
  | { readonly kind: 'old download'; readonly steps: readonly string[] }

export interface SetupChange {
  readonly causes: readonly SetupCause[]
  /** This run's file of decisions. */
  readonly file: string | undefined
  readonly token: string
}

const MAX_LISTED = 5

export function tokenOf(cause: string, subject: unknown): string {
  return `${cause}-${hashOf(subject).slice(0, 8)}`
}

/** @param hasStepsInFile whether the assignment's file names the steps of this run, and no option does */
export function questionAboutSetup(
  change: SetupChange,
  { submissions }: Decisions & Subject,
  hasStepsInFile: boolean,
): Question {
  const has = (kind: SetupCause['kind']) => change.causes.some((cause) => cause.kind === kind)
  const folder = JSON.stringify(`results-${parse(change.file ?? '2').name}`)
  const ownFolder = submissions
    ? { label: 'For another section or a resit, use a second folder of results:', line: `results: ${folder}` }
    : {
        label: 'For another section or a resit, name a second folder of results in the command:',
        line: `--out ${folder}`,
      }
  const mayBeOtherClass = has('old steps') || (has('lost decisions') && change.file !== undefined)
  return {
    text: change.causes.map((cause) => describeSetup(cause, hasStepsInFile)).join('. '),
    lines: [...(mayBeOtherClass ? [ownFolder] : []), acceptance([change])],
    isAboutClass: true,
    hidesOthers: has('old download') || has('other worksheet') || has('old worksheet'),
  }
}

export function questionAboutMissing(missing: readonly MissingUpload[], decisions: Decisions): Question {
  return {
    text: 'These students were graded before, but their upload is missing now. Download or name their submissions again',
    details: missing.map(({ id, name }) => (id === name ? id : `${name} (${id})`)),
    lines: [...linesToRestore(missing, decisions), acceptance(missing, 'To accept the change, and give no grade:')],
  }
}

/** A cause that several students share is one question. Returns a function that gives those of a student. */
export function questionsAboutChanges(
  changes: readonly Change[],
  grades: readonly SubmissionGrade[],
  decisions: Decisions,
): (id: string) => Question[] {
  const names = new Map(grades.map(({ id, name }) => [id, name]))
  const shared = new Map<Cause, Question>()
  for (const cause of ['kit', 'download', 'roster', 'untimed'] as const) {
    const all = changes.filter((change) => change.cause === cause)
    if (new Set(all.map(({ student }) => student)).size < 2) continue
    const details = all.map((change) => `${names.get(change.student)}: ${describe(change)}`)
    const toKeep = cause === 'untimed' ? [joinAnswers(all.map((change) => answerToKeep(change, decisions)))] : []
    shared.set(cause, { text: CAUSES[cause], details, lines: [...toKeep, acceptance(all)], isAboutClass: true })
  }
  return (id) => {
    const own = changes.filter(({ student }) => student === id)
    return [...new Set(own.map((change) => shared.get(change.cause) ?? questionAboutChange(change, decisions)))]
  }
}

function answerToKeep({ student, what }: Change, decisions: Decisions): LineToPaste {
  const { upload } = decisions.students?.[student] ?? {}
  const keep =
    'steps' in what
      ? pointsField(what.steps.map(({ step, earlier }) => [step, earlier]))
      : `late_days: ${what.lateDays.earlier}`
  return answerAbout(student, 'To keep the earlier grade:', keep, upload)
}

function questionAboutChange(change: Change, decisions: Decisions): Question {
  const { cause, lacking } = change
  const lines = [answerToKeep(change, decisions), acceptance([change])]
  if (cause !== 'sent') return { text: `${describe(change)}. ${CAUSES[cause]}`, lines }
  return {
    text: `${describe(change)}: ${lacking.map((path) => basename(path)).join(', ')} ${CAUSES.sent}`,
    lines: [...linesToRestore([change], decisions), ...lines],
  }
}

function describeSetup(cause: SetupCause, hasStepsInFile: boolean): string {
  switch (cause.kind) {
    case 'lost option':
      return `These steps were last graded with ${cause.flag}, which this run lacks`
    case 'lost decisions':
      return (
        `These steps were last graded with the decisions in ${basename(cause.file)}, and this run lacks some of ` +
        `them (${listSome(cause.lines)}). If this is the same assignment and class, name that file again`
      )
    case 'old steps': {
      const place = cause.column
        ? `for the column "${cause.column}"`
        : `with ${basename(cause.file!)} and other uploads`
      return `These steps were last graded ${place}. For a new assignment, change the steps`
    }
    case 'fewer steps': {
      const fact = `These grades were last made of more steps, and this run lacks ${listSome(cause.steps)}`
      const advice =
        'Name all steps. If they are under "steps" in the assignment\'s file, --step judges some of them again, and ' +
        'keeps the others'
      return hasStepsInFile ? fact : `${fact}. ${advice}`
    }
    case 'old worksheet':
      return `The same worksheet was filled in for ${listSome(cause.steps)}. Export and name this assignment's worksheet`
    case 'other worksheet':
      return (
        'The worksheet has other ids for these students than the download, so it may be that of another assignment. ' +
        'Export both from the same assignment, and save them under names of their own'
      )
    case 'old download':
      return (
        `The same uploads were graded for ${cause.steps.join(', ')}, and nobody has begun the new steps. ` +
        "Name this assignment's download"
      )
  }
}

function describe({ what }: Change): string {
  if ('lateDays' in what) return `The late days were ${what.lateDays.earlier}, and now are ${what.lateDays.next}`
  const steps = what.steps.map(({ step, earlier, next }) => `${step} had ${earlier} points, and now has ${next}`)
  return `Step ${steps.join('; ')}`
}

function linesToRestore(
  changes: readonly Pick<Change, 'lacking'>[],
  { submissions }: Decisions & Subject,
): LineToPaste[] {
  return [...new Set(changes.flatMap(({ lacking }) => lacking))].map((path) =>
    submissions
      ? { label: 'To grade it again:', line: `submissions: [${JSON.stringify(path)}]` }
      : { label: 'To grade it again, add this path to the command:', line: path },
  )
}

export function acceptance(changes: readonly Pick<Change, 'token'>[], label = 'To accept the change:'): LineToPaste {
  return { label, line: `accept: [${[...new Set(changes.map(({ token }) => token))].join(', ')}]` }
}

export function listSome(texts: readonly string[]): string {
  const more = texts.length > MAX_LISTED ? [`and ${texts.length - MAX_LISTED} more`] : []
  return [...texts.slice(0, MAX_LISTED), ...more].join('; ')
}
