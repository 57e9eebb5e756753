/** Which files of this machine the host container needs, and which paths they have there. */
import { readdirSync } from 'node:fs'
import { basename, isAbsolute, join, relative, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { BootOptions } from '../boot-options.ts'
import type { ClusterDirectory } from '../cluster-directory.ts'

export const CHORES = 'host-chores'

/** @param volume the path of the cluster's volume, which is the same in the container and on the engine's machine */
export function hostFiles(directory: ClusterDirectory, options: BootOptions, volume: string) {
  const { schedulerConfig, encryptionProviderConfig, auditPolicyFile } = options
  const settings = [schedulerConfig, encryptionProviderConfig, auditPolicyFile].filter((path) => path !== undefined)
  const choresFolder = choresFolderOf(directory)

  /** Other text than a path of the cluster stays as it is. */
  function inside(text: string): string {
    if (settings.includes(text)) return `/settings/${settings.indexOf(text)}/${basename(text)}`
    if (!isAbsolute(text) || !text.startsWith(directory.root + sep)) return text
    const path = relative(directory.root, text).replaceAll(sep, '/')
    // Logs and traces are passed on to this machine, and kept here.
    if (/^(logs|traces)\//.test(path)) return `/tmp/${basename(text)}`
    // As deep as in the kit's folder, so that stack traces end with the paths of the sources.
    return `${volume}/.cluster/${directory.name}/${path}`
  }

  function list(): Map<string, string> {
    // V8's compiled code fits only the Node that has made it.
    const own = [directory.pki, directory.programs, choresFolder]
      .flatMap(filesIn)
      .filter((path) => !path.endsWith('.cache'))
    const files = new Map([...own, ...settings].map((path) => [inside(path), path]))
    // The recipes of the images look for these beside their program.
    const images = fileURLToPath(new URL('../images/', import.meta.url))
    for (const path of [join(images, 'recipes.ts'), ...filesIn(join(images, 'rootfs'))]) {
      files.set(inside(join(choresFolder, relative(images, path))), path)
    }
    return files
  }

  return { inside, list, chores: inside(join(choresFolder, `${CHORES}.mjs`)) }
}

/** A folder of its own, so that a learner's edit does not bundle this program again. */
export function choresFolderOf({ programs }: ClusterDirectory): string {
  return join(programs, CHORES)
}

function filesIn(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
    entry.isFile() ? join(folder, entry.name) : [],
  )
}
