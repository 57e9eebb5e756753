/**
 * Makes one submission for each student from all delivered files.
 *
 * A student may upload labs or steps separately: these uploads are merged, file by file. Each member of a group gets
 * the group's files. A name from inside an upload merges nothing, because anybody can write any name there.
 */
import { basename } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import type { AmbiguousFile, Doubt, NotedPasses, Student } from '../shared/submission.ts'
import { ARCHIVE, copyNumber, withoutExtension } from './copy-names.ts'
import { asOriginal, findNamesakes, withOwnIds } from './download-names.ts'
import { findSubmissions, type Search } from './find-submissions.ts'
import type { FoundSubmission, Upload } from './found-submission.ts'
import { isFromMoodle } from './owners.ts'
import { findNotedPasses } from './passed-at-home.ts'
import { type Course, identify, isKnown, mayBelongTo, splitTutorials } from './students.ts'
import { findUnjudged } from './unjudged.ts'
import {
  type ChosenFiles,
  chooseFiles,
  compare,
  helpersOf,
  isSentAfterwards,
  readContent,
  submittedMsOf,
} from './versions.ts'

/** The student's computer may be in another time zone than the course. */
const CLOCK_SLACK_MS = 12 * 60 * 60 * 1000

export interface Delivery extends Pick<FoundSubmission, 'source' | 'work' | 'problem'>, NotedPasses {
  readonly student: Student
  /** A tutorial's own fields for the stored result. */
  readonly addedFields?: object
  /** True if a tutorial's record shows that the student has only watched, and so has no code to hand in. */
  readonly needsNoCode?: boolean
  /** All uploads that were combined, and the names of those whose files are judged. */
  readonly uploads?: readonly Upload[]
  readonly judged?: readonly string[]
  /** Other submissions of the same student, which do not count. */
  readonly replaced: readonly string[]
  readonly ambiguous?: readonly AmbiguousFile[]
  readonly doubts?: readonly Doubt[]
  /** For the instructor. They hold no grade back. */
  readonly remarks?: readonly string[]
}

export async function receive(paths: readonly string[], options: Search & Course): Promise<Delivery[]> {
  const { labs, roster = [], stored = [], isOneStudent } = options
  const evidence = { labs, stored, hasRoster: roster.length > 0, isKnown: (name: string) => isKnown(name, options) }
  const found = await findSubmissions(paths, options, evidence)
  const all = isOneStudent ? found.map(asOriginal) : splitTutorials(found, options)
  const namesakes = isOneStudent ? new Map<FoundSubmission, string>() : findNamesakes(all, roster)
  const rivals = isOneStudent ? [] : findRivals(all, options, namesakes)
  const uploads = uploadsByStudent(all, options, new Map([...namesakes, ...rivals]))

  const participants = new Set(roster.filter(({ isParticipant }) => isParticipant).map(({ id }) => id))
  const waiting = [...uploads.values()].flat().filter(({ student }) => student.question)
  const guesses = waiting.map((upload) => ({ upload, fits: mayBelongTo(upload, options) }))
  return [...uploads.values()].map((own) => {
    const team = own.flatMap((upload) => upload.team).filter(({ question }) => !question)
    const unassigned = guesses.flatMap(({ upload, fits }) => (team.some(fits) ? upload : []))
    const whole = putTogether(own, unassigned, options)
    const lacksTime =
      participants.has(whole.student.id) && !whole.student.submitted && own.some(({ owner }) => isFromMoodle(owner))
    const delivery: Delivery = lacksTime ? { ...whole, student: { ...whole.student, isNotInWorksheet: true } } : whole
    const others = stored.filter(({ id, path, question }) => path === delivery.source && !question && !uploads.has(id))
    const remarks = [
      ...new Set(own.flatMap(({ remark }) => remark ?? [])),
      ...others.map(({ id }) => `The results also have ${basename(delivery.source)} under the id "${id}"`),
    ]
    return remarks.length > 0 ? { ...delivery, remarks } : delivery
  })
}

