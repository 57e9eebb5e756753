/**
 * Makes one submission for each student from all delivered files.
 *
 * A student may upload labs or steps separately: these uploads are merged, file by file. Each member of a group gets
 * the group's files.
 */
import { basename } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import type { AmbiguousFile, Doubt, LessonHistory, NotedPasses, Student } from '../shared/submission.ts'
import { copyNumber } from './copy-names.ts'
import { asOriginal, findNamesakes, nameOf } from './download-names.ts'
import { labNamed } from './find-code.ts'
import { findSubmissions, type Search } from './find-submissions.ts'
import type { FoundSubmission } from './found-submission.ts'
import { findNotedPasses } from './passed-at-home.ts'
import { readTime } from './platform-time.ts'
import { type Course, identify, withLikeliestName } from './students.ts'
import { type MergedRecords, mergeSubmittedRecords } from './submitted-record.ts'
import { chooseFiles } from './versions.ts'

export interface Delivery
  extends Pick<FoundSubmission, 'source' | 'work' | 'problem'>,
    Pick<MergedRecords, 'lessonRecords'>,
    NotedPasses {
  readonly student: Student
  readonly lessonHistory?: LessonHistory
  /** Earlier submissions of the same student, which do not count. */
  readonly replaced: readonly string[]
  readonly ambiguous?: readonly AmbiguousFile[]
  readonly doubts?: readonly Doubt[]
  /** For the instructor. They hold no grade back. */
  readonly remarks?: readonly string[]
}

type Upload = FoundSubmission & { readonly student: Student }

export async function receive(paths: readonly string[], options: Search & Course): Promise<Delivery[]> {
  const uploads = new Map<string, Upload[]>()
  const all = await findSubmissions(paths, options)
  const namesakes = options.isOneStudent ? undefined : findNamesakes(all)
  for (const found of options.isOneStudent
    ? all.map(asOriginal)
    : all.map((each) => withLikeliestName(each, options))) {
    for (const student of identify(found, options, namesakes?.get(found))) {
      uploads.set(student.id, [...(uploads.get(student.id) ?? []), { ...found, student }])
    }
  }
  return [...uploads.values()].map((own) => putTogether(own, options.labs))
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

function putTogether(uploads: readonly Upload[], labs: readonly Lab[]): Delivery {
  const rank = (upload: Upload) => [
    upload.work ? 1 : 0,
    upload.student.claimed ? 0 : 1,
    ...timesOf(upload),
    copyNumber(upload.source),
  ]
  const sorted = [...uploads].reverse().sort((a, b) => compare(rank(b), rank(a)))
  const [first] = sorted as [Upload, ...Upload[]]
  const theirs = sorted.filter(({ student }) => student.claimed === first.student.claimed)
  const work = new Map<string, Map<string, string>>()
  const ambiguous: AmbiguousFile[] = []
  const used = new Set([first])
  for (const lab of labs) {
    // A student may submit the whole kit twice, as `lab3.zip` and `lab6.zip`.
    const priority = ({ source }: Upload) => (labOf(source, labs) === lab ? 1 : 0)
    const having = theirs.filter(({ work }) => work?.has(lab.name)).sort((a, b) => priority(b) - priority(a))
    if (having.length === 0) continue
    const files = new Map(having.map((upload) => [upload, upload.work!.get(lab.name)!]))
    const chosen = chooseFiles(lab, files, (a, b) => priority(a) > priority(b) || isLater(a, b))
    work.set(lab.name, new Map([...chosen.files].map(([path, { file }]) => [path, file])))
    for (const { upload } of chosen.files.values()) used.add(upload)
    ambiguous.push(...chosen.ambiguous)
  }
  const replaced = sorted.filter((upload) => !used.has(upload) && !upload.isAttachment).map(({ source }) => source)
  // The latest upload tells the time. It may be a partner's, which has no entry for this student's report.
  const student: Student = Object.assign({}, ...theirs.map((upload) => upload.student).reverse())
  const { source, problem } = first
  const uploaded = theirs.flatMap((upload) => upload.work ?? [])
  return {
    student,
    source,
    work: first.work && work,
    replaced: replaced.reverse(),
    ...(problem !== undefined && { problem }),
    ...(ambiguous.length > 0 && { ambiguous }),
    ...findNotedPasses(work, uploaded, labs),
    ...mergeSubmittedRecords(theirs.flatMap(({ record }) => record ?? [])),
  }
}

/** The platform's time of the upload, and that of its newest file. */
function timesOf({ student, modifiedMs }: Upload): number[] {
  return [readTime(student.submitted ?? '') ?? 0, modifiedMs]
}

/** The times of two partners or two repositories do not tell which one is meant. */
function isLater(a: Upload, b: Upload): boolean {
  const sender = ({ owner }: Upload) => owner.id ?? nameOf(owner)
  return sender(a) === sender(b) && compare(timesOf(a), timesOf(b)) > 0
}

function labOf(source: string, labs: readonly Lab[]): Lab | undefined {
  // Platforms add names and numbers before the file name.
  return labNamed(
    basename(source)
      .replace(/\.[a-z.]+$/i, '')
      .split('_')
      .at(-1)!,
    labs,
  )
}

function compare(a: readonly number[], b: readonly number[]): number {
  const at = a.findIndex((value, index) => value !== b[index])
  return at < 0 ? 0 : a[at]! - b[at]!
}
