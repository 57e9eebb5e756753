/** The tour of the playground: one card at a time, with a button that acts on the cluster. */

import { html } from '#pages/elements.ts'
import type { Explanation } from '#pages/picture/explanation.ts'
import type { Overview } from '#pages/picture/overview.ts'
import { drawChain, drawVerdicts } from '#pages/picture/page/draw-explanation.ts'
import { morph } from '#pages/picture/page/morph.ts'
import { lessonPage } from '../../course-data/chapter-data.ts'
import { readFromTab, storeInTab } from '../../saved-work/page/tab-storage.ts'
import type { Action, Frame } from '../messages.ts'
import { Patience } from './patience.ts'
import { CARDS, obstacleIn, unfinishedWork, unreadyPodIn, type Wait } from './tour-cards.ts'

export interface TourCluster {
  /** Resolves with what there is to say about the result. */
  act(action: Action): Promise<Node[]>
  /** Starts the cluster again, unless it is as the tour needs it. */
  prepare(): void
  startFresh(): void
}

/** A task first acts, and then waits until the cluster has done its part. */
interface BegunTask {
  readonly before: Overview
  state: 'acting' | 'waiting' | 'done'
  answer: Node[]
}

/** The tab keeps this, so that the tour continues with its cluster after a reload. */
interface Place {
  readonly at: number
  readonly task?: Omit<BegunTask, 'answer'> | undefined
}

const PAUSED = 'The cluster is paused. Press Play.'
const FIRST_LESSON = lessonPage({ id: 'scheduler-1' })

export class Tour {
  readonly #cluster: TourCluster
  readonly #welcome: HTMLElement
  readonly #view = html('div', { class: 'tour-card', hidden: '' })
  /** -1 is the welcome. */
  #at = -1
  #overview: Overview | undefined
  /** The task of this card, once it has begun. */
  #task: BegunTask | undefined
  /** Whether the tour has sped up the time, because the card waits for the cluster. */
  #isHurrying = false
  #isPaused = false
  readonly #patience = new Patience()
  #explanation: Explanation | undefined

