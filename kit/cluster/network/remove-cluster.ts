/**
 * Removes every container and network of a cluster. Safe to repeat, also after a crash.
 *
 * Guarantee: a container that the engine was still making when the removal began is removed, too. A component may have asked
 * for it just before it was stopped, so this looks again until nothing is left, the last time after a pause.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type Dockerode from 'dockerode'
import { hasOldLabels } from '#kubelet/given/docker/docker-labels.ts'
import { removeNamedVolumes } from '#kubelet/given/docker/podman-volumes.ts'
import { BALANCER_LABEL, CLUSTER_LABEL } from './network.ts'

type Found = Pick<Dockerode.ContainerInfo, 'Id' | 'Names' | 'Labels'> & Partial<Pick<Dockerode.ContainerInfo, 'Mounts'>>

const LAST_LOOK_MS = 250
const MAX_LOOKS = 20

/**
 * @param spared the name of a container that stays
 * @returns how many containers and networks there were.
 */
export async function removeCluster(docker: Dockerode, clusterName: string, spared?: string): Promise<number> {
  const count = await removeContainersAndNetworks(docker, clusterName, spared)
  const { Volumes } = await docker.listVolumes({ filters: filtersFor(clusterName) })
  await removeNamedVolumes(docker, Volumes?.map(({ Name }) => Name) ?? [])
  return count
}

async function removeContainersAndNetworks(docker: Dockerode, clusterName: string, spared?: string): Promise<number> {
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

/**
 * Removes the containers from before a crash that nobody might take care of. Today's kubelets do not see the pods of
 * version 1.0 or older. Load balancers have no controller in a start without `--cloud`, and are made anew in one with it.
 */
export async function removeAbandonedContainers(docker: Dockerode, clusterName: string): Promise<void> {
  const isAbandoned = ({ Labels }: Found) => hasOldLabels(Labels) || BALANCER_LABEL in Labels
  await removeContainers(docker, (await containersOf(docker, clusterName)).filter(isAbandoned))
}

/** @returns the ids of what was there. */
async function removeOnce(docker: Dockerode, clusterName: string, spared?: string): Promise<string[]> {
  const containers = (await containersOf(docker, clusterName)).filter(({ Names }) => !Names.includes(`/${spared}`))
  const areGone = await removeContainers(docker, containers)
  const networks = areGone ? await docker.listNetworks({ filters: filtersFor(clusterName) }) : []
  await Promise.all(networks.map(({ Id }) => removeNetwork(docker.getNetwork(Id)).catch(unlessGoneOrUsed)))
  return [...containers, ...networks].map(({ Id }) => Id)
}

function filtersFor(clusterName: string): { label: string[] } {
  return { label: [`${CLUSTER_LABEL}=${clusterName}`] }
}

/** An engine may hide sandboxes from its list of containers. The cluster's network still names those that run. */
async function containersOf(docker: Dockerode, clusterName: string): Promise<Found[]> {
  const filters = filtersFor(clusterName)
  const found: Found[] = await docker.listContainers({ all: true, filters })
  const listed = new Set(found.map(({ Id }) => Id))
  for (const network of await docker.listNetworks({ filters })) {
    const details = await docker.getNetwork(network.Id).inspect().catch(unlessGone)
    for (const Id of Object.keys(details?.Containers ?? {}).filter((id) => !listed.has(id))) {
      const member = await docker.getContainer(Id).inspect().catch(unlessGone)
      const Labels = member?.Config.Labels ?? {}
      if (member && Labels[CLUSTER_LABEL] === clusterName) found.push({ Id, Names: [member.Name], Labels })
    }
  }
  return found
}

/**
 * Podman refuses to remove a container whose namespaces another one uses, so such a container waits for the next round.
 *
 * @returns whether all are gone
 */
async function removeContainers(docker: Dockerode, containers: readonly Found[]): Promise<boolean> {
  const stillNeeded: Found[] = []
  const removals = containers.map(async (container) => {
    try {
      await docker.getContainer(container.Id).remove({ force: true, v: true }).catch(unlessGone)
      await removeNamedVolumes(docker, container.Mounts?.map(({ Name }) => Name) ?? [])
    } catch (error) {
      if (!(error as Error).message.includes('dependent containers')) throw error
      stillNeeded.push(container)
    }
  })
  await Promise.all(removals)
  if (stillNeeded.length === 0) return true
  return stillNeeded.length < containers.length && removeContainers(docker, stillNeeded)
}

/** Containers that have joined it, such as a database, keep running without it. */
async function removeNetwork(network: Dockerode.Network): Promise<void> {
  const { Containers } = await network.inspect()
  // If one of them stays, the removal fails and says so.
  await Promise.allSettled(Object.keys(Containers ?? {}).map((Container) => network.disconnect({ Container })))
  await network.remove()
}

/** 404: somebody was faster. 409: its removal is already under way. */
function unlessGone(error: { statusCode?: number }): undefined {
  if (error.statusCode !== 404 && error.statusCode !== 409) throw error
}

/** 403: a container has joined the network in the meantime. The next attempt finds it. */
function unlessGoneOrUsed(error: { statusCode?: number }): void {
  if (error.statusCode !== 403) unlessGone(error)
}
