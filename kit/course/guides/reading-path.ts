/**
 * The guides as a book: the prologue, the opening and the core of each lab, and the epilogue. The terminal and the site
 * both take this order from here.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Lab } from '../catalog.ts'
import { coreSteps } from '../core.ts'

export interface Stop {
  /** `prologue`, `4.3`, or `4.0` for the opening of lab 4. */
  readonly id: string
  readonly title: string
  /** The Markdown file, from the repository's root. */
  readonly source: string
}

export const PROLOGUE: Stop = { id: 'prologue', title: 'Prologue', source: 'labs/README.md' }
export const EPILOGUE: Stop = { id: 'epilogue', title: 'Epilogue', source: 'labs/epilogue.md' }

const FOR_BUILDERS = /^ *<!-- (builder|core|end of core) -->$[\s\S]*?^ *<!-- \/\1 -->$/gm

/** An edition for the classroom may lack some of the stops. */
export function readingPath(root: string, labs: readonly Lab[]): Stop[] {
  return [PROLOGUE, ...labs.flatMap(stopsOfLab), EPILOGUE].filter(({ source }) => existsSync(join(root, source)))
}

export function withoutBuilderParts(markdown: string): string {
  return markdown.replace(FOR_BUILDERS, '')
}

export function guideOf({ name }: Lab): string {
  return `labs/${name}/README.md`
}

export function openingId({ number }: Lab): string {
  return `${number}.0`
}

function stopsOfLab(lab: Lab): Stop[] {
  const source = guideOf(lab)
  return [
    { id: openingId(lab), title: `Lab ${lab.number}: ${lab.title}`, source },
    ...coreSteps(lab).map(({ id, title }) => ({ id, title: `${id} ${title}`, source })),
  ]
}
