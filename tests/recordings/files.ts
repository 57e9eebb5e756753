/** Reads and writes recordings of upstream's components. `upstream/README.md` describes the files. */
import { readFileSync, writeFileSync } from 'node:fs'
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib'

const directory = new URL('upstream/', import.meta.url)

export function recording<T>(name: string): T {
  return JSON.parse(recordedText(name)) as T
}

/** For a file with one JSON value per line. */
export function recordedLines<T>(name: string): T[] {
  return recordedText(name)
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as T)
}

export function writeRecordedLines(name: string, values: readonly unknown[]): void {
  const text = values.map((value) => `${JSON.stringify(value)}\n`).join('')
  writeFileSync(new URL(`${name}.br`, directory), brotliCompressSync(text))
}

export function writeRecording(name: string, value: unknown): void {
  writeRecordedLines(name, [value])
}

/** Descriptions of fields and columns are upstream's own text, so no recording has them. */
export function withoutDescriptions(value: unknown): unknown {
  const isDescription = (holder: object, key: string, text: unknown) =>
    key === 'description' && typeof text === 'string' && !('kind' in holder)
  return JSON.parse(JSON.stringify(value), function (key, inner) {
    return isDescription(this, key, inner) ? undefined : inner
  })
}

function recordedText(name: string): string {
  return brotliDecompressSync(readFileSync(new URL(`${name}.br`, directory))).toString('utf8')
}
