/**
 * Junk files are those that systems and editors leave in folders, such as Finder's `.DS_Store`. They belong neither to
 * the kit nor to a learner's work, so code that lists a folder leaves them out.
 */
import { readdirSync } from 'node:fs'

/** As `.gitignore` names them. */
export const JUNK_FILES: readonly string[] = [
  // macOS
  '.DS_Store',
  '._*',
  '__MACOSX',
  // Windows
  'Thumbs.db',
  '[Dd]esktop.ini',
  // Vim and Emacs
  '.*.sw[a-p]',
  '*~',
  '.#*',
  '[#]*#',
]

const JUNK_NAME = new RegExp(`^(${JUNK_FILES.join('|').replaceAll('.', '\\.').replaceAll('*', '.*')})$`)

/** @param path a name, or a relative path. All files in a folder that is junk are junk, too. */
export function isJunk(path: string): boolean {
  return path.split(/[\\/]/).some((name) => JUNK_NAME.test(name))
}

/** Node's `readdirSync`, without junk. */
export function listFolder(folder: string | URL, { recursive = false } = {}): string[] {
  return readdirSync(folder, { recursive, encoding: 'utf8' }).filter((path) => !isJunk(path))
}
