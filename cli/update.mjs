/**
 * `npm run update [-- remote | FILE.zip | FOLDER]`: updates the kit to the newest version and keeps your work, committed or not.
 *
 * A copy of your files is saved in `.lab/backups`. The remote is the name or the address of a repository, and later updates
 * remember it. Without one, the update comes from the repository that you cloned, and from the remote "upstream" if you
 * have one. If your course hands out the kit as a zip, name the new zip, or its folder if your browser has unpacked it.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { installPackages } from './install/install-packages.mjs'
import { fetchNewest, git, refusalOfGit, remember, usualSources } from './update/sources.mjs'

const kit = join(import.meta.dirname, '..')
const OTHER_WAYS = `Does your course hand out a zip? Then name the new one, or its unpacked folder: npm run update -- FILE.zip
Was this folder made by "brain-and-muscle new"? Then install the new package, and run that command again.`
/** Only an edition for a class has this file. */
const HANDED_OUT = '.handed-out.json'
/** Every version with an updater has this file, and the remote may have an earlier one. */
const SCRIPT = 'kit/workshop/update/take-version.mjs'

/**
 * @param {string[]} args
 * @returns {number}
 */
export function main(args) {
  if (args.length > 1 || args[0]?.startsWith('-')) {
    console.error('Name one remote, or none: npm run update -- upstream')
    return 2
  }
  if (args[0] && isDownload(args[0])) return takeZip(args[0])
  const refusal = existsSync(join(kit, '.git')) && refusalOfGit(kit)
  if (refusal) {
    console.error(`Git cannot open this folder, so nothing has changed. It says:\n\n${refusal}`)
    return 1
  }
  // The updater refuses this, too, but only after a fetch into the other repository.
  const [top, prefix] = git('-C', kit, 'rev-parse', '--show-toplevel', '--show-prefix')
  if (prefix) {
    console.error(
      `The kit lies inside another Git repository, ${top}, which an update would overwrite. Nothing has changed.`,
    )
    console.error(
      'Clone the new version into a folder of its own, and take your work there with: npm run import OLD-FOLDER',
    )
    console.error(OTHER_WAYS)
    return 1
  }
  const [named] = args
  const sources = named ? [{ remote: named }] : usualSources()
  if (sources.length === 0) {
    console.error(`Which of your remotes has the kit? ${git('remote').join(', ') || 'You have none.'}`)
    console.error('Name one, or an address: npm run update -- upstream')
    console.error(OTHER_WAYS)
    return 2
  }
  const outcomes = sources.map((source, at) => takeFrom(source, at > 0))
  if (outcomes.includes('failed')) return 1
  if (named) remember(named)
  else if (!outcomes.includes('updated')) {
    console.log(
      'If that is your own copy or your own branch, name the repository of your course: npm run update -- ADDRESS',
    )
  }
  return 0
}

/**
 * @param {import('./update/sources.mjs').Source} source
 * @param {boolean} isSecond whether the learner has neither cloned nor named this remote
 * @returns {'updated' | 'nothing new' | 'failed'}
 */
function takeFrom(source, isSecond) {
  const { remote } = source
  console.error(`Looking for a new version in ${remote} …`)
  const newest = fetchNewest(source)
  if (!newest) return 'failed'
  const { commit, branch } = newest
  const isInterrupted = existsSync(join(kit, '.lab', 'update', 'plan.json'))
  if (git('merge-base', commit, 'HEAD')[0] === commit && !isInterrupted) {
    console.log(`The branch ${branch} of ${remote} has nothing new.`)
    return 'nothing new'
  }
  if (
    isSecond &&
    existsSync(join(kit, HANDED_OUT)) &&
    git('rev-parse', '--verify', '--quiet', `${commit}:${HANDED_OUT}`).length === 0
  ) {
    console.log(`${remote} is not an edition for a class, as your kit is, so nothing was taken from it.`)
    return 'nothing new'
  }
  return runUpdater(remote, commit) === 0 ? 'updated' : 'failed'
}

/**
 * The new version does the update itself. Returns the exit code.
 * @param {string} remote
 * @param {string} commit
 */
function runUpdater(remote, commit) {
  const script = spawnSync('git', ['show', `${commit}:${SCRIPT}`], { encoding: 'utf8' })
  if (script.status !== 0) {
    console.error(
      `The version on ${remote} has no updater. Is it the kit's own repository? Another one: npm run update -- upstream`,
    )
    return 1
  }
  /** @type {import('node:child_process').SpawnSyncOptions} */
  const options = { input: script.stdout, stdio: ['pipe', 'inherit', 'inherit'] }
  return spawnSync(process.execPath, ['--input-type=module', '-', commit], options).status ?? 1
}

/**
 * A zip, or a folder that is not a repository.
 * @param {string} name
 */
function isDownload(name) {
  if (name.toLowerCase().endsWith('.zip')) return true
  const isRepository = ['.git', 'HEAD'].some((file) => existsSync(join(name, file)))
  return existsSync(name) && statSync(name).isDirectory() && !isRepository && !git('remote').includes(name)
}

/**
 * Needs no git.
 * @param {string} file
 */
function takeZip(file) {
  installPackages(kit)
  const program = join(kit, 'cli', 'update', 'take-zip.ts')
  const args = ['--import', 'tsx', program, process.cwd(), resolve(file)]
  return spawnSync(process.execPath, args, { cwd: kit, stdio: 'inherit' }).status ?? 1
}
