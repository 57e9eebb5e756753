/** An update rarely changes a line that the learner has written, for example an import. If it does, it says so. */

export interface FileVersions {
  /** The stub that the learner began with, and the new one. Both are empty for a file that the learner has added. */
  readonly released: string
  readonly stub: string
  /** The learner's file before and after the update. */
  readonly before: string
  readonly after: string
}

/** The learner's lines that are gone, and then the lines that the update has made of them. */
export function listRewrittenLines({ released, stub, before, after }: FileVersions): string[] {
  const gone = ownLinesOnlyIn(before, after, released)
  if (gone.length === 0) return []
  const added = ownLinesOnlyIn(after, before, stub)
  return [...gone.map((line) => `was ${line}`), ...added.map((line) => `now ${line}`)]
}

/** A line of the stub is not the learner's own, even if their formatter has changed it. */
function ownLinesOnlyIn(text: string, other: string, stub: string): string[] {
  const otherLines = new Set(other.split('\n').map((line) => line.trim()))
  const stubText = withoutFormat(stub)
  return text.split('\n').flatMap((line, index) => {
    if (otherLines.has(line.trim()) || stubText.includes(withoutFormat(line))) return []
    return `line ${index + 1}: ${line.trim()}`
  })
}

function withoutFormat(text: string): string {
  return text.replace(/[\s'";,]/g, '')
}
