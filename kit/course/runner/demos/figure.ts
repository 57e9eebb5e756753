/** A figure is the record of one run of a `FigureDemo`: plain data, which a terminal and a page can draw. */
import type { Bar, FigureDemo, Moment } from '#testing/demo.ts'

export interface Figure extends Omit<FigureDemo, 'play'> {
  readonly moments: readonly Moment[]
  readonly outcome: string
}

export function hasHarm({ moments }: Figure): boolean {
  return moments.some(({ harm }) => harm)
}

/** If lanes act, each gets a vertical line. Otherwise, they are only columns. */
export function hasActors({ moments }: Figure): boolean {
  return moments.some(({ who }) => who !== undefined)
}

/** Where each part of a bar begins and ends, as shares of the figure's scale from 0 to 1. */
export function spansOf({ parts }: Bar, scale: number): (Bar['parts'][number] & { from: number; to: number })[] {
  let to = 0
  return parts.map((part) => {
    const from = to
    // Wrong code can produce any number, also a negative one or NaN.
    to = Math.min(1, from + (part.amount > 0 ? part.amount / scale : 0))
    return { ...part, from, to }
  })
}
