/**
 * `npm run update [-- remote | FILE.zip | FOLDER]`: updates the kit to the newest version and keeps your work, committed or not.
 *
 * A copy of your files is saved in `.lab/backups`. The remote is the name or the address of a repository; without it, the update
 * comes from the repository that you cloned. If your course hands out the kit as a zip, name the new zip, or its
 * folder if your browser has unpacked it.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { installPackages } from './install/install-packages.mjs'

const kit = join(import.meta.dirname, '..')
const OTHER_WAYS = `Does your course hand out a zip? Then name the new one, or its unpacked folder: npm run update -- FILE.zip
Was this folder made by "brain-and-muscle new"? Then install the new package, and run that command again.`
const BRANCH = 'main'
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
  const remote = args[0] ?? usualRemote()
  if (!remote) {
    console.error(`Which of your remotes has the kit? ${git('remote').join(', ') || 'You have none.'}`)
    console.error('Name one, or an address: npm run update -- upstream')
    console.error(OTHER_WAYS)
    return 2
  }
  console.error(`Fetching the newest version from ${remote} …`)
  const commit = fetch(remote)
  if (!commit) return 1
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

/** The remote that the branch follows, or the only one, or `origin`. */
function usualRemote() {
  const [branch = ''] = git('branch', '--show-current')
  const [followed] = git('config', `branch.${branch}.remote`)
  const all = git('remote')
  return [followed, all.length === 1 ? all[0] : undefined, 'origin'].find((name) => name && all.includes(name))
}

/**
 * The newest commit. Without a network, the newest that was fetched before.
 * @param {string} remote
 */
function fetch(remote) {
  const result = spawnSync('git', ['fetch', '--quiet', remote, BRANCH], { encoding: 'utf8' })
  if (result.status === 0) return git('rev-parse', 'FETCH_HEAD')[0]
  const [known] = git('rev-parse', '--verify', '--quiet', `refs/remotes/${remote}/${BRANCH}`)
  console.error(`Cannot fetch from ${remote}: ${result.stderr.trim().split('\n')[0]}`)
  console.error(known ? 'The update continues with the version that was fetched before.' : 'Nothing has changed.')
  return known
}

/**
 * The lines of the answer; none when git has no answer.
 * @param {string[]} args
 */
function git(...args) {
  const result = spawnSync('git', args, { encoding: 'utf8' })
  return result.status === 0 ? result.stdout.split(/\r?\n/).filter(Boolean) : []
}
