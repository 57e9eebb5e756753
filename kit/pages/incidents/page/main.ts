/**
 * The script of an incident's page. The cluster runs in the screen's Worker. Each check replays the player's moves in
 * another Worker.
 *
 * `#seed=anna` in the address chooses the seed. Without it, the incident continues with the last one.
 */
import MarkdownIt from 'markdown-it'
import { type Bug, describeBug } from '#incidents/components/bug.ts'
import { type HandIn, movesToCheck, rulesAfterReset, seedOf } from '#incidents/hand-in.ts'
import type { Incident } from '#incidents/incident.ts'
import type { Moment } from '../../cluster/messages.ts'
import { Screen } from '../../cluster/page/screen.ts'
import { html } from '../../elements.ts'
import { morph } from '../../picture/page/morph.ts'
import { part } from '../../picture/page/view.ts'
import { storageProblem } from '../../saved-work/page/storage.ts'
import { loadJson, startProgram } from '../../workers/page/start-worker.ts'
import type { Checked } from '../check-hand-in.ts'
import type { IncidentCode } from '../incident-pages.ts'
import { rulesOf, type SavedGame } from '../parse-game.ts'
import type { Briefing, IncidentNews, IncidentRequest, RouteState } from '../scenario.ts'
import { createCodeCopy } from './code-copy.ts'
import { lastSeed, readGame, rememberSeed, repairGame, saveGame } from './saved-game.ts'
import { testStep } from './test-step.ts'
import { editTicketFile } from './ticket-file.ts'
import { drawTraffic } from './traffic-strip.ts'

const SCENARIO = 'kit/pages/incidents/scenario.ts'
const CHECK = 'kit/pages/incidents/check-hand-in.ts'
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
const saved = () => readGame(incident, seed)
let rules = rulesOf(saved())
const save = (changes: Partial<SavedGame>) => saveGame(incident, seed, { ...changes, rules })
const markdown = new MarkdownIt()
const screen = new Screen({ onNews: (news) => act(news as IncidentNews), onFrame: ({ nowMs }) => void refresh(nowMs) })
const briefed = runInWorker<Briefing>(SCENARIO, { incident, seed })
let bug: Bug | undefined
let refreshed = { atMs: 0, clusterMs: -1 }
let isChecking = false

async function begin(): Promise<void> {
  const wasDamaged = repairGame(incident, seed)
  rememberSeed(incident, seedText)
  ;(part('seed') as HTMLInputElement).value = seedText
  if (kind !== 'component') startCluster()
  if (kind === 'ticket')
    editTicketFile(part('manifest-pane'), screen, {
      read: () => saved().manifest,
      save: (manifest) => save({ manifest }),
    })
  const { report, mutant, namespace, files } = await briefed
  part('report').innerHTML = markdown.render(report)
  const aboutFiles = files.length > 0 ? ` Files: ${files.join(', ')}.` : ''
  screen.terminal.print(
    `kubectl works in the namespace ${namespace}.${aboutFiles}\n"traffic" shows the customers' requests, and ` +
      '"help" lists the commands.\n',
    'note',
  )
  await showHints()
  if (saved().solved) saySolved('You have solved it with this seed. "Check" shows the debrief again.')
  if (wasDamaged) say('', 'What this browser had saved was damaged. ', 'It is set aside, and all whole parts are kept.')
  if (mutant === undefined) return
  const { solutions, bugs } = await loadJson<IncidentCode>('incident-code')
  bug = bugs[mutant]!
  const changed = () => saved().code ?? {}
  const open = createCodeCopy({
    solutions,
    bug,
    changed,
    save: (code) => save({ code }),
    check: () => act('check'),
    restart,
  })
  part('open-code').addEventListener('click', open)
  startCluster()
}

/** All files that differ from the solutions. */
function codeToRun(): Record<string, string> {
  return { ...(bug && { [bug.path]: bug.source }), ...saved().code }
}

function startCluster(): void {
  const moves = movesToCheck({ kind }, saved())
  const files = Object.entries(codeToRun()).map(([path, text]) => [`labs/${path.replace('/', '/src/')}`, text])
  screen.start({
    seed,
    files: Object.fromEntries(files),
    moment: moves.length > 0 ? { seed, moves } : undefined,
    scenario: { chunk: 'incidents', module: SCENARIO, input: { incident, seed, rules } },
  })
  // After a replay, the screen would stay paused.
  screen.ask({ do: 'pace', speed: 1 }).catch(() => {})
}

