/** What a question needs from the command line: the file for its answer, and the command that repeats the graded run. */
import { existsSync, readdirSync } from 'node:fs'
import { basename, dirname, extname, join } from 'node:path'
import { counted } from '#kit/counted.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { visibleIdOf } from '../../checker/judge/hidden-tests.ts'
import type { Answering } from '../../checker/report/answers.ts'
import type { Decisions } from '../../checker/shared/decisions.ts'
import { isWindowsShell, shellWord } from '../shell/user-shell.mjs'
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

export function answeringFor(values: Flags, isWindows = isWindowsShell()): Answering {
  const file = decisionsFile(values)
  const isWhole = values.inFile.includes('submissions')
  const paths = isWhole ? [file!] : values.submissions
  const typed = (name: 'roster' | 'gradebook' | (typeof REPEATED)[number]) =>
    values.inFile.includes(name) ? undefined : values[name]
  const repeated = [
    ...flag('roster', values.roster ? typed('roster') : typed('gradebook')),
    ...flag('overrides', !isWhole && file && existsSync(file) && file),
    ...REPEATED.flatMap((name) => flag(name, typed(name))),
  ]
  const program = programName(isWindows)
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

export function programName(isWindows = isWindowsShell()): string {
  const isPackage = basename(dirname(root)) === 'node_modules'
  return isPackage ? 'brain-and-muscle checker' : `${isWindows ? 'npm.cmd' : 'npm'} run checker --`
}

/** A forgotten or outdated option shows in these lines. */
export function describeBasis(values: Flags, steps: readonly string[], { due, time_zone, late }: Decisions): string[] {
  const { submissions, hidden } = values
  const file = decisionsFile(values)
  const extras = `${values['star-bonus'] ? ', with ★ as a bonus' : ''}${hidden ? `, with the hidden tests in ${hidden}` : ''}`
  const deadline = due ? `${due}${time_zone ? ` in ${time_zone}` : ''}` : 'you have set none'
  const freeDays = late?.free_days ? `, after ${counted(late.free_days, 'free day')} in this assignment` : ''
  return [
    `Submissions: ${submissions.length > MAX_LISTED_PATHS ? pathWords(submissions).join(' ') : submissions.join(', ')}`,
    `Steps: ${steps.length > 0 ? steps.join(', ') : 'all labs'}${extras}`,
    `Decisions: ${file && existsSync(file) ? file : 'none'}`,
    `Deadline: ${deadline}; ${late?.percent_per_day ? `${late.percent_per_day} % less for each late day${freeDays}` : 'no deduction'}`,
  ]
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
