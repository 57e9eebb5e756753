/** All pages share one style sheet. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { repositoryRoot } from '#kit/repository-root.ts'

export const BASIC_STYLES = 'kit/pages/style/site.css'

/** Later rules win, so the order matters. */
const FILES = [
  BASIC_STYLES,
  'extras/site/markdown/code-block.css',
  'extras/site/guides/lab-parts.css',
  'kit/pages/figure/figure.css',
  'extras/site/switches/switches.css',
  'extras/site/switches/timeline.css',
  'kit/pages/panes/page/panes.css',
  'kit/pages/picture/page/picture.css',
  'kit/pages/picture/page/view.css',
  'extras/site/cluster/page/screen.css',
  'extras/site/incidents/page/incident.css',
  'extras/site/editor/page/guide.css',
  'extras/site/editor/page/editor.css',
  'extras/site/editor/page/results.css',
  'extras/site/editor/page/step-cluster.css',
  'extras/site/editor/page/step-demo.css',
  'extras/site/home/page/home.css',
  'extras/site/lessons/page/lesson.css',
  'extras/site/chapters/page/chapter.css',
  'extras/site/lessons/page/lesson-code.css',
  'extras/site/lessons/page/lesson-player.css',
  'extras/site/shop/page/shop.css',
  'extras/site/lessons/page/lesson-picture.css',
  'extras/site/book/page/book.css',
  'extras/site/puzzle/page/puzzle.css',
  'extras/site/puzzle/page/switch-puzzle.css',
  'extras/site/puzzle/page/trail.css',
  'extras/site/book/page/print.css',
]

export function readStyles(files: readonly string[] = FILES): string {
  return files.map((path) => readFileSync(join(repositoryRoot, path), 'utf8')).join('')
}
