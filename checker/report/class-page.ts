/** The class on one page: who has which steps, who needs a look, and which steps are the hardest. */

import { counted } from '#kit/counted.ts'
import { describeTotal, type FinalGrade, type FinalStep, finalSteps } from '../grade/final-grade.ts'
import { describeLostPoints } from '../grade/lost-points.ts'
import { stepsThatNeedALook } from '../grade/needs-a-look.ts'
import { hasAllFunctions } from '../grade/partial-credit.ts'
import { fileNameOf } from '../grade/store.ts'
import type { Decisions, Question } from '../shared/decisions.ts'
import type { StepGrade, SubmissionGrade } from '../shared/results.ts'
import { type Answering, howToAnswer, questionsAboutClass, withAnswers } from './answers.ts'
import { functionsSection } from './functions-section.ts'
import { pageOf } from './page.ts'
import { escapeMarkup } from './plain-text.ts'
import { sandboxNote } from './sandbox-note.ts'
import { kindOf, summaryOf } from './student-page.ts'

export interface ClassRow {
  readonly grade: SubmissionGrade
  readonly final: FinalGrade
}

export interface CopyCounts {
  /** Groups of submissions with similar code. */
  readonly groups: number
  readonly hasCommonCode?: boolean
}

/** What a tutorial adds to the pages about the class. An empty text adds nothing. */
export interface AddedSections {
  /** HTML about the students, which comes before the hardest steps. */
  readonly progress?: string
  /** HTML for the end of the class page. */
  readonly end?: string
  /** HTML for the end of the page of similar code, and the text of a link to that page. */
  readonly copies?: string
  readonly copiesLink?: string
}

const STUCK_STEPS = 10
const TESTS_OF_STEP = 3
const LEGEND =
  'One bar for each step, lab by lab: green passed, red did not pass, yellow has some functions that pass, ' +
  'grey is not finished. Point at a bar to read its step.'

/** @param remarks sentences about the whole class, such as who got no points */
export function classPage(
  rows: readonly ClassRow[],
  copies: CopyCounts,
  remarks: readonly string[] = [],
  added: AddedSections = {},
  answering: Answering = {},
  functions?: Decisions['functions'],
): string {
  const questions = [
    ...questionsAboutClass(
      rows.map(({ final }) => final),
      answering,
    ).map((question) => ['The class', questionCell(question)]),
    ...rows.flatMap(({ grade, final }) =>
      withAnswers(grade.id, final, answering).map((question) => [link(grade), questionCell(question)]),
    ),
  ]
  const advice = `<p>${escapeMarkup(howToAnswer(answering))}</p>`
  const look = rows.flatMap((row) => reasonsToLook(row).map((reason) => [link(row.grade), escapeMarkup(reason)]))
  const stuck = hardestSteps(rows).map(({ step, wrong, reached, tests }) => [
    escapeMarkup(`${step.step} ${step.title}`),
    `${wrong} of ${reached} students who started it did not pass`,
    tests.map(([title, count]) => escapeMarkup(`${counted(count, 'student')}: ${title}`)).join('<br>'),
  ])
  const students = rows.map(({ grade, final }) => [
    link(grade),
    escapeMarkup(grade.group ?? ''),
    final.isExcused ? 'excused' : describeTotal(final),
    final.lateDays > 0 ? `${counted(final.lateDays, 'day')} late` : '',
    `<span class="steps">${grade.labs.map((lab) => finalSteps(lab, final).map(square).join('')).join(' ')}</span>`,
    escapeMarkup(final.privateNote ?? ''),
  ])
  const { progress = '', end = '' } = added
  // If the assignment is about single functions, their table is what the reader has come for.
  const people = rows.map(({ grade }) => ({ link: link(grade), grade }))
  const ofFunctions = functionsSection(people, functions)
  const handedIn = `${counted(rows.length, 'student')} ${rows.length === 1 ? 'has' : 'have'} handed in`
  // The points of a large class would hide the questions below them.
  const toQuestions =
    questions.length > 0 ? [`<a href="#questions">Please answer ${counted(questions.length, 'question')}</a>`] : []
  const parts = [
    `<p>${[handedIn, ...toQuestions, ...sandboxNote(rows.flatMap(({ grade }) => grade.labs))].join('. ')}.</p>`,
    answering.basis ? `<p>${answering.basis.map(escapeMarkup).join('<br>')}</p>` : '',
    functions ? ofFunctions : '',
    section('Points', students, 'No submission has been graded.'),
    students.length > 0 ? `<p><small>${LEGEND}</small></p>` : '',
    questions.length > 0 ? `<div id="questions">${section('Questions to you', questions, '')}${advice}</div>` : '',
    section('Who needs a look', look, questions.length + remarks.length > 0 ? '' : 'Nobody.'),
    ...remarks.map((sentence) => `<p>${escapeMarkup(withFullStop(sentence))}</p>`),
    copies.hasCommonCode ? copiesLink('Most of the class shares the same code') : '',
    copies.groups > 0 ? copiesLink(`Similar code: ${counted(copies.groups, 'group')}`) : '',
    added.copiesLink ? copiesLink(added.copiesLink) : '',
    functions ? '' : ofFunctions,
    progress,
    stuck.length > 0 || progress === '' ? section('The hardest steps', stuck, 'Every step that was begun passes.') : '',
    end,
  ]
  return pageOf('The class', parts.join('\n'))
}

