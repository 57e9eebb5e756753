/** Suggests another spelling for the words of a query that the book does not have. */
import type MiniSearch from 'minisearch'

/** A longer word is a generated name. */
const WORD = /\b[a-z]{3,30}\b/gi
/** A longer query was pasted, and so has no typing mistakes. */
const MAX_WORDS = 8
/** MiniSearch counts two swapped letters as two edits. */
const MAX_EDITS = 2

/** Undefined if there is nothing to suggest. */
export function suggestSpelling(query: string, index: MiniSearch): string | undefined {
  if ((query.match(WORD) ?? []).length > MAX_WORDS) return undefined
  const suggestion = query.replace(WORD, (typed) => {
    const word = typed.toLowerCase()
    if (index.search(word, { prefix: true }).length > 0) return typed
    const similar = commonFirst(index.search(word, { fuzzy: MAX_EDITS }).flatMap(({ terms }) => terms))
    const swaps = [...word.slice(1)].map((next, at) => word.slice(0, at) + next + word[at] + word.slice(at + 2))
    const [oneEditAway] = commonFirst(index.search(word, { fuzzy: 1 }).flatMap(({ terms }) => terms))
    return similar.find((each) => swaps.includes(each)) ?? oneEditAway ?? asTwoWords(word, index) ?? typed
  })
  return suggestion === query ? undefined : suggestion
}

/** "kubeproxy" → "kube proxy" */
function asTwoWords(word: string, index: MiniSearch): string | undefined {
  const splits = [...word].map((_, at) => [word.slice(0, at), word.slice(at)])
  const isWord = (part: string) => part.length > 2 && index.search(part).length > 0
  return splits.find((parts) => parts.every(isWord))?.join(' ')
}

function commonFirst(words: readonly string[]): string[] {
  const counts = new Map<string, number>()
  for (const word of words) counts.set(word, (counts.get(word) ?? 0) + 1)
  return [...counts.keys()].sort((a, b) => counts.get(b)! - counts.get(a)!)
}
