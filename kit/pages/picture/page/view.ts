/**
 * Picture, timeline and explanation around one cluster. The site, the dashboard and recordings all show their cluster
 * in it. The markup is in `../view-markup.ts`.
 *
 * Inside it, an element with `data-choose` explains an id, and one with `data-action` acts.
 */
import { html } from '../../elements.ts'
import { arrangePanes, createTabs, type Panes, type Tabs } from '../../panes/page/panes.ts'
import type { Explanation, Labelled, Problem } from '../explanation.ts'
import { CLUSTER } from '../overview.ts'
import { drawExplanation, drawProblem } from './draw-explanation.ts'
import { morph } from './morph.ts'
import { Picture } from './picture.ts'
import { Timeline } from './timeline.ts'

export interface ViewOptions<Action extends Labelled> {
  explain(id: string): Explanation<Action> | Promise<Explanation<Action>>
  /** What a click shows at once, until `explain` has answered. */
  explainAtOnce?(id: string): Explanation<Action>
  /** Resolves with what there is to say about the result. */
  act?(action: Action): Promise<Node[]>
  /** Returns true if the side pane answers this click, and the explanation should stay behind it. */
  onChoose?(id: string): boolean
  /** While the side pane is in front, it may have something explained. */
  readonly side?: { readonly subject: string | undefined; showExplanation(explanation: Explanation): void } | undefined
}

/** The explanation follows the cluster so often. */
const REFRESH_MS = 400

export const part = (id: string): HTMLElement => document.getElementById(id)!

export class View<Action extends Labelled> {
  readonly picture = new Picture(part('picture'), (id) => this.choose(id))
  readonly timeline = new Timeline(part('timeline'), (id) => this.choose(id))
  readonly panes: Panes = arrangePanes(part('cluster'))
  readonly #tabs: Tabs = createTabs([part('side'), part('explanation')], 'Details', () => void this.#explain())
  readonly #options: ViewOptions<Action>
  #chosen = CLUSTER
  /** What the pane shows of the chosen thing. */
  #shown: Explanation<Action> | undefined
  /** To the last action of the explanation. */
  #answer: readonly Node[] = []
  /** The newest action, until the explanation shows its result. */
  #running: { readonly label: string; readonly done: Promise<void> } | undefined
  #refreshTimer: number | undefined
  #isOutdated = false

  constructor(options: ViewOptions<Action>) {
    this.#options = options
    part('side').before(this.#tabs.bar)
    this.panes.reveal(part('side'))
    part('cluster').addEventListener('click', ({ target }) => {
      const { choose, action } = (target as Element).closest<HTMLElement>('[data-choose], [data-action]')?.dataset ?? {}
      if (choose) this.choose(choose)
      if (action) void this.#press(JSON.parse(action) as Action)
    })
  }

  get isExplaining(): boolean {
    return !part('explanation').matches('.behind')
  }

  choose(id: string): void {
    if (this.#options.onChoose?.(id)) return
    const isOther = id !== this.#chosen
    this.#chosen = id
    this.#answer = []
    this.#running = undefined
    if (isOther) {
      // The answer may take long, and the old buttons must not stand beside the new choice meanwhile.
      this.#draw(this.#options.explainAtOnce?.(id))
      // A slow answer about the old choice must not hold up those about the new one.
      clearTimeout(this.#refreshTimer)
      this.#refreshTimer = undefined
    }
    this.picture.choose(id)
    this.panes.reveal(part('explanation'))
    this.#tabs.choose(part('explanation'))
    part('explanation').scrollTop = 0
  }

  showSide(): void {
    this.#tabs.choose(part('side'))
  }

  /** Call it when the cluster has changed. */
  refresh(): void {
    this.#refreshTimer ??= window.setTimeout(async () => {
      const timer = this.#refreshTimer
      // A slow answer must not let the questions pile up.
      await this.#explain()
      if (timer !== this.#refreshTimer) return
      this.#refreshTimer = undefined
      if (this.#isOutdated) this.refresh()
    }, REFRESH_MS)
    this.#isOutdated = true
  }

  showProblems(problems: readonly Problem[]): void {
    morph(part('problem'), problems.map(drawProblem))
  }

  /**
   * The second click of a double click hits a button that was drawn before the first click: "One more" would ask for
   * the same number twice. So it waits for the first, and then does what the button means by that time.
   */
  async #press(action: Action): Promise<void> {
    const { label } = action
    const chosen = this.#chosen
    const repeat = async () => {
      const fresh = (await this.#options.explain(chosen)).actions.find((each) => each.label === label)
      if (fresh) await this.#act(fresh)
    }
    const running = {
      label,
      done: this.#running?.label === label ? this.#running.done.then(repeat) : this.#act(action),
    }
    this.#running = running
    await running.done.finally(() => {
      if (this.#running === running) this.#running = undefined
    })
  }

  async #act(action: Action): Promise<void> {
    const chosen = this.#chosen
    const answer = await this.#options.act?.(action).catch((error: Error) => [drawError(error)])
    if (chosen === this.#chosen) {
      this.#answer = answer ?? []
      this.#draw(this.#shown)
    }
    await this.#explain()
  }

  async #explain(): Promise<void> {
    const subject = () => (this.isExplaining ? this.#chosen : this.#options.side?.subject)
    const id = subject()
    this.#isOutdated = false
    if (!id) return this.timeline.highlight([])
    let explanation: Explanation<Action>
    try {
      explanation = await this.#options.explain(id)
    } catch {
      // A cluster that has ended says so among the problems.
      return
    }
    if (id !== subject()) return
    this.timeline.highlight(explanation.chain)
    if (!this.isExplaining) return this.#options.side?.showExplanation(explanation)
    this.#draw(explanation)
  }

  #draw(explanation: Explanation<Action> | undefined): void {
    this.#shown = explanation
    const answer = this.#answer.map((node) => node.cloneNode(true))
    morph(
      part('explanation'),
      explanation
        ? drawExplanation(explanation, answer)
        : [html('p', { class: 'awaited' }, 'Waiting for the cluster …')],
    )
  }
}

export function drawError({ message }: Error): HTMLElement {
  return html('p', { class: 'bad' }, message)
}
