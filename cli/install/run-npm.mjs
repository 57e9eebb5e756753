/**
 * The one place where the kit starts npm. This file is plain JavaScript, and imports no package.
 *
 * A user's settings still say how npm reaches the packages: the registry, the login, the proxy and the certificate.
 * They do not say what is installed, or where, and no package runs a script.
 */
import { spawnSync } from 'node:child_process'
import { basename } from 'node:path'
import { libcOfMachine } from './native-packages.mjs'

const LIBC = libcOfMachine()
/** A flag overrules a file `.npmrc`, and the environment. */
const OWN_SETTINGS = [
  // No package needs its scripts: ssh2 would compile code for ten seconds that it can do without.
  '--ignore-scripts',
  // The packages are really installed, in this folder, and laid out as the lock file says.
  '--no-dry-run',
  '--no-package-lock-only',
  '--no-global',
  '--location=project',
  '--install-strategy=hoisted',
  // A new workshop gets its lock file.
  '--package-lock',
  '--lockfile-version=3',
  '--save',
  // The optional packages have the programs for this machine.
  '--include=optional',
  `--os=${process.platform}`,
  `--cpu=${process.arch}`,
  ...(LIBC ? [`--libc=${LIBC}`] : []),
  // The kit checks the version of Node itself.
  '--no-engine-strict',
  '--no-audit',
  '--no-fund',
  '--no-progress',
  '--loglevel=error',
]

/** @param {string} folder @param {string[]} args a command that installs packages */
export function runNpm(folder, args) {
  const all = [...args, ...OWN_SETTINGS]
  const options = { cwd: folder, env: npmEnvironment(), encoding: /** @type {const} */ ('utf8') }
  // Other package managers set this variable to their own program.
  const npm = process.env.npm_execpath ?? ''
  return /^npm(-cli)?\.js$/.test(basename(npm))
    ? spawnSync(process.execPath, [npm, ...all], options)
    : spawnSync('npm', all, { ...options, shell: process.platform === 'win32' })
}

/**
 * `npm run` copies the user's settings into the environment. npm accepts `allow-scripts` in a file, but refuses to
 * install anything if it finds that setting in the environment.
 *
 * @returns {NodeJS.ProcessEnv}
 */
export function npmEnvironment() {
  return Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^npm_config_allow[_-]scripts$/i.test(name)),
  )
}