/** @param ownIds of the submissions whose name does not tell whose they are */
function uploadsByStudent(
  all: readonly FoundSubmission[],
  course: Course,
  ownIds: ReadonlyMap<FoundSubmission, string>,
): Map<string, Upload[]> {
  const uploads = new Map<string, Upload[]>()
  for (const found of all) {
    const students = identify(found, course, ownIds.get(found))
    for (const student of students) {
      if (!uploads.has(student.id)) uploads.set(student.id, [])
      uploads.get(student.id)!.push({ ...found, student, sender: students[0]!.id, team: students })
    }
  }
  return uploads
}

/** Finds submissions that claim the same student, for whom there is no other. Returns an id for each. */
function findRivals(
  all: readonly FoundSubmission[],
  course: Course,
  namesakes: ReadonlyMap<FoundSubmission, string>,
): Map<FoundSubmission, string> {
  const contested = [...uploadsByStudent(all, course, namesakes)].flatMap(([id, uploads]) => {
    const own = uploads.filter(({ work, sender }) => work && sender === id)
    const areRivals = own.every(({ student }) => student.claimed) && new Set(own.map(originOf)).size > 1
    return areRivals ? own.map(({ owner }) => owner) : []
  })
  const owners = new Set(contested)
  return withOwnIds(all.filter(({ owner }) => owners.has(owner)))
}

/** Uploads with the same origin may be merged. It is undefined if the platform or the instructor vouches for them. */
function originOf({ student, claimed, path, owner }: Upload): unknown {
  if (!student.claimed) return undefined
  return claimed ? path : owner
}

/** The deliveries with the same files, such as those of a group's members. */
export function groupByWork(deliveries: readonly Delivery[]): [Delivery, ...Delivery[]][] {
  const groups = new Map<unknown, [Delivery, ...Delivery[]]>()
  for (const delivery of deliveries) {
    const key = delivery.work ? JSON.stringify([...delivery.work].map(([lab, files]) => [lab, ...files])) : delivery
    if (groups.has(key)) groups.get(key)!.push(delivery)
    else groups.set(key, [delivery])
  }
  return [...groups.values()]
}

/** @param unassigned uploads that still wait for their owner, who may be this student */
function putTogether(uploads: readonly Upload[], unassigned: readonly Upload[], { labs, steps }: Search): Delivery {
  const rank = (upload: Upload) => [
    Number(upload.work !== undefined),
    Number(!upload.student.claimed),
    Number(!upload.isAttachment),
    submittedMsOf(upload),
    upload.modifiedMs,
    copyNumber(upload.source),
  ]
  const sorted = uploads.toSorted((a, b) => compare(rank(b), rank(a)) || (a.source < b.source ? 1 : -1))
  const [first] = sorted as [Upload, ...Upload[]]
  const combined = sorted.filter((upload) => originOf(upload) === originOf(first))
  const uncertain = [...sorted.filter((upload) => !combined.includes(upload)), ...unassigned]
  const chosen = new Map(labs.map((lab) => [lab, chooseFiles(lab, combined)]))
  const work = new Map(
    [...chosen]
      .filter(([lab]) => combined.some((upload) => upload.work?.has(lab.name)))
      .map(([lab, files]) => [lab.name, new Map([...files].map(([path, { file }]) => [path, file]))]),
  )
  const { ambiguous, doubts } = findUnjudged({ combined, uncertain }, chosen)
  const used = new Set([first, ...[...chosen.values()].flatMap((files) => [...files.values()].map((v) => v.upload))])
  // An upload still counts, and tells the time, if a mailed correction replaces all its files.
  const corrected = combined.find((upload) => upload.work && !isSentAfterwards(upload))
  if (corrected && [...used].every(isSentAfterwards)) used.add(corrected)
  const replaced = sorted.filter((upload) => !used.has(upload) && !upload.isAttachment).map(({ source }) => source)
  // The latest upload tells the time. It may be a partner's, which has no entry for this student's report.
  const students = combined.map((upload) => {
    const { submitted: _time, late: _late, due: _due, ...untimed } = upload.student
    return addsNothing(upload, combined, chosen, steps) ? untimed : { ...upload.student, ...changedAfterwards(upload) }
  })
  const student: Student = Object.assign({}, ...students.reverse())
  const { source, problem } = first
  const uploaded = combined.flatMap((upload) => upload.work ?? [])
  const remarks = [...new Set(combined.flatMap(({ record }) => record?.remark ?? []))]
  return {
    student,
    source,
    work: first.work && work,
    uploads: combined,
    judged: [...new Set([...used].map(nameOfUpload))],
    replaced: replaced.reverse(),
    ...(problem !== undefined && { problem }),
    ...(ambiguous.length > 0 && { ambiguous }),
    ...(doubts.length > 0 && { doubts }),
    ...findNotedPasses(work, uploaded, labs),
    ...(remarks.length > 0 && { remarks }),
  }
}

