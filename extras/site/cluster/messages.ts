/** What a page and the Worker with its cluster tell each other. All of it is plain data. */

import type { Problem } from '#pages/picture/explanation.ts'
import type { Mark, Outage, Overview } from '#pages/picture/overview.ts'
import type { Move } from '#simulation/moves.ts'
import type { FileChange, SavedTexts } from '#simulation/terminal/shared-files.ts'

/** The same seed and the same moves give the same cluster. */
export interface Moment {
  readonly seed: number
  readonly moves: readonly Move[]
  /** Whether it is the small cluster. */
  readonly small?: boolean | undefined
  /**
   * Whether only the images of `kit/course/registry.ts` can be pulled. Only the links of the first version lack it: their cluster
   * runs every image, and its scheduler does not spread pods by default.
   */
  readonly hasRegistry?: boolean | undefined
  /** Of the journal after these moves. */
  readonly digest?: string | undefined
}

export interface ClusterToRun {
  /** The files that somebody has written, by path. The solutions do the rest. */
  readonly files: Readonly<Record<string, string>>
  /** What the terminal can read, by path. */
  readonly manifests: Readonly<Record<string, string>>
  /** Default: 1. */
  readonly seed?: number | undefined
  /** Default: 3. */
  readonly nodes?: number | undefined
  /** The six components that learners write whole. */
  readonly small?: boolean | undefined
  /** Whether only the images of `kit/course/registry.ts` can be pulled. Without it, every image runs. */
  readonly hasRegistry?: boolean | undefined
  /** For another cluster: a module that exports `createScenario` (see `scenario.ts`), and the script that has it. */
  readonly scenario?: { readonly chunk: string; readonly module: string; readonly input: unknown } | undefined
  /** The path of a manifest that runs when the page first shows the cluster. */
  readonly opening?: string | undefined
  /** Played again, instead of an opening. The cluster is paused afterwards. */
  readonly moment?: Moment | undefined
  /** Whether time stands still at each write, for a picture to show it. */
  readonly isWatched: boolean
  /** Whether the page wants the sign `progress`. */
  readonly isSaved?: boolean
}

export type ClusterRequest =
  /** How many times faster than the page's clock the cluster's runs. 0 pauses it. */
  | { readonly do: 'pace'; readonly speed: number }
  | { readonly do: 'next-write' }
  /** Without a time: to the write before the last one. */
  | { readonly do: 'rewind'; readonly toMs?: number }
  | { readonly do: 'play'; readonly move: Move | readonly Move[] }
  | { readonly do: 'explain'; readonly id: string }
  | { readonly do: 'moment' }
  /** With `files`, the page hears what the command writes: see `shared-files.ts`. */
  | { readonly do: 'run'; readonly script: string; readonly history?: readonly string[]; readonly files?: SavedTexts }
  | { readonly do: 'interrupt' }
  /** The files of the terminal, for an editor beside it. */
  | { readonly do: 'write-file'; readonly path: string; readonly text: string }
  | { readonly do: 'read-file'; readonly path: string }
  /** Whether the cluster has this manifest. */
  | { readonly do: 'is-applied'; readonly text: string }
  | { readonly do: 'complete'; readonly line: string; readonly files?: SavedTexts | undefined }
  /** The answer to the sign `edit`. Without a text, the edit is cancelled. */
  | { readonly do: 'edited'; readonly text: string | undefined }
  | { readonly do: 'scenario'; readonly request: unknown }
  | ServiceRequest

export interface ServiceRequest {
  readonly do: 'request'
  /** "hello"; with a namespace or a port, "default/hello" or "hello:http". */
  readonly service: string
  /** Where the client runs, or whose node port a client outside the cluster uses. */
  readonly node: string
  readonly from: 'pod' | 'outside'
}

export interface ServiceAnswer {
  readonly text: string
  /** The id of the pod that the request was sent to. */
  readonly pod?: string | undefined
  /** Each rule that decided, and what it did. */
  readonly rules: readonly { readonly does: string; readonly text: string }[]
}

export type ClusterSign =
  | { readonly frame: Frame }
  /** The cluster has no frame yet, but no code blocks its Worker. */
  | { readonly isStarting: true }
  | { readonly replayedMs: number }
  | { readonly progress: Moment }
  | { readonly fileChanges: readonly FileChange[] }
  | { readonly news: unknown }
  | { readonly output: string; readonly stream: 'stdout' | 'stderr' }
  | { readonly edit: string; readonly name: string }

/** What has changed since the last frame. */
export interface Frame {
  /** After a start, a rewind or the end of a secret: the page forgets the marks that it has. */
  readonly isFirst: boolean
  readonly nowMs: number
  readonly speed: number
  /** After a step back in time: how many of the reader's changes wait to be played again. */
  readonly laterChanges: number
  /** How long the page may take to show the new marks. */
  readonly showMs: number
  /** Absent if it is as before. */
  readonly overview?: Overview | undefined
  readonly marks: readonly Mark[]
  readonly outages: readonly Outage[]
  /** The components that have renewed a Lease. */
  readonly heartbeats: readonly string[]
  readonly problems: readonly Problem[]
}

/** A command for the terminal, or a request. */
export type Action = {
  readonly label: string
  /** The button "Break it" plays the first fault that has this mark. */
  readonly isFeatured?: true
} & ({ readonly command: string } | { readonly request: ClusterRequest })
