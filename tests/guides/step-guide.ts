/** Reads from a step's guide what a builder types and saves. */
import type { Lab } from '#course/catalog.ts'
import { experimentOf, readGuide, readPage } from '#course/guides/guide-files.ts'
import { repositoryRoot } from '#kit/repository-root.ts'

/** The section "See it". Each string is a block of commands. */
export interface SeeIt {
  /** Only labs 1 and 2 have a command that starts the cluster here. */
  readonly start: string | undefined
  readonly experiment: string
  readonly cleanUp: string | undefined
  readonly mistake: MistakeInGuide | undefined
  readonly withoutDocker: string | undefined
}

/** The section "See it" of a whole component, which runs in the book's cluster from its beginning. */
export interface SeeItInBook {
  /** These commands delete the book's cluster, and start a new one. */
  readonly start: string
  readonly experiment: string
  /** These commands show the harm of the mistake. */
  readonly harm: string
  readonly wayBack: string
}

interface MistakeInGuide {
  /** The command that starts the book's cluster, if the mistake damages data. */
  readonly start: string | undefined
  /** Without a block of its own, the guide asks to clean up first, and to repeat the experiment. */
  readonly block: string | undefined
  /** The wrong line of code, if the guide prints one. */
  readonly code: string | undefined
  /** These commands end the harm, or delete data that the mistake has damaged. */
  readonly wayBack: string | undefined
}

/** A section whose blocks are simply typed in order. */
export interface Section {
  /** Such as "5.4 Predict". */
  readonly place: string
  readonly blocks: readonly string[]
}

/** The blocks of a first task and of "See it" need saves between them, and that of a task needs half-written code. */
const NOT_SIMPLY_TYPED = ['Your first task', 'See it', 'Task']
/** A block without a language has commands, too. */
const SHELL = /^(sh)?$/
const FOLD = /^<details><summary>(.*?)<\/summary>$(.*?)^<\/details>$/gms

export function readStepGuide(lab: Lab, stepId: string) {
  const guide = readGuide(repositoryRoot, lab, lab.steps.find(({ id }) => id === stepId)!)
  const section = (heading: string) => guide.split(/^## /m).find((text) => text.startsWith(heading)) ?? ''
  return {
    /** The blocks of one language under a numbered point of the first task. */
    firstTask: (point: number, language = SHELL) =>
      blocksIn(section('Your first task').split(/^\*\*\d\. /m)[point]!, language),
    sections: sectionsOf(stepId, guide),
    hasSeeIt: section('See it\n') !== '',
    readSeeIt: () => readSeeIt(section('See it\n')),
    readSeeItInBook: () => readSeeItInBook(section('See it\n')),
    obviousCode: blocksIn(guide.slice(guide.indexOf('<!-- obvious: ')), /^ts$/)[0]!,
  }
}

/** The page that follows the core. */
export function readExperiment(lab: Lab): Section {
  return { place: `${lab.number}-experiment`, blocks: blocksIn(readPage(repositoryRoot, experimentOf(lab)), SHELL) }
}

/** A fold whose title begins with "More:" counts as a section. */
function sectionsOf(stepId: string, guide: string): Section[] {
  return guide.split(/^## |^<details><summary>(?=More: )/m).flatMap((text) => {
    const heading = text.split(/[\n:]/)[0]!
    const blocks = blocksIn(text, SHELL)
    return blocks.length === 0 || NOT_SIMPLY_TYPED.includes(heading) ? [] : { place: `${stepId} ${heading}`, blocks }
  })
}

function readSeeIt(section: string): SeeIt {
  const folds = [...section.matchAll(FOLD)]
  const fold = (title: string) => folds.find(([, summary]) => summary!.startsWith(title))?.[2]
  const blocks = blocksIn(section.replace(FOLD, ''), SHELL)
  const start = blocks[0]!.startsWith('npm start') ? blocks.shift() : undefined
  const mistake = fold('Try a mistake')
  return {
    start,
    experiment: blocks[0]!,
    cleanUp: blocks[1],
    mistake: mistake === undefined ? undefined : readMistake(mistake),
    withoutDocker: blocksIn(fold('Without Docker') ?? '', SHELL)[0],
  }
}

function readSeeItInBook(section: string): SeeItInBook {
  const [start, experiment, wayBack] = blocksIn(section.replace(FOLD, ''), SHELL)
  return { start: start!, experiment: experiment!, harm: readSeeIt(section).mistake!.block!, wayBack: wayBack! }
}

function readMistake(fold: string): MistakeInGuide {
  const [harm, wayBack = ''] = fold.split('**The way back.**')
  const blocks = blocksIn(harm!, SHELL)
  const start = /^npm start .*/m.exec(blocks[0] ?? '')?.[0]
  return { start, block: blocks[start ? 1 : 0], code: blocksIn(harm!, /^ts$/)[0], wayBack: blocksIn(wayBack, SHELL)[0] }
}

function blocksIn(text: string, language: RegExp): string[] {
  const fenced = [...text.matchAll(/^( *)```(.*)\n([\s\S]*?)^ *```$/gm)]
  return fenced.flatMap(([, indent, name, code]) =>
    language.test(name!) ? code!.replaceAll(`\n${indent}`, '\n').trim() : [],
  )
}
