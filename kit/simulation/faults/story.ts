/** Tells the steps of a plan that were played, as the story of a failure. */
import type { PlannedStep } from './plan.ts'

export interface PlayedStep extends Pick<PlannedStep, 'number' | 'type' | 'atMs' | 'lengthMs'> {
  /** A clause in the present tense: "node-2 dies". */
  readonly text: string
}

/** A longer story is told from its end. */
const MAX_LINES = 15

/** Returns a line for each step. */
export function tellStory(steps: readonly PlayedStep[]): string[] {
  const lines = steps.slice(-MAX_LINES).map(({ type, atMs, lengthMs, text }) => {
    const how = type === 'steady change' ? ', again and again' : ''
    const length = lengthMs > 0 ? `, for ${secondsOf(lengthMs)}` : ''
    return `  At ${secondsOf(atMs)}${how}${length}: ${text}.`
  })
  return steps.length > MAX_LINES ? ['  …', ...lines] : lines
}

function secondsOf(ms: number): string {
  return `${Number((ms / 1000).toFixed(1))} s`
}
