/** Copies the kit's images from the Docker engine to the runtimes of the nodes, so that they need no registry. */
import { createWriteStream } from 'node:fs'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { pipeline } from 'node:stream/promises'
import type Dockerode from 'dockerode'
import type { ImageService } from '#kit/contracts/cri.ts'
import { listed } from '#kit/counted.ts'
import { PRODUCTION_RELEASE, SHOP_RELEASES, shopImage } from '../../examples/shop/releases.ts'
import { readJsonFile, writeJsonFile } from '../data/cluster-directory.ts'
import { runProgram } from '../images/host-program.ts'
import { DEMO_IMAGE, PAUSE_IMAGE } from '../images/recipes.ts'
import { inNamespaces } from './node-namespaces.ts'
import type { RuntimeFiles, RuntimeRecipe } from './runtime-recipe.ts'

const SHOP_IMAGES = [...SHOP_RELEASES, PRODUCTION_RELEASE].map(({ version }) => shopImage(version))
const IMAGES = [PAUSE_IMAGE, DEMO_IMAGE, ...SHOP_IMAGES]
const LOAD_TIMEOUT_MS = 600_000

export interface NodeImages {
  readonly files: RuntimeFiles
  readonly runtime: ImageService
}

/**
 * A runtime keeps its images between starts. So an archive is loaded only if one of its images is missing, or if the
 * engine has a newer one. All images but the first contain Node, so one archive is much smaller than one for each.
 */
export async function loadImages(
  docker: Dockerode,
  recipe: RuntimeRecipe,
  nodes: readonly NodeImages[],
): Promise<void> {
  for (const images of recipe.loadsSeveralImages ? [IMAGES] : IMAGES.map((image) => [image])) {
    const ids: Record<string, string> = {}
    for (const image of images) ids[image] = (await docker.getImage(image).inspect()).Id
    const outdated: RuntimeFiles[] = []
    for (const node of nodes) if (!(await hasImages(node, ids))) outdated.push(node.files)
    if (!outdated[0]) continue
    const archive = join(outdated[0].dataFolder, 'image.tar')
    try {
      await pipeline(await saveImages(docker, images), createWriteStream(archive))
      await Promise.all(outdated.map((files) => loadArchive(recipe, files, archive, images)))
      for (const files of outdated) writeJsonFile(recordOf(files), { ...loadedIds(files), ...ids })
    } finally {
      await rm(archive, { force: true })
    }
  }
}

/** @param ids that the images have at the engine, by name */
async function hasImages({ files, runtime }: NodeImages, ids: Readonly<Record<string, string>>): Promise<boolean> {
  for (const [image, id] of Object.entries(ids)) {
    if (loadedIds(files)[image] !== id || !(await runtime.imageStatus(image))) return false
  }
  return true
}

/** As `docker save`. The types of the client lack this method. */
function saveImages(docker: Dockerode, names: readonly string[]): Promise<NodeJS.ReadableStream> {
  return Reflect.get(docker, 'getImages').call(docker, { names })
}

async function loadArchive(
  recipe: RuntimeRecipe,
  files: RuntimeFiles,
  archive: string,
  images: readonly string[],
): Promise<void> {
  const command = recipe.loadCommand(files, archive, images)
  const { ok, stderr } = await runProgram('nsenter', inNamespaces(files, command), {}, LOAD_TIMEOUT_MS)
  if (ok) return
  throw new Error(
    `${command[0]} could not load ${listed(images)} into ${files.dataFolder}: ${stderr.trim()}\n` +
      'That folder needs free space, and a file system that overlayfs can write to, such as ext4.',
  )
}

/** The id that each image had at the engine when it was loaded. */
function loadedIds(files: RuntimeFiles): Readonly<Record<string, string>> {
  return readJsonFile(recordOf(files)) ?? {}
}

function recordOf({ dataFolder }: RuntimeFiles): string {
  return join(dataFolder, 'loaded-images.json')
}
