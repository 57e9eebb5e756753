/**
 * `npm run guide`: shows the first page of the book in the terminal. Each page ends with the commands for the next one:
 * that for builders, and that of the book.
 * For example, `npm run guide 3.0` shows the introduction to lab 3, and `npm run guide epilogue` shows the last page.
 *
 * `npm run guide 3` or `npm run guide 3.2`: shows the guide of a lab, or of one step, in the terminal. The answers to
 * its questions are hidden. `npm run guide 3.2 1` shows the first answer, and `npm run guide 3.2 all` shows the guide
 * with all answers. `npm run guide 3.2 see` shows only the step's experiment. If your cluster under `--watch` has
 * another name than "default", the commands use that name.
 *
 * `npm run guide WORDS`: searches the book and the labs' guides, and prints the command for each hit. Put an error message
 * in single quotes: `npm run guide 'secret "db" not found'`. `npm run guide index` lists all questions and errors.
 *
 * `npm run guide -- --serve [--port 8000]`: serves the book, the lessons and the labs to your browser, until you press
 * Ctrl-C. It uses the same port as last time if it can, because the browser stores your work separately for each port.
 */

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { type Lab, readCatalog } from '#course/catalog.ts'
import { answersOf, withAllAnswers, withoutAnswers } from '#course/guides/folded-answers.ts'
import { frontPageOf, splitFrontPage } from '#course/guides/guide-files.ts'
import { INDEX, PROLOGUE, type Stop, withoutBuilderParts } from '#course/guides/reading-path.ts'
import { renderMarkdown } from '#course/guides/render-markdown.ts'
import { EXAMINATION, type Routes, readRoutes, waysOn } from '#course/guides/routes.ts'
import { experimentIn, guideOfStep, readForTerminal, wholeGuide } from '#course/guides/terminal-pages.ts'
import { selectLab } from '#course/runner/session/selection.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { isScreen } from '#kit/system/screen.mjs'
import { indent, pageWidth } from '#terminal/layout.ts'
import { page } from '#terminal/pager.ts'
import { createPaint, wantsColours } from '#terminal/paint.ts'
import { UsageError } from '#terminal/usage-error.ts'
import { otherWatchedCluster, withClusterName } from './guide/cluster-name.ts'
import { loadAddOns } from './launch/add-ons.ts'

const LAB_OR_STEP = /^(lab-?)?\d\d?(\.\d+)?$/i
const PART_OF_PAGE = /^(\d\d?|all|see)$/
const NAMES_OF_INDEX = ['index', INDEX.id]

export async function main(args: string[]): Promise<number> {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: { serve: { type: 'boolean' }, port: { type: 'string' } },
  })
  // PowerShell may drop the `--`. Then npm keeps the flag for itself, and tells.
  if (values.serve || process.env.npm_config_serve === 'true') return serve(values.port)
  const [name, answer] = positionals
  const labs = readCatalog()
  const routes = readRoutes(repositoryRoot, labs)
  if (!namesPage(labs, routes, positionals)) return search(labs, routes, positionals)
  const { id, source, read } = choosePage(labs, routes, name)
  if (!existsSync(join(repositoryRoot, source))) {
    console.error(`This guide is not here: ${source} is missing. Git brings it back: git checkout -- ${source}`)
    return 1
  }
  const cluster = await otherWatchedCluster(repositoryRoot)
  const markdown = cluster ? withClusterName(read(), cluster) : read()
  const text = unfold(markdown, `npm run guide ${id}`, answer) + lastLines(routes, id, answer)
  const lines = renderMarkdown(text, createPaint(wantsColours(process.stdout)), pageWidth(process.stdout) - 4, 2)
  await show(`${['', ...lines, ''].join('\n')}\n`)
  return 0
}

/** Whatever else one types is a search. A wrong number of a lab or of a step gets the list of those that exist. */
function namesPage(labs: readonly Lab[], { path, labStops }: Routes, [name, answer, ...rest]: string[]): boolean {
  if (name === undefined) return true
  const names = [...[...path, ...labStops].map(({ id }) => id), ...labs.map((lab) => lab.name)]
  if (rest.length > 0) return false
  return LAB_OR_STEP.test(name) || (names.includes(name) && (answer === undefined || PART_OF_PAGE.test(answer)))
}

