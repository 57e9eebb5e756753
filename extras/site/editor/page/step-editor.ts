/**
 * The screen of a step: guide, editor and results. This file puts the pieces together.
 *
 * The saved work is the one source of the texts: the editor writes there, and follows it.
 */
import { choosePart } from '#course/runner/hints/choose-hints.ts'
import { button, html } from '#pages/elements.ts'
import { arrangePanes, createTabs } from '#pages/panes/page/panes.ts'
import { createFileTabs } from '../../code/page/file-tabs.ts'
import { flowingComments } from '../../code/page/flowing-comments.ts'
import { createLanguageClient } from '../../code/page/language-client.ts'
import { typedCode } from '../../code/page/typed-code.ts'
import { createVersionList } from '../../code/page/version-list.ts'
import { importableScript, type SiteData, type Texts } from '../../course-data/lab-data.ts'
import { parseSourceAddress, type SourcePlace } from '../../course-data/source-address.ts'
import { isOutdated } from '../../saved-work/is-outdated.ts'
import { takeNewChanges } from '../../saved-work/page/changed-steps.ts'
import { readResult, stepStatus } from '../../saved-work/page/saved-results.ts'
import { helperTexts, readFile, replaceFile, saveEdit } from '../../saved-work/page/saved-work.ts'
import { onStorageChange, pagesShareStorage, storageProblem } from '../../saved-work/page/storage.ts'
import { createSavedMark, createStorageNotice } from '../../saved-work/page/storage-notice.ts'
import { prepareUndo } from '../../saved-work/page/undo.ts'
import { importWork, updateWork } from '../../saved-work/page/update-work.ts'
import { type Say, UNDONE, workTools } from '../../saved-work/page/work-tools.ts'
import { loadJson } from '../../workers/page/start-worker.ts'
import type { JudgedStep } from '../run-step.ts'
import { offerCommands } from './guide-terminal.ts'
import { createHelp } from './help.ts'
import { createLinkedCode } from './linked-code.ts'
import { createOnward } from './onward.ts'
import { createPartList } from './part-list.ts'
import { createBesideButton, keepWidth, shareHeight } from './room.ts'
import { createRunPanel } from './run-panel.ts'
import { offerSnippets } from './snippets.ts'
import { createStepCluster } from './step-cluster.ts'
import { createStepDemo } from './step-demo.ts'
import { chunksOf, prepareWorkers } from './step-workers.ts'

const KEYS =
  'Ctrl+Enter runs the tests. Ctrl+Space completes, F12 or Ctrl+click goes to a definition, and Ctrl+Shift+M lists ' +
  'the errors with their fixes. Tab indents; Escape, then Tab leaves the editor.'

const screen = document.getElementById('workbench')!
const guidePane = document.getElementById('guide-pane')!
const editorPane = document.getElementById('editor-pane')!
const resultsPane = document.getElementById('results-pane')!
const data = (globalThis as SiteData).kitLab!
const step = data.lab.steps.find(({ id }) => id === screen.dataset.step)!
const paths = step.files.map((path) => `labs/${data.lab.name}/src/${path}`)

