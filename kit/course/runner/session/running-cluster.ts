/** Advice must not offer a cluster that is running already, or forget the flags of one that is not. So it asks here. */
import {
  type ClusterDirectory,
  clusterDirectories,
  clusterDirectory,
  nameFlag,
} from '#cluster/data/cluster-directory.ts'
import { runningState } from '#cluster/processes/running-state.ts'
import { watchCommand } from '#cluster/processes/start-command.ts'
import { parseMine } from '#loading/component-sources.ts'
import type { Lab } from '../../catalog.ts'
import type { RunningCluster, StartCommands } from '../reports/what-next.ts'

export function startCommands(root: string): StartCommands {
  return {
    watching: (labs) => watchCommand(clusterDirectory('default', root), labs),
  }
}

/** Of several clusters, it chooses one that loads the saves of this lab. */
export async function findRunningCluster(root: string, lab: Lab): Promise<RunningCluster | undefined> {
  const all = await Promise.all(clusterDirectories(root).map((directory) => runningCluster(root, directory)))
  const running = all.filter((cluster) => cluster !== undefined)
  return running.find(({ watchedLabs }) => watchedLabs.includes(lab.number)) ?? running[0]
}

/** Undefined if it does not run, belongs to another user, or has small components, which do not run a lab's steps. */
export async function runningCluster(root: string, directory: ClusterDirectory): Promise<RunningCluster | undefined> {
  const state = await runningState(directory).catch(() => undefined)
  if (!state || state.small) return undefined
  const labs = parseMine(state.mine, root)
  return {
    watchedLabs: state.watch ? labs : [],
    stop: state.watch ? 'Ctrl-C' : `npm run cluster -- down${nameFlag(directory.name)}`,
    startWith: (more) => watchCommand(directory, [...new Set([...labs, ...more])]),
  }
}
