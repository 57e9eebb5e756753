/** The buttons that move work in and out of the page: link, download and files. */
import { parseRecord, RECORD_FILE } from '#course/lessons/record.ts'
import { button, html } from '../../elements.ts'
import type { Texts } from '../lab-data.ts'
import { readFiles } from '../read-files.ts'
import { chooseFiles, downloadWork } from './files.ts'
import { importRecords, readRecords } from './saved-lessons.ts'
import { markCopied, writtenTexts } from './saved-work.ts'
import { linkTo } from './share.ts'
import { importWork, loadStubs } from './update-work.ts'

const MAX_NAMED_FILES = 10
const WITH_RECORD =
  `The download also has ${RECORD_FILE}: your minutes, runs, help and first answer in each lesson. ` +
  'You can delete that file.'

/** Shows the result of an action. */
export type Say = (...sentences: (string | HTMLElement)[]) => void

/** @param paths the files of the step */
export function workTools(paths: readonly string[], say: Say): HTMLElement[] {
  return [button('Copy link', () => copyLink(paths, say), { id: 'copy-link' }), ...transferTools(paths, say)]
}

/** The way between the page and a folder. */
export function transferTools(paths: readonly string[], say: Say): HTMLElement[] {
  return [
    button('Download', () => download(say), { id: 'download' }),
    button('Open files', () => openFiles(paths, say), { id: 'open-files' }),
  ]
}

async function copyLink(paths: readonly string[], say: Say): Promise<void> {
  const own: Texts = Object.fromEntries(Object.entries(writtenTexts()).filter(([path]) => paths.includes(path)))
  const address = await linkTo(own)
  const field = html('input', { readonly: '', value: address, 'aria-label': 'The link' }) as HTMLInputElement
  try {
    await navigator.clipboard.writeText(address)
    say('The link with your code is copied.', field)
  } catch {
    // Pages from another machine may not use the clipboard.
    say('Copy this link. It contains your code.', field)
    field.select()
  }
}

function download(say: Say): void {
  const count = downloadWork()
  const hasRecord = count > 0 && Object.keys(readRecords()).length > 0
  say(
    count === 0 ? 'There is nothing to download yet: all files are as they were.' : `Downloaded ${files(count)}.`,
    ...(hasRecord ? [WITH_RECORD] : []),
  )
}

async function openFiles(paths: readonly string[], say: Say): Promise<void> {
  try {
    const chosen = await chooseFiles()
    const { texts: opened, skipped } = await readFiles(chosen, [...Object.keys(await loadStubs()), RECORD_FILE], paths)
    const { [RECORD_FILE]: record, ...texts } = opened
    const notes = [...(await importWork(texts, 'an opened file')), ...(record ? [openRecord(record)] : [])]
    markCopied(Object.keys(texts))
    const labs = [...new Set(Object.keys(texts).map((path) => Number.parseInt(path.split('/')[1]!, 10)))].sort()
    const where = labs.length === 0 ? '' : ` of lab${labs.length > 1 ? 's' : ''} ${labs.join(', ')}`
    const more = skipped.length > MAX_NAMED_FILES ? `, and ${skipped.length - MAX_NAMED_FILES} more` : ''
    const left = skipped.length === 0 ? [] : [`Not opened: ${skipped.slice(0, MAX_NAMED_FILES).join(', ')}${more}.`]
    say(`Opened ${files(Object.keys(texts).length)}${where}.`, ...left, ...notes)
  } catch (error) {
    say(`This file cannot be read: ${error instanceof Error ? error.message : error}`)
  }
}

function openRecord(text: string): string {
  try {
    importRecords(parseRecord(text))
    return 'Your progress in the lessons is taken over.'
  } catch (error) {
    return `Not opened: ${RECORD_FILE} (${(error as Error).message}).`
  }
}

function files(count: number): string {
  return count === 1 ? 'one file' : `${count} files`
}
