/**
 * What a server says to the requests in `rules/`. Those of kube-apiserver 1.37 are recorded, so that a test needs no
 * second server.
 */
import { recordedLines, writeRecordedLines } from '../files.ts'
import { answersOf, type OtherServer } from './compare-servers.ts'
import { causesOf } from './differences.ts'

export interface ValidationVerdict {
  readonly name: string
  readonly code: number
  /** "spec.hostname: Invalid value: …" */
  readonly errors: readonly string[]
}

const FILE = 'validation-rules.jsonl'

export async function verdictsOf({ url, token }: OtherServer): Promise<ValidationVerdict[]> {
  const answers = await answersOf({ url, token, only: 'rules' })
  return answers.map(([name, { code, object }]) => ({ name, code, errors: code < 400 ? [] : causesOf(object) }))
}

export const recordedVerdicts = () => recordedLines<ValidationVerdict>(FILE)

/** @returns how many were recorded */
export async function recordVerdicts(server: OtherServer): Promise<number> {
  const verdicts = await verdictsOf(server)
  writeRecordedLines(FILE, verdicts)
  return verdicts.length
}
