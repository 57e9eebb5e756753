/**
 * A step loses points without a question only if all code that arrived for it was judged, or was replaced later by the
 * same sender.
 *
 * The rest of the intake may guess which files count. This file compares the result with all that has arrived, so a
 * wrong guess costs a question, and no points. Untouched stubs and identical copies raise none, and neither does a
 * backup, unless it is newer or has more parts than the judged file.
 */
import { basename, join, posix } from 'node:path'
import type { Lab, Step } from '#course/catalog.ts'
import { memoize } from '#kit/memoize.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { exportsOf } from '../shared/exports-of.ts'
import type { AmbiguousFile, Doubt } from '../shared/submission.ts'
import { isBackup, originalFile, withoutTextEnding } from './copy-names.ts'
import type { SubmittedFile } from './find-code.ts'
import type { Upload } from './found-submission.ts'
import { readNote } from './take-in.ts'
import {
  type ChosenFiles,
  follows,
  helpersOf,
  isSentAfterwards,
  modifiedMsOf,
  readContent,
  replaces,
  type Version,
} from './versions.ts'

/** Of one step. Further reasons do not help the instructor. */
const MAX_DOUBTS = 3
const MAX_NAME_LENGTH = 200
/** No stub has so many parts. An upload can claim more, and each one costs a search through a file. */
const MAX_PARTS = 100
const NO_PATHS: ReadonlyMap<string, readonly Step[]> = new Map()
const OWN_TEST = /\.(test|spec)\b[^/]*$/

export interface Arrived {
  /** The uploads from which the judged files were chosen. */
  readonly combined: readonly Upload[]
  /** Those that may be the student's, too, although neither the platform nor the instructor says so. */
  readonly uncertain: readonly Upload[]
}

export interface Unjudged {
  /** A step's file that was handed in twice. */
  readonly ambiguous: readonly AmbiguousFile[]
  /** About all other code. */
  readonly doubts: readonly Doubt[]
}

interface ArrivedFile extends Version, SubmittedFile {
  /** The path under `src` that the finder has given it in this lab. */
  readonly placed: string | undefined
}

const exportsOfSolution = memoize((path) => exportsOf(readNote(join(repositoryRoot, 'solutions', path)) ?? ''))

export function findUnjudged(arrived: Arrived, chosen: ReadonlyMap<Lab, ChosenFiles>): Unjudged {
  const all = [...chosen].map(([lab, files]) => findInLab(arrived, lab, files, [...chosen.keys()]))
  return { ambiguous: all.flatMap(({ ambiguous }) => ambiguous), doubts: all.flatMap(({ doubts }) => doubts) }
}

function findInLab({ combined, uncertain }: Arrived, lab: Lab, chosen: ChosenFiles, labs: readonly Lab[]): Unjudged {
  const uploads = [...combined, ...uncertain]
  const ambiguous = new Map<string, AmbiguousFile>()
  const oldCorrections = new Map<string, Doubt>()
  const texts = new Map(lab.steps.map(({ id }) => [id, new Set<string>()]))
  const ask = (steps: readonly Step[], upload: Upload, text: string) => {
    const whole = uncertain.includes(upload) ? `${text}. ${howToAssign(upload)}` : text
    for (const { id } of steps) if (texts.get(id)!.size < MAX_DOUBTS) texts.get(id)!.add(whole)
  }

  for (const upload of uploads) {
    const steps = upload.unread.length > 0 ? lab.steps.filter((step) => !isReplaced(step, upload, lab, chosen)) : []
    for (const unread of upload.unread) ask(steps, upload, `${unread}, so the code in it was not judged`)
  }

  const files = uploads.flatMap((upload) => filesFor(lab, upload, labs))
  const ofSteps = new Set(lab.steps.flatMap((step) => step.files.map((path) => chosen.get(path)?.file)))
  // Usually nothing is left over, and no file has to be read.
  const stepsByPath = files.every(({ file }) => ofSteps.has(file)) ? NO_PATHS : findStepsByPath(lab, chosen)
  const judged = new Set([...ofSteps, ...[...stepsByPath.keys()].map((path) => chosen.get(path)?.file)])
  const backups = new Set(files.flatMap(({ from, file }) => (isBackup(from) ? file : [])))
  const pathsOf = createMatcher(lab, chosen, [...stepsByPath.keys()])
  for (const other of files.filter(({ file }) => !judged.has(file))) {
    for (const path of pathsOf(other)) {
      const version = chosen.get(path)
      const isCombined = combined.includes(other.upload)
      const isOldBackup =
        backups.has(other.file) &&
        version !== undefined &&
        !backups.has(version.file) &&
        modifiedMsOf(other.file) <= modifiedMsOf(version.file)
      const isOutdated = (own: Version) => isOldBackup || (isCombined && replaces(own, other))
      if (!mayBeMeant(other, version, lab, path, isOutdated)) continue
      const steps = stepsByPath.get(path)!
      const isCopy = isCombined && isPlacedAs(other, path) && steps.some((step) => step.files.includes(path))
      if (isCopy) ambiguous.set(path, { path, steps: steps.map(({ id }) => id) })
      else ask(steps, other.upload, `${describe(other)} was not judged, but may be a version of ${path}`)
      if (isCopy && version && isOldCorrection(version, other)) {
        const text = `${path} was taken from ${basename(version.upload.path)}, but the student's upload has a newer version`
        for (const { id } of steps) oldCorrections.set(id, { step: id, text, onlyIf: 'passed' })
      }
    }
  }
  const doubts = [...texts].flatMap(([step, all]) => [...all].map((text): Doubt => ({ step, text, onlyIf: 'failed' })))
  return { ambiguous: [...ambiguous.values()], doubts: [...doubts, ...oldCorrections.values()] }
}

