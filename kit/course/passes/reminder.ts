/**
 * Reminds a learner to hand in the pass notes. Both `git commit -a` and an upload of only the code leave them out.
 *
 * The kit does not add them to Git itself: once a file is staged, editors commit only that file, and not the code.
 */
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { labNames, listFiles } from '../stubs/stub-tree.ts'
import { NOTE_FILE } from './pass-note.ts'

/** On standard error, so that scripts can still read the report. */
export function remindOfNotes(root: string): void {
  const reminder = handInReminder(root)
  if (reminder) console.error(`\n${reminder}`)
}

/** Undefined if there are no notes, or if Git tracks them and all helper files. */
export function handInReminder(root: string): string | undefined {
  const folders = labNames(root).map((lab) => `labs/${lab}/src`)
  const hasNotes = folders.some((folder) => listFiles(join(root, folder)).some((path) => NOTE_FILE.test(path)))
  if (!hasNotes) return undefined
  const reminder = '  If your work is graded, hand in all of labs/*/src, including passed-*.txt.'
  const untracked = untrackedFiles(root, folders)
  if (!untracked) return reminder
  const isIncomplete = untracked.some((path) => NOTE_FILE.test(path) || path.endsWith('.ts'))
  return isIncomplete ? `${reminder}\n  Git does not track all of these files yet. Run: git add labs` : undefined
}

/** Undefined if the folder is not a repository, or Git is not installed. */
function untrackedFiles(root: string, folders: readonly string[]): string[] | undefined {
  if (!existsSync(join(root, '.git'))) return undefined
  const args = ['ls-files', '-z', '--others', '--exclude-standard', '--', ...folders]
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8' })
  return status === 0 ? stdout.split('\0') : undefined
}
