/** The buttons that move work in and out of the page: link, download and files. */
import { RECORD_FILE } from '#lessons/engine/record.ts'
import { button, html } from '#pages/elements.ts'
import type { Texts } from '../../course-data/lab-data.ts'
import { chooseFiles, downloadWork } from './files.ts'
import { openFiles } from './open-files.ts'
import { readName, saveName } from './saved-lessons.ts'
import { helperTexts, writtenTexts } from './saved-work.ts'
import { linkTo } from './share.ts'
import { onStorageChange } from './storage.ts'

export const UNDONE = 'Your code is as it was before.'
const WITH_RECORD = `${RECORD_FILE} has your minutes, runs, help and first answer in each lesson. You can delete it.`
const WITHOUT_HELPERS = 'It does not contain your helper files. If this step needs them, send a download instead.'

/** Shows the result of an action. */
export type Say = (...sentences: (string | HTMLElement)[]) => void

/** @param paths the files of the step */
export function workTools(paths: readonly string[], say: Say): HTMLElement[] {
  return [button('Copy link', () => copyLink(paths, say), { id: 'copy-link' }), ...transferTools(paths, say)]
}

/** The way between the page and a folder. */
export function transferTools(paths: readonly string[], say: Say): HTMLElement[] {
  const name = html('input', {
    id: 'learner-name',
    value: readName(),
    autocomplete: 'name',
    size: 18,
  }) as HTMLInputElement
  name.addEventListener('input', () => saveName(name.value))
  onStorageChange(() => {
    if (document.activeElement !== name) name.value = readName()
  })
  return [
    html('label', {}, 'Your name, if you hand it in: ', name),
    button('Download', () => download(say), { id: 'download' }),
    button('Open files', () => open(paths, say), { id: 'open-files' }),
  ]
}

async function copyLink(paths: readonly string[], say: Say): Promise<void> {
  const own: Texts = Object.fromEntries(Object.entries(writtenTexts()).filter(([path]) => paths.includes(path)))
  const address = await linkTo(own)
  const warnings = Object.keys(helperTexts(own)).length > 0 ? [WITHOUT_HELPERS] : []
  const field = html('input', { readonly: '', value: address, 'aria-label': 'The link' }) as HTMLInputElement
  try {
    await navigator.clipboard.writeText(address)
    say('The link with your code is copied.', ...warnings, field)
  } catch {
    // Pages from another machine may not use the clipboard.
    say('Copy this link. It contains your code.', ...warnings, field)
    field.select()
  }
}

function download(say: Say): void {
  const { fileName, paths } = downloadWork()
  if (paths.length === 0) {
    say('There is nothing to download yet: all files are as they were.')
    return
  }
  say(
    `Downloaded ${fileName}, with your work on all pages. To take it into a folder of the kit: npm run import ${fileName}`,
    ...(paths.includes(RECORD_FILE) ? [WITH_RECORD] : []),
  )
}

async function open(paths: readonly string[], say: Say): Promise<void> {
  try {
    say(...(await openFiles(await chooseFiles(), paths, () => say(UNDONE))))
  } catch (error) {
    say(`This file cannot be read: ${error instanceof Error ? error.message : error}`)
  }
}
