/** The programs of a cluster, bundled in its directory. A second start finds the bundles of the first one. */

import { join } from 'node:path'
import { repositoryRoot } from '#kit/repository-root.ts'
import { listFolder } from '#kit/system/junk-files.ts'
import { LAB_OF, withSlashes } from '#loading/component-sources.ts'
import { ensurePrograms } from '#loading/programs.ts'
import type { ClusterDirectory } from '../data/cluster-directory.ts'
import type { SmallLabs } from '../small/small-cluster.ts'
import { type Program, programsOf, sourceOf } from './components.ts'

/** @param mine the learner's labs, "3" or "1,4" or "all". Throws with the file and line of a syntax error. */
export async function bundlePrograms(
  directory: ClusterDirectory,
  mine: string | undefined,
  small?: SmallLabs,
  ownFiles?: readonly string[],
): Promise<void> {
  const programs = programsOf(small).map((program) => sourceOf(program, small))
  const only = ownFiles ?? (mine && small ? filesInUse(small) : undefined)
  await ensurePrograms({ programs, directory: directory.programs, mine, only })
}

export function programFile(directory: ClusterDirectory, program: Program, small?: SmallLabs): string {
  return join(directory.programs, `${sourceOf(program, small)}.mjs`)
}

/** A small component needs no other step. So the learner's other files of its lab, which may be half done, stay out. */
function filesInUse(small: SmallLabs): string[] {
  return Object.values(LAB_OF).flatMap((lab) =>
    listFolder(join(repositoryRoot, 'solutions', lab), { recursive: true })
      .filter((file) => file.startsWith('small-') || !small.includes(Number.parseInt(lab, 10)))
      .map((file) => `labs/${lab}/src/${withSlashes(file)}`),
  )
}
