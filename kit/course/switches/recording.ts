/**
 * The recorded runs of a chapter with switches: one for each setting of the manifest, in each situation. Pages and the
 * terminal draw their figures from this data, and run no cluster. All times are seconds since the figure's beginning.
 */

/** The parts of a recording that an author writes. */
export interface Outline {
  /** YAML in which `{{name}}` stands for a switch, either as a value or as a line of its own. */
  readonly manifest: string
  readonly switches: readonly Switch[]
  readonly situations: readonly Situation[]
  readonly goal: string
  /** The words for the row below the pods, such as "requests", "answered" and "lost". */
  readonly counted: { readonly label: string; readonly good: string; readonly bad: string }
}

export interface Recording extends Outline {
  /** By `runKey`. */
  readonly runs: Readonly<Record<string, Run>>
}

export interface Switch {
  readonly name: string
  readonly label: string
  /** A value contains no space or comma. */
  readonly values: readonly string[]
  /** For a switch on a line of its own: the YAML of each value. A value without an entry leaves no lines. */
  readonly lines?: Readonly<Record<string, string>>
}

/** The value of each switch, by its name. */
export type Setting = Readonly<Record<string, string>>

export interface Situation {
  readonly name: string
  readonly title: string
  /** A multiple of `COLUMNS`. */
  readonly seconds: number
  /** The chapter shows it in a figure, but the goal does not include it. */
  readonly isException?: boolean | undefined
}

export interface Run extends Verdict {
  readonly rows: readonly Row[]
  /** What the situation does to the cluster. */
  readonly periods: readonly Period[]
  readonly decisions: readonly Decision[]
  /** The requests or invoices, in equal slices of the run. */
  readonly good: readonly number[]
  readonly bad: readonly number[]
}

export interface Verdict {
  readonly meetsGoal: boolean
  readonly outcome: string
}

/** A row holds one pod at a time. */
export interface Row {
  readonly label: string
  readonly bars: readonly Bar[]
}

export interface Period {
  readonly from: number
  readonly to: number
  readonly text: string
}

/** Its `state` compares the truth with what Kubernetes believes, and its `text` says what the program does. */
export interface Bar extends Period {
  readonly state: PodState
}

export const POD_STATES = {
  serving: { symbol: '=', meaning: 'ready, and answers' },
  failing: { symbol: 'x', meaning: 'ready, but fails' },
  unused: { symbol: 'o', meaning: 'works, but not ready' },
  down: { symbol: '-', meaning: 'not ready' },
  waiting: { symbol: '.', meaning: 'waits to start' },
  running: { symbol: '=', meaning: 'runs' },
  terminating: { symbol: '~', meaning: 'terminating' },
} as const

export type PodState = keyof typeof POD_STATES

/** A decision that a component makes several times has several marks. */
export interface Decision {
  readonly component: string
  /** It continues the sentence that begins with the component. */
  readonly text: string
  readonly marks: readonly Mark[]
}

export interface Mark {
  readonly at: number
  /** The index of the pod's row, if the decision is about one pod. */
  readonly row?: number | undefined
}

/** A time line has this many columns, on a page and as text. */
export const COLUMNS = 60

export function runKey({ switches }: Outline, situation: Situation, setting: Setting): string {
  return [situation.name, ...switches.map(({ name }) => setting[name])].join(' ')
}

export function situationsOfGoal<Each extends Situation>(situations: readonly Each[]): Each[] {
  return situations.filter(({ isException }) => !isException)
}

/** Every combination of the values. */
export function settingsOf(switches: readonly Switch[]): Setting[] {
  let settings: Setting[] = [{}]
  for (const { name, values } of switches) {
    settings = settings.flatMap((setting) => values.map((value) => ({ ...setting, [name]: value })))
  }
  return settings
}

/** Adds up neighbouring counts, so that there is one for each column. */
export function inColumns(counts: readonly number[]): number[] {
  const width = counts.length / COLUMNS
  return Array.from({ length: COLUMNS }, (_, column) => sum(counts.slice(column * width, (column + 1) * width)))
}

export function sum(counts: readonly number[]): number {
  return counts.reduce((total, count) => total + count, 0)
}
