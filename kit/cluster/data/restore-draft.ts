/**
 * The folder in which `restore FILE` writes the new members, before they replace the present ones. It has all objects,
 * including the Secrets. A restore that is killed leaves it behind, so each restore and each start removes it.
 */
import { mkdirSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { ClusterDirectory } from './cluster-directory.ts'

const DRAFT = 'restore-draft'
/** In version 2.1, the name ended with six random characters. */
const DRAFT_NAME = /^restore-(draft|[A-Za-z0-9]{6})$/

/** Returns the path of the empty folder. */
export function createRestoreDraft({ root }: ClusterDirectory): string {
  const draft = join(root, DRAFT)
  mkdirSync(draft, { mode: 0o700 })
  return draft
}

/** The caller holds the cluster's lock. */
export function removeRestoreDrafts({ root }: ClusterDirectory): void {
  const drafts = readdirSync(root, { withFileTypes: true }).filter(
    (entry) => entry.isDirectory() && DRAFT_NAME.test(entry.name),
  )
  for (const { name } of drafts) rmSync(join(root, name), { recursive: true, force: true })
}
