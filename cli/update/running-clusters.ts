/** An update replaces the code of a running cluster, and a new version may not recognise the old version's supervisor. */
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { lockHolders } from '#kit/system/folder-lock.ts'

/** What the user must do first, or undefined if no cluster runs in this folder. */
export function describeRunningClusters(root: string): string | undefined {
  const clusters = join(root, '.cluster')
  const running = (existsSync(clusters) ? readdirSync(clusters) : []).filter((name) => isRunning(join(clusters, name)))
  if (running.length === 0) return undefined
  return [
    'A cluster is running in this folder. Nothing has changed. Stop it, and then run the update again:',
    ...running.map((name) => `    npm run cluster -- down --name ${name}`),
  ].join('\n')
}

function isRunning(cluster: string): boolean {
  try {
    return lockHolders(cluster).length > 0
  } catch {
    // This is a file, or a folder of another user.
    return false
  }
}
