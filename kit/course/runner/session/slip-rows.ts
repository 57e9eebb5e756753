/** Everyday slips behind a failure, from the learner's files on the disk. */
import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { SHORT_RUN_FLAGS } from '#loading/node-flags.ts'
import type { Slip } from '../../slips/remark.ts'
import { importsToWrite } from '../../slips/wrong-imports.ts'
import { parseOwnFile } from '../../stubs/declarations.ts'
import type { Paint } from '../../terminal/paint.ts'
import type { StepOutcome, TestFailure } from '../outcomes/outcome.ts'
import { readForTrial } from '../parts/solution-files.ts'
import type { Row } from '../reports/difference.ts'

const MAX_SLIPS = 3

/** If the failure comes from a wrong or missing import, it gets the line to write. */
export function withImports<Failure extends TestFailure | undefined>(root: string, failure: Failure): Failure {
  if (!failure?.code) return failure
  const message = failure.message.replace(/ imported from .*/, '.')
  return { ...failure, message, imports: importsToWrite(root, failure.code.file, message) }
}

/** Errors of types, a missing `await`, and their like. TypeScript needs seconds for that. The signal ends it. */
export async function slipRows(root: string, outcome: StepOutcome, paint: Paint, signal?: AbortSignal): Promise<Row[]> {
  const { lab, step, shown, problem } = outcome
  const thrownIn = (shown?.failure ?? problem)?.code?.file
  const files = new Set([...(thrownIn ? [thrownIn] : []), ...step.files.map((path) => `labs/${lab.name}/src/${path}`)])
  const args = [
    ...SHORT_RUN_FLAGS,
    '--import',
    pathToFileURL(join(root, 'kit/loading/register.mjs')).href,
    join(root, 'kit/course/slips/print-slips.ts'),
    ...[...files].filter((file) => file.endsWith('.ts') && existsSync(join(root, file))),
  ]
  try {
    const { stdout } = await promisify(execFile)(process.execPath, args, { signal })
    const slips = (JSON.parse(stdout) as Slip[]).filter((slip) => !isInRightPart(root, slip, outcome))
    return slips.slice(0, MAX_SLIPS).flatMap(({ text, file, line }): Row[] => [
      ['Note', `${paint.link(`${file}:${line}`)}\n${text}`],
      ['Try this', importsToWrite(root, file, text)],
    ])
  } catch {
    return signal?.aborted ? [] : [['Types', 'They could not be checked. Try npm run typecheck.']]
  }
}

/** Once the trials have found the fault, a slip in a part that has its ✔ would only lead away from it. */
function isInRightPart(root: string, { file, line }: Slip, { suspect, confirmed = [] }: StepOutcome): boolean {
  const right = confirmed.filter((part) => part.file === file && part.symbol !== suspect?.part.symbol)
  if (!suspect || right.length === 0) return false
  const text = readForTrial(root, file)
  const lineAt = (offset: number) => text.slice(0, offset).split('\n').length
  return parseOwnFile(file, text)
    .declarations.filter(({ symbol }) => right.some((part) => part.symbol === symbol))
    .some(({ start, end }) => lineAt(start) <= line && line <= lineAt(end))
}
