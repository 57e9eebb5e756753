/** Copies the kit's images from the Docker engine to the runtimes of the nodes, so that they need no registry. */
import { createWriteStream } from 'node:fs'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { pipeline } from 'node:stream/promises'
import type Dockerode from 'dockerode'
import type { ImageService } from '#kit/contracts/cri.ts'
import { PRODUCTION_RELEASE, SHOP_RELEASES, shopImage } from '../../examples/shop/releases.ts'
import { readJsonFile, writeJsonFile } from '../data/cluster-directory.ts'
import { runProgram } from '../images/host-program.ts'
import { DEMO_IMAGE, PAUSE_IMAGE } from '../images/recipes.ts'
import { inNamespaces } from './node-namespaces.ts'
import type { RuntimeFiles, RuntimeRecipe } from './runtime-recipe.ts'

const SHOP_IMAGES = [...SHOP_RELEASES, PRODUCTION_RELEASE].map(({ version }) => shopImage(version))
const IMAGES = [PAUSE_IMAGE, DEMO_IMAGE, ...SHOP_IMAGES]
const LOAD_TIMEOUT_MS = 600_000

/** The client's types lack its method for `docker save` with several images. */
type SavingClient = Dockerode & { getImages(options: { names: string[] }): Promise<NodeJS.ReadableStream> }

export interface NodeImages {
  readonly files: RuntimeFiles
  readonly runtime: ImageService
}

/** A runtime keeps its images between starts. So this loads them only if one is missing, or if the engine has a newer one. */
export async function loadImages(
  docker: Dockerode,
  recipe: RuntimeRecipe,
  nodes: readonly NodeImages[],
): Promise<void> {
  const ids = await Promise.all(IMAGES.map(async (image) => (await docker.getImage(image).inspect()).Id))
  const outdated: RuntimeFiles[] = []
  for (const { files, runtime } of nodes) {
    const present = await Promise.all(IMAGES.map((image) => runtime.imageStatus(image)))
    const loadedIds = readJsonFile<string[]>(recordOf(files))
    if (!present.every(Boolean) || loadedIds?.join() !== ids.join()) outdated.push(files)
  }
  if (!outdated[0]) return
  const archive = join(outdated[0].dataFolder, 'images.tar')
  try {
    await pipeline(await (docker as SavingClient).getImages({ names: IMAGES }), createWriteStream(archive))
    await Promise.all(outdated.map((files) => loadArchive(recipe, files, archive)))
    for (const files of outdated) writeJsonFile(recordOf(files), ids)
  } finally {
    await rm(archive, { force: true })
  }
}

async function loadArchive(recipe: RuntimeRecipe, files: RuntimeFiles, archive: string): Promise<void> {
  for (const command of recipe.loadCommands(files, archive, IMAGES)) {
    const { ok, stderr } = await runProgram('nsenter', inNamespaces(files, command), {}, LOAD_TIMEOUT_MS)
    if (ok) continue
    throw new Error(
      `${command[0]} could not load the kit's images into ${files.dataFolder}: ${stderr.trim()}\n` +
        'That folder needs free space, and a file system that overlayfs can write to, such as ext4.',
    )
  }
}

function recordOf({ dataFolder }: RuntimeFiles): string {
  return join(dataFolder, 'loaded-images.json')
}
