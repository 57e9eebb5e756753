/**
 * Reads the command line, installs what is missing, and hands over to the command's own file. It uses no packages,
 * because it runs before they are installed.
 */

import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import modules from 'node:module'
import { basename, dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { handOverCaches } from '#kit/system/hand-over.mjs'
import { isScreen } from '#kit/system/screen.mjs'
import { compileCommand } from '#loading/commands.mjs'
import { registerHook } from '#loading/hook.mjs'
import { TO_LAB } from '#loading/ways-in.mjs'
import { installPackages } from './install/install-packages.mjs'
import { COMMANDS, FOR_MAINTAINERS } from './launch/command-list.mjs'
import { helpOf, listCommands } from './launch/help.mjs'
import { describeStepNumber, describeUnknownFlag } from './launch/test-flags.mjs'
import { useDockerContext } from './launch/use-docker-context.mjs'
import { isDryRun, keptFlags, withoutSeparator } from './shell/kept-flags.mjs'
import { isWindowsShell, setVariable } from './shell/user-shell.mjs'

const root = join(import.meta.dirname, '..')

/** Of `cluster`: the other subcommands run some TypeScript by its path, or the learner's. */
const COMPILED_SUBCOMMANDS = [
  'down',
  'clean',
  'status',
  'kubeconfig',
  'logs',
  'kill',
  'cut',
  'heal',
  'stop',
  'start',
  'open',
  'load',
  'restore',
]
/** These subcommands of `cluster` may run until a signal ends them. */
const UNTIL_CTRL_C = ['logs', 'open']
/** As a shell reports a process that SIGPIPE has ended. */
const NOBODY_READS = 141

const words = withoutSeparator(process.argv.slice(2))
// `npm start` runs the command "up".
const asked = words[1] === 'start' ? 'up' : words[1]
const typed = words[0] === 'help' && asked ? [asked, ...words.slice(2), '--help'] : words
const [command = '', ...args] = typed[0] === 'cluster' && typed[1] === 'up' ? typed.slice(1) : typed
/** npm has installed this folder as a package, with all that it needs. */
const isPackage = basename(dirname(root)) === 'node_modules'
/** Messages name commands as they are typed in a clone on Linux. */
const renamesCommands = isPackage || isWindowsShell()
if (renamesCommands) await import('./shell/name-commands.mjs')
if (['', 'help', '--help', '-h'].includes(command)) {
  const hasLab = existsSync(join(root, 'labs', TO_LAB.folder, 'lab.yaml'))
  const hasWaysIn = !isPackage && hasLab && presentCommands().includes('lesson')
  console.log(listCommands(presentCommands(), isPackage, hasWaysIn))
  process.exit(0)
}
const chosen = COMMANDS.find(({ name }) => name === command)
if (!chosen) {
  console.error(`There is no command "${command}". Commands are ${presentCommands().join(', ')}.`)
  process.exit(2)
}
const { kind, isCompiled: isDaily = false, needsLabs: isForLearners = false } = chosen
const file = join(root, chosen.file)
if (!existsSync(file)) {
  console.error(`"${command}" is not part of this edition of the kit. It has ${presentCommands().join(', ')}.`)
  process.exit(2)
}
endWithReader()
if (wantsHelp()) {
  console.log(helpOf(file))
  process.exit(0)
}
if (isPackage && (isForLearners || learnersLabs())) {
  console.error('This folder has no labs to work on. Create a workshop: brain-and-muscle new my-workshop')
  process.exit(2)
}
checkKeptFlags()
process.on('exit', () => handOverCaches(root))
if (command === 'test') checkTestFlags()
if (kind === 'vitest') checkFolder()
if (kind === 'bare') await runBare()
else {
  const needsTools = FOR_MAINTAINERS.includes(command)
  if (!isPackage) installPackages(root, { needsTools, triesPrograms: command === 'doctor' })
  // Only now: it makes its folder, and an empty node_modules would look like an earlier installation.
  if (!isPackage) keepCompiledCode()
  useDockerContext()
  if (kind === 'cluster') await runClusterCommand()
  else await runHere()
}

/** Node reuses the code that it has compiled in earlier runs. */
function keepCompiledCode() {
  const folder = join(root, 'node_modules', '.cache', 'compiled')
  modules.enableCompileCache(folder)
  // For the threads and the processes that the command starts.
  process.env.NODE_COMPILE_CACHE = folder
}

function wantsHelp() {
  if (command === 'cluster' && args[0] === 'help') return true
  // `cluster run kubelet --help` is for the component.
  if (command === 'cluster' && args[0] === 'run' && !args[1]?.startsWith('-')) return false
  return args.includes('--help') || args.includes('-h')
}

/** Undefined: the command's TypeScript must be loaded, for the learner's labs, or because stack traces and debuggers shall show it. */
async function compiledFile() {
  // The components of these two commands are bundled with the learner's labs. Only a scheduler's configuration is checked with them here.
  const needsLabs = !['up', 'etcd'].includes(command) || args.some((arg) => arg.startsWith('--scheduler-config'))
  const wantsSources = (learnersLabs() && needsLabs) || process.env.DEBUG || args.includes('--in-process')
  const isCompiled = isDaily || (command === 'cluster' && COMPILED_SUBCOMMANDS.includes(args[0] ?? ''))
  return isCompiled && !isPackage && !wantsSources ? compileCommand(root, file) : undefined
}

/** An edition for the classroom has fewer commands. */
function presentCommands() {
  return COMMANDS.filter((each) => existsSync(join(root, each.file))).map(({ name }) => name)
}

function checkKeptFlags() {
  if (isDryRun()) {
    console.error('npm has kept --dry-run for itself, and this command has no dry run. Nothing has changed.')
    process.exit(2)
  }
  const kept = keptFlags(command, helpOf(file), process.env, args)
  if (kept.length === 0) return
  console.error(`npm has kept ${kept.join(' and ')} for itself. Write -- before the first flag.`)
  if (isWindowsShell()) console.error('In PowerShell, also type npm.cmd instead of npm.')
  process.exit(2)
}

function checkTestFlags() {
  const message = describeUnknownFlag(args) ?? describeStepNumber(args)
  if (!message) return
  console.error(message)
  process.exit(2)
}

/** Vite, which loads the tests, takes what follows these signs for something else than a part of the name. */
function checkFolder() {
  const [sign] = /[#?]/.exec(root) ?? []
  if (!sign) return
  console.error(`Tests cannot run in a folder with "${sign}" in its path: ${root}`)
  console.error('Rename or move the folder, then run the command again.')
  process.exit(1)
}

/** `npm run lab 3 | head` stops reading when it has enough: that is no failure to explain. */
function endWithReader() {
  for (const stream of [process.stdout, process.stderr]) {
    stream.on('error', (/** @type {NodeJS.ErrnoException} */ error) => {
      if (error.code !== 'EPIPE') throw error
      process.exit(NOBODY_READS)
    })
  }
}

async function runBare() {
  const { main } = await import(pathToFileURL(file).href)
  process.exitCode = main(args)
}

/** Loads the command's TypeScript into this process: a second Node would cost the learner's time on every run. */
async function runHere() {
  // Vitest's colours would also go into files.
  if (kind === 'vitest' && !isScreen(process.stdout) && !process.env.FORCE_COLOR) process.env.NO_COLOR ??= '1'
  const compiled = await compiledFile()
  // First, because the hook would make the loading of Vitest's many modules slower.
  if (!compiled && kind === 'vitest') await import('vitest/node')
  if (!compiled) await registerHook()
  process.argv = [process.argv[0] ?? 'node', file, ...args]
  const { main } = await import(pathToFileURL(compiled ?? file).href)
  try {
    process.exitCode = await main(args)
  } catch (error) {
    const usage = isUsageError(error)
    console.error(usage ? explain(error) : messageOf(error))
    process.exitCode = usage ? 2 : 1
    if (usage) return
    await registerHook()
    const { offerReport } = await import('#course/offer-report.ts')
    offerReport(root)
  }
}

/**
 * People get a sentence, not a stack trace.
 * @param {unknown} error
 */
function messageOf(error) {
  if (!(error instanceof Error) || process.env.DEBUG) return error
  const advice = `To see where this error comes from, type ${setVariable('DEBUG', '1')} and run the command again.`
  return `${error.message || error.name}\n(${advice})`
}

/**
 * Node's message also has advice about arguments that begin with a dash.
 * @param {Error} error
 */
function explain(error) {
  if (error.name === 'UsageError') return error.message
  return `${error.message.split('. ')[0]}.\n\n${helpOf(file)}`
}

/** @param {unknown} error @returns {error is Error} */
function isUsageError(error) {
  return (
    error instanceof Error &&
    (error.name === 'UsageError' || String(Reflect.get(error, 'code')).startsWith('ERR_PARSE_ARGS'))
  )
}

/** A compiled subcommand of `cluster` imports no lab and ends soon, so a second Node would only cost time. */
async function runClusterCommand() {
  const compiled = await compiledFile()
  if (!compiled || command !== 'cluster' || UNTIL_CTRL_C.includes(args[0] ?? '')) return runInOwnProcess(compiled)
  process.argv = [process.execPath, compiled, ...args]
  await import(pathToFileURL(compiled).href)
}

/** @param {string | undefined} compiled */
function runInOwnProcess(compiled) {
  const mine = learnersLabs()
  const hooks = compiled ? [] : [import.meta.resolve('#loading/register.mjs')]
  if (renamesCommands) hooks.push(import.meta.resolve('./shell/name-commands.mjs'))
  const child = spawn(process.execPath, [...hooks.flatMap((hook) => ['--import', hook]), compiled ?? file, ...args], {
    stdio: 'inherit',
    env: { ...process.env, LAB_MINE: mine },
  })
  // The terminal sends Ctrl-C to the child as well: wait until it has cleaned up.
  process.on('SIGINT', () => {})
  // A signal to this process alone must stop a cluster, too. SIGTERM never counts as a second Ctrl-C there.
  // On Windows, it would end the child before that has cleaned up.
  if (command === 'up' && process.platform !== 'win32') {
    for (const signal of ['SIGINT', 'SIGHUP']) process.on(signal, () => child.kill('SIGTERM'))
  }
  process.on('SIGTERM', () => child.kill('SIGTERM'))
  child.on('error', (error) => {
    console.error(`Cannot start Node.js: ${error.message}`)
    process.exitCode = 1
  })
  child.on('exit', (code, signal) => {
    process.exitCode = code ?? (signal === 'SIGINT' ? 130 : 143)
  })
}

/** The value of `--mine`, before any of the command's own code can be loaded. */
function learnersLabs() {
  const at = args.findIndex((arg) => arg === '--mine' || arg.startsWith('--mine='))
  if (at === -1) return ''
  return args[at]?.includes('=') ? (args[at]?.slice('--mine='.length) ?? '') : (args[at + 1] ?? '')
}
