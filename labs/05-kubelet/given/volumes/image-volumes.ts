/**
 * Image volumes: a container mounts the files of another image, such as a model or a web site, read-only. The image is
 * pulled like that of a container, with the same policies, credentials and back-off.
 *
 * Guarantee: a pod's volume is unpacked once. Its files stay the same while the pod lives, even if the tag moves.
 *
 * Source: KEP-4639; kubernetes `pkg/kubelet/kuberuntime/kuberuntime_manager.go` (getImageVolumes).
 */
import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import type { Container, Pod } from '#kit/api/objects.ts'

/** The image volumes that the container mounts, each in the form of a container: with a name, an image and a policy. */
export function imageVolumesOf({ spec }: Pod, { volumeMounts = [] }: Container): Container[] {
  return (spec?.volumes ?? []).flatMap(({ name, image }) => {
    const isMounted = image && volumeMounts.some((mount) => mount.name === name)
    return isMounted ? [{ name, image: image.reference, imagePullPolicy: image.pullPolicy }] : []
  })
}

/** A file beside the folder says that it is complete. An attempt that was interrupted is repeated. */
export async function fillOnce(folder: string, fill: () => Promise<void>): Promise<void> {
  const mark = `${folder}.complete`
  if (existsSync(mark)) return
  await fill()
  await writeFile(mark, '')
}
