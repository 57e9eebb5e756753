/**
 * The part of `npm run stubs -- [3] [--check] [--force]` that generates the learners' stubs.
 *
 * `--check` changes nothing and says where disk and generated text differ.
 */
import {
  compareStubs,
  generateStubTree,
  isGivenRecorded,
  keepCopies,
  labNames,
  recordGiven,
  writeStubs,
} from './stub-tree.ts'

export interface StubsRequest {
  /** Lab numbers; empty means all. */
  readonly labs: readonly number[]
  readonly check: boolean
  readonly force: boolean
}

/** Returns the lines to print and whether all is well. */
export function runStubs(root: string, request: StubsRequest): { ok: boolean; lines: string[] } {
  const names = labNames(root)
  const wanted = names.filter((name) => request.labs.length === 0 || request.labs.includes(Number(name.slice(0, 2))))
  // All are generated first, so that an error in one solution leaves all labs as they were.
  const trees = wanted.map((name) => generateStubTree(root, name))
  const lines: string[] = []
  let ok = true

  for (const tree of trees) {
    const state = compareStubs(root, tree)
    const at = (path: string) => `labs/${tree.lab}/src/${path}`
    if (request.check) {
      for (const path of state.outdated) lines.push(`outdated: ${at(path)}`)
      for (const path of state.leftover) lines.push(`no longer generated: ${at(path)}`)
      for (const path of state.edited) lines.push(`edited: ${at(path)}`)
      if (state.outdated.length + state.leftover.length + state.edited.length > 0) ok = false
      if (!isGivenRecorded(root, tree.lab)) {
        lines.push(`outdated: the hashes of given/ in labs/${tree.lab}/.stubs.json`)
        ok = false
      }
    } else {
      if (state.edited.length > 0 && request.force) {
        lines.push(`Kept a copy of the edited files in ${keepCopies(root, tree.lab, state.edited)}.`)
      } else {
        for (const path of state.edited) lines.push(`left alone, because it was edited: ${at(path)}`)
        if (state.edited.length > 0) ok = false
      }
      writeStubs(root, tree, request.force ? [] : state.edited)
      recordGiven(root, tree.lab)
      const parts = tree.tasks.filter(({ isChore }) => !isChore)
      lines.push(`${tree.lab}: ${tree.files.size} files, ${parts.length} parts to write`)
    }
  }
  if (!ok && !request.check)
    lines.push('Run again with `-- --force` to overwrite them; a copy is kept in .lab/backups.')
  return { ok, lines }
}
