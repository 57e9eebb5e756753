/**
 * The Docker volume with the data of a cluster whose components run in a container. The engine may not see this machine's
 * folders, and it must mount the volumes of pods.
 *
 * The volume has a random name, which `volume.json` keeps. So a new cluster never finds the data of a deleted one.
 */
import { randomBytes } from 'node:crypto'
import { statSync } from 'node:fs'
import { join } from 'node:path'
import type Dockerode from 'dockerode'
import { describeError } from '#kit/contracts/log.ts'
import { type ClusterDirectory, readJsonFile, writeJsonFile } from '../cluster-directory.ts'
import { type ImageFile, tarStream } from '../images/root-filesystem.ts'
import { FOLDER_LABEL } from '../network/network.ts'

export interface VolumeRecord {
  readonly name: string
  /** How many members have their data in it. */
  readonly etcdMembers?: number | undefined
}

export function volumeOf(directory: ClusterDirectory): VolumeRecord | undefined {
  return readJsonFile<VolumeRecord>(recordFile(directory))
}

/** @returns the volume's name, and its path on the engine's machine */
export async function ensureVolume(docker: Dockerode, directory: ClusterDirectory, etcdMembers: number) {
  const known = volumeOf(directory)
  const name = known?.name ?? `bm-${directory.name}-${randomBytes(4).toString('hex')}`
  writeJsonFile(recordFile(directory), { name, etcdMembers: etcdMembers || known?.etcdMembers })
  await docker.createVolume({ Name: name, Labels: { [FOLDER_LABEL]: directory.root } })
  const { Mountpoint: path } = await docker.getVolume(name).inspect()
  return { name, path }
}

/** Does nothing for a cluster without one. */
export async function removeVolume(docker: Dockerode, directory: ClusterDirectory): Promise<void> {
  const volume = volumeOf(directory)
  if (!volume) return
  try {
    await docker.getVolume(volume.name).remove()
  } catch (error) {
    if ((error as { statusCode?: number }).statusCode === 404) return
    throw new Error(
      `The data is in the Docker volume ${volume.name}, which could not be removed: ${describeError(error)}\n` +
        'Start the Docker engine of this cluster, then try again.',
    )
  }
}

/**
 * Returns a function that copies files into the container, unless they are unchanged since its last call.
 *
 * @param listFiles the paths on this machine, by their paths in the container
 */
export function createFileCopier(
  container: Dockerode.Container,
  listFiles: () => ReadonlyMap<string, string>,
): () => Promise<void> {
  const copied = new Map<string, number | undefined>()
  async function copy(): Promise<void> {
    const changed = [...listFiles()]
      .map(([target, source]) => ({ target, source, savedMs: statSync(source, { throwIfNoEntry: false })?.mtimeMs }))
      .filter(({ target, savedMs }) => savedMs !== undefined && copied.get(target) !== savedMs)
    if (changed.length === 0) return
    const files = new Map<string, ImageFile>(changed.map(({ target, source }) => [target, { kind: 'host', source }]))
    await container.putArchive(tarStream(files) as unknown as NodeJS.ReadableStream, { path: '/' })
    for (const { target, savedMs } of changed) copied.set(target, savedMs)
  }
  let last = Promise.resolve()
  // One after the other, so that no program starts while its files are being written.
  return () => {
    last = last.then(copy, copy)
    return last
  }
}

function recordFile({ root }: ClusterDirectory): string {
  return join(root, 'volume.json')
}
