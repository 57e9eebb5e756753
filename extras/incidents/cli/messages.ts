/** What `npm run incident` prints. */

import { existsSync } from 'node:fs'
import { relative } from 'node:path'
import { useKubeconfig } from '#cli/shell/user-shell.mjs'
import { renderMarkdown } from '#course/guides/render-markdown.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { padEnd, pageWidth, spread, wrap } from '#terminal/layout.ts'
import { createPaint, wantsColours } from '#terminal/paint.ts'
import { createProgressLine } from '#terminal/progress-line.ts'
import { needsCode } from '../components/bug.ts'
import { hasBugs } from '../components/read-bug.ts'
import { type Incident, type IncidentScenario, KIND_NAMES } from '../incident.ts'
import { INCIDENTS } from '../list.ts'
import { isSolved } from '../progress.ts'
import { KUBECONFIG, placesOf } from './places.ts'

export const paint = createPaint(wantsColours(process.stdout))
const width = pageWidth(process.stdout)

export const numberOf = (incident: Incident): number => INCIDENTS.indexOf(incident) + 1

const isOffered = (incident: Incident): boolean => !needsCode(incident) || hasBugs(root)

/** Whether this edition has the incident, and the player has not solved it yet. */
export const isUnsolved = (incident: Incident): boolean => isOffered(incident) && !isSolved('.', incident.id)

export function printList(running: Incident | undefined): void {
  const lines: string[] = []
  for (const [kind, name] of Object.entries(KIND_NAMES)) {
    const own = INCIDENTS.filter((incident) => incident.kind === kind)
    if (own.length > 0) lines.push('', `  ${paint.strong(name)}`)
    for (const incident of own) {
      const about = isOffered(incident) ? `${incident.minutes} min` : 'not in this edition'
      const left = `  ${markOf(incident)} ${String(numberOf(incident)).padStart(2)}  ${incident.title}`
      lines.push(spread(left, incident === running ? paint.open('running') : paint.quiet(about), width - 2))
    }
  }
  const solved = INCIDENTS.filter(({ id }) => isSolved('.', id)).length
  const next = running ?? INCIDENTS.find(solved === 0 ? ({ kind }) => kind === 'ticket' : isUnsolved)
  lines.push('', `  ${solved} of ${INCIDENTS.length} solved. The method: docs/incidents.md`)
  const effect = running ? 'shows its report again' : 'starts the next one'
  if (next) lines.push(`  ${paint.link(`npm run incident ${numberOf(next)}`)} ${effect}.`)
  console.log(`${lines.join('\n')}\n`)
}

export function printReport(
  incident: Incident,
  seed: number,
  { report, namespace, files = {} }: IncidentScenario,
  ownCommands: readonly string[],
): void {
  const commands = [
    ['traffic -w', 'watch the requests of the customers'],
    ['cluster status', 'the components. Also: cluster logs NAME'],
    ['run help', 'more tools, such as etcdctl'],
    ['skip 5m', 'skip five minutes'],
    ...(needsCode(incident) ? [['code COMPONENT', 'get a copy of its code, to fix it']] : []),
    ['hint', 'one of three hints'],
    ['check', 'is it solved?'],
    ['stop', 'end the cluster. You can continue later'],
  ]
  const path = relative('.', placesOf(incident.id).files)
  printMarkdown(`# Incident ${numberOf(incident)}: ${incident.title}\n\n${report}`, ownCommands)
  const lines = [
    `The cluster is running, with the seed ${seed}. In each terminal that you use:`,
    '',
    paint.strong(`    ${useKubeconfig(KUBECONFIG)}`),
    '',
    `Then kubectl works on this cluster, in the namespace ${namespace}.`,
    ...Object.keys(files).map((name) => `The file ${name} is in ${path}.`),
    '',
    ...commands.map(([command, meaning]) => `  ${padEnd(paint.link(`npm run incident -- ${command}`), 36)}${meaning}`),
  ]
  console.log(`${lines.join('\n')}\n`)
}

/**
 * The texts of an incident name commands as the page has them. Here, those that only its terminal has go through `npm
 * run incident`.
 */
export function printMarkdown(markdown: string, ownCommands: readonly string[]): void {
  const names = ['traffic', 'etcdctl', ...ownCommands].join('|')
  const text = markdown
    .replaceAll('npm run cluster -- ', 'npm run incident -- cluster ')
    .replace(new RegExp(`\`(${names})\\b([^\`]*)\``, 'g'), '`npm run incident -- $1$2`')
    .replace(/```\w*\n[\s\S]*?```/g, (block) =>
      block
        .replace(new RegExp(`^( *)(${names})\\b`, 'gm'), '$1npm run incident -- $2')
        .replace(new RegExp(`\\$\\((${names})\\b`, 'g'), '$$(npm run -s incident -- $1'),
    )
  console.log(`\n${renderMarkdown(text, paint, width).join('\n')}\n`)
}

/** A problem may quote names and messages of the player, so it is not read as Markdown. */
export function printProblems(problems: readonly string[]): void {
  console.log(`\n${problems.flatMap((problem) => wrap(problem, width)).join('\n')}\n`)
}

export function whileShowing<Result>(doing: string, work: Promise<Result>): Promise<Result> {
  const line = createProgressLine(process.stderr)
  line.show(`  ${doing} …`)
  return work.finally(() => line.clear())
}

function markOf({ id }: Incident): string {
  if (isSolved('.', id)) return paint.good('✓')
  return existsSync(placesOf(id).saved) ? paint.open('…') : ' '
}
