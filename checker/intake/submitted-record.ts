/**
 * The file in which a tutorial records a student's work: see `add-ons/tutorial.ts`. Students can write anything into
 * it, so it never gives points.
 */
import { lstatSync } from 'node:fs'
import { join } from 'node:path'

/** A long record has about 30,000 bytes. */
export const MAX_RECORD_BYTES = 64 * 1024

export interface RecordFile {
  /** The file lies in the folder `labs`. */
  readonly name: string
  /** It must not throw. If the file is damaged, the record has a remark. */
  read(file: string): SubmittedRecord
}

/** The tutorial adds fields of its own. */
export interface SubmittedRecord {
  /** The name that the learner has given to the download, or an empty string. */
  readonly name: string
  /** For the instructor. */
  readonly remark?: string
}

/** @param folder holds the labs of a submission, or its folder `labs` */
export function findRecord(folder: string, record: RecordFile): SubmittedRecord | undefined {
  const labs = join(folder, 'labs')
  const places = lstatSync(labs, { throwIfNoEntry: false })?.isDirectory() ? [labs, folder] : [folder]
  const file = places
    .map((place) => join(place, record.name))
    .find((path) => lstatSync(path, { throwIfNoEntry: false }))
  return file === undefined ? undefined : record.read(file)
}
