/** An incident as the scenario of the cluster's screen. It runs in the Worker. */
import type { HandIn } from '#incidents/hand-in.ts'
import type { IncidentScenario } from '#incidents/incident.ts'
import { INCIDENTS } from '#incidents/list.ts'
import { prepare, type Run, scenarioOf } from '#incidents/start.ts'
import { history, trafficCommand } from '#incidents/traffic-command.ts'
import type { RouteSummary } from '#shop/traffic.ts'
import type { Command } from '#simulation/terminal/terminal.ts'
import type { CreateScenario } from '../cluster/scenario.ts'

export type Game = Pick<HandIn, 'incident' | 'seed' | 'rules'>
export type Briefing = Pick<IncidentScenario, 'report' | 'hints' | 'mutant' | 'namespace'> & {
  readonly files: readonly string[]
  /** The step whose tests mended code must pass. */
  readonly step: string
}
/** "reveal" ends the secret. "traffic" is answered with a `RouteState` for each route. */
export type IncidentRequest = 'traffic' | 'reveal'
/** What the player has typed after `npm run incident --`. The page carries it out. */
export type IncidentNews = (typeof COMMANDS)[number]

export interface RouteState extends RouteSummary {
  /** As the command `traffic` prints it. */
  readonly history: string
}

const COMMANDS = ['check', 'hint', 'reset'] as const
const RECENT_MS = 10_000

const incidentOf = (game: Game) => INCIDENTS.find(({ id }) => id === game.incident)!

/** A program of its own: the page needs the bug before it starts the cluster. */
export async function run(game: Game): Promise<Briefing> {
  const { report, hints, mutant, namespace, debrief, files = {} } = scenarioOf(incidentOf(game), game.seed).scenario
  return {
    report,
    hints,
    namespace,
    step: debrief.step,
    files: Object.keys(files),
    ...(mutant !== undefined && { mutant }),
  }
}

export const createScenario: CreateScenario<Game> = (game, tell) => {
  const incident = incidentOf(game)
  const { namespace, files = {} } = scenarioOf(incident, game.seed).scenario
  const passOn = (name: IncidentNews): [string, Command] => [
    `npm run incident -- ${name}`,
    () => {
      tell(name)
      return 0
    },
  ]
  let current: Run
  let isSecret = true
  return {
    namespace,
    files,
    async create(seed) {
      current = await prepare(incident, seed, { rules: game.rules })
      return current.cluster
    },
    setUp: () => current.begin(),
    commands: () => ({
      traffic: trafficCommand(current.traffic),
      ...current.scenario.commands,
      ...Object.fromEntries(COMMANDS.map(passOn)),
    }),
    isSecret: () => isSecret,
    answer(request, { elapsedMs }): RouteState[] {
      if (request === 'reveal') isSecret = false
      const { traffic } = current
      return traffic
        .summary(RECENT_MS)
        .map((summary) => ({ ...summary, history: history(traffic, summary.route, elapsedMs) }))
    },
  }
}
