/** Plain copies of a learner's files, which can be restored without git. */
import { copyFileSync, lstatSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { backupFolder } from '#course/stubs/stub-tree.ts'
import { fromEditable } from '#kit/editable-text.ts'
import type { Repository } from './repository.ts'

/**
 * Copies all files that differ from the version that the learner began with to `.lab/backups/<time>-update/`. Returns that folder,
 * relative to the root; undefined when there is nothing to keep.
 */
export function keepCopy(
  repository: Repository,
  { base, head, working }: { readonly base: string; readonly head: string; readonly working: string },
  now = new Date(),
): string | undefined {
  const begun = repository.treeOf(base)
  const committed = repository.treeOf(head)
  const mine = repository.treeOf(working)
  const changed = [...mine].filter(([path, { id }]) => begun.get(path)?.id !== id).map(([path]) => path)
  // Some content is only in the index: it was staged with "git add", and the file was changed afterwards.
  const staged = [...repository.index()].filter(
    ([path, { id }]) => id !== mine.get(path)?.id && id !== committed.get(path)?.id,
  )
  if (changed.length + staged.length === 0) return undefined

  const folder = backupFolder(repository.root, 'update', now)
  for (const path of changed) {
    const from = fromEditable(join(repository.root, path))
    if (lstatSync(from).isFile()) copyFileSync(from, ready(join(repository.root, folder, path)))
  }
  const texts = repository.readTexts(staged.map(([, { id }]) => id))
  for (const [path, { id }] of staged) {
    writeFileSync(ready(join(repository.root, folder, 'staged', path)), fromEditable(texts.get(id)!))
  }
  return folder
}

/** Creates the file's folder. The result is bytes, because a name need not be UTF-8. */
function ready(file: string): Buffer {
  mkdirSync(fromEditable(dirname(file)), { recursive: true })
  return fromEditable(file)
}