const panes = arrangePanes(screen)
const message = html('div', { id: 'message', role: 'status' })
const say: Say = (...sentences) => message.replaceChildren(...sentences.map((each) => html('p', {}, each)))
const typesStatus = html('span', { id: 'types-status' })
const isWhole = Boolean(step.whole)
const loadImportable = () => loadJson<string[]>(importableScript(data.lab, isWhole))
const scope = { labNumber: data.lab.number, isWhole, loadImportable }
const askTypes = createLanguageClient(scope, labTexts, (text) => typesStatus.replaceChildren(text))
const parts = createPartList(data, step, labTexts, open)
const runPanel = createRunPanel(data, step, {
  labTexts,
  stepTexts,
  open,
  askTypes,
  onStart() {
    cluster.end()
    demo.reset()
    showPanel(panels.tests)
  },
  onReport(report) {
    if (!panels.tests.matches('.behind')) makeRoom(report)
  },
  onJudged,
  onExamined: showResult,
})
const codeFrame = html('div', { class: 'code-frame' })
const files = createFileTabs(paths, ownText, {
  edited: (path, previous, text) => saveEdit(path, previous, { text, stub: data.stubs[path] ?? '' }),
  run: runPanel.run,
  extend: (path) => (path.endsWith('.ts') ? [typedCode(path, askTypes, open), flowingComments] : []),
})
const cluster = createStepCluster(data, step, parts.writtenSymbols)
const demo = createStepDemo(data, step, labTexts)
const demoTitle = html('h2')
const onward = createOnward(data.lab, step, screen, labTexts)
const help = createHelp(data, step, parts.current(), labTexts, () =>
  choosePart(step, parts.current(), readResult(step.id)?.fault),
)
const panels = {
  tests: panel('Tests', ...runPanel.results),
  hints: panel('Hints', ...help.elements),
  demo: panel('Demo', html('div', { class: 'demo-head' }, demoTitle, onward.element), demo.element),
  cluster: panel('Cluster', cluster.element),
  work: panel('Your work'),
}
const resultTabs = createTabs(Object.values(panels), 'Results', () => {
  // A run gets its room when its report is there.
  if (!runPanel.isRunning() || panels.tests.matches('.behind')) makeRoom()
  // Not at once: the code that has chosen the tab may start a cluster itself.
  if (!panels.cluster.matches('.behind')) queueMicrotask(cluster.show)
})
const enlargeResults = shareHeight(editorPane, resultsPane, codeFrame)

keepWidth(guidePane)
// The update downloads the stubs of all labs. The editor waits for that only if a file of this lab needs it.
const changes = takeNewChanges(data.changedSteps)
const updated = updateWork().then((notes) =>
  message.append(...[...notes, ...changes].map((note) => html('p', {}, note))),
)
const isUpToDate = Object.entries(data.stubs).every(
  ([path, stub]) => !isOutdated(readFile(path) ?? { text: stub, stub }, stub),
)
void (isUpToDate ? start() : updated.then(start))

async function start(): Promise<void> {
  codeFrame.append(files.element)
  const saved = createSavedMark(
    () => showPanel(panels.work),
    (path) => paths.includes(path),
  )
  editorPane.append(
    html('div', { class: 'bar' }, files.bar, html('div', { class: 'tools' }, ...runPanel.buttons)),
    createLinkedCode(ownText, () => panes.reveal(editorPane), acceptLink),
    parts.element,
    codeFrame,
    html('div', { class: 'status-bar' }, files.caption, typesStatus, saved),
  )
  panels.work.append(
    html('p', { class: 'tools' }, ...workTools(paths, say), button('Reset file', resetFile, { id: 'reset' })),
    createStorageNotice(),
    createVersionList(async (path) => say(`${path} is restored.`, ...(await updateWork()))),
    html('p', { class: 'notes' }, KEYS, storageNote()),
  )
  const resultsBar = html('div', { class: 'bar' }, resultTabs.bar, runPanel.verdict.element, createBesideButton(screen))
  resultsPane.append(resultsBar, message, ...Object.values(panels))
  showResult()
  runPanel.verdict.showResult()
  if (stepStatus(step.id) === 'passed') resultTabs.choose(panels.demo)
  onStorageChange(() => {
    files.refresh()
    parts.refresh()
    help.refresh()
    onward.refresh()
  })
  codeFrame.addEventListener('focusin', () => codeFrame.classList.add('used'), { once: true })
  codeFrame.addEventListener('focusin', () => prepareWorkers(data, step), { once: true })
  offerSnippets(chunksOf(data.lab, step))
  offerCommands((script, isMine) => {
    showPanel(panels.cluster)
    return cluster.play([script], isMine || undefined)
  }, cluster.end)
  await files.open(parts.firstPlace())
  followLinks()
  await runPanel.listTests()
  // A learner who comes back to a step may run it without touching the editor.
  if (stepStatus(step.id) !== undefined) prepareWorkers(data, step)
}

