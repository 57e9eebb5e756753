/**
 * The script of the playground. After a reload, the cluster continues. Otherwise, the address says how it starts:
 *
 *   (nothing)         the solutions, with an example that runs
 *   #etcd             the same, with a component chosen
 *   #small            the small cluster
 *   #run              the reader's own code
 *   #run-small        the reader's own whole components, in the small cluster
 *   #run=<files>      the solutions. The code of the link runs only after a click, and can be read before
 *   #moment=<moves>   the solutions, played up to a shared moment
 *   #type=<commands>  an empty cluster, with commands at the prompt that wait for Enter
 */

import { html } from '#pages/elements.ts'
import type { Explanation } from '#pages/picture/explanation.ts'
import { CLUSTER, componentId } from '#pages/picture/overview.ts'
import { part } from '#pages/picture/page/view.ts'
import { componentStories } from '#pages/picture/stories.ts'
import { isSmallFile, type Texts } from '../../course-data/lab-data.ts'
import { writtenTexts } from '../../saved-work/page/saved-work.ts'
import {
  asksForCluster,
  asksForSmallCluster,
  clusterTextsInLink,
  UNREADABLE_LINK,
} from '../../saved-work/page/share.ts'
import { createStorageWarning } from '../../saved-work/page/storage-notice.ts'
import { TerminalFiles } from '../../saved-work/page/terminal-files.ts'
import { updateWork } from '../../saved-work/page/update-work.ts'
import type { Action, Frame, Moment } from '../messages.ts'
import { hashOf, MOMENT, momentIn } from '../moment-link.ts'
import { manifestPaths } from './connection.ts'
import { ClusterSaver, type SavedCluster, savedCluster } from './saved-cluster.ts'
import { Screen } from './screen.ts'
import { Tour } from './tour.ts'

const OPENINGS: Texts = { full: 'kit/examples/hello.yaml', small: 'kit/examples/small/web.yaml' }
const ABOUT_SMALL =
  'This is the small cluster: six components that you can write whole. ' +
  'It has pods, ReplicaSets, Deployments and Services, but no DNS. For all else, choose Size: Full.'
const TYPE = '#type='
const YOUR_CODE = 'Your code'

const size = part('size') as HTMLSelectElement
const whoseCode = part('whose-code') as HTMLSelectElement
const manifests = part('manifests') as HTMLSelectElement
let running: { readonly written: Texts; readonly whose: string }
let isReadyForTour = false
/** Counts the starts, so that one which had to wait does not replace a later one. */
let starts = 0
const tour: Tour = new Tour(part('side'), {
  act: (action) => screen.act(action),
  prepare() {
    if (!isReadyForTour || screen.isTouched) startFreshCluster()
  },
  startFresh: startFreshCluster,
})
const terminalFiles = new TerminalFiles()
const saver = new ClusterSaver(terminalFiles, (cluster) => {
  tour.leave()
  void continueCluster(cluster, 'The earlier cluster continues.')
})
const screen = new Screen({
  files: terminalFiles,
  side: tour,
  onFrame,
  onProgress: (progress) => saver.saveProgress(progress),
})

function onFrame(frame: Frame): void {
  if (frame.overview) tour.showOverview(frame.overview)
  tour.showTime(frame)
  saver.saveSpeed(frame.speed)
}

/** Starts the full-size example with the solutions. Like every start, it keeps a changed cluster among the earlier ones. */
function startFreshCluster(): void {
  size.value = 'full'
  start({})
}

