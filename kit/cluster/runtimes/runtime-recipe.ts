/** What the kit must know about a container runtime to give one to each node, and where it keeps the runtime's files. */
import { join } from 'node:path'
import type { ClusterDirectory } from '../data/cluster-directory.ts'
import type { CriRuntimeName } from '../data/runtime-names.ts'
import { nodeContainerName } from '../network/node-container.ts'

export interface RuntimeRecipe {
  /** The programs of Debian that it needs, each with its package. */
  readonly programs: Readonly<Record<string, string>>
  /** It writes to these folders whatever its configuration says. So each node gets empty ones in their place. */
  readonly fixedFolders: readonly string[]
  /** Writes the configuration, and returns the command that runs the runtime with it. */
  configure(files: RuntimeFiles, network: PodNetwork): string[]
  /** Whether `loadCommand` can read an archive with several images, which has the layers that they share only once. */
  readonly loadsSeveralImages: boolean
  /** The command that loads these images from an archive of `docker save`. */
  loadCommand(files: RuntimeFiles, archive: string, images: readonly string[]): string[]
}

export interface PodNetwork {
  /** The runtime serves the streams of exec here, because the kubelet cannot reach the node's loopback address. */
  readonly nodeIp: string
  /** The folders with the programs of the network plugins, and with their configuration. */
  readonly pluginFolder: string
  readonly configFolder: string
}

export interface RuntimeFiles {
  readonly nodeContainer: string
  /** For the images, and all else that a machine keeps on its disk. */
  readonly dataFolder: string
  /** For all that a machine loses when it is switched off. */
  readonly runFolder: string
  readonly socket: string
}

/** It has a folder for each node. The path of a socket must be short, so these are not in the cluster's folder. */
export const RUN_FOLDERS = '/run/brain-and-muscle'

/** @param dockerName the name that the Docker engine knows the cluster by */
export function runtimeFiles(
  { data }: Pick<ClusterDirectory, 'data'>,
  dockerName: string,
  node: string,
  runtime: CriRuntimeName,
): RuntimeFiles {
  const nodeContainer = nodeContainerName(dockerName, node)
  const runFolder = join(RUN_FOLDERS, nodeContainer)
  const socket = join(runFolder, `${runtime}.sock`)
  return { nodeContainer, dataFolder: join(data, `${runtime}-${node}`), runFolder, socket }
}

/** A string in a TOML file has the escapes of JSON. */
export function tomlString(...path: string[]): string {
  return JSON.stringify(join(...path))
}
