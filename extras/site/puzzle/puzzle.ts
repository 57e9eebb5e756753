/**
 * A puzzle makes a chapter's obvious code editable, and plays the step's demo with the reader's lines in its place.
 *
 * The lines become a function in a module of their own, which our solution calls. So they see only the names that the
 * puzzle offers, they cannot clash with ours, and their line numbers are the editor's.
 *
 * Each puzzle is a file in `extras/site/authoring/puzzles`, named after its step. Its texts may have `code` in backticks.
 * The file also has the fields of `TrailTexts` in `trail.ts`.
 */
import { type Figure, hasHarm } from '#course/runner/demos/figure.ts'
import type { Recording } from '#course/switches/recording.ts'

/** The fields of a puzzle's file that a page needs. */
interface PuzzleTexts {
  /** What to achieve. It does not say how. */
  readonly task: string
  /** What the lines must return or change. */
  readonly result: string
  /** At most four expressions that the lines can use, each with an example value. */
  readonly names: Readonly<Record<string, string>>
  /** The exports of the step's demo that count, in the order in which a reader meets them. */
  readonly situations: readonly string[]
  /** By situation: what a reader needs to know about it, beyond its `about`. */
  readonly notes?: Readonly<Record<string, string>>
  /** Hidden code around the reader's lines, such as `return rules`. `before` must be one line. */
  readonly before?: string
  readonly after?: string
  /** The printed lines with as few changes as possible, and a comment that explains them. */
  readonly repair: string
}

export interface PuzzleFile extends PuzzleTexts {
  /**
   * It takes the place of the obvious code in our solution. `yourLines({ … })` runs the reader's lines with these names,
   * and `required(…)` throws if they have returned nothing.
   */
  readonly call: string
  /** For the gate: other right lines, and wrong ones, each with the first situation in which they do harm. */
  readonly secondDesign: string
  readonly wrong: readonly { readonly harms: string; readonly lines: string; readonly throws?: string }[]
}

export interface Puzzle extends PuzzleTexts {
  readonly step: string
  readonly obvious: string
  /** The path of the step's demo, from the root. */
  readonly demo: string
  /** The run of the obvious code, as the chapter shows it. */
  readonly figure: Figure
}

/** The other kind of puzzle has no code. Its reader sets the switches of a manifest, and sees recorded runs. */
export interface SwitchPuzzle {
  readonly recording: Recording
  /** The first setting and our repair, as `viewOf` takes them. */
  readonly goal: string
  readonly answer: string
}

/** Why a situation has no figure. */
export interface Failure {
  readonly message: string
  /** Of the reader's text, from 1. */
  readonly line?: number | undefined
  readonly advice?: string | undefined
}

/** The run of one situation. */
export interface Round {
  readonly about: string
  readonly figure?: Figure
  readonly failure?: Failure
}

export function isHarmless({ figure }: Round): boolean {
  return figure !== undefined && !hasHarm(figure)
}