/** The student's archive, if there is one. Other paths are the instructor's, and say nothing to the student. */
function nameOfUpload({ source, owner }: Upload): string {
  const parts = source.split(/[\\/]/)
  const start = parts.findLastIndex((part) => part === owner.entry || withoutExtension(part) === owner.name)
  return parts.slice(start).find((part) => ARCHIVE.test(part)) ?? parts.at(start)!
}

/** True for an upload that changes no judged code of what was handed in earlier. It does not make the work late. */
function addsNothing(
  upload: Upload,
  all: readonly Upload[],
  chosen: ReadonlyMap<Lab, ChosenFiles>,
  steps: readonly string[] | undefined,
): boolean {
  const timeOf = (each: Upload) => [submittedMsOf(each), Number(each.student.late ?? false)]
  // A file that was sent afterwards has no time.
  const earlier = all.filter((other) => !isSentAfterwards(other) && compare(timeOf(other), timeOf(upload)) < 0)
  const addsTo = ([lab, files]: [Lab, ChosenFiles]) => {
    return judgedPaths(lab, files, steps).some((path) => {
      const version = files.get(path)
      if (!version) return false
      const { text, isUntouched } = readContent(version.file, lab, path)
      const hasIt = (each: Upload) => {
        const file = each.work?.get(lab.name)?.get(path)
        return each === version.upload || (file !== undefined && readContent(file, lab, path).text === text)
      }
      return !isUntouched && hasIt(upload) && !earlier.some(hasIt)
    })
  }
  return earlier.some(({ work }) => work) && ![...chosen].some(addsTo)
}

/** Moodle's times are in the worksheet, which may be older than the download. Only an archive keeps its files' times. */
function changedAfterwards(upload: Upload): Pick<Student, 'changedAfterwards'> {
  const { owner, student, archive, modifiedMs } = upload
  if (!isFromMoodle(owner) || student.submitted === undefined || archive === undefined) return {}
  // A zip has the time that the student's clock showed, which is unpacked as a time of this machine's zone. A tar has UTC.
  const offsetMs = /\.zip$/i.test(archive) ? -new Date(modifiedMs).getTimezoneOffset() * 60_000 : 0
  const clockMs = modifiedMs + offsetMs
  const isLater = clockMs > submittedMsOf(upload) + CLOCK_SLACK_MS
  return isLater ? { changedAfterwards: new Date(clockMs).toISOString().slice(0, 16) } : {}
}

/** The files of the graded steps, with their helpers. */
function judgedPaths(lab: Lab, files: ChosenFiles, steps: readonly string[] | undefined): string[] {
  if (!steps) return [...files.keys()]
  const graded = lab.steps.filter(({ id }) => steps.includes(id))
  return graded.flatMap((step) => [...step.files, ...helpersOf(step, lab, files)])
}
