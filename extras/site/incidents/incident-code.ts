/** The code that the incidents run, and the code that those of components show. */
import { type Bug, CODE_FOLDERS, needsCode } from '#incidents/components/bug.ts'
import { listCode, readBug, readSolution } from '#incidents/components/read-bug.ts'
import { INCIDENTS } from '#incidents/list.ts'
import { scenarioOf, seedFor } from '#incidents/start.ts'

export interface IncidentCode {
  /** By paths such as `03-scheduler/cache.ts`. */
  readonly solutions: Readonly<Record<string, string>>
  /** By the name of the mutant. */
  readonly bugs: Readonly<Record<string, Bug>>
}

export const INCIDENT_MODULES = ['extras/site/incidents/scenario.ts', 'extras/incidents/check-hand-in.ts']

/** An edition has no such code: see `hasBugs`. */
export function incidentCode(root: string): IncidentCode {
  const paths = Object.values(CODE_FOLDERS).flatMap((folder) => listCode(root, folder))
  const mutants = INCIDENTS.filter(needsCode).flatMap((incident) =>
    incident.causes.map((cause) => scenarioOf(incident, seedFor(incident, cause)).scenario.mutant!),
  )
  return {
    solutions: Object.fromEntries(paths.map((path) => [path, readSolution(root, path)])),
    bugs: Object.fromEntries(mutants.map((mutant) => [mutant, readBug(root, mutant)])),
  }
}
