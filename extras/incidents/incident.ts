/**
 * The form of an incident: a report of a symptom, a cluster in trouble, and a check of the outcome.
 *
 * An incident has several causes. The seed chooses one of them, with names and numbers, and the result is an `IncidentScenario`.
 */

import type { Route, Traffic } from '#shop/traffic.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { Fault } from '#simulation/moves.ts'
import type { ClusterOptions } from '#simulation/parts.ts'
import type { Command } from '#simulation/terminal/terminal.ts'
import type { Random } from '#simulators/random.ts'
import { oneLine } from './one-line.ts'

export interface Incident<Cause extends string = string> {
  /** The name of its folder. It is stored in hand-ins, so it never changes. */
  readonly id: string
  /** The symptom, never the cause. */
  readonly title: string
  readonly kind: 'ticket' | 'workload' | 'cluster' | 'component'
  /** About how long a player needs. */
  readonly minutes: number
  /** The lab whose guide lists it. */
  readonly lab: number
  readonly causes: readonly Cause[]
  /** Describes the scenario, and runs nothing. All names and numbers come from `random`. */
  plan(cause: Cause, random: Random): IncidentScenario
}

export const KIND_NAMES: Readonly<Record<Incident['kind'], string>> = {
  ticket: 'Begin here, after the shop lessons',
  workload: 'The workload',
  cluster: 'The cluster',
  component: 'The code of a component',
}

export interface IncidentScenario {
  /** What a colleague would write. It states all that the check demands, and never names the cause. */
  readonly report: string
  /** The hints say where to look, what to ask, and what is wrong. */
  readonly hints: readonly [string, string, string]
  /** The namespace of the application. It exists before `setUp`, and kubectl starts in it. */
  readonly namespace: string
  /** Options such as the pretend `images`. Default: three nodes without leader election. */
  readonly cluster?: ClusterOptions
  /** In an incident of a component: its bug, as `components/bug.ts` explains. */
  readonly mutant?: string
  /** What the customers ask for. */
  readonly routes: readonly Route[]
  /** By path: the files in the player's terminal. */
  readonly files?: Readonly<Record<string, string>>
  /** More programs for the player. They change the cluster only by moves. */
  readonly commands?: Readonly<Record<string, Command>>
  /** A sentence for the timeline about a move of these programs. A hand-in may not contain a move that has none. */
  describeMove?(move: Fault): string | undefined
  /** Builds the application, and lets the trouble begin. */
  setUp(stage: IncidentStage): Promise<void>
  /** Judges the outcome with `demand`. It runs on a copy of the player's cluster, so it may break anything. */
  check(stage: IncidentStage): Promise<void>
  readonly debrief: Explanation
  /** Terminal scripts that pass the check, by what they do. The debrief shows the first. */
  readonly repairs: Readonly<Record<string, string>>
  /** Tempting scripts that do not pass. */
  readonly wrongRepairs: Readonly<Record<string, string>>
}

export interface Explanation {
  readonly cause: string
  /** The shortest way to the cause. A test runs each command, and looks for `shows` in its output. */
  readonly path: readonly { readonly command: string; readonly shows: string; readonly meaning: string }[]
  /** The `shop.yaml` that the repairs apply. The page of a ticket has an editor for that file. */
  readonly manifest?: string
  /** What differs in PowerShell, if the first repair needs tools of a Unix shell. */
  readonly inPowerShell?: string
  readonly prevention: string
  /** Where a real cluster behaves in another way. */
  readonly inRealClusters?: string | undefined
  /** The step that builds the mechanism, such as "3.2". */
  readonly step: string
  /** A real outage that was the model. */
  readonly outage?: { readonly name: string; readonly url: string; readonly story: string }
}

/** The cluster of an incident with its customers, as `setUp` and `check` get it. */
export interface IncidentStage {
  readonly cluster: SimulatedCluster
  readonly traffic: Traffic
  readonly namespace: string
  /** The version of the rules. A game keeps its verdict, so a check skips the demands that are newer than this. */
  readonly rules: number
  /** Applies objects, or YAML. An object without a namespace gets the application's. */
  apply(...manifests: readonly (string | object)[]): Promise<void>
  /** Runs a terminal script. Throws if it fails. Resolves with its output. */
  run(script: string): Promise<string>
  /** The same, but a failure is a result. */
  attempt(script: string): Promise<{ readonly ok: boolean; readonly output: string }>
  /** Adds a line to the debrief's timeline, at the present time. */
  note(text: string): void
  /** Removes the warnings that the set-up has caused so far, from the cluster and from the timeline. */
  forgetSetUp(): Promise<void>
}

/** Ends a check with what is still wrong. */
export class Unsolved extends Error {}

/** A problem that checks did not look for before the rules of version 2. So a check must look for it last. */
export class TooManyRights extends Unsolved {}

/** @param problem an outcome that the player can see, never the cause or the repair */
export function demand(isMet: unknown, problem: string): asserts isMet {
  if (!isMet) throw new Unsolved(oneLine(problem))
}
