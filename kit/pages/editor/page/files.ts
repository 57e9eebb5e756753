/**
 * What was written, as files that fit into a checkout: `labs/03-scheduler/src/queue.ts` in a ZIP file, which the
 * checker takes, too.
 */
import { strToU8, zipSync } from 'fflate'
import { RECORD_FILE, recordText } from '#course/lessons/record.ts'
import { readRecords } from './saved-lessons.ts'
import { markCopied, writtenTexts } from './saved-work.ts'

/** Of all labs. Returns the number of files; without any, nothing is downloaded. */
export function downloadWork(): number {
  const texts = writtenTexts()
  const files = Object.entries(texts).map(([path, text]) => [path, strToU8(text)])
  if (files.length === 0) return 0
  const records = readRecords()
  const record = Object.keys(records).length > 0 ? [[RECORD_FILE, strToU8(recordText(records))]] : []
  const link = document.createElement('a')
  link.href = URL.createObjectURL(
    new Blob([zipSync(Object.fromEntries([...files, ...record]))], { type: 'application/zip' }),
  )
  link.download = 'my-labs.zip'
  link.click()
  // Some browsers read it only after this function has ended.
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000)
  markCopied(Object.keys(texts))
  return files.length
}

/** Lets somebody choose such a ZIP file, or single files. */
export function chooseFiles(): Promise<File[]> {
  const input = document.createElement('input')
  input.type = 'file'
  input.multiple = true
  input.accept = '.ts,.zip'
  return new Promise((resolve) => {
    input.addEventListener('change', () => resolve([...input.files!]))
    input.click()
  })
}
