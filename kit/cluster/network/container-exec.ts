/**
 * Runs a command inside a running container that has `sh`, like `docker exec -i`, but through the engine's API.
 *
 * On Windows, the connection is a named pipe, and Node can neither close one half of it nor see that the other side has
 * done so. Rancher Desktop and Podman end the output in that way. So a shell around the command knows the length of the
 * input, and marks the end of the output.
 */
import { randomUUID } from 'node:crypto'
import { type Duplex, PassThrough } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import type Dockerode from 'dockerode'
import { withinLimit } from '../images/time-limit.ts'

export interface ExecResult {
  readonly exitCode: number
  readonly stdout: string
  readonly stderr: string
}

/** Its arguments are the end mark, the length of the input in bytes, and the command. */
const WRAPPER = `
  mark=$1 length=$2
  shift 2
  if [ "$length" = 0 ]; then "$@"; else head -c "$length" | "$@"; fi
  code=$?
  echo "$mark $code"
  echo "$mark $code" >&2
  exit $code`
/** The end mark and the exit code fit into this many characters. */
const MAX_END_LENGTH = 64
const TIMEOUT_MS = 120_000
const LOOK_EVERY_MS = 1_000

/** Throws when the container is not running (statusCode 409) or does not exist (404), or if the command does not end. */
export async function execInContainer(
  docker: Dockerode,
  container: string,
  command: readonly string[],
  input = '',
  timeoutMs = TIMEOUT_MS,
): Promise<ExecResult> {
  const finished = new AbortController()
  const result = run(docker, container, command, input, finished.signal)
  try {
    return await withinLimit(result, timeoutMs, `"${command.join(' ')}" in the container ${container} did not end`)
  } finally {
    finished.abort()
  }
}

async function run(
  docker: Dockerode,
  container: string,
  command: readonly string[],
  input: string,
  finished: AbortSignal,
): Promise<ExecResult> {
  const hasInput = input !== ''
  const mark = randomUUID()
  const exec = await docker.getContainer(container).exec({
    Cmd: ['sh', '-c', WRAPPER, 'sh', mark, String(Buffer.byteLength(input)), ...command],
    AttachStdin: hasInput,
    AttachStdout: true,
    AttachStderr: true,
  })
  const stream = await exec.start({ hijack: true, stdin: hasInput })
  if (finished.aborted) stream.destroy()
  finished.addEventListener('abort', () => stream.destroy())
  const stdout = collectUntil(mark)
  const stderr = collectUntil(mark)
  docker.modem.demuxStream(stream, stdout.stream, stderr.stream)
  if (hasInput) stream.write(input)
  const marked = Promise.all([stdout.exitCode, stderr.exitCode]).then(([exitCode]) => exitCode)
  // There is no mark if the shell could not start, or was killed with its container.
  const unmarked = Promise.race([untilClosed(stream), untilExited(exec, stream, finished)]).then(() => undefined)
  const exitCode = (await Promise.race([marked, unmarked])) ?? (await exec.inspect()).ExitCode ?? -1
  return { exitCode, stdout: stdout.text(), stderr: stderr.text() }
}

function untilClosed(stream: Duplex): Promise<void> {
  return new Promise((resolve, reject) => {
    stream.once('end', resolve)
    stream.once('close', resolve)
    stream.on('error', reject)
  })
}

/** Resolves when the engine says that the command has ended, and no more output has arrived since the previous look. */
async function untilExited(exec: Dockerode.Exec, stream: Duplex, signal: AbortSignal): Promise<void> {
  let isComplete = false
  stream.on('data', () => (isComplete = false))
  while (true) {
    await sleep(LOOK_EVERY_MS, undefined, { signal })
    const { Running, ExitCode } = await exec.inspect()
    if (isComplete) return
    isComplete = !Running && ExitCode !== null
  }
}

/** `exitCode` resolves when the mark arrives. `text` returns what came before it. */
function collectUntil(mark: string): { stream: PassThrough; exitCode: Promise<number>; text(): string } {
  const stream = new PassThrough({ encoding: 'utf8' })
  const end = new RegExp(`${mark} (\\d+)\n`)
  let text = ''
  let tail = ''
  const exitCode = new Promise<number>((resolve) => {
    stream.on('data', (chunk: string) => {
      text += chunk
      tail = tail.slice(-MAX_END_LENGTH) + chunk
      const [, code] = end.exec(tail) ?? []
      if (code) resolve(Number(code))
    })
  })
  return { stream, exitCode, text: () => text.split(mark)[0]! }
}
