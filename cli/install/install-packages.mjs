/**
 * Installs the packages that the kit uses, when they are missing or another version wants others. This file is plain
 * JavaScript, and imports none of them.
 *
 * Learners and teachers get only `dependencies`. The tools in `devDependencies` are about half of the whole size, so
 * they are added when a command needs them.
 */

import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { basename, dirname, join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { renameSync } from '#kit/system/files.mjs'
import { isScreen } from '#kit/system/screen.mjs'
import { createDraft, removeDrafts, withLock } from './install-drafts.mjs'
import { hasDamagedProgram, isNeededHere, runsHere } from './native-packages.mjs'
import { runNpm } from './run-npm.mjs'

/**
 * @typedef {{ name?: string, version?: string, integrity?: string, resolved?: string, optional?: boolean,
 *   dev?: boolean, os?: string[], cpu?: string[], libc?: string[],
 *   dependencies?: Record<string, string> }} LockedPackage
 * @typedef {Record<string, LockedPackage>} Packages by path, such as `node_modules/chalk`
 */

/** npm's own record of what it has installed. */
const RECORD = join('node_modules', '.package-lock.json')
const PROGRAMS = join('node_modules', '.bin')
const KINDS_OF_DEPENDENCY = ['dependencies', 'devDependencies', 'optionalDependencies']
const MAX_CAUSE_LINES = 6
/** npm puts the registry that it is set up for in the place of this host. */
const ANY_REGISTRY = 'registry.invalid'

/** @param {string} root the folder with package.json */
export function installPackages(root, { needsTools = false, triesPrograms = false } = {}) {
  const { installed, wanted, isDamaged, isComplete, hasTools, lacksOnlyTools } = readState(
    root,
    needsTools,
    triesPrograms,
  )
  if (isComplete) return
  if (isDamaged) console.error('A program in node_modules does not run, so the packages are installed again …')
  else if (lacksOnlyTools) console.error('Installing the development tools (once) …')
  else console.error(installed ? 'Updating dependencies …' : 'Installing dependencies (once) …')
  // We install into a separate folder because npm removes the old packages first. If the download then failed, the
  // learner would have no packages at all.
  const draft = createDraft(root)
  prepareDraft(root, draft, wanted)
  const withTools = needsTools || hasTools
  const failure = fillDraft(draft, wanted, withTools) ?? describeDropped(draft, withTools)
  if (failure === undefined) withLock(root, () => takeDraft(draft, root, needsTools, isDamaged))
  removeDrafts(root)
  if (failure === undefined) return
  const canContinue =
    installed && !isDamaged && (hasTools || !needsTools) && droppedPackages(root, needsTools).length === 0
  const next = canContinue
    ? 'The command continues with the packages that were installed before.'
    : 'Solve this problem, then run the command again.'
  console.error(`${failure}\n\nThe installation failed (see above). ${next}`)
  const locked = readJson(join(root, 'package-lock.json'))?.packages
  const added = locked ? packagesBeyondLock(root, locked) : []
  if (added.length > 0)
    console.error(
      `If you have added ${added.join(' or ')} to package.json, it may not fit the kit's packages. Change or remove it there.`,
    )
  if (!canContinue) process.exit(1)
}

/** @param {string} root @param {boolean} needsTools @param {boolean} triesPrograms */
function readState(root, needsTools, triesPrograms) {
  const installed = installedPackages(root)
  const isDamaged = triesPrograms && installed !== undefined && hasDamagedProgram(root)
  const wanted = wantedPackages(root)
  const hasTools = Object.values(installed ?? {}).some(({ dev }) => dev)
  const isUsable = installed && wanted && !isDamaged
  const isComplete = isUsable && hasAll(installed, needsTools ? wanted : withoutTools(wanted))
  const lacksOnlyTools = isUsable && !hasTools && hasAll(installed, withoutTools(wanted)) && hasAll(wanted, installed)
  return { installed, wanted, isDamaged, isComplete, hasTools, lacksOnlyTools }
}

/** @param {string} draft @param {string} root @param {boolean} needsTools @param {boolean} wasDamaged */
function takeDraft(draft, root, needsTools, wasDamaged) {
  // Another command may have installed packages in the meantime, and may be using them now.
  const { wanted, isComplete, lacksOnlyTools } = readState(root, needsTools, wasDamaged)
  if (isComplete) return
  if (lacksOnlyTools) addPackages(draft, root)
  else replacePackages(draft, root)
  if (!wanted) renameSync(join(draft, 'package-lock.json'), join(root, 'package-lock.json'))
}

/** @param {string} draft @param {string} root */
function replacePackages(draft, root) {
  // The record goes first, so that half-deleted packages never count as installed.
  rmSync(join(root, RECORD), { force: true })
  rmSync(join(root, 'node_modules'), { recursive: true, force: true })
  renameSync(join(draft, 'node_modules'), join(root, 'node_modules'))
}

/**
 * Leaves the present packages in place: a cluster or an editor may be using them, and Windows cannot delete them then.
 * @param {string} draft @param {string} root
 */
function addPackages(draft, root) {
  const programs = existsSync(join(draft, PROGRAMS)) ? readdirSync(join(draft, PROGRAMS)) : []
  const packages = Object.keys(readJson(join(draft, RECORD)).packages)
  for (const path of [...packages, ...programs.map((name) => join(PROGRAMS, name))]) {
    if (existsSync(join(root, path))) continue
    mkdirSync(dirname(join(root, path)), { recursive: true })
    renameSync(join(draft, path), join(root, path))
  }
  renameSync(join(draft, RECORD), join(root, RECORD))
}

/** @param {Packages} packages */
function withoutTools(packages) {
  return Object.fromEntries(Object.entries(packages).filter(([, { dev }]) => !dev))
}

/** @param {string} root @param {string} draft @param {Packages | undefined} wanted */
function prepareDraft(root, draft, wanted) {
  for (const name of ['package.json', 'package-lock.json', '.npmrc']) {
    if (existsSync(join(root, name))) copyFileSync(join(root, name), join(draft, name))
  }
  // These versions lose the path and the protocol of a company's registry when they replace the host.
  const breaksAddresses = /^11\.[34]\./.test(process.env.npm_config_npm_version ?? '')
  const lock = wanted && !breaksAddresses && { lockfileVersion: 3, packages: addAddresses(wanted) }
  if (lock) writeFileSync(join(draft, 'package-lock.json'), JSON.stringify(lock))
}

/**
 * Returns the cause if it fails.
 * @param {string} folder @param {Packages | undefined} wanted @param {boolean} withTools
 */
function fillDraft(folder, wanted, withTools) {
  const tools = withTools ? '--include=dev' : '--omit=dev'
  const way = wanted ? ['ci', `--replace-registry-host=${ANY_REGISTRY}`] : ['install']
  const progress = showProgress(folder, wanted && !withTools ? withoutTools(wanted) : wanted)
  const result = runNpm(folder, [...way, tools])
  progress?.terminate()
  if (progress) console.error()
  if (result.status === 0) return undefined
  if (result.error) return `npm cannot be started: ${result.error.message}. Use npm, which comes with Node.js.`
  return causeOf(`${result.stderr}${result.stdout}`) || 'npm said nothing'
}

/** @param {string} draft @param {boolean} withTools */
function describeDropped(draft, withTools) {
  const names = droppedPackages(draft, withTools).map((path) => path.split('node_modules/').at(-1))
  return names.length > 0 ? `npm could not download ${names.join(', ')}. Check the network.` : undefined
}

/** The native packages that this machine needs, and the folder lacks. @param {string} folder @param {boolean} withTools */
function droppedPackages(folder, withTools) {
  const all = wantedPackages(folder) ?? {}
  return Object.entries(withTools ? all : withoutTools(all))
    .filter(([path, entry]) => isNeededHere(path, entry) && !existsSync(join(folder, path, 'package.json')))
    .map(([path]) => path)
}

/**
 * Without the address of a package's archive, npm downloads and reads the package's whole history to find it, which takes longer than
 * the installation itself. package-lock.json has no addresses, because not everybody uses the same registry.
 *
 * @param {Packages} wanted
 */
function addAddresses(wanted) {
  return Object.fromEntries(
    Object.entries(wanted).map(([path, entry]) => {
      if (!entry.integrity || entry.resolved) return [path, entry]
      const name = entry.name ?? path.slice(path.lastIndexOf('node_modules/') + 'node_modules/'.length)
      const resolved = `https://${ANY_REGISTRY}/${name}/-/${basename(name)}-${entry.version}.tgz`
      return [path, { ...entry, resolved }]
    }),
  )
}

/** In a terminal only. @param {string} root @param {Packages | undefined} wanted */
function showProgress(root, wanted) {
  if (!isScreen(process.stderr) || !wanted) return undefined
  const folders = Object.entries(wanted).flatMap(([path, { optional }]) =>
    path === '' || optional ? [] : [join(root, path)],
  )
  return new Worker(new URL('./install-progress.mjs', import.meta.url), { workerData: folders })
}

/**
 * What npm gives as the error: the first lines. After them comes the usage of a command that the learner never typed.
 * @param {string} output
 */
function causeOf(output) {
  const said = output.split('\n').filter((line) => line.trim() !== '')
  const errors = said.flatMap((line) => /^npm (?:error|ERR!) (.*\S)/.exec(line)?.[1] ?? [])
  return (errors.length > 0 ? errors : said).slice(0, MAX_CAUSE_LINES).join('\n')
}

/**
 * By npm's own record. Undefined if that is damaged, if one of them has been deleted, or if they do not run here: a dev container shares its
 * folder with a host of another platform.
 *
 * @param {string} root
 * @returns {Packages | undefined}
 */
function installedPackages(root) {
  /** @type {Packages | undefined} */
  const packages = readJson(join(root, RECORD))?.packages
  if (!packages) return undefined
  return Object.values(packages).every(runsHere) && areAllPresent(root, packages) ? packages : undefined
}

/** Node also finds packages in the folders above. @param {string} root @param {Packages} packages */
function areAllPresent(root, packages) {
  const folders = createRequire(join(root, 'package.json')).resolve.paths('a-package') ?? []
  const isPresent = (/** @type {string} */ path) =>
    folders.some((folder) => existsSync(join(folder, path.slice('node_modules/'.length), 'package.json')))
  return Object.keys(packages).every((path) => path === '' || isPresent(path))
}

/** @param {Packages} installed @param {Packages} wanted */
function hasAll(installed, wanted) {
  return Object.entries(wanted).every(
    ([path, entry]) =>
      path === '' || installed[path]?.version === entry.version || (entry.optional && !isNeededHere(path, entry)),
  )
}

/**
 * What package-lock.json lists. Undefined in a new workshop, which gets this file with its first installation, and
 * if package.json asks for other packages, as after an update that has kept the learner's own.
 *
 * @param {string} root
 * @returns {Packages | undefined}
 */
function wantedPackages(root) {
  const lock = join(root, 'package-lock.json')
  if (!existsSync(lock)) return undefined
  const { packages } = readKitJson(
    root,
    'package-lock.json',
    'If you have no other copy, delete it: the next command writes it again.',
  )
  return packagesBeyondLock(root, packages).length === 0 ? packages : undefined
}

/** The names that package.json asks for, and the lock does not have in that range. @param {string} root @param {Packages | undefined} locked */
function packagesBeyondLock(root, locked) {
  const manifest = readKitJson(root, 'package.json', 'Correct it, then run the command again.')
  const ownEntry = /** @type {Record<string, Record<string, string> | undefined>} */ (locked?.[''] ?? {})
  return KINDS_OF_DEPENDENCY.flatMap((kind) =>
    Object.entries(manifest[kind] ?? {}).flatMap(([name, range]) => (ownEntry[kind]?.[name] === range ? [] : [name])),
  )
}

/** Ends the process if the file is damaged. @param {string} root @param {string} name @param {string} remedy */
function readKitJson(root, name, remedy) {
  const value = readJson(join(root, name))
  if (value) return value
  console.error(`${join(root, name)} is damaged: it is not valid JSON. A merge may have left its markers there.`)
  console.error(`With Git, "git checkout HEAD -- ${name}" restores the committed file. ${remedy}`)
  process.exit(1)
}

/** Undefined if the file is missing or damaged. @param {string} file */
function readJson(file) {
  try {
    return JSON.parse(new TextDecoder().decode(readFileSync(file)))
  } catch {
    return undefined
  }
}
