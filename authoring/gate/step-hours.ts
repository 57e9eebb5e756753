/**
 * Writes the size of each step, and an estimate of its hours, into `lab.yaml`: an edition has no solutions to count.
 *
 * The work is to read the guide, to write the code, and to follow the rules that the tests check. Chores do not count.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Lab, Step } from '#course/catalog.ts'
import type { LabPage } from '#course/guides/guide-files.ts'
import { mentions } from '#course/migrate/merge-parts.ts'
import type { Task } from '#course/stubs/generate-stub.ts'
import { readSolution } from '#course/stubs/solution-text.ts'

const WORDS_PER_HOUR = 6_000
const LINES_PER_HOUR = 25
const RULES_PER_HOUR = 12

/** From the id of a step to its points, and the hours below them. */
const HEAD_OF_STEP = /^( {2}- id: "([\d.]+)"\n(?:.*\n)*? {4}points: .*\n)(?: {4}hours: .*\n)?/gm
/** From the id of a step to its files, and the size below them. */
const FILES_OF_STEP = /^( {2}- id: "([\d.]+)"\n(?:.*\n)*? {4}files:.*\n(?: {6}.*\n)*)(?: {4}size: .*\n)?/gm
const LINE_OF_CODE = /^\s*[^\s/*]/gm

/** Returns the text of the lab's `lab.yaml` with the number of functions and lines that each step asks for. */
export function fillSizes(yaml: string, root: string, lab: Lab, tasks: readonly Task[]): string {
  const solutionOf = readSolution(root, lab.name, tasks)
  return yaml.replace(FILES_OF_STEP, (_, head: string, id: string) => {
    const { parts, helpers } = solutionOf(id)
    const functions = tasks.filter(({ step, isChore }) => step === id && !isChore).length
    const code = [...parts, ...helpers].map(({ text }) => text).join('\n')
    // The stub has the first and the last line of each function.
    const lines = Math.max(1, count(code, LINE_OF_CODE) - 2 * functions)
    return `${head}    size: { functions: ${functions}, lines: ${lines} }\n`
  })
}

/** Returns the text of the lab's `lab.yaml` with today's estimates, rounded to half an hour. */
export function fillHours(
  yaml: string,
  root: string,
  lab: Lab,
  pages: readonly LabPage[],
  tasks: readonly Task[],
): string {
  const read = (path: string) => readFileSync(join(root, 'labs', lab.name, path), 'utf8').replaceAll('\r\n', '\n')
  const solutionOf = readSolution(root, lab.name, tasks)
  const estimate = (step: Step) => {
    const { parts, helpers } = solutionOf(step.id)
    const code = [...parts, ...helpers].map(({ text }) => text).join('\n')
    const [guide = ''] = pages.find(({ id }) => id === step.id)?.markdown.split('<!-- end of core -->') ?? []
    const own = tasks.filter((task) => task.step === step.id)
    const rules = step.tests.flatMap((path) => rulesOf(read(path))).filter((rule) => !isAboutChores(rule, own))
    return (
      count(guide, /\S+/g) / WORDS_PER_HOUR + count(code, LINE_OF_CODE) / LINES_PER_HOUR + rules.length / RULES_PER_HOUR
    )
  }
  return yaml.replace(HEAD_OF_STEP, (_, head: string, id: string) => {
    const hours = estimate(lab.steps.find((step) => step.id === id)!)
    return `${head}    hours: ${Math.max(1, Math.round(hours * 2)) / 2}\n`
  })
}

/** The text of each test, below the title of its group. */
function rulesOf(testFile: string): string[] {
  return testFile.split(/^(?=describe\()/m).flatMap((group) => {
    const title = /^describe\(.*/.exec(group)?.[0] ?? ''
    const [, ...tests] = group.split(/\blabTest\(/)
    return tests.map((test) => `${title}\n${test}`)
  })
}

function isAboutChores(rule: string, tasks: readonly Task[]): boolean {
  const named = tasks.filter(({ symbol }) => mentions(rule, symbol.split('.').at(-1)!))
  return named.length > 0 && named.every(({ isChore }) => isChore)
}

function count(text: string, pattern: RegExp): number {
  return text.match(pattern)?.length ?? 0
}
