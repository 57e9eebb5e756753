/** What the page and the terminal of a shop lesson both say. */

import type { Sample } from '#shop/traffic.ts'
import { changedPassages } from '../../engine/changed-lines.ts'
import { COMPONENTS, type ComponentName } from '../components.ts'
import type { Action } from '../exercise.ts'
import type { Act } from '../own-files.ts'
import type { ComponentFile } from '../serve-shop.ts'
import type { ShopView } from '../view.ts'

/** "your scheduler and controllers" */
export function nameFiles(files: readonly Pick<ComponentFile, 'component'>[]): string {
  return `your ${new Intl.ListFormat('en-GB').format(files.map(({ component }) => COMPONENTS[component].noun))}`
}

export function describeComponents(files: readonly ComponentFile[]): string {
  const others = files.length < Object.keys(COMPONENTS).length ? ' The other components are ours.' : ''
  const whose = files.length > 0 ? `It runs ${nameFiles(files)}.${others}` : 'All of its components are ours for now.'
  return `This cluster and its containers are simulated. ${whose}`
}

/** For somebody who has skipped the code: the text of a lesson calls the component of its chapter theirs. */
export function describeStandIn(files: readonly ComponentFile[], chapterId: string): string | undefined {
  if (files.some(({ component }) => component === chapterId)) return undefined
  const { noun } = COMPONENTS[chapterId as ComponentName]
  return `For now, "your ${noun}" in this text means our version.`
}

/** "Your scheduler bound shop-x2k8p to node-1 (line 34, called from line 19)." */
export function describeAct({ component, text, lines }: Act): string {
  const place = lines.length > 0 ? ` (line ${lines.join(', called from line ')})` : ''
  return `Your ${COMPONENTS[component].noun} ${text}${place}.`
}

/** Something keeps the lesson from being solved. */
export interface Obstacle {
  readonly text: string
  /** The learner's files that ours can stand in for. It is empty if their code is not the cause. */
  readonly files: readonly ComponentFile[]
}

/** What the running cluster itself shows. */
export function obstacleOf({ halt, mistake }: ShopView, files: readonly ComponentFile[]): Obstacle | undefined {
  if (halt) {
    const suspects = halt.isByUser ? [] : files
    const cause = suspects.length > 0 ? ` The cause is in ${nameFiles(suspects)}, and not in your manifest.` : ''
    return { text: `The cluster was stopped. ${halt.reason}${cause}`, files: suspects }
  }
  const suspects = files.filter(({ component }) => component === mistake?.component)
  return mistake && { text: `There is a mistake in ${nameFiles(suspects)}. ${mistake.text}`, files: suspects }
}

/** For each of `count` intervals from `fromMs` on: the share of its customers who were served, if any have come. */
export function sharesServed(visits: readonly Sample[], fromMs: number, intervalMs: number, count: number) {
  const intervals = Array.from({ length: count }, () => ({ all: 0, served: 0 }))
  for (const { atMs, ok } of visits) {
    const interval = intervals[Math.floor((atMs - fromMs) / intervalMs)]
    if (!interval) continue
    interval.all++
    if (ok) interval.served++
  }
  return intervals.map(({ all, served }) => (all > 0 ? served / all : undefined))
}

/** One way through a lesson, as Markdown. @param manifest the file as the learner finds it */
export function describeAnswer(answer: readonly Action[], manifest: string): string {
  const actions = answer.map((action) => {
    if (typeof action === 'string') return `Type \`${action}\`.`
    if (manifest === '') return `Write the file:\n\n\`\`\`yaml\n${action.manifest}\`\`\``
    const signs = { added: '+', removed: '-', same: ' ' }
    const passages = changedPassages(manifest, action.manifest).map((lines) =>
      lines.map(({ change, text }) => `${signs[change]} ${text}`).join('\n'),
    )
    return `Change the file:\n\n\`\`\`diff\n${passages.join('\n…\n')}\n\`\`\``
  })
  return actions.join('\n\n')
}
