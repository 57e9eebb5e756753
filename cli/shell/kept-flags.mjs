/**
 * npm keeps each flag that does not stand after `--`, and names it in an environment variable. PowerShell drops the
 * `--` when it calls the script `npm.ps1` of some versions of npm. A command must not run as if such a flag was not typed.
 */
import { existsSync } from 'node:fs'

/** These commands read the variable themselves. */
const READ_BY = new Map([
  ['guide', ['--serve']],
  ['hint', ['--again']],
  ['incident', ['--seed']],
  ['lab', ['--watch']],
  ['lesson', ['--list']],
])
/** Settings of npm itself, which may come from a file `.npmrc`. */
const OF_NPM = ['--all', '--force', '--json', '--only']
/** The values of the checker's `--format`. */
const FORMAT = /^(table|json|junit|tap|nbgrader|gradescope|autolab|check50|classroom50|prairielearn|exercism)$/
/** npm completes a flag to one of its own settings, and reads `--small` as `-s -m -a -l -l`. */
const READ_AS = new Map([
  ['--small', ['all', 'long']],
  ['--replace', ['replace_registry_host']],
])

/**
 * The flags of this command that npm has kept.
 *
 * @param {string} command
 * @param {string} help its help, which names its flags
 * @param {readonly string[]} [args] the words that have reached the command
 */
export function keptFlags(command, help, environment = process.env, args = []) {
  // The variables also reach the commands that a command starts.
  const script = environment.npm_lifecycle_event
  if (script !== command && !(script === 'start' && command === 'up')) return []
  const harmless = [...OF_NPM, ...(READ_BY.get(command) ?? [])]
  const isKept = (/** @type {string} */ flag) => settingsOf(flag).every((name) => `npm_config_${name}` in environment)
  const kept = [...new Set(help.match(/--[a-z][a-z-]*/g))].filter((flag) => !harmless.includes(flag) && isKept(flag))
  // To npm, `--format` only repeats a default, and so leaves no variable. But its value is left over.
  const hasFormat = args.some((arg) => arg.startsWith('--format'))
  const isLeftOver = command === 'checker' && !hasFormat && args.some((arg) => FORMAT.test(arg) && !existsSync(arg))
  return isLeftOver ? [...kept, '--format'] : kept
}

/** Whether npm has kept its own `--dry-run`. It runs the script all the same, and no command of the kit has a dry run. */
export function isDryRun(environment = process.env) {
  return Object.entries(environment).some(
    ([name, value]) => /^npm_config_dry_?run$/i.test(name) && value && value !== 'false',
  )
}

/**
 * npm removes the first `--` from a script's arguments. pnpm, yarn and bun may pass it on. It stands among the first
 * three words, or before a flag. Any other one belongs to an inner command, as in `incident run kubectl exec web -- ls`.
 *
 * @param {string[]} words
 */
export function withoutSeparator(words, environment = process.env) {
  if (!/^(pnpm|yarn|bun)\//.test(environment.npm_config_user_agent ?? '')) return words
  const separator = words.indexOf('--')
  if (separator > 2 && !words[separator + 1]?.startsWith('-')) return words
  return words.filter((_, at) => at !== separator)
}

/** The settings that npm makes of a flag. @param {string} flag */
function settingsOf(flag) {
  return READ_AS.get(flag) ?? [flag.replace(/^--(no-)?/, '').replaceAll('-', '_')]
}
