/** The guides of an edition keep their explanations and figures, and have no code of the solution. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import { AROUND_LABS, figuresFile } from '#course/guides/figure-blocks.ts'
import { SOLUTION_BLOCK } from '#course/stubs/guide-includes.ts'

const LINKS_TO_SOLUTION = /^Our solution: (?:.+\n)+\n/gm

/** Returns the texts by path from the root. */
export function guideFiles(root: string, offered: readonly Lab[]): Map<string, string> {
  const guides = [...AROUND_LABS, ...offered.map(({ name }) => `labs/${name}/README.md`)]
  const paths = [...guides, ...guides.map(figuresFile)].filter((path) => existsSync(join(root, path)))
  return new Map(paths.map((path) => [path, withoutSolutions(readFileSync(join(root, path), 'utf8'))]))
}

export function withoutSolutions(guide: string): string {
  return guide
    .replaceAll('\r\n', '\n')
    .replace(SOLUTION_BLOCK, '*This edition leaves out these lines, because you write them yourself.*')
    .replace(LINKS_TO_SOLUTION, '')
}
