/** What the page and the terminal of a shop lesson both say. */

import type { Step } from '#shop/exercise.ts'
import type { Act } from '#shop/own-files.ts'
import { SEATS } from '#shop/seats.ts'
import type { FileToSeat } from '#shop/serve-shop.ts'
import type { ShopView, Visit } from '#shop/view.ts'
import { changedPassages } from '../changed-lines.ts'

/** "your scheduler and controllers" */
export function nameFiles(files: readonly Pick<FileToSeat, 'seat'>[]): string {
  return `your ${new Intl.ListFormat('en-GB').format(files.map(({ seat }) => SEATS[seat].noun))}`
}

export function describeSeats(files: readonly FileToSeat[]): string {
  const others = files.length < Object.keys(SEATS).length ? ' The other components are ours.' : ''
  const whose = files.length > 0 ? `It runs ${nameFiles(files)}.${others}` : 'All of its components are ours for now.'
  return `This cluster and its containers are simulated. ${whose}`
}

/** "Your scheduler bound shop-x2k8p to node-1 (line 34, called from line 19)." */
export function describeAct({ seat, text, lines }: Act): string {
  const place = lines.length > 0 ? ` (line ${lines.join(', called from line ')})` : ''
  return `Your ${SEATS[seat].noun} ${text}${place}.`
}

export function describeCustomers({ percentServed, failure, customersPerSecond }: ShopView): string {
  if (failure === undefined) return `${customersPerSecond} customers a second, and all are served.`
  if (percentServed === 0) return `No customer is served: ${failure}.`
  return `${percentServed} % of the customers are served. For the others, ${failure}.`
}

/** Something keeps the lesson from being solved. */
export interface Blame {
  readonly text: string
  /** The learner's files that ours can stand in for. It is empty if their code is not the cause. */
  readonly files: readonly FileToSeat[]
}

/** What the running cluster itself shows. */
export function blameOf({ halt, mistake }: ShopView, files: readonly FileToSeat[]): Blame | undefined {
  if (halt) {
    const suspects = halt.isByUser ? [] : files
    const cause = suspects.length > 0 ? ` The cause is in ${nameFiles(suspects)}, and not in your manifest.` : ''
    return { text: `The cluster was stopped. ${halt.reason}${cause}`, files: suspects }
  }
  const suspects = files.filter(({ seat }) => seat === mistake?.seat)
  return mistake && { text: `There is a mistake in ${nameFiles(suspects)}. ${mistake.text}`, files: suspects }
}

/** For each of `count` intervals from `fromMs` on: the share of its customers who were served, if any have come. */
export function sharesServed(visits: readonly Visit[], fromMs: number, intervalMs: number, count: number) {
  const intervals = Array.from({ length: count }, () => ({ all: 0, served: 0 }))
  for (const { atMs, failure } of visits) {
    const interval = intervals[Math.floor((atMs - fromMs) / intervalMs)]
    if (!interval) continue
    interval.all++
    if (failure === undefined) interval.served++
  }
  return intervals.map(({ all, served }) => (all > 0 ? served / all : undefined))
}

/** One way through a lesson, as Markdown. @param manifest the file as the learner finds it */
export function describeAnswer(answer: readonly Step[], manifest: string): string {
  const steps = answer.map((step) => {
    if (typeof step === 'string') return `Type \`${step}\`.`
    if (manifest === '') return `Write the file:\n\n\`\`\`yaml\n${step.manifest}\`\`\``
    const signs = { added: '+', removed: '-', same: ' ' }
    const passages = changedPassages(manifest, step.manifest).map((lines) =>
      lines.map(({ change, text }) => `${signs[change]} ${text}`).join('\n'),
    )
    return `Change the file:\n\n\`\`\`diff\n${passages.join('\n…\n')}\n\`\`\``
  })
  return steps.join('\n\n')
}
