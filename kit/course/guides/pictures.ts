/**
 * Pictures in the terminal. Those in docs/pictures are drawn from text, and contain this text, so a guide in the
 * terminal shows it instead.
 */
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

/**
 * Replaces `![…](picture.svg)` by the text from which the picture was drawn. @param file the page, whose links are
 * relative to it
 */
export function picturesAsText(markdown: string, file: string): string {
  return markdown.replace(/^!\[[^\]]*\]\((\S+\.svg)\)$/gm, (_, picture: string) => {
    return `\`\`\`text\n${drawnFrom(readFileSync(join(dirname(file), picture), 'utf8'))}\n\`\`\``
  })
}

/** Throws if the picture does not contain its text. */
export function drawnFrom(svg: string): string {
  const text = /<!\[CDATA\[\n([\s\S]*?)\n*\]\]>/.exec(svg.replaceAll('\r\n', '\n'))?.[1]
  if (text === undefined) throw new Error('The picture does not contain its text: draw it with the option "embed".')
  return text
}
