/**
 * Removes every container and network of a cluster. Safe to repeat, also after a crash.
 *
 * Guarantee: a container that the engine was still making when the removal began is removed, too. A component may have asked
 * for it just before it was stopped, so this looks again until nothing is left, the last time after a pause.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type Dockerode from 'dockerode'
import { CLUSTER_LABEL } from './network.ts'

const LAST_LOOK_MS = 250
const MAX_LOOKS = 20

/**
 * @param spared the name of a container that stays
 * @returns how many containers and networks there were.
 */
export async function removeCluster(docker: Dockerode, clusterName: string, spared?: string): Promise<number> {
  const removed = new Set<string>()
  let looksInVain = 0
  for (let look = 1; look <= MAX_LOOKS; look++) {
    const found = await removeOnce(docker, clusterName, spared)
    for (const id of found) removed.add(id)
    looksInVain = found.length === 0 ? looksInVain + 1 : 0
    if (removed.size === 0 || looksInVain === 2) return removed.size
    if (looksInVain === 1 || look > 2) await sleep(LAST_LOOK_MS)
  }
  throw new Error(
    `The network of the cluster "${clusterName}" cannot be removed: another container uses it. ` +
      `"docker network inspect bm-${clusterName}" names it; stop it, then try again.`,
  )
}

/** @returns the ids of what was there. */
async function removeOnce(docker: Dockerode, clusterName: string, spared?: string): Promise<string[]> {
  const filters = { label: [`${CLUSTER_LABEL}=${clusterName}`] }
  const listed = await docker.listContainers({ all: true, filters })
  const containers = listed.filter(({ Names }) => !Names.includes(`/${spared}`))
  await Promise.all(
    containers.map(({ Id }) => docker.getContainer(Id).remove({ force: true, v: true }).catch(unlessGone)),
  )
  const networks = await docker.listNetworks({ filters })
  await Promise.all(networks.map(({ Id }) => removeNetwork(docker.getNetwork(Id)).catch(unlessGoneOrUsed)))
  return [...containers, ...networks].map(({ Id }) => Id)
}

/** Containers that have joined it, such as a database, keep running without it. */
async function removeNetwork(network: Dockerode.Network): Promise<void> {
  const { Containers } = await network.inspect()
  // If one of them stays, the removal fails and says so.
  await Promise.allSettled(Object.keys(Containers ?? {}).map((Container) => network.disconnect({ Container })))
  await network.remove()
}

/** 404: somebody was faster. 409: its removal is already under way. */
function unlessGone(error: { statusCode?: number }): void {
  if (error.statusCode !== 404 && error.statusCode !== 409) throw error
}

/** 403: a container has joined the network in the meantime. The next attempt finds it. */
function unlessGoneOrUsed(error: { statusCode?: number }): void {
  if (error.statusCode !== 403) unlessGone(error)
}
