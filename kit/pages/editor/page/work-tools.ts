/** The buttons that move work in and out of the page: link, download and files. */
import { button, html } from '../../elements.ts'
import type { Texts } from '../lab-data.ts'
import { readFiles } from '../read-files.ts'
import { chooseFiles, downloadWork } from './files.ts'
import { markCopied, writtenTexts } from './saved-work.ts'
import { linkTo } from './share.ts'
import { importWork, loadStubs } from './update-work.ts'

const MAX_NAMED_FILES = 10

/** Shows the result of an action. */
export type Say = (...sentences: (string | HTMLElement)[]) => void

/** @param paths the files of the step */
export function workTools(paths: readonly string[], say: Say): HTMLElement[] {
  return [
    button('Copy link', () => copyLink(paths, say), { id: 'copy-link' }),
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
  say(count === 0 ? 'There is nothing to download yet: all files are as they were.' : `Downloaded ${files(count)}.`)
}

async function openFiles(paths: readonly string[], say: Say): Promise<void> {
  try {
    const chosen = await chooseFiles()
    const { texts, skipped } = await readFiles(chosen, Object.keys(await loadStubs()), paths)
    const notes = await importWork(texts, 'an opened file')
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

function files(count: number): string {
  return count === 1 ? 'one file' : `${count} files`
}
