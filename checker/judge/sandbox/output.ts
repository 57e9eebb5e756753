/** Keeps the end of what a sandbox prints, discards the rest, and tells why it ended. */
import type { ChildProcess } from 'node:child_process'
import type { SandboxEnd } from './sandbox.ts'

const KEPT_OUTPUT = 4_000
/** Node's last words when its heap is full, or when the system gives it no more memory. */
const OUT_OF_MEMORY = /(JavaScript heap|process) out of memory|Reached heap limit/

export class LastOutput {
  #kept = ''

  add(text: string): void {
    this.#kept = (this.#kept + text).slice(-KEPT_OUTPUT)
  }

  /** @param outOfMemory the kernel ended it for want of memory */
  end(outOfMemory = false): SandboxEnd {
    if (outOfMemory || OUT_OF_MEMORY.test(this.#kept)) return { by: 'memory', output: 'it used up its memory' }
    // A container's terminal ends lines with a carriage return, which a report would show as a replacement character.
    return { by: 'exit', output: this.#kept.replaceAll('\r\n', '\n') }
  }
}

/** Resolves when the process has ended and its streams are closed. */
export function listenTo(child: ChildProcess, kill: () => void): Promise<SandboxEnd> {
  const printed = new LastOutput()
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding('utf8').on('data', (text: string) => printed.add(text))
  }
  return new Promise((resolve, reject) => {
    child.on('error', reject)
    // A straggler of the group would hold the streams open.
    child.on('exit', kill)
    child.on('close', () => resolve(printed.end()))
  })
}
