/** Finds the commands in a page: in its blocks, its transcripts and its code spans. */
import { readTranscript } from '#course/guides/transcript.ts'

const FENCED = /^ *```(\w*).*\n([\s\S]*?)^ *```$/gm
const COMMAND_SPAN = /(?<=`)(?:kubectl|npm|npx|git|etcdctl|docker|curl) [^`]*(?=`)/g
/** A block without a language has commands, too. Other text goes into a block of the language `text`. */
export const SHELL = /^(sh|bash)?$/

export function blocksIn(markdown: string, languages: RegExp): string[] {
  return [...markdown.matchAll(FENCED)].filter(([, language]) => languages.test(language!)).map(([, , text]) => text!)
}

export function commandsIn(markdown: string): string[] {
  const typed = blocksIn(markdown, /^console$/)
    .flatMap(readTranscript)
    .map(({ commandLines }) => commandLines.join('\n'))
  const spans = markdown.replace(FENCED, '').replaceAll('\n', ' ').match(COMMAND_SPAN) ?? []
  return [...blocksIn(markdown, SHELL), ...typed, ...spans]
}
