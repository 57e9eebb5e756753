/** The tour of the front page: one stop at a time, with a button that acts on the cluster. */
import { html } from '../../elements.ts'
import type { Explanation } from '../../picture/explanation.ts'
import type { Overview } from '../../picture/overview.ts'
import { drawChain, drawVerdicts } from '../../picture/page/draw-explanation.ts'
import { morph } from '../../picture/page/morph.ts'
import type { Action } from '../messages.ts'
import { STOPS } from './tour-stops.ts'

export interface TourStage {
  /** Resolves with what there is to say about the result. */
  act(action: Action): Promise<Node[]>
  /** Starts the cluster again, unless it is as the tour needs it. */
  prepare(): void
}

export class Tour {
  readonly #stage: TourStage
  readonly #welcome: HTMLElement
  readonly #view = html('div', { class: 'stop', hidden: '' })
  /** -1 is the welcome. */
  #at = -1
  #overview: Overview | undefined
  /** The task of this stop, once it has begun. */
  #task: { readonly before: Overview; state: 'acting' | 'waiting' | 'done'; answer: Node[] } | undefined
  #explanation: Explanation | undefined

  constructor(root: HTMLElement, stage: TourStage) {
    this.#stage = stage
    this.#welcome = root.querySelector('.welcome')!
    root.append(this.#view)
    root.addEventListener('click', ({ target }) => {
      const step = (target as Element).closest('[data-tour]')?.getAttribute('data-tour')
      if (step === 'task') void this.#beginTask()
      else if (step) void this.#goTo(this.#at + Number(step))
    })
  }

  /** The id of what the present stop wants explained. */
  get subject(): string | undefined {
    const stop = STOPS[this.#at]
    return this.#overview && (!stop?.task || this.#task?.state === 'done') ? stop?.about?.(this.#overview) : undefined
  }

  showOverview(overview: Overview): void {
    this.#overview = overview
    const task = STOPS[this.#at]?.task
    if (this.#task?.state === 'waiting' && task?.isDone(overview, this.#task.before)) {
      this.#task.state = 'done'
      if (task.speed) void this.#pace(1)
    }
    this.#draw()
  }

  showExplanation(explanation: Explanation): void {
    this.#explanation = explanation
    this.#draw()
  }

  /** Back to the welcome, because another cluster starts. */
  leave(): void {
    this.#show(-1)
  }

  #show(at: number): void {
    this.#at = at
    this.#task = undefined
    this.#explanation = undefined
    this.#welcome.hidden = at >= 0
    this.#view.hidden = at < 0
    this.#draw()
  }

  async #goTo(at: number): Promise<void> {
    const left = this.#task && STOPS[this.#at]
    if (this.#at < 0) this.#stage.prepare()
    this.#show(at)
    ;(at < 0 ? this.#welcome.querySelector('button') : this.#view.querySelector('h2'))?.focus()
    if (left?.task?.speed) await this.#pace(1)
    for (const action of left?.cleanUp ?? []) await this.#stage.act(action)
  }

  async #beginTask(): Promise<void> {
    const { task } = STOPS[this.#at]!
    if (!task || !this.#overview || (this.#task && this.#task.state !== 'done')) return
    const begun = { before: this.#overview, state: 'acting' as 'acting' | 'waiting' | 'done', answer: [] as Node[] }
    this.#task = begun
    this.#explanation = undefined
    this.#draw()
    await this.#pace(task.speed ?? 1)
    for (const action of task.actions(begun.before))
      if (this.#task === begun) begun.answer = await this.#stage.act(action)
    begun.state = 'waiting'
    this.showOverview(this.#overview)
  }

  #pace(speed: number): Promise<unknown> {
    return this.#stage.act({ label: '', request: { do: 'pace', speed } })
  }

  #draw(): void {
    const stop = STOPS[this.#at]
    if (!stop) return
    const { title, text, task, shows } = stop
    const state = this.#task?.state
    const button = (step: string, label: string, isMain: boolean) =>
      html('button', { type: 'button', 'data-tour': step, 'data-id': step, class: isMain ? 'begin' : '' }, label)
    const said = state === 'done' ? task?.result : state && (task?.meanwhile ?? 'Watch the picture.')
    const { chain = [], verdicts = [] } = this.#explanation ?? {}
    const isLast = this.#at === STOPS.length - 1
    const dots = STOPS.map((_, at) => html('i', { class: at <= this.#at ? 'seen' : '' }))
    morph(this.#view, [
      html('p', { class: 'progress' }, `${this.#at + 1} of ${STOPS.length}`, ...dots),
      html('h2', { tabindex: -1 }, title),
      // The result takes the room of the text, so that the stop needs no scrolling.
      html('p', {}, state === 'done' && shows ? '' : text),
      html(
        'div',
        { role: 'status' },
        ...(this.#task?.answer.map((node) => node.cloneNode(true)) ?? []),
        html('p', { class: `said ${state ?? ''}` }, said ?? ''),
      ),
      html('div', {}, ...(this.#explanation ? [shows === 'chain' ? drawChain(chain) : drawVerdicts(verdicts)] : [])),
      html(
        'p',
        { class: 'actions onward' },
        ...(task && !(state === 'done' && shows) ? [button('task', task.label, !state)] : []),
        isLast
          ? html('a', { class: 'begin', href: 'lab-3.4.html' }, 'Write it: step 3.4')
          : button('1', 'Next', !task || state === 'done'),
        button('-1', 'Back', false),
      ),
    ])
  }
}
