/** Which files of this machine the host container needs, and which paths they have there. */
import { readdirSync } from 'node:fs'
import { basename, join, relative, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { ClusterDirectory } from '../data/cluster-directory.ts'

export const CHORES = 'host-chores'

/** The paths of the configuration files that the user has named. */
interface SettingsFiles {
  readonly schedulerConfig?: string | undefined
  readonly encryptionProviderConfig?: string | undefined
  readonly auditPolicyFile?: string | undefined
}

export interface HostFiles {
  /** The path in the container of the program `host-chores`. */
  readonly chores: string
  containerPathOf(path: string): string
  /** For an argument or a variable of a component: a path of the cluster is replaced, and other text stays as it is. */
  forContainer(text: string): string
  /** The files to copy: their paths on this machine, by their paths in the container. */
  list(): Map<string, string>
}

/** @param volume the path of the cluster's volume, which is the same in the container and on the engine's machine */
export function hostFiles(directory: ClusterDirectory, options: SettingsFiles, volume: string): HostFiles {
  const { schedulerConfig, encryptionProviderConfig, auditPolicyFile } = options
  const settings = [schedulerConfig, encryptionProviderConfig, auditPolicyFile].filter((path) => path !== undefined)
  const choresFolder = choresFolderOf(directory)

  /**
   * There are three cases:
   *
   * - A file of settings that the user has named goes into a folder of its own in `/settings`.
   * - Logs and traces go into `/tmp`, because they are passed on to this machine, and kept here.
   * - All else in the cluster's folder goes into the volume. It lies as deep there as in the kit's folder, so that stack
   *   traces end with the paths of the sources.
   */
  function containerPathOf(path: string): string {
    if (settings.includes(path)) return `/settings/${settings.indexOf(path)}/${basename(path)}`
    const inCluster = relative(directory.root, path).replaceAll(sep, '/')
    if (/^(logs|traces)\//.test(inCluster)) return `/tmp/${basename(path)}`
    return `${volume}/.cluster/${directory.name}/${inCluster}`
  }

  function forContainer(text: string): string {
    const isPathOfCluster = settings.includes(text) || text.startsWith(directory.root + sep)
    return isPathOfCluster ? containerPathOf(text) : text
  }

  function list(): Map<string, string> {
    // V8's compiled code fits only the Node that has made it.
    const own = [directory.pki, directory.programs, choresFolder]
      .flatMap(filesIn)
      .filter((path) => !path.endsWith('.cache'))
    const files = new Map([...own, ...settings].map((path) => [containerPathOf(path), path]))
    // The recipes of the images look for these beside their program.
    const images = fileURLToPath(new URL('../images/', import.meta.url))
    for (const path of [join(images, 'recipes.ts'), ...filesIn(join(images, 'rootfs'))]) {
      files.set(containerPathOf(join(choresFolder, relative(images, path))), path)
    }
    return files
  }

  return { chores: containerPathOf(join(choresFolder, `${CHORES}.mjs`)), containerPathOf, forContainer, list }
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
