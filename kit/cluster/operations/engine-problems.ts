/** What has happened to a cluster at the Docker engine: after a restart, a prune, or a change of the Docker context. */
import type Dockerode from 'dockerode'
import { SHOP_RELEASES, shopImage } from '../../examples/shop/releases.ts'
import { type ClusterDirectory, nameFlag } from '../data/cluster-directory.ts'
import { lastStartOf } from '../data/last-start.ts'
import { engineAddress } from '../engine/engine-place.ts'
import { DEMO_IMAGE, PAUSE_IMAGE } from '../images/recipes.ts'
import { CLUSTER_LABEL, FOLDER_LABEL } from '../network/network.ts'
import { dockerNamesOf } from '../network/ownership.ts'
import { runningState } from '../processes/running-state.ts'
import { startCommand } from '../processes/start-command.ts'

const IMAGES_OF_PODS = [PAUSE_IMAGE, DEMO_IMAGE, ...SHOP_RELEASES.map(({ version }) => shopImage(version))]

/** The problem and what to do, or undefined if there is none. Rejects if the engine does not answer. */
export async function problemAtEngine(docker: Dockerode, directory: ClusterDirectory): Promise<string | undefined> {
  const state = await runningState(directory)
  if (!state) return leftContainers(docker, directory)
  if (state.runtime === 'fake') return undefined
  // The other runtimes have their own copies of the images.
  return (
    (await otherEngine(docker, directory)) ??
    (state.runtime === 'docker' ? missingImages(docker, directory) : undefined)
  )
}

/** For a cluster that runs. Another engine may have containers with the same names, which belong to another cluster. */
export async function otherEngine(docker: Dockerode, directory: ClusterDirectory): Promise<string | undefined> {
  const { engine, folder } = lastStartOf(directory) ?? {}
  if (engine === undefined || engine === engineAddress()) return undefined
  // Two addresses may lead to one engine.
  const networks = await docker.listNetworks({ filters: { label: [`${FOLDER_LABEL}=${folder}`] } })
  if (networks.length > 0) return undefined
  return (
    `The cluster "${directory.name}" runs on the Docker engine at ${engine}, but this terminal uses ` +
    `${engineAddress()}. Change the Docker context back: "docker context ls" lists the contexts.`
  )
}

async function missingImages(docker: Dockerode, directory: ClusterDirectory): Promise<string | undefined> {
  const present = (await docker.listImages()).flatMap(({ RepoTags }) => RepoTags ?? [])
  // Podman puts a registry before the name.
  const missing = IMAGES_OF_PODS.filter((image) => !present.some((name) => name.endsWith(image)))
  if (missing.length === 0) return undefined
  return (
    `The engine lacks images of the kit, as after "docker system prune --all": ${missing.join(', ')}. Pods cannot pull ` +
    `them. To make them again, type "npm run cluster -- down${nameFlag(directory.name)}", and then ` +
    `"${startCommand(directory)}".`
  )
}

async function leftContainers(docker: Dockerode, directory: ClusterDirectory): Promise<string | undefined> {
  const names = await dockerNamesOf(docker, directory)
  const all = await docker.listContainers({ all: true, filters: { label: [CLUSTER_LABEL] } })
  const { length } = all.filter(({ Labels }) => names.includes(Labels[CLUSTER_LABEL]!))
  if (length === 0) return undefined
  return (
    `The cluster "${directory.name}" has left ${length} container${length === 1 ? '' : 's'}. ` +
    `To remove what is left, and keep the data: npm run cluster -- down${nameFlag(directory.name)}`
  )
}
