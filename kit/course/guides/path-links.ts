/**
 * The routes as links in the Markdown, for those who read it without the site: the contents in the prologue, the way
 * back to its lab at the top of a step's page, and the ways on at the end of each page. The site and the terminal have
 * their own links, and leave these blocks out.
 */
import { posix } from 'node:path'
import { EPILOGUE, LAST_PART, PROLOGUE, type Stop } from './reading-path.ts'
import { type Routes, waysOn } from './routes.ts'

const BLOCK = /^<!-- path -->\n[\s\S]*?<!-- \/path -->\n\n|\n<!-- path -->\n[\s\S]*?<!-- \/path -->\n/g

export function withoutPathLinks(markdown: string): string {
  return markdown.replace(BLOCK, '')
}

/** @param source the path of the page's file from the root */
export function withPathLinks(markdown: string, source: string, routes: Routes): string {
  const stops = [...routes.path, ...routes.labStops]
  const link = (title: string, to: Stop) => `[${title}](${posix.relative(posix.dirname(source), to.source)})`
  const stop = stops.find((each) => each.source === source)
  const ways = stop ? waysOn(routes, stop.id) : []
  const lab = stops.find((each) => each.source === source.replace(/(?<=\/)guide\/[^/]+$/, 'README.md'))
  const top = lab && lab.source !== source ? `${block([`← ${link(lab.title, lab)}`])}\n` : ''
  const end = [
    ...(stop === PROLOGUE ? ['## Contents', contentsOf(routes.path, link)] : []),
    ...ways.map(
      ({ label, title, to }) => `${label.startsWith('Next') ? `**${label}:**` : `${label}:`} ${link(title, to)}`,
    ),
  ]
  return top + withoutPathLinks(markdown) + (end.length > 0 ? `\n${block(end)}` : '')
}

function block(paragraphs: readonly string[]): string {
  return `<!-- path -->\n\n${paragraphs.join('\n\n')}\n\n<!-- /path -->\n`
}

function contentsOf(path: readonly Stop[], link: (title: string, to: Stop) => string): string {
  const beginsPart = (stop: Stop) => stop.id.endsWith('.0') || stop === LAST_PART || stop === EPILOGUE
  const entryOf = (stop: Stop) => `- ${link(stop.question ?? stop.title, stop)}${stop.isInDepth ? ' (*in depth*)' : ''}`
  return path
    .filter((stop) => stop !== PROLOGUE)
    .map((stop) => (beginsPart(stop) ? entryOf(stop) : `  ${entryOf(stop)}`))
    .join('\n')
}
