/**
 * Prepares a lab whose tests and code run in different processes: the program for its sandboxes, and the sandboxes.
 *
 * The program that earns points holds no test, no solution of a part that is judged, and no other submission.
 */
import { chmodSync, mkdtempSync, readdirSync, realpathSync, rmSync, symlinkSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Ending } from '#course/runner/outcomes/outcome.ts'
import type { RunnerOptions } from '#course/runner/testing/run-labs.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import type { Isolation } from '../sandbox/isolate.ts'
import { ownerOf } from '../sandbox/sandbox.ts'
import { openSandboxes } from '../sandbox/sandbox-per-test-file.ts'
import { Bundler, type Recipe } from './bundler.ts'
import { PROGRAM, PROGRAM_FOLDER } from './program-name.ts'
import { remoteFiles } from './remote-files.ts'

/** Longer than for learners, because every call goes through two pipes. */
const TEST_TIMEOUT_MS = 60_000

const CLEAN_UP = fileURLToPath(new URL('./clean-up.ts', import.meta.url))
const DRIVER: Recipe = { entry: "import './checker/judge/rpc/driver.ts'", files: [], hasSourceMap: true }

/** What all rounds of one judge share. */
export interface Workplace {
  /** The pristine tree, with the learner's files in `labs/<lab>/src`. */
  readonly root: string
  readonly lab: string
  /** A folder in the tree, for the programs and pipes of one round. It is empty between rounds. */
  readonly place: string
  readonly owner: string
  readonly bundler: Bundler
  close(): Promise<void>
}

/** One round, in which all sandboxes run the same code. */
export interface RpcSession {
  /** The reason why the sandbox of one of these test files ended early. Paths are relative to `labs/`. */
  endOf(tests: readonly string[]): Ending | undefined
  close(): Promise<void>
}

export function openWorkplace(root: string, lab: string, { start, shared }: Isolation): Workplace {
  const place = makeFolder(root, shared)
  const ofBundler = makeFolder(root, shared)
  const bundler = new Bundler(root, lab, ofBundler, start)
  const close = async () => {
    await bundler.close()
    for (const link of [place, ofBundler]) {
      for (const each of [realpathSync(link), link]) rmSync(each, { recursive: true, force: true })
    }
  }
  return { root, lab, place, owner: ownerOf(root, lab), bundler, close }
}

/**
 * Has the plugin with which the lab's tests find the sandboxes of the present round.
 *
 * @param only for a whole component: its files
 */
export function runnerOptionsOf(
  { root, lab, place }: Workplace,
  answerWithinMs: number,
  only: readonly string[] | undefined,
): RunnerOptions {
  return {
    plugins: [remoteFiles(root, lab, place, only)],
    cleanUp: CLEAN_UP,
    testTimeoutMs: TEST_TIMEOUT_MS,
    // Longer than the limit in `watched-sandbox.ts`, which knows more about the reason.
    stuckAfterMs: 2 * answerWithinMs + TEST_TIMEOUT_MS,
  }
}

export async function startRpc(
  { root, place, owner, bundler }: Workplace,
  start: Isolation['start'],
  answerWithinMs: number,
): Promise<RpcSession> {
  const { code, map } = await bundler.bundle(DRIVER)
  const program = join(place, PROGRAM_FOLDER)
  writeFiles(program, [
    [PROGRAM, code],
    [`${PROGRAM}.map`, map],
  ])
  const sandboxes = openSandboxes({ program, owner, answerWithinMs, start })
  return {
    endOf(tests) {
      const endings = tests.flatMap((test) => sandboxes.endingOf(join(root, 'labs', test)) ?? [])
      return endings.find(({ unanswered }) => unanswered) ?? endings[0]
    },
    async close() {
      await sandboxes.close()
      for (const name of readdirSync(place)) rmSync(join(place, name), { recursive: true, force: true })
    },
  }
}

/** Returns its path in the tree, because the paths in a source map are relative to that. */
function makeFolder(root: string, shared: string | undefined): string {
  const folder = mkdtempSync(join(shared ?? root, 'judge-'))
  // The user of a sandbox can open files in it, but not list them.
  chmodSync(folder, 0o711)
  const place = join(root, basename(folder))
  if (shared) symlinkSync(folder, place)
  return place
}
