/**
 * Starts an incident on a simulated cluster of its own.
 *
 * Guarantee: the incident, the seed and the player's moves decide the whole run. The rules decide only its verdict.
 */
import type { CoreEvent } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { yamlText } from '#kit/yaml.ts'
import { createContainerShell } from '#shop/container-shell.ts'
import { Traffic } from '#shop/traffic.ts'
import { createCluster, type SimulatedCluster } from '#simulation/cluster.ts'
import type { Fault, Move } from '#simulation/moves.ts'
import type { ClusterOptions } from '#simulation/parts.ts'
import { seededRandom } from '#simulation/seeded-entropy.ts'
import { createTerminal, type Terminal, type TerminalOptions } from '#simulation/terminal/terminal.ts'
import { RULES } from './hand-in.ts'
import type { Incident, IncidentScenario, IncidentStage } from './incident.ts'
import { Timeline } from './timeline.ts'
import { trafficCommand } from './traffic-command.ts'

const DEFAULTS: ClusterOptions = { leaderElection: false, journalLimit: 5_000 }

export interface RunOptions extends ClusterOptions {
  /** The version of the rules. Default: that of a new game. */
  readonly rules?: number | undefined
}

/** What this seed makes of the incident. No cluster is started. */
export function scenarioOf(incident: Incident, seed: number): { cause: string; scenario: IncidentScenario } {
  if (!Number.isSafeInteger(seed) || seed < 0) throw new RangeError(`A seed is a whole number from 0, not ${seed}.`)
  const random = seededRandom(seed, incident.id)
  const cause = random.pick(incident.causes)
  return { cause, scenario: incident.plan(cause, random) }
}

/** The lowest seed that gives this cause. */
export function seedFor(incident: Incident, cause: string, from = 1): number {
  if (!incident.causes.includes(cause)) throw new RangeError(`The incident ${incident.id} has no cause "${cause}".`)
  let seed = from
  while (scenarioOf(incident, seed).cause !== cause) seed++
  return seed
}

/** Resolves when the trouble has begun. */
export async function start(incident: Incident, seed: number, options: RunOptions = {}): Promise<Run> {
  const run = await prepare(incident, seed, options)
  await run.begin()
  return run
}

/** The cluster is still empty. A page begins to draw it before it calls `begin`. */
export async function prepare(incident: Incident, seed: number, options: RunOptions = {}): Promise<Run> {
  const { cause, scenario } = scenarioOf(incident, seed)
  const { rules = RULES, ...chosen } = options
  const components = { ...scenario.cluster?.components, ...chosen.components }
  const containerShell = createContainerShell(() => cluster)
  const allOptions = { ...DEFAULTS, ...scenario.cluster, ...chosen, components, containerShell, seed }
  const cluster: SimulatedCluster = await createCluster(allOptions)
  return new Run(incident, cause, scenario, cluster, rules)
}

/** An incident that is being played, on a cluster of its own. */
export class Run implements IncidentStage {
  readonly incident: Incident
  readonly seed: number
  readonly rules: number
  readonly cause: string
  readonly scenario: IncidentScenario
  readonly cluster: SimulatedCluster
  readonly namespace: string
  readonly traffic: Traffic
  readonly timeline = new Timeline()
  /** When the player took over, since the start of the cluster. */
  beganMs = 0
  #firstMove = 0

  constructor(incident: Incident, cause: string, scenario: IncidentScenario, cluster: SimulatedCluster, rules: number) {
    this.incident = incident
    this.rules = rules
    this.seed = cluster.seed
    this.cause = cause
    this.scenario = scenario
    this.cluster = cluster
    this.namespace = scenario.namespace
    this.traffic = new Traffic(cluster, scenario.routes, (sample) => this.timeline.addSample(sample))
    cluster.journal.onWrite((write) => this.timeline.addWrite(write))
    cluster.onFault((fault) => this.#noteFault(fault))
  }

  /** The moves of the player. With the incident's id and the seed, they are a hand-in. */
  get moves(): Move[] {
    return this.cluster.moves.slice(this.#firstMove)
  }

  /** Sets the scenario up, and hands the cluster over to the player. */
  async begin(): Promise<void> {
    if (this.namespace !== 'default') await this.run(`kubectl create namespace ${this.namespace}; sleep 0.1`)
    await this.scenario.setUp(this)
    this.traffic.start()
    // Waits that follow each other are one move. This request keeps the player's first wait apart.
    await this.cluster.play({ type: 'request', method: 'GET', path: '/version' })
    this.#firstMove = this.cluster.moves.length
    this.beganMs = this.cluster.elapsedMs
    this.note('You are called.')
    this.timeline.hasPlayer = true
  }

  createTerminal(options: Omit<TerminalOptions, 'cluster'> = {}): Terminal {
    const { cluster, namespace, scenario } = this
    return createTerminal({
      namespace,
      ...options,
      cluster,
      files: { ...scenario.files, ...options.files },
      commands: { traffic: trafficCommand(this.traffic), ...scenario.commands, ...options.commands },
    })
  }

  async apply(...manifests: readonly (string | object)[]): Promise<void> {
    const text = manifests.map((each) => (typeof each === 'string' ? each : yamlText(each))).join('\n---\n')
    await this.run('kubectl apply -f manifest.yaml', { 'manifest.yaml': text })
  }

  async run(script: string, files?: Record<string, string>): Promise<string> {
    const { ok, output } = await this.attempt(script, files)
    if (!ok) throw new Error(`In the incident ${this.incident.id}, this has failed:\n${script}\n${output}`)
    return output
  }

  async attempt(script: string, files: Record<string, string> = {}): Promise<{ ok: boolean; output: string }> {
    const parts: string[] = []
    const exitCode = await this.createTerminal({ files }).run(script, { write: (text) => void parts.push(text) })
    return { ok: exitCode === 0, output: parts.join('') }
  }

  note(text: string): void {
    this.timeline.add(this.cluster.elapsedMs, text)
  }

  async forgetSetUp(): Promise<void> {
    const warnings = this.cluster.list<CoreEvent>(resources.events).filter(({ type }) => type === 'Warning')
    for (const { metadata } of warnings)
      await this.cluster.client.delete(resources.events, { namespace: metadata.namespace!, name: metadata.name })
    this.timeline.clear()
  }

  #noteFault(fault: Fault): void {
    if (!this.timeline.hasPlayer) return
    const text = fault.type === 'crash' ? `You kill ${fault.component}.` : this.scenario.describeMove?.(fault)
    if (text) this.note(text)
  }
}
