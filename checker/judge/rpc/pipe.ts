/**
 * Two named pipes between judge and submission, with one JSON text per line. Reads are synchronous, because tests call
 * the code synchronously.
 */
import { spawnSync } from 'node:child_process'
import { chmodSync, closeSync, constants, mkdtempSync, openSync, readSync, writeFileSync, writeSync } from 'node:fs'
import { join } from 'node:path'

export const TO_SUBMISSION = 'to-submission'
export const TO_JUDGE = 'to-judge'

/** An empty line means that the other side has ended. The first newline ends a line that may be incomplete. */
const END = '\n\n'

const CHUNK_BYTES = 64 * 1024
const NEWLINE = 10

export interface Pipe {
  send(text: string): void
  /** The next line, or undefined at the end. */
  receive(): string | undefined
  close(): void
}

export function makePipes(inside: string): string {
  const folder = mkdtempSync(join(inside, 'pipes-'))
  // In a sandbox, the code runs as an unprivileged user.
  chmodSync(folder, 0o711)
  const made = spawnSync('mkfifo', ['-m', '666', join(folder, TO_JUDGE), join(folder, TO_SUBMISSION)])
  if (made.status !== 0) throw new Error(`no pipes could be made in ${folder}: ${made.stderr}`)
  return folder
}

/**
 * Opening one end of a named pipe blocks until the other end is open. If the judge has ended, as after Ctrl-C, that would
 * be forever. So this holds both ends for a moment.
 */
function openWithoutWaiting(path: string, flags: number): number {
  const bothEnds = openSync(path, constants.O_RDWR)
  try {
    return openSync(path, flags)
  } finally {
    closeSync(bothEnds)
  }
}

/** @param maxBytes the limit for a line, which the judge sets for submissions */
export function openPipe(folder: string, side: 'judge' | 'submission', maxBytes = Number.POSITIVE_INFINITY): Pipe {
  const [incoming, outgoing] = side === 'judge' ? [TO_JUDGE, TO_SUBMISSION] : [TO_SUBMISSION, TO_JUDGE]
  // The judge opens both first, for reading and writing. The submission sees the end of the file when the judge has ended.
  const flags = side === 'judge' ? [constants.O_RDWR, constants.O_RDWR] : [constants.O_RDONLY, constants.O_WRONLY]
  const input = openWithoutWaiting(join(folder, incoming), flags[0]!)
  const output = openWithoutWaiting(join(folder, outgoing), flags[1]!)
  const chunk = Buffer.alloc(CHUNK_BYTES)
  let rest: Buffer = Buffer.alloc(0)
  let closed = false
  return {
    send(text) {
      // Another pipe may use the same file descriptors in the meantime.
      if (closed) throw new Error('the pipe is closed')
      const bytes = Buffer.from(`${text}\n`)
      for (let sent = 0; sent < bytes.length;) sent += writeSync(output, bytes, sent)
    },
    receive() {
      if (rest.length === 0) {
        // Nearly always, one read returns a whole line.
        const read = readSync(input, chunk)
        if (read > 1 && chunk.indexOf(NEWLINE) === read - 1) return chunk.toString('utf8', 0, read - 1)
        if (read === 0) return undefined
        rest = Buffer.from(chunk.subarray(0, read))
      }
      const parts: Buffer[] = []
      let length = 0
      for (let bytes = rest; ;) {
        const end = bytes.indexOf(NEWLINE)
        if (end >= 0) {
          parts.push(bytes.subarray(0, end))
          rest = Buffer.from(bytes.subarray(end + 1))
          const text = Buffer.concat(parts).toString('utf8')
          return text === '' ? undefined : text
        }
        parts.push(Buffer.from(bytes))
        length += bytes.length
        if (length > maxBytes) throw new RangeError(`an answer is larger than ${maxBytes} bytes`)
        const read = readSync(input, chunk)
        if (read === 0) return undefined
        bytes = chunk.subarray(0, read)
      }
    },
    close() {
      if (closed) return
      closed = true
      closeSync(input)
      closeSync(output)
    },
  }
}

/** Sends one text to a judge that has opened its pipe already. Throws if the judge has ended, as after Ctrl-C. */
export function sendAnswer(folder: string, text: string): void {
  const output = openWithoutWaiting(join(folder, TO_JUDGE), constants.O_WRONLY)
  try {
    writeFileSync(output, text)
  } finally {
    closeSync(output)
  }
}

/**
 * Wakes a test file that waits for a sandbox that has ended. It also empties the other pipe, in case the test file is
 * blocked in a write.
 */
export function wakeJudge(folder: string): void {
  const input = openSync(join(folder, TO_SUBMISSION), constants.O_RDONLY | constants.O_NONBLOCK)
  const output = openSync(join(folder, TO_JUDGE), constants.O_RDWR | constants.O_NONBLOCK)
  const unlessBlocked = (action: () => void) => {
    try {
      action()
    } catch {
      // The pipe is full or empty. The caller tries again.
    }
  }
  unlessBlocked(() => readSync(input, Buffer.alloc(CHUNK_BYTES)))
  unlessBlocked(() => writeSync(output, END))
  closeSync(input)
  closeSync(output)
}
