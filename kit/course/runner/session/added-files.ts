/** Tells the files that a learner has added to a folder of the kit from those that came with it. */
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { listFiles } from '#kit/system/file-tree.ts'
import { HANDED_OUT } from '../../stubs/stub-tree.ts'

/** Paths from the root. An edition lists its files. In a clone, a file is known to be added only until it is committed. */
export function addedFiles(root: string, folders: readonly string[]): string[] {
  const ours = new Set(handedOutFiles(root) ?? committedFiles(root, folders))
  if (ours.size === 0) return []
  const present = folders.flatMap((folder) => listFiles(join(root, folder)).map((path) => `${folder}/${path}`))
  return present.filter((path) => !ours.has(path))
}

function handedOutFiles(root: string): string[] | undefined {
  try {
    return Object.keys(JSON.parse(readFileSync(join(root, HANDED_OUT), 'utf8')))
  } catch {
    return undefined
  }
}

function committedFiles(root: string, folders: readonly string[]): string[] {
  const args = ['ls-tree', '-r', '-z', '--name-only', 'HEAD', '--', ...folders]
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8' })
  return status === 0 ? stdout.split('\0').filter(Boolean) : []
}
