/** An incident with its seed and its saved moves: how the commands find it, and how they start its server. */
import { readJsonFile, writeJsonFile } from '#cluster/data/cluster-directory.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { UsageError } from '#terminal/usage-error.ts'
import { type Bug, needsCode, WHY_NO_CODE } from '../components/bug.ts'
import { hasBugs, readBug } from '../components/read-bug.ts'
import { type HandIn, SAVED_BY_OTHER_VERSION } from '../hand-in.ts'
import type { Incident, IncidentScenario } from '../incident.ts'
import { kitVersion } from '../kit-version.ts'
import { INCIDENTS } from '../list.ts'
import { scenarioOf } from '../start.ts'
import { changedCode } from './code-copy.ts'
import { numberOf, printMarkdown, whileShowing } from './messages.ts'
import { OPENED, type Opened, placesOf } from './places.ts'
import { runProgram } from './run-program.ts'
import { type Saved, writeSaved } from './saves.ts'

export interface Game {
  readonly incident: Incident
  readonly scenario: IncidentScenario
  readonly saved: Saved
  readonly bug: Bug | undefined
}

/** The incident that was started last. */
export function openedIncident(): Incident | undefined {
  const opened = readJsonFile<Opened>(OPENED)
  return INCIDENTS.find(({ id }) => id === opened?.incident)
}

export function gameOf(incident: Incident, saved: Saved): Game {
  if (needsCode(incident) && !hasBugs(root))
    throw new UsageError(`Incident ${numberOf(incident)} cannot start. ${WHY_NO_CODE}`)
  const { scenario } = scenarioOf(incident, saved.seed)
  return { incident, scenario, saved, bug: scenario.mutant === undefined ? undefined : readBug(root, scenario.mutant) }
}

/** The programs that only this incident has, such as `machine`. */
export function ownCommands({ scenario }: Game): string[] {
  return Object.keys(scenario.commands ?? {}).map((name) => name.split(' ')[0]!)
}

/** All files that differ from the solutions: the bug, and over it the player's changes. */
export function codeToRun({ incident, bug }: Game): Pick<HandIn, 'code'> {
  return bug ? { code: { [bug.path]: bug.source, ...changedCode(incident.id, bug) } } : {}
}

/** Starts the server with this save. The caller holds the lock, and has stopped the previous server. */
export async function serve(game: Game, saved: Saved): Promise<void> {
  const { incident, scenario } = game
  const { moves } = saved
  // These files come first, so that `reset` finds the incident if it cannot be continued.
  writeSaved(saved)
  writeJsonFile(OPENED, { incident: incident.id } satisfies Opened)
  if (moves.length === 0) writeFiles(placesOf(incident.id).files, Object.entries(scenario.files ?? {}))
  const version = kitVersion(root)
  if (moves.length > 0 && saved.kitVersion !== version) printMarkdown(SAVED_BY_OTHER_VERSION, [])
  const doing = moves.length === 0 ? 'starting the cluster' : 'replaying what you have done so far'
  const task = { ...saved, do: 'serve', kitVersion: version, ...codeToRun(game) } as const
  const { pid } = await whileShowing(doing, runProgram(task))
  writeJsonFile(OPENED, { incident: incident.id, pid } satisfies Opened)
}
