/** The page of a shop lesson. This file puts the pieces together, and lets the cluster's time pass. */
import { workedNow } from '#course/lessons/progress.ts'
import { findCause, rehearseApart } from '#course/lessons/shop/find-cause.ts'
import { ShopConnection } from '#course/lessons/shop/shop-connection.ts'
import { filesToSeat } from '#course/lessons/shop/shop-lesson.ts'
import { type Blame, blameOf, describeSeats, nameFiles } from '#course/lessons/shop/shop-words.ts'
import { APPLY, BEGIN } from '#shop/exercise.ts'
import type { FileToSeat } from '#shop/serve-shop.ts'
import type { ShopView } from '#shop/view.ts'
import type { ClusterRequest } from '../../cluster/messages.ts'
import { TerminalView } from '../../cluster/page/terminal.ts'
import { changeRecord, countTime, readRecord, readRecords } from '../../editor/page/saved-lessons.ts'
import { readFile } from '../../editor/page/saved-work.ts'
import { updateWork } from '../../editor/page/update-work.ts'
import type { Say } from '../../editor/page/work-tools.ts'
import { button, html } from '../../elements.ts'
import { openingPage } from '../../lessons/chapter-data.ts'
import { watchText } from '../../lessons/page/text-pane.ts'
import { arrangePanes } from '../../panes/page/panes.ts'
import type { ShopData } from '../shop-page.ts'
import { createGoals } from './goals.ts'
import { createManifestEditor } from './manifest-editor.ts'
import { ShopPicture } from './shop-picture.ts'
import { startShop } from './start-shop.ts'

const TICK_MS = 100
/** Nobody wants to wait for a minute until the cluster notices a dead node. */
const TROUBLE_SPEED = 3

const screen = document.getElementById('lesson')!
const data: ShopData = JSON.parse(screen.dataset.shop!)
const { id, part } = data
const pane = document.getElementById('shop-pane')!
const notice = html('div', { id: 'notice', role: 'status' })
const say: Say = (...sentences) => notice.replaceChildren(...sentences.map((each) => html('p', {}, each)))
const picture = new ShopPicture()
const goals = createGoals(id, { begin: () => void terminal.run(BEGIN), startAgain })
const editor = createManifestEditor(document.getElementById('manifest-pane')!, data, () => terminal.type(APPLY), say)
const terminal = new TerminalView(document.getElementById('terminal-pane')!.appendChild(html('div')), answerTerminal)
document.querySelector('.terminal textarea')!.setAttribute('placeholder', 'type a command here')
const goalCount = document.getElementById('goals')!.childElementCount

let files: readonly FileToSeat[] = []
let connection: ShopConnection
/** What the rehearsal has found. It names the file, which the running cluster may not be able to. */
let cause: Blame | undefined
/** A command that is typed while the cluster starts waits for it. */
let opened: Promise<unknown> = updateWork().then((notes) => {
  files = filesToSeat(data.chapters, { id: data.chapter, part }, readRecords(), ({ file }) => readFile(file)?.text)
  const started = open()
  say(...notes)
  return started
})

arrangePanes(screen)
watchText()
pane.prepend(notice)
countTime(id)
// Whoever begins to work has read the text, and must see the goals.
const showTask = () => screen.querySelector('.task')!.scrollIntoView({ block: 'nearest', behavior: 'smooth' })
document.getElementById('shop-tools')!.addEventListener('keydown', showTask, { once: true })
if (data.before) picture.chart.compareWith(data.before.label, [])
void opened.then(compareWithBefore, () => {})

/** Starts a new cluster. Resolves when it runs. */
function open(): Promise<unknown> {
  connection?.end()
  const own = new ShopConnection(startShop, (text, stream) => terminal.print(text, stream))
  connection = own
  cause = undefined
  say()
  picture.begin(files.map(({ seat }) => seat))
  document.getElementById('seats')!.textContent = describeSeats(files)
  const first = own.ask<ShopView>({ do: 'open', id, part, files })
  first
    .then((view) => passTime(own, view))
    .catch(
      (error: Error) =>
        connection === own && tell(cause ?? { text: `The cluster does not run. ${error.message}`, files }),
    )
    .finally(() => own.end())
  void lookForCause(own, first)
  return first
}

async function passTime(own: ShopConnection, first: ShopView): Promise<void> {
  pane.querySelector('.loading')?.replaceWith(picture.element)
  screen.classList.add('ready')
  let told: string | undefined
  for (let view = first; ; ) {
    const speed = view.isInTrouble ? TROUBLE_SPEED : 1
    const tick = new Promise((resolve) => setTimeout(resolve, TICK_MS))
    picture.show(view, speed, view.reached === goalCount)
    goals.show(view)
    const blame = blameOf(view, files)
    if (blame && blame.text !== told) tell(view.halt?.isByUser ? blame : (cause ?? blame))
    told = blame?.text
    if (view.halt) return
    view = await own.ask<ShopView>({ do: 'pass', ms: TICK_MS * speed })
    await tick
    // The cluster may have been started again meanwhile.
    if (connection !== own) return
  }
}

/** It waits for the cluster, so that the two do not slow each other down. */
async function lookForCause(own: ShopConnection, first: Promise<unknown>): Promise<void> {
  await first.catch(() => {})
  const found = await findCause(startShop, { id, part, files })
  if (!found || connection !== own) return
  cause = found
  tell(found)
}

async function compareWithBefore(): Promise<void> {
  if (!data.before) return
  const { visits } = await rehearseApart(startShop, { id, part, files: [data.before.file] })
  picture.chart.compareWith(data.before.label, visits)
}

function tell(blame: Blame): void {
  pane.querySelector('.loading')?.replaceChildren('The cluster has not started.')
  const ways = blame.files.length > 0 ? waysAround(blame) : [button('Start again', startAgain)]
  say(blame.text, html('span', { class: 'tools' }, ...ways))
}

function waysAround(blame: Blame): HTMLElement[] {
  const useOurs = () => {
    files = files.filter((file) => !blame.files.includes(file))
    restart(`The cluster starts again, with ours in the place of ${nameFiles(blame.files)}. Your code is unchanged.`)
  }
  const repair = html('a', { href: openingPage({ id: blame.files[0]!.seat }) }, 'Go to its lessons')
  return [button('Use ours for now', useOurs, { id: 'use-ours' }), repair]
}

function startAgain(): void {
  editor.reset()
  restart('The cluster starts again.')
}

function restart(reason: string): void {
  terminal.print(`${reason}\n`, 'note')
  opened = open()
}

async function answerTerminal<Answer>(request: ClusterRequest): Promise<Answer> {
  await opened
  if (request.do === 'complete' || request.do === 'interrupt') return connection.ask(request)
  if (request.do !== 'run') throw new Error('This terminal cannot do that.')
  if (!readRecord(id).passed) changeRecord(id, { workedAt: workedNow(readRecords()) })
  const sent = editor.text()
  const { exitCode, manifest } = await connection.run(request.script, sent)
  if (manifest !== sent) editor.replace(manifest)
  if (exitCode === 0 && /\bapply\b/.test(request.script) && editor.text() === sent) editor.markApplied()
  return exitCode as Answer
}
