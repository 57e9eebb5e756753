/** The labs with their mutants, for tools that would give a wrong result if a mutant were left out. */
import { type Lab, readCatalog } from '#course/catalog.ts'
import { type Mutant, readMutants } from '#course/mutants.ts'

export interface Course {
  readonly root: string
  readonly labs: readonly Lab[]
  readonly mutants: readonly Mutant[]
}

/** Throws an error that names each malformed mutant. */
export function readCourse(root: string, labs: readonly Lab[] = readCatalog(root)): Course {
  const { mutants, problems } = readMutants(root, labs)
  if (problems.length > 0) throw new Error(problems.join('\n'))
  return { root, labs, mutants }
}
