/**
 * Fills in the tables for teachers: in `docs/workshop.md` the minutes of each block, in `docs/teaching.md` the hours of
 * each week, and in `docs/likely-mistakes.md` the hours of each step, and its likely mistakes with the part whose hints
 * help.
 *
 * The mistakes are the mutants with a hint.
 */
import { readChapters } from '#course/lessons/read-chapters.ts'
import { stopsOf } from '#course/lessons/stops.ts'
import { INCIDENTS } from '#incidents/list.ts'
import { readPuzzles } from '#pages/puzzle/read-puzzles.ts'
import { PUZZLE_MINUTES, readTrail } from '#pages/puzzle/trail.ts'
import type { Course } from './read-course.ts'

const STEPS = /(<!-- steps -->\n)[\s\S]*?(<!-- \/steps -->)/
/** `| 3 | 1.4–1.6, 1.8 | 12 |` */
const WEEK = /^(\| [\d–]+ \| (?:core: )?((?:\d\.\d+[–, ]*)+) \| )[\d.]+ \|/gm
/** The steps of a week that is a lab's core. */
const CORE = /(?<=\| core: )(\d)[\d., ]+(?= \|)/g
/** A row of a workshop: the time, the block, the links to its exercises, and their minutes. */
const BLOCK = /^(\| \d+:\d\d \|[^|]+\| ([^|]+) \| )\d+ \|/gm
/** The label of a link, such as `[puzzle 6.2]` or the second half of `[Lesson 1][scheduler-bind]`. */
const LABEL = /(?<=\[)[^[\]]+(?=\](?!\[))/g

export function fillTeachingPage(page: string, { root, labs, mutants }: Course): string {
  const hours = new Map(labs.flatMap(({ steps }) => steps.map(({ id, hours }) => [id, hours ?? 0] as const)))
  const sum = (text: string) => stepsIn(text, labs).reduce((total, step) => total + hours.get(step)!, 0)
  const exercises = readExercises(root, labs)
  const sections = labs.map((lab) => {
    const rows = lab.steps.flatMap((step) => {
      const cells = [`${step.id} ${step.title}${step.star ? ' ★' : ''}`, String(step.hours)]
      const likely = mutants.filter((mutant) => mutant.step.id === step.id && mutant.hint !== undefined)
      return likely.map(({ mistake, hint }, index) =>
        row([...(index === 0 ? cells : ['', '']), mistake, `\`${hint}\``]),
      )
    })
    return [
      `## Lab ${lab.number}: ${lab.title}`,
      '',
      row(['step', 'hours', 'likely mistake', 'part whose hints help']),
      '|---|---|---|---|',
      ...rows,
      '',
    ].join('\n')
  })
  return page
    .replace(STEPS, (_, begin: string, end: string) => `${begin}\n${sections.join('\n')}\n${end}`)
    .replace(BLOCK, (_, before: string, links: string) => `${before}${minutesOf(links, exercises)} |`)
    .replace(CORE, (_, number: string) => labs[Number(number) - 1]!.core.steps.join(', '))
    .replace(WEEK, (_, before: string, steps: string) => `${before}${sum(steps)} |`)
}

/** The ids of the steps in a text such as `2.1–2.3, 2.7`. */
export function stepsIn(text: string, labs: Course['labs']): string[] {
  const order = labs.flatMap(({ steps }) => steps.map(({ id }) => id))
  return [...text.matchAll(/(\d\.\d+)(?:–(\d\.\d+))?/g)].flatMap(([, first, last = first]) =>
    order.slice(order.indexOf(first!), order.indexOf(last!) + 1),
  )
}

interface Exercise {
  /** The label of the links to it. */
  readonly name: string
  readonly minutes: number
}

function readExercises(root: string, labs: Course['labs']): Exercise[] {
  const puzzles = readTrail(root, readPuzzles(root, labs))
  return [
    ...readChapters(root).flatMap(stopsOf),
    ...INCIDENTS.map(({ minutes }, at) => ({ name: `incident ${at + 1}`, minutes })),
    ...puzzles.map(({ id, level }) => ({ name: `puzzle ${id}`, minutes: PUZZLE_MINUTES[level] })),
  ]
}

/** @param links separated by commas or "and". Two links with "to" between them include the lessons in between. */
function minutesOf(links: string, exercises: readonly Exercise[]): number {
  const indexOf = (label: string) => {
    const index = exercises.findIndex(({ name }) => name === label)
    if (index === -1)
      throw new Error(`[${label}] is not an exercise. Use a lesson's name, "puzzle 6.2" or "incident 1".`)
    return index
  }
  return links
    .split(/, | and /)
    .map((range) => (range.match(LABEL) ?? [range]).map(indexOf))
    .flatMap(([first, last = first]) => exercises.slice(first, last! + 1))
    .reduce((total, { minutes }) => total + minutes, 0)
}

const row = (cells: readonly string[]) => `| ${cells.map(escaped).join(' | ')} |`

/** Escapes `|`, and `<` outside of code. */
function escaped(cell: string): string {
  return cell.replace(/`[^`]*`|[|<]/g, (part) => (part.length > 1 ? part.replaceAll('|', '\\|') : `\\${part}`))
}
