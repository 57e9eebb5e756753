/**
 * What the release 53904300 has written for two learners in the middle of a chapter. In a browser, one has taken the
 * checkpoints up to `scheduler-8`, and has run `scheduler-9`. In a folder, the other has a file of their own, has passed
 * `controllers-5`, and has run `controllers-6`.
 */
import { readFileSync } from 'node:fs'

interface ReleasedLessons {
  /** The browser's storage. */
  readonly storage: Readonly<Record<string, string>>
  /** The download from that browser. */
  readonly downloadBase64: string
  /** The record and the chapter's file, by path. */
  readonly folder: Readonly<Record<string, string>>
}

export const RELEASED_LESSONS: ReleasedLessons = JSON.parse(
  readFileSync(new URL('./lessons-53904300.fixture.json', import.meta.url), 'utf8'),
)
