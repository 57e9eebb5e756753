/**
 * The version with which a repository began, if it has no history in common with the new version. A repository that was
 * made from a template or from a download is like that.
 */
import { DOWNLOADS } from '#course/migrate/releases.ts'
import type { Repository } from './repository.ts'

const NO_FILE = /^0+$/

/** Returns a commit, or undefined if the repository did not begin with the kit. */
export function findBase(repository: Repository, head: string, target: string): string | undefined {
  const first = repository.ask('rev-list', '--max-parents=0', head)
  const isKit = first !== undefined && repository.ask('rev-parse', '--verify', '--quiet', `${first}:labs`) !== undefined
  const { commit, differences } = closestCommit(repository, isKit ? first : head, target)
  const hasOurHistory = DOWNLOADS.some((release) =>
    repository.ask('rev-parse', '--verify', '--quiet', `${release}^{commit}`),
  )
  if (differences === 0 || hasOurHistory) return commit
  // A teacher's repository may lack the version that a course platform has handed out as each student's first commit.
  return isKit ? first : undefined
}

/** The commit in the history of `target` from which the fewest files of `mine` differ. One pass undoes all commits. */
function closestCommit(repository: Repository, mine: string, target: string): { commit: string; differences: number } {
  const own = repository.treeOf(mine)
  const newest = repository.treeOf(target)
  const paths = [...own.keys(), ...newest.keys()]
  const differing = new Set(paths.filter((path) => own.get(path)?.id !== newest.get(path)?.id))
  const history = repository.run([
    'log',
    '-z',
    '--first-parent',
    '-m',
    '--raw',
    '--no-abbrev',
    '--no-renames',
    '--format=%H',
    target,
  ])
  const words = history.split('\0').values()
  let closest = { commit: target, differences: differing.size }
  for (const word of words) {
    const [kind = '', , earlierId = ''] = word.trim().split(' ')
    if (kind.startsWith(':')) {
      const path: string = words.next().value!
      if (own.get(path)?.id === (NO_FILE.test(earlierId) ? undefined : earlierId)) differing.delete(path)
      else differing.add(path)
    } else if (kind !== '' && differing.size < closest.differences) {
      closest = { commit: kind, differences: differing.size }
    }
  }
  return closest
}
