/** The image of the pods that grade. For the kit's own clusters it is made here, of what this machine has; others pull it from a registry. */
import { spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type Dockerode from 'dockerode'
import { importImage } from '#cluster/images/ensure-images.ts'
import { librariesOf, placeOf } from '#cluster/images/host-program.ts'
import { demoRecipe } from '#cluster/images/recipes.ts'
import { kitFoldersIn } from '#kit/kit-folders.ts'
import { listFolder } from '#kit/system/junk-files.ts'
import { untilDone } from '#kubelet/given/docker/docker-engine.ts'
import { connectEngine } from '../judge/sandbox/docker.ts'
import type { ClusterOptions } from './grade-on-cluster.ts'
import { versionOf } from './version.ts'

const NAME = 'brain-and-muscle/checker'
const BASE = `${NAME}-base:1`
/** The Dockerfile copies these, and the kit's folders. */
const FILES = ['package.json', 'package-lock.json', 'tsconfig.json']
/** An older version may still be in use. */
const KEPT_MS = 24 * 60 * 60 * 1000

/** Returns the image's name. Nothing is pulled. */
export async function ensureWorkerImage(
  root: string,
  { signal, progress }: Pick<ClusterOptions, 'signal' | 'progress'>,
): Promise<string> {
  if (process.platform !== 'linux') {
    throw new Error(
      'The image of the pods can only be made on Linux. Name one with --image: docs/grading-on-a-cluster.md.',
    )
  }
  const image = `${NAME}:${versionOf(root)}`
  const docker = await connectEngine(0)
  const known = await docker.listImages({ filters: { reference: [NAME] } })
  if (known.some(({ RepoTags }) => RepoTags?.includes(image))) return image
  progress('Making the image of the pods that grade …')
  await makeBase(docker, root)
  // Dockerode can make the archive, too, but compresses it, which takes longer than all the rest.
  const { stdout: context } = spawn('tar', ['-cC', root, ...FILES, ...kitFoldersIn(root), ...packagesOf(root)])
  const dockerfile = 'checker/cluster/Dockerfile'
  const options = { dockerfile, t: image, buildargs: { BASE }, abortSignal: signal }
  await untilDone(docker, await docker.buildImage(context, options))
  const old = known.filter(({ Created }) => Created * 1000 < Date.now() - KEPT_MS)
  await Promise.allSettled(old.map(({ Id }) => docker.getImage(Id).remove()))
  return image
}

/** This machine's Node, and what packages with machine code need besides. */
async function makeBase(docker: Dockerode, root: string): Promise<void> {
  const recipe = await demoRecipe()
  const packages = listFolder(join(root, 'node_modules'), { recursive: true })
  const programs = packages.filter((path) => path.endsWith('.node')).map((path) => join(root, 'node_modules', path))
  const files = new Map(recipe.files)
  for (const path of await librariesOf(programs)) files.set(placeOf(path), { kind: 'host', source: path })
  await importImage(docker, { ...recipe, reference: BASE, files }, NAME)
}

/** Without those that only the kit's own tests need, which are half of the bytes. */
function packagesOf(root: string): string[] {
  const { packages } = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')) as {
    packages: Record<string, { dev?: boolean }>
  }
  const inFolder = (folder: string) => listFolder(join(root, folder)).map((name) => `${folder}/${name}`)
  return inFolder('node_modules')
    .flatMap((path) => (path.includes('/@') ? inFolder(path) : path))
    .filter((path) => !path.includes('/.') && !packages[path]?.dev)
}
