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

function recordedText(name: string): string {
  return brotliDecompressSync(readFileSync(new URL(`${name}.br`, directory))).toString('utf8')
}