function restart(): void {
  rules = rulesAfterReset({ kind }, rules)
  save({ moves: [] })
  for (const id of ['verdict', 'debrief']) part(id).replaceChildren()
  screen.terminal.print('The incident starts again.\n', 'note')
  startCluster()
}

const askScenario = (request: IncidentRequest) => screen.ask<RouteState[]>({ do: 'scenario', request })

/** Draws the traffic, and saves the moves. A cluster that has ended says so in its own place. */
async function refresh(clusterMs: number): Promise<void> {
  if (clusterMs === refreshed.clusterMs || performance.now() - refreshed.atMs < REFRESH_MS) return
  refreshed = { atMs: performance.now(), clusterMs }
  await askScenario('traffic').then(
    (routes) => morph(part('traffic'), drawTraffic(routes)),
    () => {},
  )
  await handIn()
}

/** Saves the moves, too. If the cluster has ended, they are the saved ones. */
async function handIn(): Promise<HandIn> {
  await screen.ask<Moment>({ do: 'moment' }).then(
    ({ moves }) => save({ moves }),
    () => {},
  )
  const { moves, code } = saved()
  return { incident, seed, moves, ...(code && { code }), kitVersion, rules }
}

async function check(): Promise<void> {
  say('', 'Checking on a copy of the cluster …')
  const attempt = await handIn()
  const code = codeToRun()
  const { solved, problems, debrief } = await replay(attempt, code)
  if (!solved) return say('', 'Not solved yet. ', ...problems)
  const problem = bug && (await problemInStep(code))
  if (problem) return say('', 'Not solved yet. ', problem)
  save({ solved: attempt })
  await (bug ? giveUp() : showDebrief(debrief))
  saySolved(`Solved.${storageProblem() ? ' This browser cannot store that: download the hand-in.' : ''}`)
}

async function problemInStep(code: Record<string, string>): Promise<string | undefined> {
  say('', 'Running the tests of the code …')
  const { solutions } = await loadJson<IncidentCode>('incident-code')
  return testStep((await briefed).step, { ...solutions, ...code }, rules)
}

function saySolved(text: string): void {
  say('done', text)
  part('verdict').append((part('next-incident') as HTMLTemplateElement).content.cloneNode(true))
}

/** The timeline of an incident of a component is that of the code with the bug. */
async function giveUp(): Promise<void> {
  say('', 'Writing the debrief …')
  const { debrief } = await replay(await handIn(), bug ? { [bug.path]: bug.source } : {})
  await showDebrief(bug ? `${debrief}\n${describeBug(bug)}` : debrief)
  say('', 'This is the debrief. Another seed may have another cause.')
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
  if (more > 0) save({ hints: count })
  const shown = hints.slice(0, count).map((hint, at) => `**Hint ${at + 1} of ${hints.length}.** ${hint}`)
  part('hints').innerHTML = markdown.render(shown.join('\n\n'))
  if (more > 0) part('hints').lastElementChild?.scrollIntoView({ block: 'center' })
}

async function download(): Promise<void> {
  const text = JSON.stringify(saved().solved ?? (await handIn()))
  const href = URL.createObjectURL(new Blob([text], { type: 'application/json' }))
  html('a', { href, download: `incident-${incident}.json` }).click()
}

function runInWorker<Result>(program: string, input: unknown): Promise<Result> {
  const running = startProgram<Result, never>({
    chunks: ['cluster', 'incidents'],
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

function say(style: '' | 'done', title: string, ...more: string[]): void {
  part('verdict').replaceChildren(html('p', { class: `said ${style}` }, html('b', {}, title), more.join(' ')))
  part('verdict').scrollIntoView({ block: part('debrief').hasChildNodes() ? 'start' : 'center' })
}

const showError = (error: Error) => say('', 'That did not work. ', error.message.split('\n', 1)[0]!)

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

for (const action of ['check', 'hint', 'give-up', 'download'] as const)
  part(action).addEventListener('click', () => act(action))
part('reset').addEventListener(
  'click',
  () => confirm('Start this incident again? Your changes to the cluster are lost.') && act('reset'),
)
part('seed-form').addEventListener('submit', (event) => {
  event.preventDefault()
  location.hash = `${new URLSearchParams({ seed: (part('seed') as HTMLInputElement).value })}`
})
addEventListener('hashchange', () => location.hash.startsWith('#seed=') && location.reload())
begin().catch(showError)
