/**
 * Judges one submission in a pod. The checker runs it there and speaks with it in lines of JSON, which is all that comes into a cluster: code, and
 * no names.
 *
 * | the worker says | then the checker says |
 * |---|---|
 * | `version`, or `refused` without a wall | a request, or `done` if the submission has been judged meanwhile |
 * | `labs`, all that are known so far, again and again; at last `ended` | `done`, when it has kept the result |
 */
import { mkdirSync, mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { readCatalog } from '#course/catalog.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { onlySteps } from '../grade/merge.ts'
import { gradeAll } from '../grade/run.ts'
import { findCode } from '../intake/find-code.ts'
import { withHiddenTests } from '../judge/hidden-tests.ts'
import { type Bounds, podIsolation } from '../judge/sandbox/isolate.ts'
import { checkWall } from '../judge/sandbox/pod-isolation.ts'
import type { KeptLab, SubmissionGrade } from '../shared/results.ts'
import { versionOf } from './version.ts'

/** Paths with their texts. */
export type Texts = readonly (readonly [string, string])[]

export interface JudgeRequest {
  /** Below `labs`. */
  readonly files: Texts
  /** Of `--hidden`. */
  readonly hidden?: Texts | undefined
  /** Ids of the steps to judge. */
  readonly steps: readonly string[]
  /** Those of them that give partial credit. */
  readonly partial?: readonly string[] | undefined
  /** A path in the kit, which is the same in the image. */
  readonly tutorialJudge?: string | undefined
  readonly bounds: Omit<Bounds, 'signal'>
}

export interface WorkerMessage {
  readonly version?: string
  readonly refused?: string
  readonly labs?: readonly KeptLab[]
  readonly ended?: Pick<SubmissionGrade, 'status' | 'reason'>
}

const HEARTBEAT_MS = 10_000

const send = (message: WorkerMessage) => process.stdout.write(`${JSON.stringify(message)}\n`)
const lines = createInterface({ input: process.stdin })
const incoming = lines[Symbol.asyncIterator]()
// The checker has gone, or gives the submission to another pod.
lines.on('close', () => process.exit(1))
setInterval(() => send({}), HEARTBEAT_MS)

try {
  await checkWall()
} catch (error) {
  send({ refused: (error as Error).message })
  await incoming.next()
}
send({ version: versionOf(root) })
for (;;) {
  const request = JSON.parse((await incoming.next()).value as string) as JudgeRequest | 'done'
  if (request === 'done') break
  send({ ended: await judge(request) })
}
// The pod's first process ends then, and the submission's index is complete.
process.kill(1, 'SIGUSR1')
process.exit(0)

async function judge(request: JudgeRequest): Promise<WorkerMessage['ended']> {
  const { files, hidden, steps, partial, tutorialJudge, bounds } = request
  const folder = writeTexts(files)
  const tests = hidden && writeTexts(hidden)
  const catalog = readCatalog()
  // Of a lab that was not begun, nothing has come.
  for (const { name } of catalog) mkdirSync(join(folder, 'labs', name, 'src'), { recursive: true })
  const labs = onlySteps(
    catalog.map((lab) => withHiddenTests(lab, tests)),
    ({ id }) => steps.includes(id),
  )
  const student = { id: 'submission', name: 'submission' }
  let known: SubmissionGrade | undefined
  const store = {
    read: () => known,
    readAll: () => [],
    write(grade: SubmissionGrade) {
      known = grade
      send({ labs: grade.labs })
    },
  }
  const delivery = { source: folder, work: findCode(folder, catalog), student, replaced: [] }
  const [grade] = await gradeAll([delivery], {
    root,
    labs,
    bounds,
    partial,
    tutorialJudge,
    store,
    hidden: tests,
    isolation: podIsolation,
    labsAtOnce: 1,
  })
  return { status: grade!.status, ...(grade!.reason && { reason: grade!.reason }) }
}

function writeTexts(texts: Texts): string {
  const folder = mkdtempSync(join(tmpdir(), 'request-'))
  writeFiles(folder, texts)
  return folder
}
