/**
 * Image volumes with Docker, which can mount an image only from version 28 on. The engine exports the image's files, and
 * unpacks them into the volume's folder. Both need a container, but neither container is started.
 *
 * The engine unpacks as root, and keeps links from leading out of the folder. So the files keep their owners, also if
 * the kubelet is not root.
 */
import type Dockerode from 'dockerode'
import { PAUSE_IMAGE } from '../images/recipes.ts'
import { CLUSTER_LABEL } from '../network/network.ts'

export async function unpackImage(
  docker: Dockerode,
  clusterName: string,
  image: string,
  folder: string,
): Promise<void> {
  const made: Dockerode.Container[] = []
  const create = async (Image: string, Binds: string[]) => {
    const Labels = { [CLUSTER_LABEL]: clusterName }
    // An image that has only data names no program, and the engine demands one.
    const options = { Image, Entrypoint: ['none'], Labels, HostConfig: { Binds, NetworkMode: 'none' } }
    const container = await docker.createContainer(options)
    made.push(container)
    return container
  }
  try {
    const source = await create(image, [])
    const target = await create(PAUSE_IMAGE, [`${folder}:/volume`])
    await target.putArchive(await source.export(), { path: '/volume' })
  } finally {
    await Promise.all(made.map((container) => container.remove({ force: true, v: true })))
  }
}
