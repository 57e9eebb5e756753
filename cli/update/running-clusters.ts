/** An update replaces the code of a running cluster, and a new version may not recognise the old version's supervisor. */
import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import { lockHolders } from '#kit/system/folder-lock.ts'
import { commandLine } from '#kit/system/processes.ts'

/** What the user must do first, or undefined if no cluster runs in this folder. */
export function describeRunningClusters(root: string): string | undefined {
  const clusters = join(root, '.cluster')
  const running = (existsSync(clusters) ? readdirSync(clusters) : []).filter((name) =>
    isRunning(root, join(clusters, name)),
  )
  if (running.length === 0) return undefined
  return [
    'A cluster is running in this folder. Nothing has changed. Stop it, and then run the update again:',
    ...running.map((name) => `    npm run cluster -- down --name ${name}`),
  ].join('\n')
}

function isRunning(root: string, cluster: string): boolean {
  try {
    if (lockHolders(cluster).length > 0) return true
    // A supervisor of version 1.3 or older holds no lock.
    const { supervisorPid } = JSON.parse(readFileSync(join(cluster, 'state.json'), 'utf8'))
    return ['cli', 'kit', '.lab'].some((folder) =>
      commandLine(supervisorPid).includes(join(realpathSync(root), folder)),
    )
  } catch {
    // A cluster that is stopped has no state file.
    return false
  }
}
