/**
 * Takes a new version and migrates the learner's work into it.
 *
 * First everything is computed, from git and from the present files. Then the files change, the branch moves, and the index follows.
 * Committed work stays committed, under a merge commit. Uncommitted work stays uncommitted.
 *
 * The plan is stored on disk. If the update is interrupted, the next one continues with that plan.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { readExports } from '#course/migrate/homes.ts'
import { counted } from '#kit/counted.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { findBase } from './find-base.ts'
import { followMoves } from './follow-moves.ts'
import { keepCopy } from './keep-copy.ts'
import { changedStepLines, describeUnmerged, type MergedVersions, mergeVersions } from './merge-versions.ts'
import { carryOut, finishPlan, type Plan } from './plan.ts'
import { Repository } from './repository.ts'
import { describeRunningClusters } from './running-clusters.ts'

/** Something that the learner has to settle first. Nothing has changed. */
export class NotNow extends Error {
  override readonly name = 'NotNow'
}

/**
 * @param target a commit
 * @param version a folder with that commit's files
 */
export function update(root: string, target: string, say: (line: string) => void, version = repositoryRoot): void {
  const repository = new Repository(root)
  if (finishPlan(repository)) say('Finished the update that had been interrupted.')
  refuseDuringMerge(repository)
  const head = repository.run(['rev-parse', 'HEAD']).trim()
  const common = repository.ask('merge-base', head, target)
  const base = common ?? findBase(repository, head, target)
  if (base === undefined) throw new NotNow('This clone has no history in common with the new version.')
  if (base === target) {
    say('You already have the version that was fetched.')
    return
  }

  const running = describeRunningClusters(root)
  if (running) throw new NotNow(running)
  const working = repository.saveWorkingFiles(target)
  const baseTree = repository.treeOf(base)
  const targetTree = repository.treeOf(target)
  const exports = readExports(version)
  const merge = (mine: string) => {
    const versions = { base: baseTree, mine: repository.treeOf(mine), target: targetTree, exports }
    return mergeVersions(followMoves(versions, repository), repository)
  }

  const merged = merge(working)
  const copy = keepCopy(repository, { base, head, working })
  const plan: Plan = {
    head,
    commit: head === common ? target : commitMerge(repository, merge(head), head, target),
    from: working,
    to: repository.writeTree(merged.tree),
    copy,
  }
  if (repository.saveWorkingFiles(target) !== working)
    throw new NotNow('Files have changed during the update. Run it again.')
  carryOut(repository, plan)
  report(merged, copy, say)
}

function refuseDuringMerge({ gitFolder }: Repository): void {
  if (existsSync(join(gitFolder, 'MERGE_HEAD'))) {
    throw new NotNow(
      'A merge is under way, perhaps from "git pull". Give it up with "git merge --abort", then run the update again.',
    )
  }
  if (
    ['CHERRY_PICK_HEAD', 'REVERT_HEAD', 'rebase-merge', 'rebase-apply'].some((name) =>
      existsSync(join(gitFolder, name)),
    )
  ) {
    throw new NotNow(
      'Git is in the middle of something ("git status" says what). Finish it, then run the update again.',
    )
  }
}

/** The learner's commits and the new version, joined. */
function commitMerge(repository: Repository, { tree }: MergedVersions, head: string, target: string): string {
  const message = `Take the new version ${target.slice(0, 7)}`
  const args = ['commit-tree', repository.writeTree(tree), '-p', head, '-p', target, '-m', message]
  if (repository.ask('var', 'GIT_COMMITTER_IDENT') !== undefined) return repository.run(args).trim()
  return repository.run(['-c', 'user.name=Learner', '-c', 'user.email=learner@localhost', ...args]).trim()
}

function report(
  { migrated, rewritten, changedSteps, unmerged, notes }: MergedVersions,
  copy: string | undefined,
  say: (line: string) => void,
): void {
  if (copy) say(`A copy of your files as they were is in ${copy}/`)
  if (migrated.length > 0)
    say(`Carried your work into the new version: ${counted(migrated.length, 'file')} in labs/*/src.`)
  for (const line of changedStepLines({ changedSteps })) say(line)
  if (rewritten.length > 0) say(['The update has changed these lines of yours:', ...rewritten].join('\n  '))
  const toCheck = [...unmerged.map(describeUnmerged), ...notes]
  if (toCheck.length > 0) say(['Please check these files:', ...toCheck].join('\n  '))
  if (unmerged.length > 0) {
    say('None of your changes in a .mine file applies any more, until you copy it back.')
    say('If you have changed the course for your class, see "Changing the course" in docs/teaching.md.')
  }
  say('You have the new version. If you work on the labs, continue with: npm run lab')
}
