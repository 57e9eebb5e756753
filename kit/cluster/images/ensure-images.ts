/**
 * Makes the kit's own images where they are missing or stale. Nothing is ever pulled.
 *
 * An image carries two labels: what it was made by (a hash of the recipes, and of where the host has the programs that they look
 * for), and which files of the host it was made of (path, size, time of change). It is stale when either differs now, for instance
 * after an upgrade of the host's Node, or when nft has been installed. So to check takes a few milliseconds; to build takes seconds.
 * Several processes may do this at once: the last tag wins, and all of them are right.
 *
 * Guarantee: an image is used only after its programs have run in it, with limits as in a pod.
 */
import { createHash } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import type Dockerode from 'dockerode'
import { listFolder } from '#kit/system/junk-files.ts'
import { untilDone } from '#kubelet/given/docker/docker-engine.ts'
import { runWithLimits } from './engine-limits.ts'
import { findProgram } from './host-program.ts'
import {
  DEMO_IMAGE,
  demoRecipe,
  type ImageRecipe,
  NODE_IMAGE,
  nodeRecipe,
  PAUSE_IMAGE,
  PROGRAMS,
  pauseRecipe,
} from './recipes.ts'
import { hostFilesOf, stampOf, tarStream } from './root-filesystem.ts'
import { withinLimit } from './time-limit.ts'

export interface ImageProgress {
  readonly reference: string
  readonly step: 'building' | 'built' | 'present'
}

const MADE_BY_LABEL = 'brain-and-muscle.image'
const MADE_OF_LABEL = 'brain-and-muscle.image-files'
const IMPORT_TIMEOUT_MS = 300_000

const RECIPES: Readonly<Record<string, () => Promise<ImageRecipe>>> = {
  [PAUSE_IMAGE]: pauseRecipe,
  [NODE_IMAGE]: nodeRecipe,
  [DEMO_IMAGE]: demoRecipe,
}

/** Resolves when `pause:1`, `node:1` and `demo:1` are there, or those of them that are asked for. */
export async function ensureImages(
  docker: Dockerode,
  report: (progress: ImageProgress) => void = () => {},
  references: readonly string[] = Object.keys(RECIPES),
): Promise<void> {
  const madeBy = await hashOfRecipes()
  const recipes = Object.entries(RECIPES).filter(([reference]) => references.includes(reference))
  const made = await Promise.allSettled(
    recipes.map(async ([reference, recipe]) => {
      if (await isFresh(docker, reference, madeBy)) return report({ reference, step: 'present' })
      report({ reference, step: 'building' })
      await importImage(docker, await recipe(), madeBy)
      report({ reference, step: 'built' })
    }),
  )
  // Only now, because an error ends the process, and the container that checks another image must be removed before.
  for (const result of made) if (result.status === 'rejected') throw result.reason
  await removeSuperseded(docker)
}

async function isFresh(docker: Dockerode, reference: string, madeBy: string): Promise<boolean> {
  const [image] = await docker.listImages({ filters: { reference: [reference] } })
  const { [MADE_BY_LABEL]: madeByThen, [MADE_OF_LABEL]: madeOf } = image?.Labels ?? {}
  if (madeByThen !== madeBy || !madeOf) return false
  const then = JSON.parse(decodeURIComponent(madeOf)) as Record<string, string>
  const same = await Promise.all(Object.entries(then).map(async ([path, stamp]) => (await stampOf(path)) === stamp))
  return same.every(Boolean)
}

/** Of the code that decides what goes in, of the scripts that do, and of the programs that this machine has. */
export async function hashOfRecipes(find = findProgram): Promise<string> {
  const scripts = new URL('./rootfs/', import.meta.url)
  const names = listFolder(scripts).sort()
  const files = [new URL('./recipes.ts', import.meta.url), ...names.map((name) => new URL(name, scripts))]
  const hash = createHash('sha256')
  for (const file of files) hash.update(await readFile(file)).update('\0')
  const programs = await Promise.all(PROGRAMS.map(find))
  hash.update(JSON.stringify([process.execPath, ...programs]))
  return hash.digest('hex').slice(0, 16)
}

export async function importImage(docker: Dockerode, recipe: ImageRecipe, madeBy: string): Promise<void> {
  const [repo = '', tag = ''] = recipe.reference.split(':')
  // Nobody uses it under this name.
  const draftTag = `draft-${process.pid}`
  const draft = `${repo}:${draftTag}`
  // Podman takes one label from each instruction, and reads quotes in another way than Docker.
  const madeOf = encodeURIComponent(JSON.stringify(await hostFilesOf(recipe.files))).replaceAll("'", '%27')
  const changes = [...recipe.config, `LABEL ${MADE_BY_LABEL}=${madeBy}`, `LABEL ${MADE_OF_LABEL}=${madeOf}`]
  const tarball = tarStream(recipe.files) as unknown as NodeJS.ReadableStream
  const imported = docker.importImage(tarball, { repo, tag: draftTag, changes }).then((news) => untilDone(docker, news))
  await withinLimit(imported, IMPORT_TIMEOUT_MS, `The image ${recipe.reference} was not imported`)
  try {
    await runPrograms(docker, recipe, draft)
    await docker.getImage(draft).tag({ repo, tag })
  } finally {
    await docker.getImage(draft).remove()
  }
}

async function runPrograms(docker: Dockerode, { reference, check }: ImageRecipe, image: string): Promise<void> {
  const command = ['/bin/sh', '-c', check]
  const { exitCode, output } = await runWithLimits(docker, { image, command, label: { [MADE_BY_LABEL]: 'check' } })
  if (exitCode === 0) return
  throw new Error(
    `The image ${reference} was built from programs of this machine, but they do not run in a container. ` +
      `"${check}" exited with ${exitCode}:\n${output.trimEnd().split('\n').slice(0, 10).join('\n')}`,
  )
}

/**
 * Images of ours that lost their tag to a newer one. One that a container still uses stays until the next time; so does a
 * very young one, which another process may be about to tag.
 */
async function removeSuperseded(docker: Dockerode): Promise<void> {
  const superseded = await docker.listImages({ filters: { dangling: ['true'], label: [MADE_BY_LABEL] } })
  const old = superseded.filter(({ Created }) => Created * 1000 < Date.now() - 60_000)
  await Promise.all(
    old.map(({ Id }) =>
      docker
        .getImage(Id)
        .remove()
        .catch(() => {}),
    ),
  )
}
