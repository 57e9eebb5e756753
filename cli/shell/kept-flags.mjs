/**
 * npm keeps each flag that does not stand after `--`, and names it in an environment variable. PowerShell drops the
 * `--` when it calls the script `npm.ps1` of some versions of npm. A command must not run as if such a flag was not typed.
 */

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

/**
 * The flags of this command that npm has kept.
 *
 * @param {string} command
 * @param {string} help its help, which names its flags
 */
export function keptFlags(command, help, environment = process.env) {
  // The variables also reach the commands that a command starts.
  const script = environment.npm_lifecycle_event
  if (script !== command && !(script === 'start' && command === 'up')) return []
  const harmless = [...OF_NPM, ...(READ_BY.get(command) ?? [])]
  const isKept = (/** @type {string} */ flag) => settingsOf(flag).every((name) => `npm_config_${name}` in environment)
  return [...new Set(help.match(/--[a-z][a-z-]*/g))].filter((flag) => !harmless.includes(flag) && isKept(flag))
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

/** The settings that npm makes of a flag. It reads `--small` as `-s -m -a -l -l`. @param {string} flag */
function settingsOf(flag) {
  return flag === '--small' ? ['all', 'long'] : [flag.slice(2).replaceAll('-', '_')]
}
