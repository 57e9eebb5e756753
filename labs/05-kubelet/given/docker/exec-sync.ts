/**
 * Runs a command in a container and waits for its end. For exec probes and hooks.
 *
 * Docker cannot stop such a command. So the command gets a special environment variable. After the timeout, a second
 * command kills all processes with this variable, including children. It needs a shell in the container; without one,
 * the first command continues to run.
 */

import { randomUUID } from 'node:crypto'
import type { ExecSyncResponse } from '#kit/contracts/cri.ts'
import { CommandTimedOut } from '#kit/contracts/cri.ts'
import type { DockerEngine } from './docker-engine.ts'

const MARK = 'BRAIN_AND_MUSCLE_EXEC'
const KILL_MARKED = `for environ in /proc/[0-9]*/environ; do
  case "$(tr '\\000' '\\n' < "$environ" 2> /dev/null)" in
    *"$0"*) process=\${environ#/proc/}; kill -9 "\${process%/environ}" 2> /dev/null ;;
  esac
done`

const OUTPUT_ONLY = { stdin: false, stdout: true, stderr: true, tty: false }

/** Rejects when the command has not ended after this number of seconds. */
export async function execSync(
  docker: DockerEngine,
  id: string,
  command: readonly string[],
  timeoutSeconds: number,
): Promise<ExecSyncResponse> {
  const mark = `${MARK}=${randomUUID()}`
  const process = await docker.exec(id, command, { ...OUTPUT_ONLY, env: [mark] })
  let timedOut = false
  const timer = setTimeout(() => {
    timedOut = true
    process.close()
    void killMarked(docker, id, mark)
  }, timeoutSeconds * 1000)
  const texts = { stdout: '', stderr: '' }
  try {
    for await (const { stream, bytes } of process.output) texts[stream] += Buffer.from(bytes).toString('utf8')
    if (!timedOut) return { ...texts, exitCode: await process.exitCode() }
  } catch (error) {
    if (!timedOut) throw error
  } finally {
    clearTimeout(timer)
  }
  throw new CommandTimedOut(command)
}

async function killMarked(docker: DockerEngine, id: string, mark: string): Promise<void> {
  try {
    const killer = await docker.exec(id, ['sh', '-c', KILL_MARKED, mark], OUTPUT_ONLY)
    for await (const _ of killer.output);
  } catch {
    // No shell, or no container any more.
  }
}
