/** With `--mine`, an unexpected error in a component's log also appears in the terminal, once for each line of code. */
import { closeSync, existsSync, openSync, readdirSync, readSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { type ClusterDirectory, nameFlag } from '#cluster/data/cluster-directory.ts'
import { printable } from '#course/terminal/layout.ts'
import { paint } from '#course/terminal/stdout-paint.ts'
import { PLACE_OF_BUG } from '#kit/contracts/log.ts'

/** If a component writes more than this between two looks, the rest is read by the next ones. */
const MAX_READ_BYTES = 4 * 1024 * 1024

/** Returns a function that looks at what was added to the logs since this call, and shows each new place. */
export function followOwnErrors(
  { logs, name }: Pick<ClusterDirectory, 'logs' | 'name'>,
  show: (message: string) => void,
): () => void {
  const logFiles = () =>
    (existsSync(logs) ? readdirSync(logs) : []).filter((file) => file.endsWith('.log')).map((file) => join(logs, file))
  const offsets = new Map(logFiles().map((file) => [file, sizeOf(file)]))
  const told = new Set<string>()

  function newLines(file: string): string[] {
    const size = sizeOf(file)
    const known = offsets.get(file) ?? 0
    // A log that has shrunk was begun again.
    const start = size < known ? 0 : known
    const bytes = readBytes(file, start, Math.min(size - start, MAX_READ_BYTES))
    const end = bytes.lastIndexOf('\n') + 1 || (bytes.length === MAX_READ_BYTES ? bytes.length : 0)
    offsets.set(file, start + end)
    return bytes.toString('utf8', 0, end).split('\n')
  }

  function showIfNew(line: string, component: string): void {
    const place = PLACE_OF_BUG.exec(line)?.[1]
    if (!place || told.has(place)) return
    told.add(place)
    const what = line.replace(PLACE_OF_BUG, '').replace(/^\S+ (?:warn |error) /, '')
    const title = place.includes('/src/')
      ? `Your code has thrown an error at ${place}`
      : `The given code has failed at ${place}, perhaps on a result of your code`
    const more = `This is shown only once. The log has the rest: npm run cluster -- logs ${component}${nameFlag(name)}`
    show(['', paint.bad(printable(title)), `    ${printable(what)}`, more].join('\n'))
  }

  return () => {
    try {
      for (const file of logFiles()) for (const line of newLines(file)) showIfNew(line, basename(file, '.log'))
    } catch {
      // The logs are being removed. An error here would end the supervisor, and leave the components running.
    }
  }
}

function sizeOf(file: string): number {
  return statSync(file, { throwIfNoEntry: false })?.size ?? 0
}

function readBytes(file: string, start: number, length: number): Buffer {
  const bytes = Buffer.alloc(length)
  if (length === 0) return bytes
  const descriptor = openSync(file, 'r')
  try {
    return bytes.subarray(0, readSync(descriptor, bytes, 0, length, start))
  } finally {
    closeSync(descriptor)
  }
}
