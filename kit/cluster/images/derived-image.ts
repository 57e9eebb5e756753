/** An image that is the demo image and a layer with a few small files, so making it copies almost nothing. */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import type Dockerode from 'dockerode'
import { DEMO_IMAGE } from './recipes.ts'
import { type ImageFile, tarStream } from './root-filesystem.ts'

export interface DerivedImage {
  readonly reference: string
  /** A folder beside this file. The image has it at its root. */
  readonly folder: string
  readonly fileNames: readonly string[]
  readonly config: Pick<Dockerode.ContainerCreateOptions, 'Cmd' | 'WorkingDir' | 'Env'>
}

/** Makes the image if it is missing or stale. The demo image must be there. */
export async function ensureDerivedImage(docker: Dockerode, image: DerivedImage): Promise<void> {
  const { reference, folder, fileNames, config } = image
  const files = new Map(fileNames.map((name) => [`/${folder}/${name}`, fileOf(`./${folder}/${name}`)]))
  const { Id: base } = await docker.getImage(DEMO_IMAGE).inspect()
  const madeOfLabel = `brain-and-muscle.${folder}`
  const madeOf = createHash('sha256')
    .update(JSON.stringify([base, config, [...files]]))
    .digest('hex')
  const present = await docker
    .getImage(reference)
    .inspect()
    .catch(() => undefined)
  if (present?.Config.Labels?.[madeOfLabel] === madeOf) return
  const container = await docker.createContainer({ ...config, Image: base, Labels: { [madeOfLabel]: madeOf } })
  try {
    await container.putArchive(tarStream(files) as unknown as NodeJS.ReadableStream, { path: '/' })
    const [repo, tag] = reference.split(':')
    await container.commit({ _query: { container: container.id, repo, tag }, _body: {} })
  } finally {
    await container.remove({ force: true })
  }
}

function fileOf(path: string): ImageFile {
  return { kind: 'text', text: readFileSync(new URL(path, import.meta.url), 'utf8'), mode: 0o644 }
}
