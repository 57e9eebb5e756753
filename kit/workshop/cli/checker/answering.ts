/** What a question needs from the command line: the file for its answer, and the command that repeats the graded run. */
import { existsSync, readdirSync } from 'node:fs'
import { basename, dirname, extname, join } from 'node:path'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { visibleIdOf } from '../../../../checker/judge/hidden-tests.ts'
import type { Answering } from '../../../../checker/report/answers.ts'
import { isWindowsShell, shellWord } from '../user-shell.mjs'
import { decisionsFile, type Flags } from './flags.ts'

/** They decide whose a submission is, or how it is judged. Flags that write files are left out. */
const REPEATED = [
  'id-column',
  'assignment',
  'hidden',
  'timeout',
  'trust',
  'on-cluster',
  'kubeconfig',
  'image',
  'namespace',
  'node-selector',
] as const
/** Students choose the names of their files, and no quoting makes other characters safe in both shells of Windows. */
const SAFE_ON_WINDOWS = /^[\p{L}\p{M}\p{N} _.,:@'()=~+/\\-]+$/u
const MAX_LISTED_PATHS = 3

export function answeringFor(values: Flags, paths: readonly string[], isWindows = isWindowsShell()): Answering {
  const file = decisionsFile(values)
  const repeated = [
    ...flag('roster', values.roster ?? values.gradebook),
    ...flag('overrides', file && existsSync(file) && file),
    ...REPEATED.flatMap((name) => flag(name, values[name])),
  ]
  const isPackage = basename(dirname(root)) === 'node_modules'
  const program = isPackage ? 'brain-and-muscle checker' : `${isWindows ? 'npm.cmd' : 'npm'} run checker --`
  return {
    file,
    isRepeat: values.seed !== undefined,
    repeatCommand(student, step, seed) {
      const flags = [...repeated, ...flag('only', student), '--step', visibleIdOf(step), '--seed', String(seed)]
      if (!isWindows) return [program, ...pathWords(paths), ...flags.map(shellWord)].join(' ')
      const words = [...paths, ...flags]
      if (!words.every((word) => SAFE_ON_WINDOWS.test(word))) return undefined
      return [program, ...words.map(windowsWord)].join(' ')
    },
  }
}

function flag(name: string, value: string | boolean | undefined): string[] {
  if (typeof value !== 'string') return value ? [`--${name}`] : []
  return value.startsWith('-') ? [`--${name}=${value}`] : [`--${name}`, value]
}

/** A backslash at the end of a folder's name would escape the closing quote. */
function windowsWord(word: string): string {
  return /^[\w./:\\-]+$/.test(word) ? word : `"${word.replace(/\\$/, '/')}"`
}

/** Turns the paths of a whole class back into `downloads/*` or `downloads/*.zip`, if that means the same. */
function pathWords(paths: readonly string[]): string[] {
  const folder = dirname(paths[0]!)
  if (paths.length <= MAX_LISTED_PATHS || !existsSync(folder)) return paths.map(shellWord)
  const named = new Set(paths.map((path) => join(dirname(path), basename(path))))
  const entries = readdirSync(folder).filter((name) => !name.startsWith('.'))
  for (const ending of ['', extname(paths[0]!)]) {
    const matched = entries.filter((name) => name.endsWith(ending))
    const isSame = matched.length === named.size && matched.every((name) => named.has(join(folder, name)))
    if (isSame) return [`${shellWord(folder)}/*${ending && shellWord(ending)}`]
  }
  return paths.map(shellWord)
}
