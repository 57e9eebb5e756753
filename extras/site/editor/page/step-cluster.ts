/** The cluster on a step's page: its picture, its terminal, and its writes, with those of the learner's code marked. */
import type { Step } from '#course/catalog.ts'
import { withCallRecords } from '#loading/call-records.ts'
import { button, html } from '#pages/elements.ts'
import { unseenSteps } from '#pages/guides/unseen-steps.ts'
import { morph } from '#pages/picture/page/morph.ts'
import { Picture } from '#pages/picture/page/picture.ts'
import type { ClusterRequest, ClusterSign, Frame } from '../../cluster/messages.ts'
import { Connection } from '../../cluster/page/connection.ts'
import { PAUSE, TerminalView } from '../../cluster/page/terminal.ts'
import { isSmallFile, type LabData, type Texts } from '../../course-data/lab-data.ts'
import { stepStatus } from '../../saved-work/page/saved-results.ts'
import { writtenTexts } from '../../saved-work/page/saved-work.ts'
import { clusterAddress } from '../../saved-work/page/share.ts'
import { onStorageChange } from '../../saved-work/page/storage.ts'
import { situationOf } from '../situations.ts'
import type { StepInCluster, StepNews } from '../step-scenario.ts'
import { createDecisionList } from './decision-list.ts'
import { memberTable } from './member-table.ts'

/** The guides' commands wait for up to minutes of the cluster's time. */
const SPEED_OF_COMMANDS = 5

/** @param writtenSymbols those of the step's parts that are written now */
export function createStepCluster({ lab, demos }: LabData, step: Step, writtenSymbols: () => string[]) {
  const stepPaths = step.files.map((file) => `labs/${lab.name}/src/${file}`)
  const isSmall = step.small === true
  const lack = unseenSteps[step.id]
  const situation = lack ? undefined : situationOf(lab, step, demos[step.id])
  const withMine = html('input', { type: 'checkbox', id: 'with-my-code' }) as HTMLInputElement
  const toPlayground = html('a', { id: 'to-cluster', href: clusterAddress(isSmall) }, 'Open it in the playground')
  const bar = html(
    'div',
    { class: 'terminal-bar' },
    ...(situation ? [button('Play a situation', playSituation, { id: 'play-situation', class: 'run-block' })] : []),
    html('label', {}, withMine, ' with my code'),
    button('New cluster', start, { id: 'new-cluster', class: 'link' }),
    toPlayground,
  )
  const notice = html('p', { id: 'unseen' }, `The simulated cluster cannot show this step: ${lack}.`)
  const view = html('div', { class: 'cluster-view' })
  let running: { readonly connection: Connection; readonly terminal: TerminalView } | undefined
  /** The learner's files in the cluster that runs, as JSON. */
  let startedWith = ''
  /** The commands that are being played. Later ones take their place. */
  let playing: readonly string[] | undefined
  let isSettingUp = false

  function ownFiles(): Texts {
    const files = Object.entries(withMine.checked ? writtenTexts() : {})
    const chosen = files.filter(([path]) => isSmallFile(path) === isSmall)
    // Another step may have a function with the same name as one of these parts.
    const noted = chosen.map(([path, text]) => [path, stepPaths.includes(path) ? withCallRecords(text) : text])
    return Object.fromEntries(noted)
  }

  function start(): NonNullable<typeof running> {
    running?.connection.end()
    playing = undefined
    isSettingUp = false
    const parts = withMine.checked ? writtenSymbols() : []
    const pictureRoot = html('div', { id: 'step-picture', 'data-yours': parts.length > 0 ? lab.number : '' })
    const terminalRoot = html('div')
    const picture: Picture = new Picture(pictureRoot, (id) => picture.choose(id))
    const decisions = createDecisionList(parts, pictureRoot)
    const terminal = new TerminalView(terminalRoot, (request) => connection.ask(request))
    const members = html('div', { id: 'etcd-members' })
    view.replaceChildren(decisions.element, html('div', { class: 'pictures' }, members, pictureRoot), terminalRoot)

    function showFrame({ overview, marks, isFirst, showMs, problems }: Frame): void {
      if (overview) picture.show(overview)
      if (!isFirst) picture.showMarks(marks, showMs, true)
      decisions.markPicture()
      decisions.showProblems(problems)
    }

    function showNews(news: StepNews): void {
      if ('members' in news) morph(members, [memberTable(news.members)])
      else decisions.add(news)
    }

    function onSign(sign: ClusterSign): void {
      if (!isSettingUp) terminal.onSign(sign)
      if ('frame' in sign) showFrame(sign.frame)
      if ('news' in sign) showNews(sign.news as StepNews)
    }

    const input: StepInCluster = { lab: lab.number, isSmall, parts }
    const scenario = { chunk: 'step-scenario', module: 'extras/site/editor/step-scenario.ts', input }
    const connection = new Connection(
      { files: ownFiles(), scenario, isWatched: true },
      { onSign, onEnd: (text) => decisions.showProblems([{ title: 'No cluster', text }]) },
    )
    running = { connection, terminal }
    startedWith = JSON.stringify(ownFiles())
    return running
  }

  /** Starts a cluster, unless one with this code runs. */
  function open(isMine = withMine.checked): NonNullable<typeof running> {
    withMine.checked = isMine
    return running && startedWith === JSON.stringify(ownFiles()) ? running : start()
  }

  /** Each command is followed by its output. @param setUp runs first, and is not shown */
  async function play(commands: readonly string[], isMine?: boolean, setUp = ''): Promise<void> {
    const { connection, terminal } = open(isMine)
    const own = [...commands]
    playing = own
    // A cluster that has ended has said so.
    const ask = (request: ClusterRequest) => connection.ask(request).catch(() => {})
    void ask({ do: 'pace', speed: SPEED_OF_COMMANDS })
    isSettingUp = setUp !== ''
    if (isSettingUp) await ask({ do: 'run', script: `${setUp}\n${PAUSE}` })
    for (const [at, command] of own.entries()) {
      if (at > 0 && playing === own) await ask({ do: 'run', script: PAUSE })
      if (playing !== own) return
      isSettingUp = false
      await terminal.runBlock(command)
    }
    if (playing === own) await ask({ do: 'pace', speed: 1 })
  }

  async function playSituation(): Promise<void> {
    withMine.checked = writtenSymbols().length > 0
    start().terminal.print(`${situation!.about}\n`, 'note')
    await play(situation!.commands, withMine.checked, situation!.setUp)
  }

  withMine.addEventListener('change', start)
  onStorageChange(() => toPlayground.setAttribute('href', clusterAddress(isSmall)))
  return {
    element: html('div', { class: 'step-cluster' }, bar, lack ? notice : '', view),
    play,
    open,
    /** For a click on its tab. After a pass, a new cluster runs the learner's code. */
    show: () => open(withMine.checked || (!running && stepStatus(step.id) === 'passed')),
    /** A cluster that runs beside the tests would slow them down. */
    end(): void {
      running?.connection.end()
      running = undefined
      playing = undefined
    },
  }
}
