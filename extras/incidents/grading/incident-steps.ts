/**
 * To the checker, incidents are the steps of one more lab: `incident.3` is incident 3. So all that holds for steps
 * holds for them.
 */
import type { Lab } from '#course/catalog.ts'
import type { Incident } from '#incidents/incident.ts'

/** The name of that lab. A delivery has its hand-ins under this name. */
export const INCIDENTS_FOLDER = 'incidents'

/** The ids of the steps have it in the place of a lab's number. */
const PREFIX = 'incident.'
const POINTS = 10
/** After all labs. */
const LAB_NUMBER = 100

export function numberOfIncident(step: string): number {
  return Number(step.slice(PREFIX.length))
}

/** The one file of each step is named after its incident's id. @param numbers from 1 */
export function labOfIncidents(all: readonly Incident[], numbers: Iterable<number>): Lab {
  const steps = [...numbers].map((number) => {
    const { id, title } = all[number - 1]!
    return { id: `${PREFIX}${number}`, title, points: POINTS, star: false, files: [id], tests: [], hints: [] }
  })
  return { number: LAB_NUMBER, name: INCIDENTS_FOLDER, title: 'Incidents', steps, core: { steps: [], built: '' } }
}
