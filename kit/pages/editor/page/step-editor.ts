/**
 * The screen of a step: guide, editor and results. This file puts the pieces together.
 *
 * The saved work is the one source of the texts: the editor writes there, and follows it.
 */
import { button, html } from '../../elements.ts'
import { arrangePanes, createTabs } from '../../panes/page/panes.ts'
import { isSmallFile, type SiteData, type Texts } from '../lab-data.ts'
import { parseSourceAddress, type SourcePlace } from '../source-address.ts'
import { createFileTabs } from './file-tabs.ts'
import { createGuideTerminal } from './guide-terminal.ts'
import { createHelp } from './help.ts'
import { createLanguageClient } from './language-client.ts'
import { createLinkedCode } from './linked-code.ts'
import { createPartList } from './part-list.ts'
import { createRunPanel } from './run-panel.ts'
import { keepEditsOfOtherTabs, readFile, replaceFile, saveEdit } from './saved-work.ts'
import { clusterAddress } from './share.ts'
import { offerSnippets } from './snippets.ts'
import { chunksOf } from './step-run.ts'
import { onStorageChange, pagesShareStorage, storageProblem } from './storage.ts'
import { createSavedMark, createStorageNotice } from './storage-notice.ts'
import { typedCode } from './typed-code.ts'
import { unseenSteps } from './unseen-steps.ts'
import { importWork, updateWork } from './update-work.ts'
import { createVersionList } from './version-list.ts'
import { type Say, workTools } from './work-tools.ts'

/** What to do in the playground, by lab. */
const IN_CLUSTER: Readonly<Record<number, string>> = {
  1: ' Its etcd has three members then. Kill one, and see whether the others continue.',
  6: ' Send requests to a Service there: the page lists the rules that they meet.',
}
const KEYS =
  'Ctrl+Enter runs the tests. Ctrl+Space completes, F12 or Ctrl+click goes to a definition, and Ctrl+Shift+M lists the errors with their fixes. Tab indents; Escape, then Tab leaves the editor.'

const screen = document.getElementById('workbench')!
const editorPane = document.getElementById('editor-pane')!
const resultsPane = document.getElementById('results-pane')!
const data = (globalThis as SiteData).kitLab!
const step = data.lab.steps.find(({ id }) => id === screen.dataset.step)!
const paths = step.files.map((path) => `labs/${data.lab.name}/src/${path}`)

const panes = arrangePanes(screen)
const message = html('div', { id: 'message', role: 'status' })
const say: Say = (...sentences) => message.replaceChildren(...sentences.map((each) => html('p', {}, each)))
const typesStatus = html('span', { id: 'types-status' })
const askTypes = createLanguageClient(data, step, labTexts, (text) => typesStatus.replaceChildren(text))
const parts = createPartList(data, step, labTexts, open)
const runPanel = createRunPanel(data, step, {
  labTexts,
  open,
  next: screen.querySelector('template')?.content.firstChild ?? undefined,
  onStart: () => showPanel(panels.tests),
  onJudged: ({ passedParts }, texts) => parts.showResult(passedParts, texts),
})
const files = createFileTabs(paths, ownText, {
  edited: (path, previous, text) => saveEdit(path, previous, { text, stub: data.stubs[path]! }),
  run: runPanel.run,
  extend: (path) => (path.endsWith('.ts') ? typedCode(path, askTypes, open) : []),
})
const terminal = createGuideTerminal(() => showPanel(panels.terminal), paths.some(isSmallFile))
const panels = {
  tests: panel('Tests', runPanel.results),
  terminal: panel('Terminal', terminal.element),
  hints: panel('Hints', ...createHelp(data, step)),
  work: panel('Your work'),
}
const resultTabs = createTabs(Object.values(panels), 'Results', () => {
  if (!panels.terminal.matches('.behind')) terminal.start()
})

void updateWork().then(start)

