/**
 * What the last run of a step's tests has found, kept in the browser. It holds for the texts that the run has seen. The
 * keys `kit.step.<id>` and `kit.result.<id>` are released data.
 */
import type { StepStatus } from '#course/runner/outcomes/outcome.ts'
import { crc32 } from '#pages/linker/node/zlib.ts'
import type { Texts } from '../../course-data/lab-data.ts'
import { keysWith, read, write } from './storage.ts'

export interface StepResult {
  readonly status: StepStatus
  readonly summary: string
  readonly passedParts: readonly string[]
  /** What `faultOf` has said. Released pages did not store it. */
  readonly fault?: string | null | undefined
  /** Of the step's files, by path. */
  readonly checksums: Readonly<Record<string, number>>
}

const STEP = 'kit.step.'
const RESULT = 'kit.result.'

export function stepStatus(step: string): StepStatus | undefined {
  return read(STEP + step) as StepStatus | undefined
}

/** By the id of a step. */
export function allStepStatuses(): Record<string, StepStatus> {
  return Object.fromEntries(keysWith(STEP).map((key) => [key.slice(STEP.length), read(key) as StepStatus]))
}

export function hasRunSteps(): boolean {
  return keysWith(STEP).length > 0
}

export function saveStepStatus(step: string, status: StepStatus): void {
  write(STEP + step, status)
}

export function saveResult(step: string, judged: Omit<StepResult, 'checksums'>, texts: Texts): void {
  const { status, summary, passedParts, fault } = judged
  const checksums = Object.fromEntries(Object.entries(texts).map(([path, text]) => [path, crc32(text)]))
  writeResult(step, { status, summary, passedParts, fault, checksums })
  saveStepStatus(step, status)
}

export function writeResult(step: string, result: StepResult): void {
  write(RESULT + step, JSON.stringify(result))
}

/** Undefined if the step has only a status, which a lesson or an earlier version of the site has stored. */
export function readResult(step: string): StepResult | undefined {
  try {
    const result = parseResult(JSON.parse(read(RESULT + step) ?? ''))
    return result?.status === stepStatus(step) ? result : undefined
  } catch {
    return undefined
  }
}

/** Returns undefined if the value is damaged. */
export function parseResult(value: unknown): StepResult | undefined {
  const result = value as StepResult | null | undefined
  const isWhole = typeof result?.summary === 'string' && Array.isArray(result.passedParts) && result.checksums
  return isWhole ? result : undefined
}

/** All statuses and results as they are stored, by their keys. */
export function storedResults(): Texts {
  return Object.fromEntries([...keysWith(STEP), ...keysWith(RESULT)].map((key) => [key, read(key)!]))
}

/** Takes back what has changed between two calls of `storedResults`. */
export function revertResults(before: Texts, after: Texts): void {
  const steps = Object.keys(after).flatMap((key) => (key.startsWith(STEP) ? key.slice(STEP.length) : []))
  for (const keys of steps.map((step) => [RESULT + step, STEP + step])) {
    if (keys.some((key) => before[key] !== after[key])) for (const key of keys) write(key, before[key])
  }
}

export function hasSeen({ checksums }: StepResult, path: string, text: string): boolean {
  return checksums[path] === crc32(text)
}

/** Returns the id of a step that has passed with exactly this text in the file. */
export function stepPassedWith(path: string, text: string): string | undefined {
  const checksum = crc32(text)
  const steps = Object.keys(allStepStatuses())
  return steps.find((step) => stepStatus(step) === 'passed' && readResult(step)?.checksums[path] === checksum)
}

/** An update of the stubs changes a file, but not what the learner wrote. So the results still hold. */
export function migrateResults(path: string, before: string, after: string): void {
  for (const key of keysWith(RESULT)) {
    const result = readResult(key.slice(RESULT.length))
    if (!result || !hasSeen(result, path, before)) continue
    write(key, JSON.stringify({ ...result, checksums: { ...result.checksums, [path]: crc32(after) } }))
  }
}
