/**
 * The reading path as links in the Markdown, for those who read it without the site: the contents in the prologue, and
 * the next chapter at the end of each one. The site and the terminal have their own ways on, and leave these blocks out.
 */
import { posix } from 'node:path'
import { EPILOGUE, LAST_PART, PROLOGUE, type Stop, wayOn } from './reading-path.ts'

const BLOCK = /\n<!-- path -->\n[\s\S]*?<!-- \/path -->\n/g

export function withoutPathLinks(markdown: string): string {
  return markdown.replace(BLOCK, '')
}

/** @param source the path of the page's file from the root */
export function withPathLinks(markdown: string, source: string, path: readonly Stop[]): string {
  const text = withoutPathLinks(markdown)
  const stop = path.find((each) => each.source === source)
  if (!stop) return text
  const { next, passed } = wayOn(path, stop)
  if (!next) return text
  const linkTo = (to: Stop) => `[${to.question ?? to.title}](${posix.relative(posix.dirname(source), to.source)})`
  const paragraphs = [
    ...(stop === PROLOGUE ? ['## Contents', contentsOf(path, linkTo)] : []),
    ...passed.map((each) => `In depth, if you like: ${linkTo(each)}`),
    `**Next${next.isInDepth ? ', in depth' : ''}:** ${linkTo(next)}`,
  ]
  return `${text}\n<!-- path -->\n\n${paragraphs.join('\n\n')}\n\n<!-- /path -->\n`
}

function contentsOf(path: readonly Stop[], linkTo: (stop: Stop) => string): string {
  const beginsPart = (stop: Stop) => stop.id.endsWith('.0') || stop === LAST_PART || stop === EPILOGUE
  return path
    .filter((stop) => stop !== PROLOGUE)
    .map((stop) => `${beginsPart(stop) ? '' : '  '}- ${linkTo(stop)}${stop.isInDepth ? ' (*in depth*)' : ''}`)
    .join('\n')
}
