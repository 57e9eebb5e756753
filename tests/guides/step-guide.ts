/** Reads from the guide of a core step what a builder types and saves. */
import type { Lab } from '#course/catalog.ts'
import { readGuide } from '#course/guides/guide-files.ts'
import { repositoryRoot } from '#kit/repository-root.ts'

/** The section "See it". Each string is a block of commands. */
export interface SeeIt {
  /** Only labs 1 and 2 have a command that starts the cluster here. */
  readonly start: string | undefined
  readonly experiment: string
  readonly cleanUp: string | undefined
  /** Without a block of its own, the guide asks to clean up first, and to repeat the experiment. */
  readonly mistake: { readonly block: string | undefined } | undefined
  readonly withoutDocker: string | undefined
}

const FOLD = /^<details><summary>(.*?)<\/summary>$(.*?)^<\/details>$/gms

export function readStepGuide(lab: Lab, stepId: string) {
  const guide = readGuide(repositoryRoot, lab, lab.steps.find(({ id }) => id === stepId)!)
  const section = (heading: string) => guide.split(/^## /m).find((text) => text.startsWith(heading)) ?? ''
  return {
    /** The blocks of one language under a numbered point of the first task. */
    firstTask: (point: number, language: string) =>
      blocksIn(section('Your first task').split(/^\*\*\d\. /m)[point]!, language),
    /** Only the blocks that need a cluster. */
    predict: blocksIn(section('Predict'), 'sh').filter((block) => block.includes('kubectl ')),
    seeIt: readSeeIt(section('See it\n')),
    obviousCode: blocksIn(guide.slice(guide.indexOf('<!-- obvious: ')), 'ts')[0]!,
  }
}

function readSeeIt(section: string): SeeIt {
  const folds = [...section.matchAll(FOLD)]
  const fold = (title: string) => folds.find(([, summary]) => summary!.startsWith(title))?.[2]
  const blocks = blocksIn(section.replace(FOLD, ''), 'sh')
  const start = blocks[0]!.startsWith('npm start') ? blocks.shift() : undefined
  const mistake = fold('Try a mistake')
  return {
    start,
    experiment: blocks[0]!,
    cleanUp: blocks[1],
    mistake: mistake === undefined ? undefined : { block: blocksIn(mistake, 'sh')[0] },
    withoutDocker: blocksIn(fold('Without Docker') ?? '', 'sh')[0],
  }
}

function blocksIn(text: string, language: string): string[] {
  return [...text.matchAll(new RegExp(`^\`\`\`${language}\\n(.*?)\\n\`\`\`$`, 'gms'))].map(([, code]) => code!)
}
