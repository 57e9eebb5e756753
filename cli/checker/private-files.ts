/** Keeps students' data and hidden tests out of Git. */
import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync, realpathSync, writeFileSync } from 'node:fs'
import { dirname, join, sep } from 'node:path'
import { isJunk } from '#kit/system/junk-files.ts'
import { LOCK_FILE } from '#kit/system/lock-file.ts'
import { listSome } from '../../checker/grade/change-questions.ts'
import { decisionsFile, type Flags } from './flags.ts'

const GIT_TIMEOUT_MS = 10_000

/** A folder that has other files is left alone, because the instructor may want to commit those. */
export function ignoreNewResults(folder: string): void {
  const isNew = readdirSync(folder).every((name) => name === 'overrides.yaml' || LOCK_FILE.test(name) || isJunk(name))
  if (isNew) writeFileSync(join(folder, '.gitignore'), '*\n')
}

/** Asks only the repositories around the instructor's file and the current folder. Others may be a student's. */
export function warnAboutGit(flags: Flags): string[] {
  const { roster, gradebook, hidden, submissions, out } = flags
  const file = decisionsFile(flags)
  const named = [file, roster, gradebook, hidden, out && join(out, 'grades.csv'), ...submissions]
  const paths = new Map(named.flatMap((path) => (path && existsSync(path) ? [[realpathSync(path), path]] : [])))
  const roots = new Set(['.', dirname(file ?? '.')].flatMap((folder) => repositoryAround(realpathSync(folder)) ?? []))
  const taken = new Set([...roots].flatMap((root) => notIgnored(root, [...paths.keys()])))
  if (taken.size === 0) return []
  return [
    `Git would take these files, which are not for students: ${listSome([...taken].map((path) => paths.get(path)!))}. ` +
      'Move them into the folder "private", and check that .gitignore has the line "/private/".',
  ]
}

function repositoryAround(folder: string): string | undefined {
  if (existsSync(join(folder, '.git'))) return folder
  return dirname(folder) === folder ? undefined : repositoryAround(dirname(folder))
}

function notIgnored(root: string, paths: readonly string[]): string[] {
  const inside = paths.filter((path) => path.startsWith(root + sep))
  if (inside.length === 0) return []
  // A repository's settings can name a program for `fsmonitor`, which Git would run.
  const args = ['-c', 'core.fsmonitor=', 'check-ignore', '--stdin', '-z']
  const git = spawnSync('git', args, { cwd: root, input: inside.join('\0'), encoding: 'utf8', timeout: GIT_TIMEOUT_MS })
  // The exit code 1 means that none is ignored. With any other failure, Git is missing or refuses this repository.
  if (git.status !== 0 && git.status !== 1) return []
  const ignored = new Set(git.stdout.split('\0'))
  return inside.filter((path) => !ignored.has(path))
}
