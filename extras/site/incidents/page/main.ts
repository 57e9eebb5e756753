/**
 * The script of an incident's page. The cluster runs in the screen's Worker. Each check replays the player's moves in
 * another Worker.
 *
 * `#seed=anna` in the address chooses the seed. Without it, the incident continues with the last one.
 */
import MarkdownIt from 'markdown-it'
import type { Checked } from '#incidents/check-hand-in.ts'
import { type Bug, describeBug } from '#incidents/components/bug.ts'
import { type HandIn, movesToCheck, SAVED_BY_OTHER_VERSION, seedOf } from '#incidents/hand-in.ts'
import type { Incident } from '#incidents/incident.ts'
import { html } from '#pages/elements.ts'
import { morph } from '#pages/picture/page/morph.ts'
import { part } from '#pages/picture/page/view.ts'
import type { Frame, Moment } from '../../cluster/messages.ts'
import { Screen } from '../../cluster/page/screen.ts'
import { changesIn, hasWork, isSameWork } from '../../saved-work/cluster-work.ts'
import {
  codeFolderOf,
  lastSeed,
  manifestOf,
  openGame,
  readCode,
  readGame,
  rememberSeed,
  saveGame,
  terminalFilesOf,
} from '../../saved-work/page/saved-game.ts'
import { ShownVerdict, withStaleNote } from '../../saved-work/page/shown-verdict.ts'
import { storageProblem } from '../../saved-work/page/storage.ts'
import type { GameMoves } from '../../saved-work/parse-game.ts'
import { COMPILER } from '../../workers/compiler-chunk.ts'
import { loadJson, startProgram } from '../../workers/page/start-worker.ts'
import type { IncidentCode } from '../incident-code.ts'
import type { Briefing, IncidentNews, IncidentRequest, RouteState } from '../scenario.ts'
import { createCodeCopy } from './code-copy.ts'
import { earlierWork } from './earlier-work.ts'
import { RunningGame } from './running-game.ts'
import { testStep } from './test-step.ts'
import { editTicketFile } from './ticket-file.ts'
import { drawTraffic } from './traffic-strip.ts'

const SCENARIO = 'extras/site/incidents/scenario.ts'
const CHECK = 'extras/incidents/check-hand-in.ts'
const REFRESH_MS = 1_000
/** Changed code starts from the beginning, which takes seconds. A replay of hours takes minutes. */
const TIMEOUT_MINUTES = { withCode: 2, withMoves: 10 }

const { id: incident, kind } = part('incident').dataset as Pick<Incident, 'id' | 'kind'>
const { kitVersion } = part('incident').dataset
const seedText =
  new URLSearchParams(location.hash.slice(1)).get('seed') ||
  lastSeed(incident) ||
  `${1 + Math.floor(Math.random() * 99_999)}`
const seed = seedOf(seedText)
const game = { incident, seed }
const saved = () => readGame(game)
const markdown = new MarkdownIt()
const screen = new Screen({
  files: terminalFilesOf(game),
  onNews: (news) => act(news as IncidentNews),
  onFrame,
  onProgress: (progress) => running.saveProgress(progress, kitVersion),
})
const running = new RunningGame(game, {
  start: startCluster,
  note: (sentence) => screen.terminal.print(`${sentence}\n`, 'note'),
})
const verdict = new ShownVerdict(part('verdict'))
const briefed = runInWorker<Briefing>(SCENARIO, game)
let bug: Bug | undefined
let refreshed = { atMs: 0, clusterMs: -1 }
/** How many of the player's changes come after the time on the screen. */
let laterChanges = 0
let isChecking = false
let onClusterStart = async () => {}

async function begin(): Promise<void> {
  const wasDamaged = openGame(game)
  rememberSeed(game, seedText)
  // Another tab may choose another seed, and a reload must still find this one.
  history.replaceState(history.state, '', `#${new URLSearchParams({ seed: seedText })}`)
  ;(part('seed') as HTMLInputElement).value = seedText
  part('notices').append(...earlierWork(game, running))
  if (kind === 'ticket') onClusterStart = editTicketFile(part('manifest-pane'), screen, manifestOf(game))
  if (kind !== 'component') running.start()
  const { report, mutant, namespace, files } = await briefed
  part('report').innerHTML = markdown.render(report)
  const aboutFiles = files.length > 0 ? ` Files: ${files.join(', ')}.` : ''
  screen.terminal.print(
    `kubectl works in the namespace ${namespace}.${aboutFiles}\n"traffic" shows the customers' requests, and ` +
      '"help" lists the commands.\n',
    'note',
  )
  await showHints()
  const { solved } = saved()
  if (solved) saySolved(solved, 'You have solved it with this seed. "Check" shows the debrief again.')
  if (wasDamaged) say('What this browser had saved was damaged. ', 'It is set aside, and all whole parts are kept.')
  if (mutant === undefined) return
  const { solutions, bugs } = await loadJson<IncidentCode>('incident-code')
  bug = bugs[mutant]!
  const open = createCodeCopy({ solutions, bug, folder: codeFolderOf(game), check: () => act('check'), restart })
  part('open-code').addEventListener('click', open)
  running.start()
}

