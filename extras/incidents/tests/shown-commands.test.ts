/** The commands that incidents show follow the rules for those of all pages: see the two gates in `authoring/gate`. */
import { expect, it } from 'vitest'
import { canHarm, commandLinesIn, HARMS, lacksEvents } from '#authoring/gate/harmful-commands.ts'
import { commandsIn } from '#authoring/gate/page-commands.ts'
import { pasteProblems } from '#authoring/gate/paste-problems.ts'
import { INCIDENTS } from '../list.ts'
import { scenarioOf, seedFor } from '../start.ts'

const shown = INCIDENTS.flatMap((incident) =>
  incident.causes.flatMap((cause) => {
    const { report, hints, debrief, repairs } = scenarioOf(incident, seedFor(incident, cause)).scenario
    const path = debrief.path.flatMap(({ command, meaning }) => [command, meaning])
    const prose = [debrief.cause, debrief.prevention, debrief.inRealClusters, debrief.inPowerShell]
    const text = [report, ...hints, ...path, ...prose, Object.values(repairs)[0]].join('\n')
    return commandLinesIn(text).map((command) => ({ place: `${incident.id}, ${cause}`, command }))
  }),
)
const placesOf = (isWrong: (command: string) => boolean) =>
  shown.filter(({ command }) => isWrong(command)).map(({ place, command }) => `${place}: ${command.trim()}`)

it('shows no command that can harm another cluster (if not: add --context=incident)', () => {
  expect(placesOf((command) => HARMS.test(command)).join('\n')).toContain('endless-drain, ')
  expect(placesOf(canHarm)).toEqual([])
})

it('asks for the Events where it describes several pods or ReplicaSets', () => {
  expect(placesOf(lacksEvents)).toEqual([])
})

it.each(INCIDENTS)('shows no command that fails on a Mac in the hints and the debrief of $id', (incident) => {
  for (const cause of incident.causes) {
    const { hints, debrief, repairs } = scenarioOf(incident, seedFor(incident, cause)).scenario
    const shownRepair = Object.values(repairs).slice(0, 1)
    const commands = [...hints.flatMap(commandsIn), ...debrief.path.map(({ command }) => command), ...shownRepair]
    expect(commands.flatMap(pasteProblems), cause).toEqual([])
  }
})
