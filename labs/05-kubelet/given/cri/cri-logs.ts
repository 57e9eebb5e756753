/**
 * The log file that a container runtime writes for a container. Each line is `<time> <stream> <F or P> <text>`; P means that
 * the text continues in the next line of the same stream.
 *
 * Source: kubernetes `pkg/kubelet/kuberuntime/logs/logs.go`; cri-api `docs/kubelet-cri-logging.md`.
 */
import { type FileHandle, open, readdir, rename, rm, stat } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { LogEntry, LogRequest } from '#kit/contracts/cri.ts'
import { lines } from '../docker/docker-streams.ts'

const POLL_MS = 200
const BLOCK_BYTES = 64 * 1024
const NEWLINE = 10

/** @param isRunning whether the container may still write */
export async function* readLogFile(
  path: string,
  { follow, tailLines, sinceMs = 0 }: LogRequest,
  isRunning: () => Promise<boolean>,
  signal: AbortSignal,
): AsyncGenerator<LogEntry> {
  let file = await open(path)
  try {
    let position = tailLines === undefined ? 0 : await startOfTail(file, tailLines)
    for (;;) {
      // Both are asked first: what the container wrote before it ended, or before the file was rotated, is read below.
      const isRotated = follow && (await isAnotherFile(path, file))
      const mayContinue = follow && !signal.aborted && (await isRunning())
      for await (const line of lines(blocksOf(file, position))) {
        // The runtime is in the middle of writing this line.
        if (line.at(-1) !== NEWLINE) break
        position += line.length
        const entry = parseLogLine(line.toString('utf8'))
        if (Date.parse(entry.time) >= sinceMs) yield entry
      }
      if (isRotated) {
        await file.close()
        file = await open(path)
        position = 0
        continue
      }
      if (!mayContinue) return
      await sleep(POLL_MS, undefined, { signal }).catch(() => {})
    }
  } finally {
    await file.close()
  }
}

/** A read stream would leave a listener on the file handle at each poll. */
async function* blocksOf(file: FileHandle, start: number): AsyncGenerator<Buffer> {
  let position = start
  for (;;) {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(BLOCK_BYTES), 0, BLOCK_BYTES, position)
    if (bytesRead === 0) return
    position += bytesRead
    yield buffer.subarray(0, bytesRead)
  }
}

/** A rotated file is missing until the runtime has begun a new one. */
async function isAnotherFile(path: string, file: FileHandle): Promise<boolean> {
  const now = await stat(path).catch(() => undefined)
  return now !== undefined && now.ino !== (await file.stat()).ino
}

/** As upstream's `containerLogMaxSize` and `containerLogMaxFiles`. */
const MAX_BYTES = 10 * 1024 * 1024
const MAX_FILES = 5

/** Puts a log file aside if it has become too long, and deletes the oldest. @param reopen has the runtime begin a new file */
export async function rotateLogFile(path: string, reopen: () => Promise<unknown>, maxBytes = MAX_BYTES): Promise<void> {
  const found = await stat(path).catch(() => undefined)
  if (!found || found.size <= maxBytes) return
  const older = (await readdir(dirname(path))).filter((name) => name.startsWith(`${basename(path)}.`)).sort()
  const surplus = older.slice(0, Math.max(older.length - (MAX_FILES - 2), 0))
  await Promise.all(surplus.map((name) => rm(join(dirname(path), name), { force: true })))
  await rename(path, `${path}.${new Date().toISOString()}`)
  await reopen()
}

export function parseLogLine(line: string): LogEntry {
  const [, time = '', stream, tag, text = ''] = /^(\S+) (\S+) (\S+) (.*\n)$/s.exec(line) ?? []
  const isPart = tag?.split(':').includes('P')
  return { time, stream: stream === 'stderr' ? 'stderr' : 'stdout', text: isPart ? text.slice(0, -1) : text }
}

/** The position at which the last lines of the file begin. */
async function startOfTail(file: FileHandle, tailLines: number): Promise<number> {
  let { size: end } = await file.stat()
  // The newline at the end of the last line is the first to be found.
  let left = tailLines + 1
  while (end > 0) {
    const start = Math.max(end - BLOCK_BYTES, 0)
    const { buffer } = await file.read(Buffer.alloc(end - start), 0, end - start, start)
    for (let at = buffer.lastIndexOf(NEWLINE); at >= 0; at = at === 0 ? -1 : buffer.lastIndexOf(NEWLINE, at - 1)) {
      if (--left === 0) return start + at + 1
    }
    end = start
  }
  return 0
}
