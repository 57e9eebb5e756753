/** Where `npm run update` looks for a new version. This is plain JavaScript, because it runs without packages. */
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'

/** @typedef {{ remote: string, branch?: string }} Source without a branch, the remote's default branch is meant */

/** The setting of the learner's repository that has the remote which they named last. */
const REMEMBERED = 'brain-and-muscle.updateFrom'

/**
 * For an update that names no remote. Most clones have one source. A fork also has the repository that it was made from.
 *
 * @returns {Source[]}
 */
export function usualSources() {
  const [remembered] = git('config', '--local', REMEMBERED)
  if (remembered) return [{ remote: remembered }]
  const all = git('remote')
  const [current = ''] = git('branch', '--show-current')
  const [followed = ''] = git('config', `branch.${current}.remote`)
  const [branch] = git('config', `branch.${current}.merge`)
  const remote = [followed, all.length === 1 ? all[0] : undefined, 'origin'].find((name) => name && all.includes(name))
  const sources = remote ? [remote === followed && branch ? { remote, branch } : { remote }] : []
  return all.includes('upstream') && remote !== 'upstream' ? [...sources, { remote: 'upstream' }] : sources
}

/** @param {string} remote a name, an address or a folder */
export function remember(remote) {
  const isFolder = existsSync(remote) && !git('remote').includes(remote)
  git('config', '--local', REMEMBERED, isFolder ? resolve(remote) : remote)
}

/**
 * Fetches the newest commit. Returns undefined after it has said why that is not possible.
 *
 * @param {Source} source
 * @returns {{ commit: string, branch: string } | undefined}
 */
export function fetchNewest({ remote, branch: wanted }) {
  const fail = (/** @type {string} */ why) => void console.error(`Cannot look for a new version in ${remote}: ${why}`)
  const listing = spawnSync('git', ['ls-remote', '--symref', remote, 'HEAD', 'refs/heads/*'], { encoding: 'utf8' })
  if (listing.status !== 0) return fail(firstLine(listing))
  const branches = [...listing.stdout.matchAll(/^[\da-f]+\t(refs\/heads\/.+)$/gm)].map(([, name]) => name)
  const [, byDefault] = /^ref: (\S+)\tHEAD$/m.exec(listing.stdout) ?? []
  // The default branch of a repository does not exist if only branches with other names were pushed.
  const choices = [wanted, byDefault, branches.length === 1 ? branches[0] : 'refs/heads/main']
  const branch = choices.find((name) => branches.includes(name))
  if (!branch) return fail('it has no default branch.')
  const fetching = spawnSync('git', ['fetch', '--quiet', remote, branch], { encoding: 'utf8' })
  const [commit] = git('rev-parse', 'FETCH_HEAD')
  if (fetching.stderr?.includes('mismatched algorithms')) {
    return fail(
      'this repository names its commits with another hash function. Clone the new version into a folder of its own, ' +
        'and take your work there with: npm run import OLD-FOLDER',
    )
  }
  if (fetching.status !== 0 || !commit) return fail(firstLine(fetching))
  return { commit, branch: branch.slice('refs/heads/'.length) }
}

/**
 * The lines of the answer. There are none if git fails.
 * @param {string[]} args
 */
export function git(...args) {
  const result = spawnSync('git', args, { encoding: 'utf8' })
  return result.status === 0 ? result.stdout.split(/\r?\n/).filter(Boolean) : []
}

/**
 * Git's own words if it cannot open this repository, for example because it belongs to another user.
 * @param {string} folder
 */
export function refusalOfGit(folder) {
  const { status, error, stderr } = spawnSync('git', ['-C', folder, 'rev-parse', '--git-dir'], { encoding: 'utf8' })
  return status === 0 ? undefined : (error?.message ?? stderr.trim())
}

/** @param {import('node:child_process').SpawnSyncReturns<string>} result */
function firstLine({ error, stderr }) {
  return error?.message ?? stderr.trim().split('\n')[0] ?? ''
}
