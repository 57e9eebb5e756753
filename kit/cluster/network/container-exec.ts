/** Runs a command inside a running container, like `docker exec -i`, but through the engine's API. */
import { PassThrough } from 'node:stream'
import type Dockerode from 'dockerode'

export interface ExecResult {
  readonly exitCode: number
  readonly stdout: string
  readonly stderr: string
}

/**
 * Ends the command's input after this many bytes. Closing our side of the connection would not work on Windows: there it
 * is a named pipe, which Node can close only as a whole, and the output would be lost.
 */
const WITH_INPUT_OF_LENGTH = 'head -c "$0" | "$@"'

/** Throws when the container is not running (statusCode 409) or does not exist (404). */
export async function execInContainer(
  docker: Dockerode,
  container: string,
  command: readonly string[],
  input = '',
): Promise<ExecResult> {
  const hasInput = input !== ''
  const exec = await docker.getContainer(container).exec({
    Cmd: hasInput ? ['sh', '-c', WITH_INPUT_OF_LENGTH, String(Buffer.byteLength(input)), ...command] : [...command],
    AttachStdin: hasInput,
    AttachStdout: true,
    AttachStderr: true,
  })
  const stream = await exec.start({ hijack: true, stdin: hasInput })
  const stdout = collect()
  const stderr = collect()
  docker.modem.demuxStream(stream, stdout.stream, stderr.stream)
  const ended = new Promise<void>((resolve, reject) => {
    stream.once('end', resolve)
    stream.once('close', resolve)
    stream.once('error', reject)
  })
  if (hasInput) stream.write(input)
  await ended.finally(() => stream.destroy())
  const { ExitCode } = await exec.inspect()
  return { exitCode: ExitCode ?? -1, stdout: stdout.text(), stderr: stderr.text() }
}

function collect(): { stream: PassThrough; text(): string } {
  const chunks: Buffer[] = []
  const stream = new PassThrough()
  stream.on('data', (chunk: Buffer) => chunks.push(chunk))
  return { stream, text: () => Buffer.concat(chunks).toString() }
}
