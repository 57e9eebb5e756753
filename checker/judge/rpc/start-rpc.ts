/** Prepares a lab whose tests and code run in different processes: the program for its sandboxes, and the sandboxes. */
import { chmodSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Ending } from '#course/runner/outcomes/outcome.ts'
import type { RunnerOptions } from '#course/runner/testing/run-labs.ts'
import type { Isolation } from '../sandbox/isolate.ts'
import { ownerOf } from '../sandbox/sandbox.ts'
import { openSandboxes } from '../sandbox/sandbox-per-test-file.ts'
import { makeProgram, type Workplace } from './make-program.ts'
import { remoteFiles } from './remote-files.ts'

/** Longer than for learners, because every call goes through two pipes. */
const TEST_TIMEOUT_MS = 60_000

const CLEAN_UP = fileURLToPath(new URL('./clean-up.ts', import.meta.url))

export interface RpcSession {
  /** The plugin with which the lab's tests find the sandboxes. */
  readonly runnerOptions: RunnerOptions
  /** The place for other programs with the same code. It is removed with the session. */
  readonly workplace: Workplace
  /** The reason why the sandbox of one of these test files ended early. Paths are relative to `labs/`. */
  endOf(tests: readonly string[]): Ending | undefined
  close(): Promise<void>
}

/**
 * @param root the pristine tree with the learner's files
 * @param only for a whole component: its files
 */
export async function startRpc(
  root: string,
  lab: string,
  { start, shared }: Isolation,
  answerWithinMs: number,
  only?: readonly string[],
): Promise<RpcSession> {
  const folder = mkdtempSync(join(shared ?? root, 'judge-'))
  // The user of a sandbox can open files in it, but not list them.
  chmodSync(folder, 0o711)
  // The paths in the source map are relative to this place in the tree.
  const place = join(root, basename(folder))
  if (shared) symlinkSync(folder, place)
  const owner = ownerOf(root, lab)
  const workplace = { root, lab, place, owner }
  const program = await makeProgram(workplace, start)
  const sandboxes = openSandboxes({ program, owner, answerWithinMs, start })
  return {
    runnerOptions: {
      plugins: [remoteFiles(root, lab, place, only)],
      cleanUp: CLEAN_UP,
      testTimeoutMs: TEST_TIMEOUT_MS,
      // Longer than the limit in `watched-sandbox.ts`, which knows more about the reason.
      stuckAfterMs: 2 * answerWithinMs + TEST_TIMEOUT_MS,
    },
    workplace,
    endOf(tests) {
      const endings = tests.flatMap((test) => sandboxes.endingOf(join(root, 'labs', test)) ?? [])
      return endings.find(({ unanswered }) => unanswered) ?? endings[0]
    },
    async close() {
      await sandboxes.close()
      for (const each of new Set([place, folder])) rmSync(each, { recursive: true, force: true })
    },
  }
}