function questionCell({ text, lines, details = [] }: Question): string {
  const blocks = lines.map(
    ({ label, line }) => `<div><small>${label}</small><pre class="paste">${escapeMarkup(line)}</pre></div>`,
  )
  return [text, ...details].map(escapeMarkup).join('<br>') + blocks.join('')
}

/** Problems for the instructor to check before the points are published. */
function reasonsToLook({ grade, final }: ClassRow): string[] {
  const { status, reason, assumption, late, replaced = [], labs } = grade
  const isSettled = status === 'graded' && final.questions.length === 0 && !final.isExcused
  const steps = labs.flatMap((lab) => lab.steps)
  const only = (...wanted: StepGrade['status'][]) =>
    steps.filter((step) => wanted.includes(step.status)).map((step) => step.step)
  const about = (ids: readonly string[], what: string) => (ids.length > 0 ? [`${ids.join(', ')}: ${what}`] : [])
  return [
    ...(status === 'graded' ? [] : [`${status}: ${reason}`]),
    ...(assumption ? [assumption] : []),
    ...(grade.remarks ?? []),
    ...describeLostPoints(grade, final),
    ...stepsThatNeedALook(grade, final),
    ...(isSettled && late && final.lateDays === 0 ? ['Canvas says that it is late; no points were deducted'] : []),
    ...about(only('timeout'), 'did not finish'),
    ...about(only('output', 'memory', 'error'), 'could not be judged completely'),
    ...about(only('skipped'), 'not judged: a tool is missing on this machine'),
    ...labs.flatMap(({ lab, reaches = [] }) => reaches.map((reach) => `lab ${lab}: ${reach}`)),
    ...(replaced.length > 0 ? [`submitted more than once; these do not count: ${replaced.join(', ')}`] : []),
  ]
}

/** Of those who began a step, how many does it not pass for? Those who are still on a tutorial's way do not count. */
function hardestSteps(rows: readonly ClassRow[]) {
  const steps = new Map<string, (StepGrade & FinalStep)[]>()
  for (const { grade, final } of rows) {
    for (const step of grade.labs.flatMap((lab) => finalSteps(lab, final))) {
      const isMeant = step.status !== 'not begun' && !step.progress?.isUnderWay
      if (isMeant) steps.set(step.step, [...(steps.get(step.step) ?? []), step])
    }
  }
  return [...steps.values()]
    .map((all) => ({
      step: all[0]!,
      wrong: all.filter((step) => step.status !== 'passed' && !hasAllFunctions(step)).length,
      reached: all.length,
      tests: hardestTests(all),
    }))
    .filter(({ wrong }) => wrong > 0)
    .sort((a, b) => b.wrong - a.wrong)
    .slice(0, STUCK_STEPS)
}

/** The tests that find a mistake most often, each with its number of students. */
function hardestTests(steps: readonly StepGrade[]): [title: string, count: number][] {
  const counts = new Map<string, number>()
  for (const { failed } of steps) for (const title of new Set(failed)) counts.set(title, (counts.get(title) ?? 0) + 1)
  return [...counts].sort(([, a], [, b]) => b - a).slice(0, TESTS_OF_STEP)
}

function copiesLink(text: string): string {
  return `<p><a href="copies.html">${text}</a>.</p>`
}

/** The terminal prints the same remarks, and there a list of names ends without one. */
function withFullStop(sentence: string): string {
  return /[.?!]$/.test(sentence) ? sentence : `${sentence}.`
}

function square(step: StepGrade & FinalStep): string {
  const title = escapeMarkup(`${step.step} ${step.title}: ${summaryOf(step)}`)
  const kind = step.progress?.isUnderWay ? 'open' : kindOf(step)
  const hasRightPart = kind === 'open' && step.parts?.some(({ passed }) => passed)
  return `<span class="${hasRightPart ? 'partly' : kind}" title="${title}"></span>`
}

/** A link to the student's report. */
export function link({ id, name }: SubmissionGrade): string {
  const shownId = id === name ? '' : ` <small>${escapeMarkup(id)}</small>`
  return `<a href="${encodeURIComponent(fileNameOf(id))}.html">${escapeMarkup(name)}</a>${shownId}`
}

/** @param rows cells as HTML */
export function section(title: string, rows: readonly (readonly string[])[], empty: string): string {
  const lines = rows.map((cells) => `<tr>${cells.map((cell) => `<td>${cell}</td>`).join('')}</tr>`)
  const body = rows.length > 0 ? `<div class="wide"><table>${lines.join('\n')}</table></div>` : `<p>${empty}</p>`
  return `<section><h2>${title}</h2>${body}</section>`
}
