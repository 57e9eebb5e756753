/**
 * The screen of a simulated cluster: the view, the buttons for its time, and a terminal. The markup is in
 * `../screen-markup.ts`.
 */
import { html } from '#pages/elements.ts'
import type { Explanation } from '#pages/picture/explanation.ts'
import { clockTime, componentId, type Mark } from '#pages/picture/overview.ts'
import { drawError, part, View, type ViewOptions } from '#pages/picture/page/view.ts'
import type { TerminalFiles } from '../../saved-work/page/terminal-files.ts'
import type { Action, ClusterRequest, ClusterSign, ClusterToRun, Frame, Moment, ServiceAnswer } from '../messages.ts'
import { Connection } from './connection.ts'
import { TerminalView } from './terminal.ts'
import { Toolbar } from './toolbar.ts'

export interface ScreenOptions extends Pick<ViewOptions<Action>, 'side'> {
  readonly files: TerminalFiles
  onFrame?(frame: Frame): void
  /** The page must save this at once, because the reader is about to see the result of their last change. */
  onProgress?(progress: Moment): void
  /** What the scenario tells. */
  onNews?(news: unknown): void
}

interface CommandResult {
  readonly exitCode: number
  readonly errors: string
}

const KEPT_ERROR_CHARACTERS = 10_000
const KEPT_MARKS = 300

export class Screen {
  /** Whether anything was done since the cluster's start. */
  isTouched = false
  /** Lets a page do something before and after each command of the terminal. Resolves with the exit code. */
  aroundCommand = async (_script: string, run: () => Promise<CommandResult>): Promise<number> => (await run()).exitCode
  readonly terminal: TerminalView
  readonly #toolbar = new Toolbar(this)
  readonly #options: ScreenOptions
  readonly #view: View<Action>
  #connection: Connection | undefined
  #components: readonly string[] = []
  #marks: readonly Mark[] = []
  #outages = ''
  /** The end of what the present command has written to stderr. */
  #errors = ''

  constructor(options: ScreenOptions) {
    this.#options = options
    const ask = <Answer>(request: ClusterRequest) =>
      request.do === 'run'
        ? (this.aroundCommand(request.script, () => this.#runCommand(request)) as Promise<Answer>)
        : this.ask<Answer>(request)
    this.terminal = new TerminalView(part('terminal'), ask, options.files)
    this.#view = new View({
      side: options.side,
      explain: (id) => this.ask<Explanation<Action>>({ do: 'explain', id }),
      act: (action) => {
        if ('command' in action) this.#view.panes.reveal(part('terminal'))
        return this.act(action)
      },
    })
  }

  /** Ends the cluster that runs, and starts another. */
  start(options: Omit<ClusterToRun, 'manifests' | 'isWatched' | 'isSaved'>): void {
    this.#connection?.end()
    this.isTouched = false
    this.#view.showProblems([])
    this.#toolbar.say('starting')
    this.#connection = new Connection(
      { ...options, isWatched: true, isSaved: this.#options.onProgress !== undefined },
      {
        onSign: (sign) => this.#onSign(sign),
        onEnd: (text) => {
          this.#toolbar.say('stopped')
          this.#view.showProblems([{ title: 'No cluster', text }])
        },
      },
    )
  }

  stop(): void {
    this.#connection?.end('The cluster is stopped. Press "New cluster" to start another one.')
  }

  ask<Answer = void>(request: ClusterRequest): Promise<Answer> {
    if (['play', 'run', 'rewind'].includes(request.do)) this.isTouched = true
    return this.#connection?.ask<Answer>(request) ?? Promise.reject(new Error('The cluster has not started yet.'))
  }

  choose(id: string): void {
    this.#view.choose(id)
  }

  showSide(): void {
    this.#view.panes.reveal(part('side'))
    this.#view.showSide()
  }

  /** Resolves with what there is to say about the result. */
  async act(action: Action): Promise<Node[]> {
    try {
      if ('command' in action) await this.terminal.run(action.command)
      else if (action.request.do !== 'request') await this.ask(action.request)
      else {
        const answer = await this.ask<ServiceAnswer>(action.request)
        if (answer.pod) this.#view.picture.showPacket(componentId(`kube-proxy-${action.request.node}`), answer.pod)
        return drawServiceAnswer(answer)
      }
      return []
    } catch (error) {
      return [drawError(error as Error)]
    }
  }

  async #runCommand(request: ClusterRequest): Promise<CommandResult> {
    this.#errors = ''
    const exitCode = await this.ask<number>(request)
    return { exitCode, errors: this.#errors }
  }

  #onSign(sign: ClusterSign): void {
    this.terminal.onSign(sign)
    if ('output' in sign && sign.stream === 'stderr')
      this.#errors = (this.#errors + sign.output).slice(-KEPT_ERROR_CHARACTERS)
    if ('replayedMs' in sign) this.#toolbar.say(`replaying ${clockTime(sign.replayedMs)}`)
    if ('progress' in sign) this.#options.onProgress?.(sign.progress)
    if ('news' in sign) this.#options.onNews?.(sign.news)
    if ('frame' in sign) this.#showFrame(sign.frame)
  }

  #showFrame(frame: Frame): void {
    const { isFirst, overview, marks, outages, heartbeats, speed } = frame
    const view = this.#view
    this.#toolbar.show(frame)
    view.showProblems(frame.problems)
    if (overview) {
      this.#components = overview.components.map(({ name }) => name)
      view.picture.show(overview)
    }
    if (isFirst) view.picture.forgetMarks()
    if (isFirst || marks.length > 0 || JSON.stringify(outages) !== this.#outages) {
      this.#marks = [...(isFirst ? [] : this.#marks), ...marks].slice(-KEPT_MARKS)
      this.#outages = JSON.stringify(outages)
      view.timeline.show({ marks: this.#marks, outages, components: this.#components })
      const news = isFirst ? marks.filter(({ kind }) => kind !== 'minor').slice(-1) : marks
      view.picture.showMarks(news, frame.showMs, true)
    }
    if (speed === 1 && !isFirst) for (const component of heartbeats) view.picture.showHeartbeat(component)
    if (speed > 0 || isFirst || marks.length > 0 || overview || !view.isExplaining) view.refresh()
    this.#options.onFrame?.(frame)
  }
}

function drawServiceAnswer({ text, rules }: ServiceAnswer): HTMLElement[] {
  const items = rules.map((rule) => html('li', {}, `${rule.does}: `, html('code', {}, rule.text)))
  const summary = html('summary', {}, 'The rules of kube-proxy that decided')
  return [html('p', { class: 'now' }, text), html('details', { class: 'rules' }, summary, html('ol', {}, ...items))]
}
