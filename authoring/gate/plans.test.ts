/** The plans for teachers leave time to talk, and cover what the exam asks. `npm run stubs` writes their minutes. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { stepsIn } from './teaching-page.ts'

const labs = readCatalog()
const term = readFileSync(join(root, 'docs/teaching.md'), 'utf8')

/** The cells of each row of a table that begins with a time or a week. */
function rowsOf(text: string): string[][] {
  return text.match(/(?<=^\| )\d.*/gm)!.map((row) => row.split('|').map((cell) => cell.trim()))
}

function minuteOf(time: string): number {
  const [hours, minutes] = time.split(':')
  return Number(hours) * 60 + Number(minutes)
}

it.each(['workshop', 'workshop-labs'])('fills at most two thirds of each block of %s.md with exercises', (page) => {
  const rows = rowsOf(readFileSync(join(root, `docs/${page}.md`), 'utf8'))
  for (const [at, [start, block, exercises, minutes]] of rows.entries()) {
    if (!exercises) continue
    const length = minuteOf(rows[at + 1]![0]!) - minuteOf(start!)
    expect(Number(minutes), `${start} ${block}`).toBeGreaterThan(0)
    expect(Number(minutes), `${start} ${block}`).toBeLessThanOrEqual((2 * length) / 3)
  }
})

it.each(['teaching', 'workshop', 'workshop-labs'])(
  "%s.md loads failing code and deletes data only in the book's cluster",
  (page) => {
    const text = readFileSync(join(root, `docs/${page}.md`), 'utf8')
    const harmful = text.match(/npm run cluster -- (load|restore|down[^`\n]*--delete-data)[^`\n]*/g) ?? []
    expect(harmful.filter((command) => !command.includes('--name book'))).toEqual([])
  },
)

it.each([6, 12])("assigns all core steps in %i weeks, and each exam question's step or reading", (weeks) => {
  const section = (title: string) => term.split(/^## /m).find((text) => text.startsWith(title))!
  const plan = section(`A plan for ${weeks} weeks`)
  const assigned = rowsOf(plan).flatMap(([, steps]) => stepsIn(steps!, labs))
  const examined = section('Questions for an exam').match(/(?<=\[)\d\.\d+(?=\])/g)!
  expect(labs.flatMap(({ core }) => core.steps).filter((id) => !assigned.includes(id))).toEqual([])
  expect(examined.filter((id) => !assigned.includes(id) && !plan.includes(`[read ${id}]`))).toEqual([])
})
