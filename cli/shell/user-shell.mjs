/** Commands for the user to type, in the form that their shell takes. Plain JavaScript, because run-command.mjs needs it. */

const PLAIN_WORD = /^[\w./:@,-]+$/

/** Git Bash sets SHELL. On Windows, PowerShell is the usual shell. */
export function isWindowsShell(platform = process.platform, environment = process.env) {
  return platform === 'win32' && !environment.SHELL
}

/** @param {string} name @param {string} value */
export function setVariable(name, value, isWindows = isWindowsShell()) {
  if (isWindows) return `$env:${name} = ${quotedForPowerShell(value)}`
  return `export ${name}=${bashWord(value)}`
}

/** One word for the user's shell, in quotes if it needs them. @param {string} value */
export function shellWord(value) {
  return isWindowsShell() && !PLAIN_WORD.test(value) ? quotedForPowerShell(value) : bashWord(value)
}

/** The reverse of `shellWord`, for either shell. @param {string} word */
export function fromShellWord(word) {
  return word.startsWith("'") ? word.slice(1, -1).replace(/'\\''|''/g, "'") : word
}

/** @param {string} value */
function bashWord(value) {
  return PLAIN_WORD.test(value) ? value : `'${value.replaceAll("'", `'\\''`)}'`
}

/** @param {string} value */
function quotedForPowerShell(value) {
  return `'${value.replaceAll("'", "''")}'`
}

/** @param {string} name */
export function unsetVariable(name, isWindows = isWindowsShell()) {
  return isWindows ? `$env:${name} = $null` : `unset ${name}`
}

/** The line that points kubectl at a cluster. @param {string} path */
export function useKubeconfig(path, isWindows = isWindowsShell()) {
  if (!isWindows) return setVariable('KUBECONFIG', path.replaceAll('\\', '/'), false)
  return `${setVariable('KUBECONFIG', path, true)}    # in cmd.exe: set KUBECONFIG=${path}`
}

/** Copies all that is in a folder over the files of another. @param {string} from @param {string} to */
export function copyInto(from, to, isWindows = isWindowsShell()) {
  return isWindows ? `Copy-Item -Recurse -Force ${from}/* ${to}/` : `cp -r ${from}/. ${to}/`
}

/**
 * In PowerShell, `npm` is a script, and PowerShell takes a script's `--` for itself. `npm.cmd` gets it, also in cmd.exe.
 *
 * @param {string} text
 */
export function withNpmCmd(text) {
  return text.replace(/\bnpm (?=(?:run [a-z]+|start|test) -- )/g, 'npm.cmd ')
}