/** All files that differ from the solutions. */
function codeToRun(): Record<string, string> {
  return { ...(bug && { [bug.path]: bug.source }), ...readCode(game) }
}

function startCluster(played: GameMoves): void {
  const { moves, rules } = played
  // With a component's bug, time alone changes nothing that counts.
  const isReplayed = kind === 'component' ? hasWork(played) : moves.length > 0
  const files = Object.entries(codeToRun()).map(([path, text]) => [`labs/${path.replace('/', '/src/')}`, text])
  screen.start({
    seed,
    files: Object.fromEntries(files),
    moment: isReplayed ? { seed, moves } : undefined,
    scenario: { chunk: 'incidents', module: SCENARIO, input: { incident, seed, rules } },
  })
  if (isReplayed && played.kitVersion !== kitVersion) screen.terminal.print(`${SAVED_BY_OTHER_VERSION}\n`, 'note')
  // After a replay, the screen would stay paused.
  screen.ask({ do: 'pace', speed: 1 }).catch(() => {})
  void onClusterStart()
}

function restart(): void {
  verdict.show({ content: [] })
  part('debrief').replaceChildren()
  running.startAgain({ kind })
}

function onFrame(frame: Frame): void {
  void refresh(frame.nowMs)
  if (frame.laterChanges === laterChanges) return
  laterChanges = frame.laterChanges
  verdict.refresh()
}

const askScenario = (request: IncidentRequest) => screen.ask<RouteState[]>({ do: 'scenario', request })

/** Draws the traffic. A cluster that has ended says so in its own place. */
async function refresh(clusterMs: number): Promise<void> {
  if (clusterMs === refreshed.clusterMs || performance.now() - refreshed.atMs < REFRESH_MS) return
  refreshed = { atMs: performance.now(), clusterMs }
  await askScenario('traffic').then(
    (routes) => morph(part('traffic'), drawTraffic(routes)),
    () => {},
  )
}

/** It has the moves up to the time on the screen. If the cluster has ended, they are the saved ones. */
async function handIn(): Promise<HandIn> {
  running.follow()
  const { moves } = await screen.ask<Moment>({ do: 'moment' }).catch(() => running.played)
  const code = readCode(game)
  const { rules } = running.played
  return { incident, seed, moves, ...(Object.keys(code).length > 0 && { code }), kitVersion, rules }
}

async function check(): Promise<void> {
  say('Checking on a copy of the cluster …')
  const attempt = await handIn()
  const code = codeToRun()
  const { solved, problems, debrief } = await replay(attempt, code)
  const failures = solved && bug ? await problemsInStep(code) : problems
  if (!solved || failures.length > 0) return judge(attempt, said('', 'Not solved yet. ', ...failures))
  saveGame(game, { solved: attempt })
  await (bug ? giveUp() : showDebrief(debrief))
  saySolved(attempt, `Solved.${storageProblem() ? ' This browser cannot store that: download the hand-in.' : ''}`)
}

async function problemsInStep(code: Record<string, string>): Promise<string[]> {
  say('Running the tests of the code …')
  const { solutions } = await loadJson<IncidentCode>('incident-code')
  const problem = await testStep((await briefed).step, { ...solutions, ...code }, running.played.rules)
  return problem ? [problem] : []
}

function saySolved(attempt: HandIn, text: string): void {
  const next = (part('next-incident') as HTMLTemplateElement).content.firstElementChild!.cloneNode(true)
  judge(attempt, said('done', text), next)
}

