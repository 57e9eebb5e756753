/**
 * Fills in the tables for teachers: in `docs/teaching.md` the hours of each week, and in `docs/likely-mistakes.md` the
 * hours of each step, and its likely mistakes with the part whose hints help.
 *
 * The mistakes are the mutants with a hint.
 */
import type { Course } from './read-course.ts'

const STEPS = /(<!-- steps -->\n)[\s\S]*?(<!-- \/steps -->)/
/** `| 3 | 1.4–1.6, 1.8 | 12 |` */
const WEEK = /^(\| [\d–]+ \| (?:core: )?((?:\d\.\d+[–, ]*)+) \| )[\d.]+ \|/gm
/** The steps of a week that is a lab's core. */
const CORE = /(?<=\| core: )(\d)[\d., ]+(?= \|)/g

export function fillTeachingPage(page: string, { labs, mutants }: Course): string {
  const hours = new Map(labs.flatMap(({ steps }) => steps.map(({ id, hours }) => [id, hours ?? 0] as const)))
  const sum = (text: string) => stepsIn(text, labs).reduce((total, step) => total + hours.get(step)!, 0)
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

const row = (cells: readonly string[]) => `| ${cells.map(escaped).join(' | ')} |`

/** Escapes `|`, and `<` outside of code. */
function escaped(cell: string): string {
  return cell.replace(/`[^`]*`|[|<]/g, (part) => (part.length > 1 ? part.replaceAll('|', '\\|') : `\\${part}`))
}
