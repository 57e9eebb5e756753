/** How a shop lesson looks in a terminal. */

import type { Sample } from '#shop/traffic.ts'
import { indent, pageWidth, printable, wrap } from '#terminal/layout.ts'
import { paint } from '#terminal/stdout-paint.ts'
import { BEGIN, type Goal } from '../shop/exercise.ts'
import { describeAct, type Obstacle, sharesServed } from '../shop/flow/shop-words.ts'
import type { ShopView } from '../shop/view.ts'
import { printText } from './lesson-screen.ts'

const SHOWN_ACTS = 6
const CHART_COLUMNS = 40
/** From nobody served to all. */
const BARS = '_▁▂▃▄▅▆▇█'

/** @param missing why the next goal is not reached */
export function printGoals(goals: readonly Goal[], reached: number, missing?: string): void {
  const items = goals.map((goal, at) => {
    const how = at === reached && 'play' in goal ? ` Type \`${BEGIN}\` when you are ready.` : ''
    return `${at < reached ? '✔' : '○'} ${goal.text}${how}`
  })
  printText(['**Your turn.**', ...items].join('\n\n'))
  if (missing) print([`Not yet: ${missing}`])
}

/** What the learner's code has done, and what has happened to the shop. */
export function printNews(views: readonly ShopView[]): void {
  const acts = views.flatMap((view) => view.acts).map(describeAct)
  const leftOut = acts.length > SHOWN_ACTS ? [`… and ${acts.length - SHOWN_ACTS} more writes of your code.`] : []
  const happened = views.flatMap((view) => view.announcements).map(({ text }) => `Now: ${text}.`)
  print(happened, paint.strong)
  print([...acts.slice(0, SHOWN_ACTS), ...leftOut], paint.quiet)
}

export function printStatus({ nowMs, customers }: ShopView): void {
  print([`${Math.round(nowMs / 1000)} s: ${customers.sentence}`], customers.areAllServed ? paint.good : paint.bad)
}

/** @param rows by their labels. The times count from the fault. */
export function printChart(rows: Readonly<Record<string, readonly Sample[]>>, untilMs: number): void {
  const width = Math.max(...Object.keys(rows).map((label) => label.length))
  const lines = Object.entries(rows).map(([label, visits]) => {
    const shares = sharesServed(visits, 0, untilMs / CHART_COLUMNS, CHART_COLUMNS)
    const bars = shares.map((share) => (share === undefined ? ' ' : BARS[Math.floor(share * (BARS.length - 1))]))
    return `${label.padEnd(width)}  ${bars.join('')}`
  })
  process.stdout.write(`\n${indent(['Customers served over time:', ...lines], 2).join('\n')}\n`)
}

export function printObstacle({ text, files }: Obstacle): void {
  print([text], paint.bad)
  const ours = `Type \`ours\` to use our version for now. Or fix \`${files[0]?.path}\`, and type \`again\`.`
  printText(files.length > 0 ? ours : 'Type `again` to start again.')
}

function print(sentences: readonly string[], colour: (text: string) => string = (text) => text): void {
  const lines = sentences.flatMap((sentence) => wrap(printable(sentence), pageWidth(process.stdout) - 2))
  if (lines.length > 0)
    process.stdout.write(
      `${indent(
        lines.map((line) => colour(line)),
        2,
      ).join('\n')}\n`,
    )
}