async function start(updateNotes: readonly string[]): Promise<void> {
  const codeFrame = html('div', { class: 'code-frame' }, files.element)
  const saved = createSavedMark(() => showPanel(panels.work))
  editorPane.append(
    html('div', { class: 'bar' }, files.bar, html('div', { class: 'tools' }, ...runPanel.buttons)),
    createLinkedCode(Object.keys(data.stubs), () => panes.reveal(editorPane), acceptLink),
    parts.element,
    codeFrame,
    html('div', { class: 'status-bar' }, files.caption, typesStatus, saved),
  )
  panels.work.append(
    html('p', { class: 'tools' }, ...workTools(paths, say), button('Reset file', resetFile, { id: 'reset' })),
    createStorageNotice(),
    createVersionList(async (path) => say(`${path} is restored.`, ...(await updateWork()))),
    inCluster(),
    html('p', { class: 'notes' }, KEYS, storageNote()),
  )
  resultsPane.append(html('div', { class: 'bar' }, resultTabs.bar, runPanel.verdict), message, ...Object.values(panels))
  say(...updateNotes)
  parts.refresh()
  keepEditsOfOtherTabs()
  onStorageChange(() => {
    files.refresh()
    parts.refresh()
  })
  codeFrame.addEventListener('focusin', () => codeFrame.classList.add('used'), { once: true })
  offerSnippets(chunksOf(data.lab, step))
  await files.open(parts.firstPlace())
  followSourceLinks()
  await runPanel.listTests()
}

function panel(label: string, ...children: HTMLElement[]): HTMLElement {
  return html('div', { class: 'panel', role: 'tabpanel', 'aria-label': label }, ...children)
}

function showPanel(chosen: HTMLElement): void {
  panes.reveal(resultsPane)
  resultTabs.choose(chosen)
}

function ownText(path: string): string | undefined {
  return Object.hasOwn(data.stubs, path) ? (readFile(path)?.text ?? data.stubs[path]) : undefined
}

function labTexts(): Texts {
  return Object.fromEntries(Object.keys(data.stubs).map((path) => [path, ownText(path)!]))
}

async function open(place: SourcePlace): Promise<void> {
  try {
    panes.reveal(editorPane)
    await files.open(place)
    files.focus()
  } catch (error) {
    say((error as Error).message)
  }
}

/** Links of the guide and of reports, and those that lead here from other pages. */
function followSourceLinks(): void {
  const follow = (hash: string) => {
    const place = parseSourceAddress(hash)
    if (place) void open(place)
    return place !== undefined
  }
  screen.addEventListener('click', (event) => {
    const link = (event.target as Element).closest('a')
    if (link && !event.ctrlKey && !event.metaKey && follow(link.getAttribute('href') ?? '')) event.preventDefault()
  })
  addEventListener('hashchange', () => follow(location.hash))
  follow(location.hash)
}

function resetFile(): void {
  const path = files.shown()
  const name = path.split('/').at(-1)
  if (ownText(path) === undefined) {
    say(`${name} is read-only. Choose one of your files first.`)
    return
  }
  const hint = readFile(path) ? ' "Earlier versions" has your code.' : ''
  replaceFile(path, { text: data.stubs[path]!, stub: data.stubs[path]! }, 'a reset')
  say(`${name} is the stub again.${hint}`)
}

async function acceptLink(texts: Texts): Promise<void> {
  const hadWork = Object.entries(texts).some(([path, text]) => (readFile(path)?.text ?? text) !== text)
  try {
    const updateNotes = await importWork(texts, 'a link')
    const yours = hadWork ? ' Yours is under "Your work", "Earlier versions".' : ''
    say(`The editor has the code of the link now.${yours}`, ...updateNotes)
  } catch (error) {
    say(`Your code is unchanged. ${(error as Error).message}`)
  }
}

function inCluster(): HTMLElement {
  const lack = unseenSteps[step.id]
  if (lack) return html('p', {}, `The playground cannot show this step: ${lack}.`)
  const link = html('a', { id: 'to-cluster', href: clusterAddress(step.whole) }, 'Run a cluster with your code')
  onStorageChange(() => link.setAttribute('href', clusterAddress(step.whole)))
  return html('p', {}, link, ', and the solutions for the rest.', IN_CLUSTER[data.lab.number] ?? '')
}

function storageNote(): string {
  if (storageProblem() === 'denied' || pagesShareStorage) return ''
  return ' This browser stores your work for each page separately. With "npm run guide -- --serve", all pages share it.'
}
