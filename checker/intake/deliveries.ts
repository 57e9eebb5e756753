/**
 * Makes one submission for each student from all delivered files.
 *
 * A student may upload labs or steps separately: these uploads are merged, file by file. Each member of a group gets
 * the group's files. A name from inside an upload merges nothing, because anybody can write any name there.
 */
import { basename } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import type { AmbiguousFile, Doubt, LessonHistory, NotedPasses, Student } from '../shared/submission.ts'
import { copyNumber } from './copy-names.ts'
import { asOriginal, findNamesakes, withOwnIds } from './download-names.ts'
import { findSubmissions, type Search } from './find-submissions.ts'
import type { FoundSubmission, Upload } from './found-submission.ts'
import { findNotedPasses } from './passed-at-home.ts'
import { type Course, identify, isKnown, mayBelongTo } from './students.ts'
import { type MergedRecords, mergeSubmittedRecords } from './submitted-record.ts'
import { readNote } from './take-in.ts'
import { findUnjudged } from './unjudged.ts'
import { type ChosenFiles, chooseFiles, compare, submittedMsOf } from './versions.ts'

export interface Delivery
  extends Pick<FoundSubmission, 'source' | 'work' | 'problem'>,
    Pick<MergedRecords, 'lessonRecords'>,
    NotedPasses {
  readonly student: Student
  readonly lessonHistory?: LessonHistory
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
  const all = isOneStudent ? found.map(asOriginal) : found
  const namesakes = isOneStudent ? new Map<FoundSubmission, string>() : findNamesakes(all)
  const rivals = isOneStudent ? [] : findRivals(all, options, namesakes)
  const uploads = uploadsByStudent(all, options, new Map([...namesakes, ...rivals]))

  const waiting = [...uploads.values()].flat().filter(({ student }) => student.question)
  const guesses = waiting.map((upload) => ({ upload, fits: mayBelongTo(upload, options) }))
  return [...uploads.values()].map((own) => {
    const team = own.flatMap((upload) => upload.team).filter(({ question }) => !question)
    const unassigned = guesses.flatMap(({ upload, fits }) => (team.some(fits) ? upload : []))
    const delivery = putTogether(own, unassigned, labs)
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
function putTogether(uploads: readonly Upload[], unassigned: readonly Upload[], labs: readonly Lab[]): Delivery {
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
  const replaced = sorted.filter((upload) => !used.has(upload) && !upload.isAttachment).map(({ source }) => source)
  // The latest upload tells the time. It may be a partner's, which has no entry for this student's report.
  const students = combined.map((upload) => {
    const { submitted: _time, late: _late, due: _due, ...untimed } = upload.student
    return repeatsPartner(upload, combined, chosen) ? untimed : upload.student
  })
  const student: Student = Object.assign({}, ...students.reverse())
  const { source, problem } = first
  const uploaded = combined.flatMap((upload) => upload.work ?? [])
  return {
    student,
    source,
    work: first.work && work,
    replaced: replaced.reverse(),
    ...(problem !== undefined && { problem }),
    ...(ambiguous.length > 0 && { ambiguous }),
    ...(doubts.length > 0 && { doubts }),
    ...findNotedPasses(work, uploaded, labs),
    ...mergeSubmittedRecords(combined.flatMap(({ record }) => record ?? [])),
  }
}

/** True for an upload that adds nothing to what a partner has handed in earlier. It does not make the work late. */
function repeatsPartner(upload: Upload, all: readonly Upload[], chosen: ReadonlyMap<Lab, ChosenFiles>): boolean {
  const timeOf = (each: Upload) => [submittedMsOf(each), Number(each.student.late ?? false)]
  const earlier = all.filter((other) => other.sender !== upload.sender && compare(timeOf(other), timeOf(upload)) < 0)
  const arrivedEarlier = (lab: Lab, path: string, file: string) =>
    earlier.some(({ work }) => {
      const other = work?.get(lab.name)?.get(path)
      return other !== undefined && readNote(other) === readNote(file)
    })
  const addsNothingTo = ([lab, files]: [Lab, ChosenFiles]) =>
    [...files].every(([path, version]) => version.upload !== upload || arrivedEarlier(lab, path, version.file))
  return earlier.some(({ work }) => work) && [...chosen].every(addsNothingTo)
}
