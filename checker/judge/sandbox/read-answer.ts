/** Runs a program in a sandbox of its own until it has written one text to its pipe, and returns that text. */
import { closeSync, constants, openSync, rmSync } from 'node:fs'
import { Socket } from 'node:net'
import { join } from 'node:path'
import { makePipes, TO_JUDGE } from '../rpc/pipe.ts'
import { NoSandbox, type Sandbox, type SandboxPlace } from './sandbox.ts'

/** Rejects with what the program printed when it ended without an answer, or with one that is too long. */
export async function readAnswer(
  start: (place: SandboxPlace) => Sandbox,
  place: Omit<SandboxPlace, 'pipes'>,
  maxBytes: number,
): Promise<string> {
  const pipes = makePipes(join(place.program, '..'))
  const pipe = join(pipes, TO_JUDGE)
  const reader = new Socket({ fd: openSync(pipe, constants.O_RDONLY | constants.O_NONBLOCK), writable: false })
  const chunks: Buffer[] = []
  let bytes = 0
  const read = new Promise<void>((resolve, reject) => {
    reader.on('data', (chunk: Buffer) => {
      chunks.push(chunk)
      bytes += chunk.length
      if (bytes > maxBytes) reject(new Error(`the program's answer is longer than ${maxBytes} bytes`))
    })
    reader.on('end', resolve).on('error', reject)
  })
  const sandbox = start({ ...place, pipes })
  try {
    const ended = sandbox.ended.then(
      (end) => {
        // A pipe ends when its last writer closes it. Here is one, in case there was none.
        closeSync(openSync(pipe, constants.O_RDWR | constants.O_NONBLOCK))
        return end
      },
      (error: Error) => {
        throw new NoSandbox(error.message)
      },
    )
    const [{ output }] = await Promise.all([ended, read])
    if (bytes === 0) throw new Error(output.trim() || 'the program ended without an answer')
    return Buffer.concat(chunks).toString('utf8')
  } finally {
    sandbox.kill()
    reader.destroy()
    rmSync(pipes, { recursive: true, force: true })
  }
}