/** Such a correction may be left over from last week, and then earns points for code that the student has replaced. */
function isOldCorrection(judged: Version, other: Version): boolean {
  return isSentAfterwards(judged.upload) && follows(judged.upload, other.upload) && !replaces(judged, other)
}

/** Of an archive that cannot be read, only a later upload with all of the step tells that it no longer matters. */
function isReplaced(step: Step, unread: Upload, lab: Lab, chosen: ChosenFiles): boolean {
  const isWrittenLater = (path: string) => {
    const version = chosen.get(path)
    if (!version || !follows(version.upload, unread)) return false
    return readContent(version.file, lab, path).unwritten.size === 0
  }
  return step.files.length > 0 && step.files.every(isWrittenLater)
}

/** @param isOutdated whether the judged version has taken the place of the other one */
function mayBeMeant(
  other: Version,
  judged: Version | undefined,
  lab: Lab,
  path: string,
  isOutdated: (judged: Version) => boolean,
): boolean {
  const own = readContent(other.file, lab, path)
  if (!judged) return !own.isUntouched
  const { text, unwritten, isUntouched } = readContent(judged.file, lab, path)
  if (own.text === text) return false
  const missing = [...unwritten].slice(0, MAX_PARTS)
  if (missing.some((part) => !own.unwritten.has(part) && own.text.includes(part.split('.').at(-1)!))) return true
  return !own.isUntouched && (isUntouched || !isOutdated(judged))
}

/** Without the student's own tests, and the files of other labs. */
function filesFor(lab: Lab, upload: Upload, labs: readonly Lab[]): ArrivedFile[] {
  const placed = new Map([...(upload.work?.get(lab.name) ?? [])].map(([path, file]) => [file, path]))
  const others = labs.filter((other) => other !== lab)
  const ofOtherSteps = new Set(
    others.flatMap(({ name, steps }) =>
      steps.flatMap(({ files }) => files.map((path) => upload.work?.get(name)?.get(path))),
    ),
  )
  return upload.files.flatMap(({ from, file }) => {
    const isOfOtherLab = ofOtherSteps.has(file) || others.some(({ name }) => from.includes(name))
    if (OWN_TEST.test(from.at(-1)!) || (isOfOtherLab && !placed.has(file))) return []
    return { upload, from, file, placed: placed.get(file) }
  })
}

/** The files of the steps, and the helpers that they import. */
function findStepsByPath(lab: Lab, chosen: ChosenFiles): Map<string, Step[]> {
  const stepsByPath = new Map<string, Step[]>()
  for (const step of lab.steps) {
    for (const path of [...step.files, ...helpersOf(step, lab, chosen)]) {
      stepsByPath.set(path, [...(stepsByPath.get(path) ?? []), step])
    }
  }
  return stepsByPath
}

/** Returns a function that finds the paths which a file may be a version of: by its place, exports or name. */
function createMatcher(lab: Lab, chosen: ChosenFiles, paths: readonly string[]): (file: ArrivedFile) => string[] {
  const exportsAt = memoize((path: string) => {
    const judged = chosen.get(path)
    return new Set([...exportsOfSolution(join(lab.name, path)), ...exportsOf((judged && readNote(judged.file)) ?? '')])
  })
  return (other) => {
    const place = paths.find((path) => isPlacedAs(other, path))
    if (place) return [place]
    const exported = exportsOf(readNote(other.file) ?? '')
    const byExports = paths.filter((path) => {
      const shared = exported.filter((name) => exportsAt(path).has(name)).length
      return shared > 0 && (2 * shared >= exported.length || shared === exportsAt(path).size)
    })
    if (byExports.length > 0) return byExports
    const name = originalFile(withoutTextEnding(other.from.at(-1)!)).toLowerCase()
    // Inside `src`, a file with other exports is another file, such as given code of an earlier release.
    const fits = (own: string) =>
      exported.length === 0 ? name.includes(own.replace(/\.ts$/, '')) : name === own && other.placed === undefined
    return paths.filter((path) => fits(posix.basename(path).toLowerCase()))
  }
}

function isPlacedAs({ placed }: ArrivedFile, path: string): boolean {
  return placed !== undefined && (placed === path || originalFile(placed).toLowerCase() === path)
}

function howToAssign({ source, student }: Upload): string {
  if (student.question) return `First answer whose ${shorten(basename(source))} is`
  const answer = `owners: { ${JSON.stringify(source)}: ${JSON.stringify(student.id)} }`
  return `Only a name inside ${source} says that it is this student's. If that is true, write ${answer}`
}

function describe({ from, upload }: ArrivedFile): string {
  return `${shorten(from.join('/'))} from ${shorten(upload.owner.name)}`
}

function shorten(name: string): string {
  return name.slice(-MAX_NAME_LENGTH)
}