async function search(labs: readonly Lab[], routes: Routes, words: readonly string[]): Promise<number> {
  // A page of the guide does without the search, which takes a moment to load.
  const { listIndex, searchGuides } = await import('./guide/search-guides.ts')
  const query = words.join(' ')
  const screen = { paint: createPaint(wantsColours(process.stdout)), width: pageWidth(process.stdout) - 4 }
  const read = (id: string) => choosePage(labs, routes, id).read()
  const guides = { root: repositoryRoot, labs, read }
  const isIndex = NAMES_OF_INDEX.includes(query)
  const { lines, hasHits } = isIndex ? listIndex(guides, screen) : searchGuides(query, guides, screen)
  await show(`${['', ...indent(lines, 2), ''].join('\n')}\n`)
  return hasHits ? 0 : 1
}

interface ChosenPage extends Pick<Stop, 'id' | 'source'> {
  /** Returns the Markdown to show. The source must exist. */
  read(): string
}

function choosePage(labs: readonly Lab[], { path, labStops }: Routes, name: string | undefined): ChosenPage {
  const stop = [...path, ...labStops].find(({ id }) => id === (name ?? PROLOGUE.id))
  const isStep = labs.some(({ steps }) => steps.some(({ id }) => id === name))
  if (stop && !isStep) return { ...stop, read: () => textOf(stop) }
  const { lab, step } = selectLab(labs, name, 'guide')
  if (!step) return { id: String(lab.number), source: frontPageOf(lab), read: () => wholeGuide(repositoryRoot, lab) }
  const title = stop?.question ? `# ${stop.question}\n\n` : ''
  const read = () => title + guideOfStep(repositoryRoot, lab, step)
  return { id: step.id, source: step.guide ?? frontPageOf(lab), read }
}

/** Of a lab's front page, the book has only the introduction. */
function textOf({ id, source }: Stop): string {
  const markdown = readForTerminal(repositoryRoot, source)
  return id.endsWith('.0') ? withoutBuilderParts(splitFrontPage(markdown).opening) : markdown
}

/** A page ends with the commands for the following ones. A single answer does not. */
function lastLines(routes: Routes, id: string, answer: string | undefined): string {
  const commandFor = (to: Stop) => (to === EXAMINATION ? 'npm run finale -- --exam' : `npm run guide ${to.id}`)
  const ways = waysOn(routes, id).map(({ label, title, to }) => `**${label}:** ${title}\\\n\`${commandFor(to)}\``)
  const isWholePage = answer === undefined || answer === 'all'
  return isWholePage && ways.length > 0 ? ['', '---', ...ways].join('\n\n') : ''
}

/** @param wanted the number of an answer, or `all` */
function unfold(guide: string, command: string, wanted: string | undefined): string {
  if (wanted === undefined) return withoutAnswers(guide, command)
  if (wanted === 'all') return withAllAnswers(guide)
  if (wanted === 'see') {
    // The answers keep the numbers that they have on the whole page.
    const experiment = experimentIn(withoutAnswers(guide, command))
    if (experiment) return experiment
    throw new UsageError(`This page has no section "See it", as each core step has. Read it with: ${command}`)
  }
  const answers = answersOf(guide)
  const answer = answers[Number(wanted) - 1]
  if (answer) return answer
  if (answers.length === 0) throw new UsageError(`This page has no folded answers. Read it with: ${command}`)
  throw new UsageError(`There is no answer "${wanted}". Name 1 to ${answers.length}, or all: ${command} all`)
}

/** Until the process is ended. */
async function serve(port: string | undefined): Promise<number> {
  const [site] = await loadAddOns<{ serve(port: string | undefined): Promise<number> }>('server')
  if (!site) throw new UsageError('This copy of the kit has no site. Read the book in the terminal: npm run guide')
  return site.serve(port)
}

/** Through the reader's pager when the text is longer than the screen. */
async function show(text: string): Promise<void> {
  const { stdout } = process
  const isShort = text.split('\n').length <= (stdout.rows ?? 0)
  if (!isScreen(stdout) || isShort || !(await page(text, process.env.PAGER || 'less'))) stdout.write(text)
}
