/** What the learner does in a shop lesson, and how it is judged. The lesson's text is in `lessons/`, by the same name. */
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { Terminal } from '#simulation/terminal/terminal.ts'
import type { Customers } from './customers.ts'
import type { History } from './history.ts'

/** The name of the manifest in the shop's terminal. */
export const MANIFEST = 'shop.yaml'
export const APPLY = `kubectl apply -f ${MANIFEST}`
/** The command of the shop's terminal that starts a fault. */
export const BEGIN = 'begin'

export interface Exercise {
  /** The file as the learner finds it. */
  readonly manifest: string
  /** The lesson works on the learner's own file, `labs/shop.yaml`. `manifest` stands in while there is none. */
  readonly isOwnManifest?: boolean
  /** What has happened before the learner comes. Default: the manifest was applied. */
  readonly setUp?: readonly Action[]
  /** They are reached in this order, and stay reached. */
  readonly goals: readonly Goal[]
  /** One way to reach all goals. */
  readonly answer: readonly Action[]
}

/** A command for the terminal, or a new text of the manifest. */
export type Action = string | { readonly manifest: string }

/** A goal looks at the cluster, the customers and the file, and never at what was typed. */
export type Goal = StateGoal | FaultGoal

export interface StateGoal {
  /** Markdown */
  readonly text: string
  /** A sentence about what is missing, or undefined if the goal is reached. It says what it sees, or which command shows more. */
  missing(world: World): string | undefined
}

/** The learner starts the fault, and can start it again if the shop has not got through it. */
export interface FaultGoal {
  readonly text: string
  /** For the button: "Switch a node off". */
  readonly label: string
  /** Resolves with a sentence about what went wrong, or with undefined. */
  play(world: World): Promise<string | undefined>
}

export interface World {
  readonly cluster: SimulatedCluster
  readonly customers: Customers
  readonly history: History
  readonly terminal: Terminal
  /** The text of the file, as it was at the last command. */
  readonly manifest: string
  /** When the goal before this one was reached, or the learner came. It counts from the start of the cluster. */
  readonly goalBeganMs: number
  /** Resolves when so much simulated time has passed. */
  wait(ms: number): Promise<void>
  /** Tells the learner what is happening, and marks the time in the chart of customers. */
  announce(text: string): void
}
