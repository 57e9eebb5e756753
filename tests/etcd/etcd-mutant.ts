/** Our etcd with one of the mutants of lab 1, to check that a trial finds it. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readCatalog } from '#course/catalog.ts'
import { readMutants } from '#course/mutants.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { ensurePrograms } from '#loading/programs.ts'

/** @param name from `authoring/mutants/01-etcd-raft.yaml` */
export async function bundleMutant(name: string): Promise<{ readonly bundle: string; remove(): Promise<void> }> {
  const { mutants } = readMutants(repositoryRoot, readCatalog())
  const mutant = mutants.find((one) => one.lab.number === 1 && one.name === name)
  if (!mutant) throw new Error(`authoring/mutants/01-etcd-raft.yaml has no mutant "${name}"`)
  const directory = await mkdtemp(join(tmpdir(), 'etcd-program-'))
  // A mutant changes the solution, so the solution must run.
  const replaced = new Map([[join(repositoryRoot, mutant.file), mutant.source]])
  await ensurePrograms({ programs: ['etcd'], directory, mine: undefined, replaced })
  return { bundle: join(directory, 'etcd.mjs'), remove: () => rm(directory, { recursive: true, force: true }) }
}
