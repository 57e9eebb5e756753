/** The day with the real labs, from its assignment file to the class page. `partial-credit.test.ts` judges real parts. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { tasksOf } from '#course/runner/parts/parts.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { finalGrade } from '../grade/final-grade.ts'
import { onlySteps } from '../grade/merge.ts'
import { readDecisions } from '../grade/read-decisions.ts'
import { gradeLab } from '../judge/judge.ts'
import type { Decisions } from '../shared/decisions.ts'
import type { KeptStep, SubmissionGrade } from '../shared/results.ts'
import { classPage } from './class-page.ts'

const day = readDecisions(join(root, 'checker/workshop-day.yaml'))
const FUNCTIONS = Object.values(day.functions!).flat()
const labs = onlySteps(readCatalog(), ({ id }) => id in day.functions!)

function gradeOf(name: string, right: readonly string[], wrong: readonly string[] = []): SubmissionGrade {
  const graded = labs.map((lab) => {
    const untouched = gradeLab(lab, undefined)
    const steps = untouched.steps.map((step): KeptStep => {
      const tasks = tasksOf(root, lab).filter((task) => task.step === step.step && !task.isChore)
      const parts = tasks.map(({ symbol }) => ({
        name: symbol,
        passed: right.includes(symbol),
        isUnwritten: ![...right, ...wrong].includes(symbol),
      }))
      if (parts.every(({ isUnwritten }) => isUnwritten)) return { ...step, key: name }
      return { ...step, key: name, status: 'begun', total: 10, parts }
    })
    return { ...untouched, steps }
  })
  return { id: name, name, path: name, status: 'graded', points: 0, maxPoints: 0, labs: graded }
}

const GRADES = [gradeOf('Priya', FUNCTIONS), gradeOf('Hal', FUNCTIONS.slice(0, 3), [FUNCTIONS[3]!]), gradeOf('Tom', [])]

/** The rows of the section with this title, as text. */
function rowsOf(title: string, decisions: Decisions): string[] {
  const rows = GRADES.map((grade) => ({ grade, final: finalGrade(grade, decisions) }))
  const page = classPage(rows, { groups: 0 }, [], undefined, {}, decisions.functions)
  const section = page.split('<section>').find((each) => each.startsWith(`<h2>${title}`))!
  const textOf = (row: string) => row.replace(/(<[^>]*>|&nbsp;|\s)+/g, ' ').trim()
  return section.match(/<tr>.*?<\/tr>/g)!.map(textOf)
}

it("asks for the functions of the plan's timetable, in their order", () => {
  const timetable = readFileSync(join(root, 'docs/workshop-labs.md'), 'utf8').split('\n## ')[0]!
  const planned = [...timetable.matchAll(/\| (\d\.\d+) `(\w+)` \|/g)].map(([, step, name]) => [step, [name]])
  expect(Object.entries(day.functions!)).toEqual(planned)
  expect(day.steps).toEqual([Object.keys(day.functions!).join(', ')])
})

it('gives full points for a perfect day, and none for a wrong function', () => {
  const [perfect, half] = GRADES.map((grade) => finalGrade(grade, day))
  expect(perfect).toMatchObject({ points: perfect!.maxPoints, questions: [] })
  expect(half!.steps.filter(({ points }) => points > 0).map(({ step }) => step)).toEqual(['3.3', '4.3', '5.4'])
})

it("shows a table of the people by the day's functions", () => {
  expect(rowsOf('Functions', day).slice(1)).toEqual([
    'Priya ✔ ✔ ✔ ✔ ✔ ✔ 6 of 6',
    'Hal ✔ ✔ ✔ ✖ ○ ○ 3 of 6',
    'Tom ○ ○ ○ ○ ○ ○ 0 of 6',
  ])
  expect(rowsOf('The hardest steps', day)).toEqual([expect.stringMatching(/^6\.2 .* 1 of 2 students/)])
})

it('shows the functions of begun steps also if the assignment names none, and gives no points for them', () => {
  expect(rowsOf('Functions', {})).toContainEqual(expect.stringMatching(/^Hal 3\.3 .*✔ fitsResources/))
  expect(finalGrade(GRADES[0]!).points).toBe(0)
})
