/**
 * Runs one of the repository's own commands, for the gate and for tests of the commands.
 *
 * A busy machine makes a command slow, and no limit on its duration is right for every machine. So there is no limit while the command
 * prints something. A command that prints nothing for a long time is stuck, and is ended.
 */

import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { repositoryRoot } from '#kit/repository-root.ts'
import { killGroup, OWN_GROUP } from '#kit/system/processes.ts'

export interface CommandResult {
  /** Undefined for a stuck command. */
  readonly exitCode: number | undefined
  readonly stdout: string
  readonly stderr: string
}

/** Commands never work for so long without any output. */
const SILENCE_MS = 1_200_000

export function runCommand(
  args: readonly string[],
  root: string = repositoryRoot,
  environment: NodeJS.ProcessEnv = { NO_COLOR: '1' },
): Promise<CommandResult> {
  const child = spawn(process.execPath, [join(root, 'cli/start.mjs'), ...args], {
    cwd: root,
    // A process group of its own, so that the workers of a stuck run can be ended with it.
    ...OWN_GROUP,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...outsideOfTests(), ...environment },
  })
  let stdout = ''
  let stderr = ''
  let stuck = false
  const silence = setTimeout(() => {
    stuck = true
    killGroup(child)
  }, SILENCE_MS)
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    stdout += text
    silence.refresh()
  })
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    stderr += text
    silence.refresh()
  })
  return new Promise((resolve, reject) => {
    child.on('error', reject)
    child.on('close', (code) => {
      clearTimeout(silence)
      resolve({ exitCode: stuck ? undefined : (code ?? 1), stdout, stderr })
    })
  })
}

/** A test's own process has settings that a user's does not have. */
export function outsideOfTests(): NodeJS.ProcessEnv {
  return { ...process.env, FORCE_COLOR: undefined, VITEST: undefined, VITEST_POOL_ID: undefined }
}

/** Runs a command that prints one line of JSON per result. */
export async function runForResults<Result>(...args: string[]): Promise<{ results: Result[]; stderr: string }> {
  const { exitCode, stdout, stderr } = await runCommand([...args, '--json'])
  const lines = stdout.split('\n').filter((line) => line.startsWith('{'))
  const end = exitCode === undefined ? `it was silent for ${SILENCE_MS / 1000} s after ${lines.at(-1)}` : ''
  return { results: lines.map((line) => JSON.parse(line) as Result), stderr: stderr + end }
}
