/**
 * The reading path as links in the Markdown, for those who read it without the site: the contents in the prologue, and
 * the next chapter at the end of each one. The site and the terminal have their own ways on, and leave these blocks out.
 */
import { posix } from 'node:path'
import { gitHubAnchorOf } from '../catalog.ts'
import { EPILOGUE, EXPERIMENT, LAST_PART, PROLOGUE, type Stop, titleOf, wayOn } from './reading-path.ts'

const BLOCK = /\n<!-- path -->\n[\s\S]*?<!-- \/path -->\n/g

export function withoutPathLinks(markdown: string): string {
  return markdown.replace(BLOCK, '')
}

/** @param read returns the Markdown of a file of the book, by its path from the root */
export function withPathLinks(source: string, path: readonly Stop[], read: (source: string) => string): string {
  const linkTo = (stop: Stop) => {
    const file = stop.source === source ? '' : posix.relative(posix.dirname(source), stop.source)
    if (stop.shows === 'file' || stop.shows === 'opening') return `[${stop.title}](${file})`
    const heading = stop.shows === 'step' ? stop.title : titleOf(EXPERIMENT.exec(read(stop.source))?.[0] ?? '')
    return `[${stop.question ?? heading}](${file}#${gitHubAnchorOf(heading)})`
  }

  let text = withoutPathLinks(read(source))
  for (const stop of path.filter((each) => each.source === source)) {
    const { next, passed } = wayOn(path, stop)
    if (!next) continue
    const paragraphs = [
      ...(stop === PROLOGUE ? ['## Contents', contentsOf(path, linkTo)] : []),
      ...passed.map((each) => `In depth, if you like: ${linkTo(each)}`),
      `**Next${next.isInDepth ? ', in depth' : ''}:** ${linkTo(next)}`,
    ]
    const end = endOf(stop, text, path)
    text = `${text.slice(0, end)}\n<!-- path -->\n\n${paragraphs.join('\n\n')}\n\n<!-- /path -->\n${text.slice(end)}`
  }
  return text
}

function contentsOf(path: readonly Stop[], linkTo: (stop: Stop) => string): string {
  const beginsPart = (stop: Stop) => stop.shows === 'opening' || stop === LAST_PART || stop === EPILOGUE
  return path
    .filter((stop) => stop !== PROLOGUE)
    .map((stop) => `${beginsPart(stop) ? '' : '  '}- ${linkTo(stop)}${stop.isInDepth ? ' (*in depth*)' : ''}`)
    .join('\n')
}

/** Where the reader's part of a stop ends: before the blank line above the first thing that is not part of it. */
function endOf(stop: Stop, text: string, path: readonly Stop[]): number {
  if (stop.shows === 'file') return text.length
  const hasOwnExperiment = path.some(({ source, shows }) => source === stop.source && shows === 'experiment')
  const starts = { opening: 0, step: text.indexOf(`\n## ${stop.id} `), experiment: text.search(EXPERIMENT) }
  const ends = ['<!-- core -->', '<!-- end of core -->', '## ', ...(hasOwnExperiment ? ['### Experiment: '] : [])]
  const start = starts[stop.shows] + 1
  return Math.min(text.length, ...ends.map((end) => text.indexOf(`\n${end}`, start)).filter((at) => at >= 0))
}
