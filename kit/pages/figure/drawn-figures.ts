/** A guide has its figures as text. The site draws them from the same runs, which are recorded beside the guide. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { FIGURE_BLOCK, figuresFile } from '#course/guides/figure-blocks.ts'
import type { Figure } from '#course/runner/demos/figure.ts'
import { figureHtml } from './figure-html.ts'

/** The Markdown of a file, with its figures as HTML. A figure that is not recorded stays text. */
export function readWithFigures(root: string, source: string): string {
  const markdown = readFileSync(join(root, source), 'utf8').replaceAll('\r\n', '\n')
  const file = join(root, figuresFile(source))
  const figures: Record<string, Figure> = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {}
  return markdown.replace(FIGURE_BLOCK, (block, name: string) => (figures[name] ? figureHtml(figures[name]) : block))
}