  constructor(root: HTMLElement, cluster: TourCluster) {
    this.#cluster = cluster
    this.#welcome = root.querySelector('.welcome')!
    root.append(this.#view)
    root.addEventListener('click', ({ target }) => {
      const step = (target as Element).closest('[data-tour]')?.getAttribute('data-tour')
      if (step === 'task') void this.#beginTask()
      else if (step === 'fresh') this.#startFresh()
      else if (step) void this.#goTo(this.#at + Number(step))
    })
  }

  /** The id of what the present card wants explained. */
  get subject(): string | undefined {
    const card = CARDS[this.#at]
    const isReady = card?.task ? this.#task?.state === 'done' : !this.#awaited
    return this.#overview && isReady ? card?.about?.(this.#overview) : undefined
  }

  /** What the card waits for before it begins. */
  get #awaited(): Wait | undefined {
    const card = CARDS[this.#at]
    return card && this.#at > 0 && !this.#task && this.#overview ? unfinishedWork(this.#overview, card) : undefined
  }

  /** What the card waits for, before its task or in it. */
  get #wait(): Wait | undefined {
    if (this.#task?.state !== 'waiting' || !this.#overview) return this.#awaited
    const obstacle = obstacleIn(this.#overview) ?? (this.#patience.isOver ? unreadyPodIn(this.#overview) : '')
    const { meanwhile = 'Watch the picture.', speed = 1 } = CARDS[this.#at]?.task ?? {}
    if (obstacle) return { text: `This card waits for new pods of hello. ${obstacle}`, isStuck: true, speed }
    return { text: meanwhile, speed }
  }

  /** Goes back to the card that was shown before a reload. */
  resume(): void {
    const { at = -1, task } = (readFromTab('tour') ?? {}) as Partial<Place>
    if (!CARDS[at]) return
    // The cluster has kept all that the task had done to it.
    this.#show(at, task && { before: task.before, state: task.state === 'done' ? 'done' : 'waiting', answer: [] })
  }

  showTime({ nowMs, speed }: Pick<Frame, 'nowMs' | 'speed'>): void {
    const wasOver = this.#patience.isOver
    this.#patience.follow(this.#wait, nowMs)
    if (this.#isPaused === (speed === 0) && this.#patience.isOver === wasOver) return
    this.#isPaused = speed === 0
    this.#draw()
  }

  /** Shows the first card, unless the tour has begun. */
  begin(): void {
    void this.#goTo(Math.max(0, this.#at))
  }

  showOverview(overview: Overview): void {
    this.#overview = overview
    const task = CARDS[this.#at]?.task
    if (this.#task?.state === 'waiting' && task?.isDone(overview, this.#task.before)) {
      this.#task.state = 'done'
      this.#storePlace()
      if (task.speed) void this.#pace(1)
    }
    this.#hurryIfNeeded()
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

  /** The reader stays on this card. */
  #startFresh(): void {
    this.#overview = undefined
    this.#isHurrying = false
    this.#cluster.startFresh()
    this.#show(this.#at)
    this.#view.querySelector('h2')?.focus()
  }

  #storePlace(): void {
    const task = this.#task && { before: this.#task.before, state: this.#task.state }
    storeInTab('tour', { at: this.#at, task } satisfies Place)
  }

  #show(at: number, task?: BegunTask): void {
    this.#at = at
    this.#task = task
    this.#storePlace()
    this.#patience.reset()
    this.#explanation = undefined
    this.#welcome.hidden = at >= 0
    this.#view.hidden = at < 0
    this.#draw()
  }

  async #goTo(at: number): Promise<void> {
    const left = this.#task && CARDS[this.#at]
    if (at === this.#at) return this.#view.querySelector('h2')?.focus()
    if (this.#at < 0) this.#cluster.prepare()
    this.#show(at)
    const heading = at < 0 ? this.#welcome.querySelector('button') : this.#view.querySelector('h2')
    heading?.focus()
    if (left?.task?.speed) void this.#pace(1)
    this.#hurryIfNeeded()
    for (const action of left?.cleanUp ?? []) await this.#cluster.act(action)
  }

  async #beginTask(): Promise<void> {
    const { task } = CARDS[this.#at]!
    if (!task || !this.#overview || (this.#task && this.#task.state !== 'done')) return
    const begun: BegunTask = { before: this.#overview, state: 'acting', answer: [] }
    this.#task = begun
    this.#storePlace()
    this.#explanation = undefined
    this.#draw()
    await this.#pace(task.speed ?? 1)
    for (const action of task.actions(begun.before))
      if (this.#task === begun) begun.answer = await this.#cluster.act(action)
    begun.state = 'waiting'
    if (this.#overview) this.showOverview(this.#overview)
  }

  #hurryIfNeeded(): void {
    const speed = this.#awaited?.speed
    if (this.#isHurrying === (speed !== undefined)) return
    this.#isHurrying = speed !== undefined
    void this.#pace(speed ?? 1)
  }

  #pace(speed: number): Promise<unknown> {
    return this.#cluster.act({ label: '', request: { do: 'pace', speed } })
  }

  #draw(): void {
    const card = CARDS[this.#at]
    if (!card) return
    const { title, text, task, shows } = card
    const state = this.#task?.state
    const button = (step: string, label: string, isMain: boolean) =>
      html('button', { type: 'button', 'data-tour': step, 'data-id': step, class: isMain ? 'begin' : '' }, label)
    const awaited = this.#awaited
    const hasFailed = state === 'done' && this.#task!.answer.some((node) => (node as Element).matches('.bad'))
    const ofTask =
      state === 'done' ? (hasFailed ? '' : task?.result) : state && (task?.meanwhile ?? 'Watch the picture.')
    const wait = this.#wait
    const said = wait ? `${wait.text}${this.#isPaused ? ` ${PAUSED}` : ''}` : ofTask
    const offersFresh = hasFailed || (wait && (wait.isStuck || this.#patience.isOver))
    const { chain = [], verdicts = [] } = this.#explanation ?? {}
    const isLast = this.#at === CARDS.length - 1
    const dots = CARDS.map((_, at) => html('i', { class: at <= this.#at ? 'seen' : '' }))
    morph(this.#view, [
      html('p', { class: 'progress' }, `${this.#at + 1} of ${CARDS.length}`, ...dots),
      html('h2', { tabindex: -1 }, title),
      // The result takes the room of the text, so that the card needs no scrolling.
      html('p', {}, state === 'done' && shows ? '' : text),
      html(
        'div',
        { role: 'status' },
        ...(this.#task?.answer.map((node) => node.cloneNode(true)) ?? []),
        html('p', { class: `said ${state ?? ''}` }, said ?? ''),
      ),
      html(
        'div',
        {},
        ...(this.#explanation && !awaited ? [shows === 'chain' ? drawChain(chain) : drawVerdicts(verdicts)] : []),
      ),
      html(
        'p',
        { class: 'actions onward' },
        ...(task && !awaited && !offersFresh && !(state === 'done' && shows)
          ? [button('task', task.label, !state)]
          : []),
        ...(offersFresh ? [button('fresh', 'Go on with a fresh cluster', true)] : []),
        isLast
          ? html('a', { class: 'begin', href: FIRST_LESSON }, 'Start the first lesson')
          : button('1', 'Next', !offersFresh && (!task || state === 'done')),
        button('-1', 'Back', false),
      ),
    ])
  }
}
