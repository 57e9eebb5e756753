/** What `npm run lab` and `npm run reset` need to know about the lessons. Without that add-on, there are no chapters. */
import { loadAddOns } from './add-ons.ts'

export interface Chapters {
  /** In the order of the course. `lab` is the name of a lab's folder, and `step` is the id of the step that one writes. */
  listChapters(root: string): readonly { readonly id: string; readonly lab: string; readonly step: string }[]
  /** By the id of a step: "lesson 4 of 11", for each chapter that is under way. */
  placesInChapters(root: string): ReadonlyMap<string, string>
  /** Saves a copy of the learner's record first. Returns a sentence about that, or undefined if nothing was recorded. */
  resetChapter(root: string, id: string): string | undefined
}

const NO_CHAPTERS: Chapters = {
  listChapters: () => [],
  placesInChapters: () => new Map(),
  resetChapter: () => undefined,
}

export async function loadChapters(): Promise<Chapters> {
  const [chapters = NO_CHAPTERS] = await loadAddOns<Chapters>('chapters')
  return chapters
}
