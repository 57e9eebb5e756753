/**
 * Deletes a folder that pods have written to.
 *
 * Most images run as root, so their files belong to root, and an ordinary user cannot delete them. Then a short-lived
 * container does it. That container has no network, and sees only the folder's parent.
 */
import { realpath, rm } from 'node:fs/promises'
import { basename, dirname } from 'node:path'
import { createDockerClient } from '#kubelet/given/docker/docker-client.ts'
import { ROTATED_LOG } from '#kubelet/given/docker/docker-logs.ts'
import { NODE_IMAGE } from './recipes.ts'
import { withinLimit } from './time-limit.ts'

const PARENT = '/parent'
const DELETE_TIMEOUT_MS = 300_000

/** Rejects with the error of the file system if the folder is still there. */
export async function deleteFolderOfPods(folder: string): Promise<void> {
  const remove = () => rm(folder, { recursive: true, force: true })
  try {
    await remove()
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code !== 'EACCES' && code !== 'EPERM') throw error
    // Without an engine, the next attempt fails as the first one did, and names the file.
    await withinLimit(deleteInContainer(folder), DELETE_TIMEOUT_MS, `${folder} was not deleted`).catch(() => {})
    await remove()
  }
}

async function deleteInContainer(folder: string): Promise<void> {
  const container = await createDockerClient().createContainer({
    Image: NODE_IMAGE,
    Entrypoint: ['rm', '-rf', `${PARENT}/${basename(folder)}`],
    HostConfig: {
      AutoRemove: true,
      LogConfig: ROTATED_LOG,
      NetworkMode: 'none',
      Mounts: [{ Type: 'bind', Source: await realpath(dirname(folder)), Target: PARENT }],
    },
  })
  await container.start()
  await container.wait({ condition: 'removed' })
}
