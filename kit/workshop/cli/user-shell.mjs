/** Commands for the user to type, in the form that their shell takes. Plain JavaScript, because start.mjs needs it. */

/** Git Bash sets SHELL. On Windows, PowerShell is the usual shell. */
export function isWindowsShell(platform = process.platform, environment = process.env) {
  return platform === 'win32' && !environment.SHELL
}

/** The line that points kubectl at a cluster. @param {string} path */
export function useKubeconfig(path, isWindows = isWindowsShell()) {
  if (isWindows) return `$env:KUBECONFIG = '${path.replaceAll("'", "''")}'    # in cmd.exe: set KUBECONFIG=${path}`
  const word = path.replaceAll('\\', '/')
  return `export KUBECONFIG=${/^[\w./:@-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`}`
}

/**
 * In PowerShell, `npm` is a script, and PowerShell takes a script's `--` for itself. `npm.cmd` gets it, also in cmd.exe.
 *
 * @param {string} text
 */
export function withNpmCmd(text) {
  return text.replace(/\bnpm (?=(?:run [a-z]+|start|test) -- )/g, 'npm.cmd ')
}