/** The cluster has the size that the page shows. Of the files, it gets those that belong to this size. */
function start(written: Texts, how?: Partial<SavedCluster>, whose = YOUR_CODE): void {
  const small = size.value === 'small'
  const files = Object.fromEntries(Object.entries(written).filter(([path]) => isSmallFile(path) === small))
  const names = Object.keys(files).map((path) => path.replace(/^labs\/0?(\d+)[^/]*\/src\//, 'lab $1, '))
  starts++
  running = { written, whose }
  isReadyForTour = names.length === 0 && !how && !small
  whoseCode.value = Object.keys(written).length > 0 ? 'mine' : 'solutions'
  part('own-code').hidden = names.length === 0
  part('own-files').textContent =
    names.length > 0 ? `${whose} runs in it: ${names.join('; ')}. The solutions do the rest.` : ''
  part('linked').replaceChildren()
  part('shared').replaceChildren()
  if (names.length === 0 && whoseCode.value === 'mine')
    say(`None of the written files belongs to the ${small ? 'small' : 'full-size'} Kubernetes, so the solutions run.`)
  else if (names.length === 0 && small) say(ABOUT_SMALL)
  // The operator's example does nothing without the operator.
  const examples = manifestPaths.filter((path) => path.includes('/small/') === small && !path.includes('/operator/'))
  const options = examples.map((path) => html('option', { value: path }, path.split('/').at(-1)!))
  manifests.replaceChildren(manifests.options[0]!, ...options)
  // The code of a link never runs without a click, so its cluster does not continue after a reload.
  const isOwn = whose === YOUR_CODE
  if (saver.begin({ ...how, hasOwnCode: isOwn && whoseCode.value === 'mine' }, isOwn))
    screen.terminal.print('Your previous cluster is kept under "Earlier clusters and files".\n', 'note')
  const hasRegistry = how?.moment ? how.moment.hasRegistry : true
  screen.start({ files, small, hasRegistry, moment: how?.moment, opening: how ? undefined : OPENINGS[size.value] })
}

/** Code that is all in small components can only run in the small cluster. */
function startWith(files: Texts, whose?: string): void {
  const paths = Object.keys(files)
  if (paths.length > 0 && paths.every(isSmallFile)) size.value = 'small'
  start(files, undefined, whose)
}

function startAgain(): void {
  tour.leave()
  start(running.written, undefined, running.whose)
}

async function startOwnCode(): Promise<void> {
  const turn = ++starts
  await updateWork()
  if (turn !== starts) return
  const files = writtenTexts()
  startWith(files)
  if (Object.keys(files).length > 0) screen.choose(CLUSTER)
  else
    say(
      'You have written no code in this browser yet, so the solutions run. ',
      html('a', { href: 'lab-3.4.html' }, 'Try step 3.4.'),
    )
}

function offerLinkedCode(texts: Texts): void {
  const files = Object.entries(texts).map(([path, text]) =>
    html('details', {}, html('summary', {}, path), html('pre', { tabindex: 0 }, text)),
  )
  if (files.length === 0) return
  const button = html(
    'button',
    { type: 'button', id: 'start-cluster', class: 'begin' },
    'Run the cluster with this code',
  )
  button.addEventListener('click', () => startWith(texts, 'The code of the link'))
  const warning = 'This link contains code. It runs only if you press the button. Your saved work stays as it is.'
  part('linked').replaceChildren(html('p', {}, html('b', {}, warning)), ...files, button)
}

function say(...words: (Node | string)[]): void {
  part('linked').replaceChildren(html('p', {}, ...words))
}

async function share(): Promise<void> {
  try {
    const address = location.href.split('#')[0] + (await hashOf(await screen.ask<Moment>({ do: 'moment' })))
    const isCopied = await navigator.clipboard?.writeText(address).then(
      () => true,
      () => false,
    )
    const link = html('a', { href: address }, `link to ${part('time').textContent}`)
    part('shared').replaceChildren(isCopied ? 'Copied: ' : 'Copy this: ', link)
  } catch (error) {
    part('shared').textContent = (error as Error).message
  }
}

/** Plays the first featured fault, if one is left. Then it shows the list of all faults. */
async function breakCluster(): Promise<void> {
  const { actions } = await screen.ask<Explanation<Action>>({ do: 'explain', id: CLUSTER })
  const fault = actions.find(({ isFeatured }) => isFeatured)
  if (fault) await screen.act(fault)
  screen.choose(CLUSTER)
}

/** Continues the cluster that ran before a reload. Without one, it follows the address. */
async function begin(): Promise<void> {
  const saved = savedCluster()
  if (!saved) {
    tour.leave()
    return followAddress()
  }
  tour.resume()
  await continueCluster(saved, 'The cluster continues from before the reload. "New cluster" starts again.')
  if (location.hash.startsWith('#run=')) await followAddress()
}

async function continueCluster(saved: SavedCluster, note: string): Promise<void> {
  const { speed, hasOwnCode } = saved
  const moment = terminalFiles.takeFrom(saved.moment)
  if (hasOwnCode) await updateWork()
  size.value = moment.small ? 'small' : 'full'
  start(hasOwnCode ? writtenTexts() : {}, { ...saved, moment })
  // A cluster that has ended says so in its own place.
  screen.ask({ do: 'pace', speed }).catch(() => {})
  screen.terminal.print(`${note}\n`, 'note')
}

async function followAddress(): Promise<void> {
  const { hash } = location
  try {
    if (asksForSmallCluster()) size.value = 'small'
    if (asksForCluster()) return await startOwnCode()
    if (hash.startsWith(MOMENT)) {
      const moment = await momentIn(hash)
      size.value = moment.small ? 'small' : 'full'
      start({}, { moment, speed: 0, isChanged: true })
      return say('This is a shared moment. Press Play to continue, or Back to see what led here.')
    }
    if (hash.startsWith(TYPE)) {
      screen.terminal.type(decodeURIComponent(hash.slice(TYPE.length)))
      size.value = 'full'
      return start({}, {})
    }
    if (hash === '#small') size.value = 'small'
    if (starts === 0 || hash === '#small') start({})
    if (Object.hasOwn(componentStories, hash.slice(1))) screen.choose(componentId(hash.slice(1)))
    offerLinkedCode(clusterTextsInLink() ?? {})
  } catch (error) {
    if (starts === 0) start({})
    say(hash.startsWith(MOMENT) ? (error as Error).message : UNREADABLE_LINK)
  }
}

part('notices').append(saver.list.element, createStorageWarning())
manifests.addEventListener('change', () => {
  screen.terminal.type(`kubectl apply -f ${manifests.value}`)
  manifests.selectedIndex = 0
})
whoseCode.addEventListener('change', () => {
  tour.leave()
  if (whoseCode.value === 'mine') void startOwnCode()
  else start({})
})
size.addEventListener('change', startAgain)
part('new-cluster').addEventListener('click', startAgain)
part('start-tour').addEventListener('click', () => {
  screen.showSide()
  tour.begin()
})
part('break-it').addEventListener('click', () => breakCluster().catch(() => {}))
part('share').addEventListener('click', share)
part('stop-cluster').addEventListener('click', () => screen.stop())
screen.terminal.print(
  'This terminal talks to the cluster in the picture.\nTab completes, and "help" lists the commands.\n',
  'note',
)
addEventListener('hashchange', followAddress)
void begin()
