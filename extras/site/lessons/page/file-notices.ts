/** The notices above the editor: what the lesson offers to do to the learner's file, and what it has done. */
import type { Change, Offer } from '#lessons/engine/lesson-file.ts'
import type { LessonFlow } from '#lessons/engine/lesson-flow.ts'
import { button, html } from '#pages/elements.ts'
import { withInlineCode } from '../../code/page/inline-code.ts'
import { UNDONE } from '../../saved-work/page/work-tools.ts'
import type { LessonEditor } from './lesson-editor.ts'

export class FileNotices {
  readonly #flow: LessonFlow
  readonly #editor: LessonEditor
  /** The offer that was last shown, with its element. */
  #shown: { readonly sentence: string; readonly element: HTMLElement } | undefined
  /** The notice with Undo, and the text that the change has left. */
  #undoable: { readonly text: string; readonly element: HTMLElement } | undefined
  readonly #declined = new Set<string>()

  constructor(flow: LessonFlow, editor: LessonEditor) {
    this.#flow = flow
    this.#editor = editor
  }

  /** Follows the file, which another tab or a later page in the browser's history may have changed. */
  refresh(): void {
    // An undo would now take back more than the change. The earlier versions still have the old text.
    if (this.#undoable?.text !== this.#flow.file.text()) this.#undoable?.element.parentElement?.remove()
    const offer = this.#offer()
    const sentence = offer?.sentence ?? this.#flow.file.obstacle()
    if (sentence === this.#shown?.sentence) return
    this.#shown?.element.remove()
    this.#shown = undefined
    if (!sentence) return
    const element = html('p', {}, ...withInlineCode(sentence), ' ', ...(offer ? [this.#choices(offer)] : []))
    document.getElementById('notice')!.append(element)
    this.#shown = { sentence, element }
  }

  tell({ sentence, undo }: Change): void {
    const takeBack = () => {
      undo()
      this.#say(UNDONE)
    }
    const element = html('span', {}, ...withInlineCode(sentence), ' ', button('Undo', takeBack, { id: 'undo' }))
    this.#undoable = { text: this.#flow.file.text(), element }
    this.#say(element)
  }

  #say(words: string | HTMLElement): void {
    this.#shown = undefined
    this.#editor.say(words)
    void this.#editor.showOwnFile()
  }

  #offer(): Offer | undefined {
    const { file } = this.#flow
    // Given code comes by itself with the answer, and a lesson that is passed needs none.
    const needsGiven = !this.#flow.asksQuestion() && !this.#flow.record().passed
    const offers = [file.startOffer(), needsGiven ? file.givenOffer() : undefined]
    return offers.find((offer) => offer && !this.#declined.has(offer.sentence))
  }

  #choices(offer: Offer): HTMLElement {
    const accept = () => {
      this.#flow.noteWork()
      this.tell(offer.accept())
    }
    const decline = () => {
      this.#declined.add(offer.sentence)
      this.refresh()
    }
    const take = button(offer.label, accept, { id: `take-${offer.kind}` })
    return html('span', { class: 'tools' }, take, button('Keep my code', decline))
  }
}
