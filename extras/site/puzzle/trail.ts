/** The trail: all puzzles, with code or with switches, in the order of `extras/site/authoring/puzzles/trail.yaml`. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileInLastPart } from '#course/guides/reading-path.ts'
import { figuresIn, readRecording } from '#course/switches/blocks.ts'
import { parseYaml } from '#kit/yaml.ts'
import type { Puzzle, SwitchPuzzle } from './puzzle.ts'
import type { PuzzleSource } from './read-puzzles.ts'
import { PUZZLES_FOLDER } from './read-puzzles.ts'

/** The fields that the file of every puzzle has. All but the title are Markdown. */
interface TrailTexts {
  readonly title: string
  /** The few sentences that somebody needs who has not read the chapter. */
  readonly story: string
  readonly hint: string
  /** For the ending: what the reader has just found, and what Kubernetes calls it. */
  readonly found: string
  /** Only for a puzzle with switches: what each one does, by its name. */
  readonly switches?: Readonly<Record<string, string>>
}

export interface TrailStop extends TrailTexts {
  /** It is also the id of its chapter: `6.2`, or `probes`. */
  readonly id: string
  readonly level: Level
  readonly task: Puzzle | SwitchPuzzle
}

export type Trail = readonly TrailStop[]
export type Level = keyof typeof TIME_OF_LEVEL

/** These are estimates. */
export const PUZZLE_MINUTES = { easy: 5, medium: 10, hard: 20 }
export const TIME_OF_LEVEL = {
  easy: `about ${PUZZLE_MINUTES.easy} minutes`,
  medium: `${PUZZLE_MINUTES.medium} minutes or more`,
  hard: `${PUZZLE_MINUTES.hard} minutes or more`,
}
export const LIST_PAGE = 'puzzles.html'

export function puzzlePage({ id }: TrailStop): string {
  return `puzzle-${id}.html`
}

/** Empty in an edition. */
export function readTrail(root: string, sources: readonly PuzzleSource[]): Trail {
  if (sources.length === 0) return []
  const read = (name: string) => parseYaml(readFileSync(join(root, `${PUZZLES_FOLDER}/${name}.yaml`), 'utf8'))
  const levels = Object.entries(read('trail') as object) as [Level, string[]][]
  return levels.flatMap(([level, ids]) =>
    ids.map((id) => {
      const task = sources.find(({ puzzle }) => puzzle.step === id)?.puzzle ?? readSwitchPuzzle(root, id)
      return { ...(read(id) as TrailTexts), id, level, task }
    }),
  )
}

/** It begins like the chapter's figure with the goal. The figure after that one shows the chapter's answer. */
function readSwitchPuzzle(root: string, id: string): SwitchPuzzle {
  const chapter = fileInLastPart(id)
  const figures = figuresIn(readFileSync(join(root, chapter), 'utf8'))
  const [goal, answer] = figures.slice(figures.findIndex((words) => words.startsWith('goal')))
  if (!goal || !answer) throw new Error(`${chapter} needs a figure "switches: goal", and one with the answer after it.`)
  return { recording: readRecording(root, chapter), goal, answer }
}
