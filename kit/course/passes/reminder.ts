/**
 * Reminds a learner to hand in the pass notes. Both `git commit -a` and an upload of only the code leave them out.
 *
 * The kit does not add them to Git itself: once a file is staged, editors commit only that file, and not the code.
 */
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { writeFiles } from '#kit/system/file-tree.ts'
import { EDITION_CHOICES, labNames } from '../stubs/stub-tree.ts'
import { readCode, readNotes } from './note-file.ts'
import { isCurrent, NOTE_FILE } from './pass-note.ts'

/** Git ignores it. */
const REMINDED_FILE = '.lab/reminded-of-notes'

/** On standard error, so that scripts can still read the report. */
export function remindOfNotes(root: string): void {
  const reminder = handInReminder(root)
  if (reminder && (isEdition(root) || takeOnlyReminder(root))) console.error(`\n${reminder}`)
}

/** Undefined if no note is about the present code, or if Git tracks all notes and all helper files. */
export function handInReminder(root: string): string | undefined {
  const folders = labNames(root).map((lab) => `labs/${lab}/src`)
  if (!labNames(root).some((lab) => hasCurrentNote(root, lab))) return undefined
  const reminder = '  If your work is graded, hand in all of labs/*/src, including passed-*.txt.'
  const untracked = untrackedFiles(root, folders)
  if (!untracked) return reminder
  const isIncomplete = untracked.some((path) => NOTE_FILE.test(path) || path.endsWith('.ts'))
  return isIncomplete ? `${reminder}\n  Git does not track all of these files yet. Run: git add labs` : undefined
}

function isEdition(root: string): boolean {
  return existsSync(join(root, EDITION_CHOICES))
}

/** Outside an edition, most learners have no teacher. So this returns true only once. */
function takeOnlyReminder(root: string): boolean {
  if (existsSync(join(root, REMINDED_FILE))) return false
  try {
    writeFiles(root, [[REMINDED_FILE, '']])
    return true
  } catch {
    // In a read-only folder, the reminder would come with every run.
    return false
  }
}

function hasCurrentNote(root: string, lab: string): boolean {
  const texts = readCode(root, lab)
  return readNotes(root, lab).some((note) => isCurrent(note, (path) => texts.get(path)))
}

/** Undefined if the folder is not a repository, or Git is not installed. */
function untrackedFiles(root: string, folders: readonly string[]): string[] | undefined {
  if (!existsSync(join(root, '.git'))) return undefined
  const args = ['ls-files', '-z', '--others', '--exclude-standard', '--', ...folders]
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8' })
  return status === 0 ? stdout.split('\0') : undefined
}