function showResult(): void {
  demoTitle.textContent = parts.writtenSymbols().length > 0 ? 'Your code at work' : 'Our solution at work'
  onward.refresh()
  parts.refresh()
  help.refresh()
}

function makeRoom(report?: Element): void {
  enlargeResults(report)
  files.revealCursor()
}

function onJudged(judged: JudgedStep): void {
  showResult()
  // A step that passes has a report only if another step is at fault, and the demo would run that code.
  if (judged.status !== 'passed' || judged.report.length > 0) return
  showPanel(panels.demo)
  void demo.play()
}

function panel(label: string, ...children: HTMLElement[]): HTMLElement {
  return html('div', { class: 'panel', role: 'tabpanel', 'aria-label': label }, ...children)
}

function showPanel(chosen: HTMLElement): void {
  panes.reveal(resultsPane)
  resultTabs.choose(chosen)
}

function ownText(path: string): string | undefined {
  const own = Object.hasOwn(data.stubs, path) ? data.stubs : helperTexts(data.stubs)
  return Object.hasOwn(own, path) ? (readFile(path)?.text ?? own[path]) : undefined
}

function labTexts(): Texts {
  const ofSteps = Object.fromEntries(Object.keys(data.stubs).map((path) => [path, ownText(path)!]))
  return { ...helperTexts(data.stubs), ...ofSteps }
}

function stepTexts(): Texts {
  return Object.fromEntries(paths.map((path) => [path, ownText(path)!]))
}

async function open(place: SourcePlace): Promise<void> {
  try {
    panes.reveal(editorPane)
    await files.open(parts.placeToWrite(place))
    files.focus()
  } catch (error) {
    say((error as Error).message)
  }
}

/** Links of the guide and of reports, and those that lead here from other pages. */
function followLinks(): void {
  const follow = (hash: string) => {
    if (hash === '#task') panes.reveal(guidePane)
    const place = parseSourceAddress(hash)
    if (place) void open(place)
    return place !== undefined
  }
  screen.addEventListener('click', (event) => {
    const link = (event.target as Element).closest('a')
    const action = (event.target as Element).closest('button')?.dataset.does
    if (action) doAction(action)
    if (link && !event.ctrlKey && !event.metaKey && follow(link.getAttribute('href') ?? '')) event.preventDefault()
  })
  addEventListener('hashchange', () => follow(location.hash))
  follow(location.hash)
}

/** What the guide asks for with a command. See `markdown/without-shell.ts`. */
function doAction(action: string): void {
  if (action === 'run') void runPanel.run()
  if (action === 'hints') showPanel(panels.hints)
  if (action === 'cluster') {
    showPanel(panels.cluster)
    cluster.open(true)
  }
}

function resetFile(): void {
  const path = files.shown()
  const name = path.split('/').at(-1)
  if (ownText(path) === undefined) {
    say(`${name} is read-only. Choose one of your files first.`)
    return
  }
  if (!Object.hasOwn(data.stubs, path)) {
    say(`You have added ${name} yourself, so it has no stub to go back to.`)
    return
  }
  const hint = readFile(path) ? ' "Earlier versions" has your code.' : ''
  const undoButtons = prepareUndo([path], () => say(UNDONE))
  replaceFile(path, { text: data.stubs[path]!, stub: data.stubs[path]! }, 'a reset')
  say(`${name} is the stub again.${hint}`, ...undoButtons())
}

async function acceptLink(texts: Texts): Promise<void> {
  const hadWork = Object.entries(texts).some(([path, text]) => (readFile(path)?.text ?? text) !== text)
  const undoButtons = prepareUndo(Object.keys(texts), () => say(UNDONE))
  try {
    const updateNotes = await importWork(texts, 'a link')
    const yours = hadWork ? ' Yours is under "Your work", "Earlier versions".' : ''
    say(`The editor has the code of the link now.${yours}`, ...updateNotes, ...undoButtons())
  } catch (error) {
    say(`Your code is unchanged. ${(error as Error).message}`)
  }
}

function storageNote(): string {
  if (storageProblem() === 'denied' || pagesShareStorage) return ''
  return ' This browser stores your work for each page separately, because the pages were opened as files.'
}
