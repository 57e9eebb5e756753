/** `npm run incident -- check` starts this program. It reads a step and the player's code, and writes their grade. */
import { json } from 'node:stream/consumers'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { readKitParts } from '../../../checker/judge/pristine-tree.ts'
import { processIsolation } from '../../../checker/judge/sandbox/isolate.ts'
import { type Repair, testStep } from './test-step.ts'

const BOUNDS = { timeoutMs: 10 * 60_000, stuckAfterMs: 2 * 60_000, outputBytes: 2 ** 24 }

const { step, repair } = (await json(process.stdin)) as { step: string; repair: Repair }
// The code is the player's own, so it needs no sandbox.
const options = { parts: readKitParts(root), isolation: processIsolation, bounds: BOUNDS }
const { status, detail } = await testStep(root, step, repair, options)
console.log(JSON.stringify({ status, detail }))