/** Shows the verdict about an attempt. The check of a component looks only at the code, and any other only at the moves. */
function judge({ moves, code = {} }: HandIn, ...content: Node[]): void {
  const sorted = (files: object) => JSON.stringify(Object.entries(files).sort())
  const isSameCode = () => sorted(readCode(game)) === sorted(code)
  const isSameCluster = () => {
    const changes = changesIn(running.played.moves)
    return isSameWork({ moves }, { moves: changes.slice(0, changes.length - laterChanges) })
  }
  const note = `${kind === 'component' ? 'Your code' : 'The cluster'} has changed since this verdict. Press Check again.`
  verdict.show(withStaleNote(content, kind === 'component' ? isSameCode : isSameCluster, note))
  revealVerdict()
}

/** The timeline of an incident of a component is that of the code with the bug. */
async function giveUp(): Promise<void> {
  say('Writing the debrief …')
  const { debrief } = await replay(await handIn(), bug ? { [bug.path]: bug.source } : {})
  await showDebrief(bug ? `${debrief}\n${describeBug(bug)}` : debrief)
  say('This is the debrief. Another seed may have another cause.')
}

function replay(attempt: HandIn, code: Record<string, string>): Promise<Checked> {
  return runInWorker(CHECK, { ...attempt, moves: movesToCheck({ kind }, attempt), code } satisfies HandIn)
}

async function showDebrief(text: string): Promise<void> {
  part('debrief').innerHTML = markdown.render(
    text.replace(/step (\d+\.\d+): `npm run guide \1`/, '[step $1](lab-$1.html)'),
  )
  // Each line of a block is an element, so that it can continue with an indentation.
  for (const code of part('debrief').querySelectorAll('pre code')) {
    code.replaceChildren(...code.textContent.split(/^/m).map((line) => html('span', {}, line)))
  }
  await askScenario('reveal').catch(() => {})
}

async function showHints(more = 0): Promise<void> {
  const { hints } = await briefed
  const count = Math.min(saved().hints + more, hints.length)
  if (more > 0) saveGame(game, { hints: count })
  const shown = hints.slice(0, count).map((hint, at) => `**Hint ${at + 1} of ${hints.length}.** ${hint}`)
  part('hints').innerHTML = markdown.render(shown.join('\n\n'))
  if (more === 0) return
  screen.showSide()
  part('hints').lastElementChild?.scrollIntoView({ block: 'center' })
}

async function download(): Promise<void> {
  const text = JSON.stringify(saved().solved ?? (await handIn()))
  const href = URL.createObjectURL(new Blob([text], { type: 'application/json' }))
  html('a', { href, download: `incident-${incident}.json` }).click()
}

function runInWorker<Result>(program: string, input: unknown): Promise<Result> {
  const running = startProgram<Result, never>({
    chunks: ['cluster', 'incidents', ...(program === CHECK && kind === 'component' ? [COMPILER] : [])],
    moved: {},
    program,
    input,
    onSign() {},
  })
  const minutes = kind === 'component' ? TIMEOUT_MINUTES.withCode : TIMEOUT_MINUTES.withMoves
  const timeout = new Promise<never>((_, reject) => {
    setTimeout(reject, minutes * 60_000, new Error(`It took more than ${minutes} minutes. Is there an endless loop?`))
  })
  return Promise.race([running.result, timeout]).finally(running.end)
}

function say(title: string, ...more: string[]): void {
  verdict.show({ content: [said('', title, ...more)] })
  revealVerdict()
}

function said(style: '' | 'done', title: string, ...more: string[]): HTMLElement {
  return html('p', { class: `said ${style}` }, html('b', {}, title), more.join(' '))
}

/** Another tab of the pane may be in front, such as after a command in the terminal. */
function revealVerdict(): void {
  screen.showSide()
  part('verdict').scrollIntoView({ block: part('debrief').hasChildNodes() ? 'start' : 'center' })
}

const showError = (error: Error) => say('That did not work. ', error.message.split('\n', 1)[0]!)

function act(action: IncidentNews | 'give-up' | 'download'): void {
  if (action === 'reset') restart()
  else if (action === 'hint') showHints(1).catch(showError)
  else if (action === 'download') download().catch(showError)
  else if (!isChecking && (bug || kind !== 'component')) {
    isChecking = true
    ;(action === 'check' ? check() : giveUp()).catch(showError).finally(() => {
      isChecking = false
    })
  }
}

for (const action of ['check', 'hint', 'give-up', 'download', 'reset'] as const)
  part(action).addEventListener('click', () => act(action))
part('seed-form').addEventListener('submit', (event) => {
  event.preventDefault()
  location.hash = `${new URLSearchParams({ seed: (part('seed') as HTMLInputElement).value })}`
})
addEventListener('hashchange', () => location.hash.startsWith('#seed=') && location.reload())
begin().catch(showError)
