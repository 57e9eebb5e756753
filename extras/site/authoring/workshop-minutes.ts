/** For `npm run stubs`: fills in the minutes of each block of the workshop, from its lessons, incidents and puzzles. */
import type { Course } from '#authoring/gate/read-course.ts'
import { INCIDENTS } from '#incidents/list.ts'
import { readChapters } from '#lessons/engine/read-chapters.ts'
import { stopsOf } from '#lessons/engine/stops.ts'
import { readPuzzles } from '../puzzle/read-puzzles.ts'
import { PUZZLE_MINUTES, readTrail } from '../puzzle/trail.ts'

/** A row of a workshop: the time, the block, the links to its exercises, and their minutes. */
const BLOCK = /^(\| \d+:\d\d \|[^|]+\| ([^|]+) \| )\d+ \|/gm
/** The label of a link, such as `[puzzle 6.2]` or the second half of `[Lesson 1][scheduler-bind]`. */
const LABEL = /(?<=\[)[^[\]]+(?=\](?!\[))/g

export const path = 'docs/workshop.md'

export function fill(page: string, { root, labs }: Pick<Course, 'root' | 'labs'>): string {
  const exercises = readExercises(root, labs)
  return page.replace(BLOCK, (_, before: string, links: string) => `${before}${minutesOf(links, exercises)} |`)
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
