/**
 * Reports as course platforms take them back: one zip for the whole class, in which the names say whose each file is.
 *
 * | platform | reads | shows the student |
 * |---|---|---|
 * | Moodle (`mod/assign/feedback/file/importziplib.php`) | `name_ID_plugintype_plugin_file` | the rest as the file's name |
 * | Canvas (`infer_comment_context_from_filename`) | the first two numbers: the student's and the submitted file's | the name of the submitted file |
 *
 * So for Canvas, a report must be what that name promises: a student who handed in `labs.zip` gets a zip.
 *
 * A group has one submission, and so one report. All members read it, so it has no decisions about single members.
 */

import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { gzipSync } from 'node:zlib'
import { pack } from 'tar-stream'
import { finalGrade } from '../grade/final-grade.ts'
import { type ZipEntry, zipOf } from '../intake/zip-of.ts'
import type { Decisions } from '../shared/decisions.ts'
import type { SubmissionGrade } from '../shared/results.ts'
import { plainLine } from './plain-text.ts'
import { FEEDBACK_ZIPS, openResults } from './results-folder.ts'
import { studentPage, studentText } from './student-page.ts'

const REPORT = 'report.html'
const MOODLE = /^(.+?)(_\d+_assignsubmission_[a-z]+)/
const CANVAS = /_\d+_\d+_[^/]+$/

/**
 * Writes the zips, and returns what the instructor should know, as sentences.
 *
 * @param folder of the results
 * @param grades who gets a report: platforms tell a student again when one arrives again
 */
export async function writeFeedback(
  folder: string,
  grades: readonly SubmissionGrade[],
  decisions: Decisions = {},
): Promise<string[]> {
  const zips = new Map<string, ZipEntry[]>()
  const missed: string[] = []
  // The student can do nothing about an error of the grader, or about a question to the instructor.
  const isOpen = (grade: SubmissionGrade) =>
    grade.status === 'error' || finalGrade(grade, decisions).questions.length > 0
  const open = new Set(grades.filter(isOpen).map(({ entry }) => entry))
  const done = new Set<string | undefined>()
  for (const grade of grades) {
    if (done.has(grade.entry)) continue
    const file = open.has(grade.entry) ? undefined : await feedbackFile(grade, reportOf(grade, grades, decisions))
    if (file) done.add(grade.entry)
    if (file) zips.set(file.zip, [...(zips.get(file.zip) ?? []), file.entry])
    else missed.push(plainLine(grade.name))
  }
  openResults(folder).replace(new Map([...zips].map(([name, entries]) => [name, zipOf(entries)])), () => false)
  const written = [...zips].map(([name, entries]) => `Reports to upload (${entries.length}): ${join(folder, name)}`)
  return missed.length > 0 ? [...written, `Reports that are not in any zip to upload: ${missed.join('; ')}`] : written
}

interface Report {
  readonly page: Buffer
  readonly text: Buffer
}

function reportOf(grade: SubmissionGrade, all: readonly SubmissionGrade[], decisions: Decisions): Report {
  const { group, ...own } = grade
  const shown = group === undefined ? grade : { ...own, name: group }
  const members = group === undefined ? [] : all.filter((each) => each.group === group)
  const note = 'The points of the group, before decisions about single members'
  const shared = { [grade.id]: { to_student: note, points: commonPoints(members, decisions) } }
  const final = finalGrade(shown, group === undefined ? decisions : { ...decisions, students: shared })
  return { page: Buffer.from(studentPage(shown, final)), text: Buffer.from(studentText(shown, final)) }
}

/** The points of steps that the instructor has decided in the same way for all members. */
function commonPoints(members: readonly SubmissionGrade[], { students }: Decisions): Record<string, number> {
  const [first = {}, ...others] = members.map(({ id }) => students?.[id]?.points ?? {})
  return Object.fromEntries(
    Object.entries(first).filter(([step, points]) => others.every((each) => each[step] === points)),
  )
}

/**
 * Undefined if the platform has not named the submission, or takes nothing back for it, such as for a text that was
 * typed in.
 */
async function feedbackFile({ entry = '' }: SubmissionGrade, { page, text }: Report) {
  const [, name, rest] = MOODLE.exec(entry) ?? []
  if (name) {
    const path = `${name.replaceAll('_', ' ')}${rest}_${REPORT}`
    return { zip: FEEDBACK_ZIPS.moodle, entry: { path, content: page } }
  }
  if (!CANVAS.test(entry)) return undefined
  const content = await asNamed(entry, page, text)
  return { zip: FEEDBACK_ZIPS.canvas, entry: { path: entry, content } }
}

async function asNamed(name: string, page: Buffer, text: Buffer): Promise<Buffer> {
  if (/\.(ts|txt|json)$/i.test(name)) return text
  if (!/\.(tar|tar\.gz|tgz)$/i.test(name)) return zipOf([{ path: REPORT, content: page }])
  const archive = pack()
  archive.entry({ name: REPORT }, page)
  archive.finalize()
  const tar = await buffer(archive)
  return /z$/i.test(name) ? gzipSync(tar) : tar
}
