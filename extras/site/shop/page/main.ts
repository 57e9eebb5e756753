/** The page of a shop lesson. This file puts the pieces together, and lets the cluster's time pass. */

import { APPLY, BEGIN } from '#lessons/shop/exercise.ts'
import { ShopFlow } from '#lessons/shop/flow/shop-flow.ts'
import { filesToRun, SILENT_SECONDS } from '#lessons/shop/flow/shop-lesson.ts'
import { describeComponents, describeStandIn, type Obstacle } from '#lessons/shop/flow/shop-words.ts'
import { button, html } from '#pages/elements.ts'
import { arrangePanes } from '#pages/panes/page/panes.ts'
import type { ClusterRequest } from '../../cluster/messages.ts'
import { TerminalView } from '../../cluster/page/terminal.ts'
import { openingPage } from '../../course-data/chapter-data.ts'
import { watchText } from '../../lessons/page/text-pane.ts'
import { workerStarter } from '../../lessons/page/worker-starter.ts'
import { changeRecord, countTime, readRecords } from '../../saved-work/page/saved-lessons.ts'
import { readFile } from '../../saved-work/page/saved-work.ts'
import { updateWork } from '../../saved-work/page/update-work.ts'
import type { Say } from '../../saved-work/page/work-tools.ts'
import { COMPILER } from '../../workers/compiler-chunk.ts'
import type { ShopData } from '../shop-page.ts'
import { createGoals } from './goals.ts'
import { openManifest, resetManifest, savingTools } from './lesson-manifest.ts'
import { createManifestEditor } from './manifest-editor.ts'
import { ShopPicture } from './shop-picture.ts'

const TICK_MS = 100
/** Nobody wants to wait for a minute until the cluster notices a dead node. */
const FAULT_SPEED = 3
const PROGRAM = { chunks: [COMPILER, 'cluster', 'shop'], program: 'extras/site/shop/run-shop.ts', input: undefined }

const screen = document.getElementById('lesson')!
const data: ShopData = JSON.parse(screen.dataset.shop!)
const { id, part, before } = data
const pane = document.getElementById('shop-pane')!
const notice = html('div', { id: 'notice', role: 'status' })
const say: Say = (...sentences) => notice.replaceChildren(...sentences.map((each) => html('p', {}, each)))
const picture = new ShopPicture()
const manifestPane = document.getElementById('manifest-pane')!
const manifest = openManifest(data)
const editor = createManifestEditor(manifestPane, manifest, () => terminal.type(APPLY))
const terminal = new TerminalView(document.getElementById('terminal-pane')!.appendChild(html('div')), answerTerminal)
/** The files of the running cluster. */
let files: ReturnType<typeof filesToRun> = []
const flow = new ShopFlow(
  { id, part },
  {
    start: workerStarter(PROGRAM, SILENT_SECONDS, () => files.map(({ text }) => text)),
    readFiles() {
      files = filesToRun(data.chapters, { id: data.chapter, part }, readRecords(), ({ file }) => readFile(file)?.text)
      return files
    },
    readManifest: editor.text,
    replaceManifest: editor.replace,
    markApplied: editor.markApplied,
    saveFiles: (fileChanges) => terminal.onSign({ fileChanges }),
    readRecords,
    changeRecord,
    write: (text, stream) => terminal.print(text, stream),
    showObstacle,
  },
)
const goals = createGoals(flow, { begin: () => void terminal.run(BEGIN), startAgain })
/** Work that an older version of the site has saved is brought up to date before it runs. */
const opened = updateWork().then((notes) => {
  flow.open()
  void showCluster()
  say(...notes)
})

arrangePanes(screen)
watchText()
pane.prepend(notice)
manifestPane.append(...savingTools(manifest, say))
countTime(id)
document.querySelector('.terminal textarea')!.setAttribute('placeholder', 'type a command here')
// Whoever begins to work has read the text, and must see the goals.
const showTask = () => screen.querySelector('.task')!.scrollIntoView({ block: 'nearest', behavior: 'smooth' })
document.getElementById('shop-tools')!.addEventListener('keydown', showTask, { once: true })
if (before) void compareWith(before)

/** Draws the cluster that was just opened, until it stops or another one takes its place. */
async function showCluster(): Promise<void> {
  const { shop } = flow
  say()
  editor.markApplied(manifest.start)
  picture.begin(shop.files.map(({ component }) => component))
  document.getElementById('components')!.textContent = describeComponents(shop.files)
  document.getElementById('stand-in')!.textContent = describeStandIn(shop.files, data.chapter) ?? ''
  let speed = 1
  while (flow.shop === shop) {
    const tick = new Promise((resolve) => setTimeout(resolve, TICK_MS))
    const view = await flow.pass(TICK_MS * speed)
    if (!view) return
    speed = view.isInFault ? FAULT_SPEED : 1
    pane.querySelector('.loading')?.replaceWith(picture.element)
    screen.classList.add('ready')
    picture.show(view, speed)
    goals.show(view)
    if (view.halt) return
    await tick
  }
}

async function compareWith({ label, file }: NonNullable<ShopData['before']>): Promise<void> {
  picture.chart.compareWith(label, [])
  await opened
  await flow.shop.rehearsed
  picture.chart.compareWith(label, await flow.playBefore(file))
}

function showObstacle({ text, files: [file] }: Obstacle): void {
  pane.querySelector('.loading')?.replaceChildren('The cluster has not started.')
  const ways = file
    ? [
        button('Use ours for now', useOurs, { id: 'use-ours' }),
        html('a', { href: openingPage({ id: file.component }) }, 'Go to its lessons'),
      ]
    : [button('Start again', startAgain)]
  say(text, html('span', { class: 'tools' }, ...ways))
}

function useOurs(): void {
  terminal.print(`${flow.useOurs()}\n`, 'note')
  void showCluster()
}

function startAgain(): void {
  terminal.print('The cluster starts again.\n', 'note')
  flow.open()
  void showCluster()
  resetManifest(manifest, say)
}

async function answerTerminal<Answer>(request: ClusterRequest): Promise<Answer> {
  await opened
  if (request.do === 'complete' || request.do === 'interrupt') return flow.shop.ask(request)
  if (request.do !== 'run') throw new Error('This terminal cannot do that.')
  return (await flow.run(request.script, request.files)) as Answer
}
