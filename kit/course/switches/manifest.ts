/** Fills a setting into the manifest of a chapter, and chooses the lines that a figure shows. */
import type { Outline, Setting, Switch } from './recording.ts'

export interface ManifestLine {
  /** If the line has a switch, this is the text before it. */
  readonly text: string
  readonly control?: Switch | undefined
}

/** The whole manifest with its comments, as a reader copies it. */
export function manifestWith(outline: Outline, setting: Setting): string {
  return linesOf(outline)
    .flatMap((line) => filledWithComments(line, setting))
    .join('\n')
}

/** A figure leaves out the comments, because it draws its switches as comments, and has little room. */
export function filled(line: ManifestLine, setting: Setting): string[] {
  return filledWithComments(line, setting).filter((text) => !text.trimStart().startsWith('#'))
}

function filledWithComments({ text, control }: ManifestLine, setting: Setting): string[] {
  if (!control) return [text]
  const value = setting[control.name]!
  const lines = control.lines ? (control.lines[value]?.split('\n') ?? []) : [value]
  return lines.map((line) => text + line)
}

/** The lines of these switches, with the keys that lead to them and the kinds of their objects. */
export function excerptOf(outline: Outline, switches: readonly Switch[]): ManifestLine[] {
  const kept: ManifestLine[] = []
  // We go upwards, so the parent of a kept line is the next one that is indented less.
  let depth = 0
  let needsHead = false
  for (const line of linesOf(outline).reverse()) {
    const isChosen = switches.some(({ name }) => name === line.control?.name)
    if (isChosen || (!line.control && depthOf(line) < depth)) {
      kept.push(line)
      depth = depthOf(line)
      needsHead = line.text !== ''
    } else if (needsHead && /^(kind:|---)/.test(line.text)) {
      kept.push(line)
      needsHead = line.text !== '---'
    }
  }
  if (kept.at(-1)?.text === '---') kept.pop()
  return kept.reverse()
}

/** An item of a list may begin in the same column as the list's key, and still lies below it. */
function depthOf({ text }: ManifestLine): number {
  return /^ *-?/.exec(text)![0].length
}

function linesOf({ manifest, switches }: Outline): ManifestLine[] {
  return manifest.split('\n').map((line) => {
    const [text = '', name] = line.split(/\{\{|\}\}/)
    return { text, control: switches.find((each) => each.name === name) }
  })
}
