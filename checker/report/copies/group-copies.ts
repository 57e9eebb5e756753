/** Joins similar pairs to groups, so that seven equal submissions are one finding and not 21. */
import type { Lab } from '#course/catalog.ts'
import type { CopiedPair } from './compare-code.ts'

export interface CopyGroup {
  readonly lab: Lab
  readonly names: readonly string[]
  /** The most similar pairs that connect all members: one fewer than there are names. */
  readonly pairs: readonly CopiedPair[]
}

/** The most similar group comes first. This is Kruskal's algorithm for each lab. */
export function groupCopies(pairs: readonly CopiedPair[]): CopyGroup[] {
  const groups = new Map<string, CopyGroup>()
  const bySimilarity = (a: CopiedPair, b: CopiedPair) => b.share - a.share
  for (const pair of pairs.toSorted(bySimilarity)) {
    const { lab } = pair
    const groupOf = (name: string): CopyGroup =>
      groups.get(`${lab.number} ${name}`) ?? { lab, names: [name], pairs: [] }
    const first = groupOf(pair.names[0])
    const second = groupOf(pair.names[1])
    if (first === second) continue
    const links = [...first.pairs, ...second.pairs, pair].sort(bySimilarity)
    const joined = { lab, names: [...first.names, ...second.names], pairs: links }
    for (const name of joined.names) groups.set(`${lab.number} ${name}`, joined)
  }
  return [...new Set(groups.values())].sort((a, b) => bySimilarity(a.pairs[0]!, b.pairs[0]!))
}
