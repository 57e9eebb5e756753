/**
 * What was written, as files that fit into a checkout: `labs/03-scheduler/src/queue.ts` in a ZIP file, which the
 * checker takes, too.
 */
import { strToU8, zipSync } from 'fflate'
import { RECORD_FILE, recordText } from '#lessons/engine/record.ts'
import { BROWSER_WORK_FILE, describeBrowserWork } from '../browser-work.ts'
import { exportBrowserWork } from './browser-work.ts'
import { readName, readRecords } from './saved-lessons.ts'
import { noteFiles } from './saved-passes.ts'
import { markCopied, workTexts } from './saved-work.ts'

/** Downloads the work of all pages, and returns the paths in the ZIP file. If there are no paths, nothing is downloaded. */
export function downloadWork(): { readonly fileName: string; readonly paths: readonly string[] } {
  const texts = workTexts()
  const records = readRecords()
  const name = readName()
  const fileName = `${['my-labs', ...(name.match(/[\p{L}\p{M}\p{N}]+/gu) ?? [])].join('-')}.zip`
  // An empty file would not be opened.
  const files = Object.entries(texts).filter(([, text]) => text.trim() !== '')
  // The record carries the name, too.
  if (Object.keys(records).length > 0 || (name && files.length > 0))
    files.push([RECORD_FILE, recordText(records, name)])
  const browserWork = exportBrowserWork()
  if (describeBrowserWork(browserWork).length > 0) files.push([BROWSER_WORK_FILE, JSON.stringify(browserWork)])
  if (files.length === 0) return { fileName, paths: [] }
  files.push(...noteFiles())
  const zip = zipSync(Object.fromEntries(files.map(([path, text]) => [path, strToU8(text)])))
  const link = document.createElement('a')
  link.href = URL.createObjectURL(new Blob([zip], { type: 'application/zip' }))
  link.download = fileName
  link.click()
  // Some browsers read it only after this function has ended.
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000)
  markCopied(Object.keys({ ...texts, ...browserWork.files }))
  return { fileName, paths: files.map(([path]) => path) }
}

/** Lets somebody choose such a ZIP file, or single files. */
export function chooseFiles(): Promise<File[]> {
  const input = document.createElement('input')
  input.type = 'file'
  input.multiple = true
  input.accept = '.ts,.yaml,.json,.zip'
  return new Promise((resolve) => {
    input.addEventListener('change', () => resolve([...input.files!]))
    input.click()
  })
}
