/**
 * Which of the learner's parts a cluster really runs. A written part does not run if its class is unfinished, if only
 * unwritten parts would call it, or if no component uses its step. The bundles tell: see `BundledCode`.
 */

import { basename } from 'node:path'
import { listed } from '#kit/counted.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { parseMine } from '#loading/component-sources.ts'
import { ownerOf } from '#loading/stand-ins.ts'
import { solutionFile } from '#loading/whose-file.ts'
import { type Lab, namesOf, readCatalog, type Step } from '../../catalog.ts'
import { parseFile } from '../../stubs/declarations.ts'
import { readLabParts, tasksOf } from '../parts/parts.ts'
import { readForTrial } from '../parts/solution-files.ts'
import { type LabPart, writtenParts } from '../parts/written-parts.ts'
import { knownVerdicts } from '../session/known-verdicts.ts'

/** With more labs, the lists of their steps would push what matters off the screen. */
export const MAX_LISTED_LABS = 2

type RunningPart = LabPart & { readonly runs: boolean }

/**
 * For the start of a cluster: what there is to say about each begun lab.
 *
 * @param isSmall whether the cluster runs the small component of this lab
 * @param functions those that the components can call
 */
export function ownSteps(
  mine: string | undefined,
  isSmall: (lab: number) => boolean,
  functions: readonly string[],
  root = repositoryRoot,
): string[] {
  const own = parseMine(mine, root)
  const labs = own.length === 0 ? [] : readCatalog(root).filter(({ number }) => own.includes(number))
  const isBrief = labs.length > MAX_LISTED_LABS
  const runningLabs: number[] = []
  const lines = labs.flatMap((lab) => {
    const isInUse = ({ files }: Step) => functions.some((name) => name.startsWith(`labs/${lab.name}/src/${files[0]}:`))
    // A whole step that is no small component runs only if the start has asked for it.
    const steps = lab.steps.filter((step) => {
      if (step.whole && !step.small) return isInUse(step)
      return isSmall(lab.number) ? step.small : !step.whole
    })
    const parts = runningParts(readLabParts(root, lab), lab, functions).filter(({ step }) =>
      steps.some(({ id }) => id === step),
    )
    const stepsWhere = (holds: (ofStep: RunningPart[]) => boolean) =>
      steps.filter(({ id }) => holds(parts.filter(({ step }) => step === id)))
    const running = stepsWhere((ofStep) => ofStep.some(({ runs }) => runs))
    const written = stepsWhere((ofStep) => ofStep.length > 0 && ofStep.every(({ written }) => written))
    const finished = running.filter((step) => written.includes(step))
    const partly = running.filter((step) => !written.includes(step))
    const unused = written.filter((step) => !running.includes(step))
    const passes = knownVerdicts(root, lab)
    const untested = finished.filter((step) => !passes(step))

    const places: string[] = []
    if (finished.length > 0) places.push(`in ${namesOf(lab, finished)}`)
    if (partly.length > 0) places.push(`in parts of ${namesOf(lab, partly)}`)
    if (places.length > 0) runningLabs.push(lab.number)
    const sentences = places.length > 0 && !isBrief ? [`your code runs ${places.join(', and ')}.`] : []
    if (unused.length > 0) sentences.push(`no component of this cluster uses your code of ${namesOf(lab, unused)}.`)
    if (untested.length > 0) {
      sentences.push(`your present code of ${namesOf(lab, untested)} has not passed "npm run lab" yet.`)
    }
    const ofUnfinished = parts.filter(({ step }) => !written.some(({ id }) => id === step))
    return [
      ...sentences.map((sentence) => `Lab ${lab.number} (${lab.title}): ${sentence}`),
      ...whyIdle(root, ofUnfinished),
    ]
  })
  return isBrief ? [describeInBrief(runningLabs), ...lines] : lines
}

function describeInBrief(labs: readonly number[]): string {
  if (labs.length === 0) return 'You have written nothing for these components yet, so the solutions run.'
  const names = `${labs.length === 1 ? 'lab' : 'labs'} ${listed(labs.map(String))}`
  return `Your code of ${names} runs. The solution stands in for what you have not written.`
}

