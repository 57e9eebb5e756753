/**
 * Finds the owner of a file or folder in the download of a course platform. Each platform has its own format: in the
 * names of the entries, or in a separate file.
 */

import { existsSync, lstatSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { listFolder } from '#kit/system/junk-files.ts'
import { decodeValidText } from '#kit/valid-text.ts'
import { parseYaml } from '#kit/yaml.ts'
import type { Owner } from '../shared/submission.ts'
import { readNote } from './take-in.ts'

export interface Owned {
  /** A group has several. */
  readonly owners: readonly Owner[]
  /** The student's name for the file. */
  readonly file?: string | undefined
}

/**
 * `Jürg Maier_12345_assignsubmission_file_`, a folder, or the same with a file's name. A group's folder has the group's
 * name and id.
 */
const MOODLE = /^(?<name>.+?)_(?<id>\d+)_assignsubmission_[a-z]+(?:_(?<file>.+)?)?$/
/** `maierjurg_LATE_12345_67890_labs.zip`, and for what was typed into the page `maierjurg_12345_text.html` */
const CANVAS = /^(?<name>.+?)_(?<late>LATE_)?(?<id>\d+)_(?:\d+_(?<file>.+)|(?:text|link)\.html)$/i
/**
 * `Lab 6_jmaier_attempt_2026-03-01-10-00-00_labs.zip`, and the same without a file's name for the text that describes
 * the attempt
 */
const BLACKBOARD = /^(?<attempt>.+_attempt_(?<time>\d{4}(?:-\d\d){5}))(?:_(?<file>.+)|\.txt)$/
/** The file in which Gradescope lists its folders. */
const GRADESCOPE = 'submission_metadata.yml'

/**
 * The folder of all repositories: `cs1-lab-6_submissions_2026_03_01_T_10_00_00` from Classroom 50, `lab-6-submissions`
 * from GitHub Classroom.
 */
const REPOSITORIES = /^(.+)(?:-submissions|_submissions_\d{4}_[\dT_]+)$/

/** The name with which the repositories in this folder begin. */
export function assignmentOf(folder: string): string | undefined {
  return REPOSITORIES.exec(folder)?.[1]
}

export function isFromMoodle({ entry = '' }: Owner): boolean {
  return MOODLE.test(entry)
}

function isPlatformName(name: string): boolean {
  return !REPOSITORIES.test(name) && [MOODLE, CANVAS, BLACKBOARD].some((pattern) => pattern.test(name))
}

/** What the files of one upload have in common, if a platform has named them. It reads no file. */
export function uploadOf(entry: string): string | undefined {
  return (
    MOODLE.exec(entry)?.groups?.id ?? canvasReadings(entry)[0]?.owners[0]?.id ?? BLACKBOARD.exec(entry)?.groups?.attempt
  )
}

/** Undefined for entries without an owner. */
export function ownerOf(folder: string, entry: string): Owned | undefined {
  if (REPOSITORIES.test(entry)) return undefined
  const moodle = MOODLE.exec(entry)?.groups
  if (moodle) return { owners: [{ id: moodle.id!, name: moodle.name!, entry }], file: moodle.file }
  const [canvas] = canvasReadings(entry)
  if (canvas) return canvas
  const blackboard = BLACKBOARD.exec(entry)?.groups
  if (blackboard) return { owners: [ownerOfAttempt(folder, blackboard)], file: blackboard.file }
  const { ':submitters': submitters, ':created_at': created } = readMetadata(folder)[entry] ?? {}
  const known = Array.isArray(submitters) ? submitters.filter((each) => typeof each === 'object' && each !== null) : []
  return known.length > 0 ? { owners: known.map(ownerOfMetadata(created)) } : undefined
}

/**
 * Canvas keeps the underscores in a group's name, so `team_1_12345_67890_labs.zip` can be read in two ways. The
 * likeliest comes first: the id follows `LATE`, and a short number before two long ones belongs to the name.
 */
export function canvasReadings(entry: string): Owned[] {
  const readings: Owned[] = []
  let before = ''
  for (let own = CANVAS.exec(entry)?.groups; own; own = CANVAS.exec(entry.slice(before.length))?.groups) {
    const owner: Owner = { id: own.id!, name: before + own.name!, entry, ...(own.late && { late: true }) }
    if (own.late) return [{ owners: [owner], file: own.file }]
    readings.push({ owners: [owner], file: own.file })
    before = `${owner.name}_`
  }
  const endsName = ({ owners: [owner] }: Owned) =>
    /^\d\d?_(\d\d?_)*\d{3,}_(\d{3,}_|(text|link)\.html$)/.test(entry.slice(owner!.name.length + 1))
  return readings.toSorted((a, b) => Number(endsName(a)) - Number(endsName(b)))
}

/** The first line of the attempt's text ends with the user's name: `Name: Jürg Maier (jmaier)`. */
function ownerOfAttempt(folder: string, { attempt = '', time = '' }: Record<string, string>): Owner {
  const date = time.slice(0, 10)
  const hours = time.slice(11).replaceAll('-', ':')
  const text = join(folder, `${attempt}.txt`)
  const [first = ''] = readNote(text)?.split(/\r?\n/) ?? []
  const told = /^[^:：]*[:：](?<name>.*)\((?<id>[^()]+)\)$/.exec(first.trimEnd())?.groups
  // Without this file, the end of the assignment's name could be a part of the user name.
  const id =
    told?.id ??
    attempt
      .replace(/_attempt_.*$/, '')
      .split('_')
      .at(-1)!
  return { id, name: told?.name?.trim() || id, submitted: `${date}T${hours}` }
}

interface Submitter {
  readonly ':name'?: unknown
  readonly ':sid'?: unknown
  readonly ':email'?: unknown
}

type Metadata = Readonly<Record<string, { ':submitters'?: readonly Submitter[]; ':created_at'?: unknown } | undefined>>

function readMetadata(folder: string): Metadata {
  const file = join(folder, GRADESCOPE)
  // A platform writes no links. One may be a submission's, and lead anywhere.
  if (!lstatSync(file, { throwIfNoEntry: false })?.isFile()) return {}
  try {
    return (parseYaml(decodeValidText(readFileSync(file), 'It')) ?? {}) as Metadata
  } catch (error) {
    throw new Error(`${file} cannot be read: ${(error as Error).message}`)
  }
}

function ownerOfMetadata(created: unknown): (submitter: Submitter) => Owner {
  const time = created instanceof Date ? created.toISOString() : created
  return ({ ':name': name, ':sid': sid, ':email': email }) => {
    const id = String(sid || email || name)
    return { id, name: String(name || id), ...(time ? { submitted: String(time) } : {}) }
  }
}

export function hasOwners(folder: string): boolean {
  return existsSync(join(folder, GRADESCOPE)) || listFolder(folder).some(isPlatformName)
}
