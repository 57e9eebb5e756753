/**
 * The points for one hand-in: all if the outcome is right, otherwise none.
 *
 * Mended code runs in the same process as the incident's check, and could forge the verdict. So it must also pass the
 * tests of the step that the bug belongs to, which are judged over RPC from it, as those of the labs are.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { type KitParts, readKitParts } from '../../../checker/judge/pristine-tree.ts'
import type { Bounds, Isolation } from '../../../checker/judge/sandbox/isolate.ts'
import { readBug } from '../components/read-bug.ts'
import { type HandIn, movesToCheck } from '../hand-in.ts'
import type { Incident } from '../incident.ts'
import { scenarioOf } from '../start.ts'
import { prepareReplays } from './replay.ts'
import { testStep } from './test-step.ts'

export interface Judged {
  /** "needs a look" has no points yet: the instructor decides. */
  readonly status: 'solved' | 'not solved' | 'needs a look'
  readonly reasons: readonly string[]
}

export type Grader = (incident: Incident, handIn: HandIn) => Promise<Judged>

export async function createGrader(root: string, isolation: Isolation, bounds: Bounds): Promise<Grader> {
  const replay = await prepareReplays(root, isolation, bounds)
  let parts: KitParts | undefined

  return async (incident, handIn) => {
    const { mutant } = scenarioOf(incident, handIn.seed).scenario
    const changed = Object.keys(handIn.code ?? {})
    const stray = changed.find((path) => mutant === undefined || !existsSync(join(root, 'solutions', path)))
    if (stray) return { status: 'not solved', reasons: [`It changes ${stray}, which this incident does not offer.`] }
    const bug = mutant === undefined ? undefined : readBug(root, mutant)
    const code = { ...(bug && { [bug.path]: bug.source }), ...handIn.code }
    const { solved, problems, isCutShort } = await replay({ ...handIn, moves: movesToCheck(incident, handIn), code })
    if (!solved) return { status: isCutShort ? 'needs a look' : 'not solved', reasons: problems }
    if (mutant === undefined) return { status: 'solved', reasons: problems }
    parts ??= readKitParts(root)
    const repair = { code, rules: handIn.rules ?? 1 }
    const step = await testStep(root, mutant.split('/')[0]!, repair, { parts, isolation, bounds })
    if (step.status === 'passed') return { status: 'solved', reasons: [] }
    return {
      status: 'needs a look',
      reasons: [`The scenario passes, but the code fails the tests of step ${step.step}: ${step.detail}`],
    }
  }
}