/**
 * After a save: why begun parts in these files do not run, and whether that holds for all their parts.
 *
 * @param files of one lab, from the root
 * @param texts the lab's files as they were bundled. The disk may have newer ones
 */
export function idleParts(
  files: readonly string[],
  functions: readonly string[],
  texts: ReadonlyMap<string, string>,
): { notes: string[]; isAllIdle: boolean } {
  const lab = labOf(files[0]!)!
  const tasks = tasksOf(repositoryRoot, lab).filter(({ file }) => files.includes(file))
  const parts = runningParts(
    writtenParts(tasks, (file) => texts.get(file)),
    lab,
    functions,
  )
  return { notes: whyIdle(repositoryRoot, parts), isAllIdle: parts.length > 0 && parts.every(({ runs }) => !runs) }
}

/** Whether this function is one that learners write, and not one that their file came with. */
export function isPart(name: string): boolean {
  const lab = labOf(name)
  return lab !== undefined && tasksOf(repositoryRoot, lab).some((task) => !task.isChore && isNameOf(name, task, lab))
}

/** The learner may have moved a part into a helper file. But another step's file may have a function of the same name. */
function isNameOf(name: string, part: Pick<LabPart, 'file' | 'symbol'>, lab: Lab): boolean {
  const [file = '', symbol] = name.split(':')
  const folder = `labs/${lab.name}/src/`
  if (symbol !== part.symbol || !file.startsWith(folder)) return false
  return file === part.file || lab.steps.every(({ files }) => !files.includes(file.slice(folder.length)))
}

let catalog: readonly Lab[] | undefined

function labOf(path: string): Lab | undefined {
  catalog ??= readCatalog()
  return catalog.find(({ name }) => path.startsWith(`labs/${name}/`))
}

function runningParts(parts: readonly LabPart[], lab: Lab, functions: readonly string[]): RunningPart[] {
  return parts.map((part) => ({
    ...part,
    runs: part.written && functions.some((name) => isNameOf(name, part, lab)),
  }))
}

function whyIdle(root: string, parts: readonly RunningPart[]): string[] {
  const sentences = parts.flatMap((part) => {
    const { symbol, file, line, written, hasLeftoverThrow, runs } = part
    if (hasLeftoverThrow) {
      return `Your ${symbol} does not run while it has the stub's throw, in line ${line} of ${basename(file)}.`
    }
    if (!written) return []
    const name = ownerOf(symbol)
    const unwritten = parts.filter((other) => other.file === file && !other.written)
    const methods = unwritten
      .filter((other) => ownerOf(other.symbol) === name)
      .map((other) => other.symbol.split('.')[1]!)
    if (methods.length > 0) {
      return `Your ${name} runs once ${listed(methods)} ${methods.length === 1 ? 'is' : 'are'} written.`
    }
    const callers = ourCallers(root, name, unwritten)
    if (callers.length === 0) return runs ? [] : `Nothing in this cluster calls your ${name}.`
    const sentence = `Your ${name} runs once ${listed(callers)} ${callers.length === 1 ? 'is' : 'are'} written.`
    // Other code can call it, too, but perhaps only in a rare situation.
    return runs ? `${sentence} Until then, it gets few calls or none.` : sentence
  })
  return [...new Set(sentences)]
}

/** @param unwritten parts of one file. Returns those whose solution uses this name */
function ourCallers(root: string, name: string, unwritten: readonly LabPart[]): string[] {
  if (!unwritten[0]) return []
  const path = solutionFile(unwritten[0].file)
  const { source, declarations } = parseFile(path, readForTrial(root, path))
  const reached = new Set([name])
  // The call may go through helper functions. The set grows while it is read.
  for (const callee of reached) {
    const call = new RegExp(`\\b${callee}\\(`)
    for (const declaration of declarations) {
      const { body } = declaration
      if (body && call.test(source.slice(body.start, body.end))) reached.add(ownerOf(declaration.symbol))
    }
  }
  return [...new Set(unwritten.map(({ symbol }) => ownerOf(symbol)))].filter((owner) => reached.has(owner))
}
