/**
 * The screen and the keyboard of a terminal. The commands run in the Worker.
 *
 * Enter runs what was typed, or begins a new line inside a here-document. The arrows go through the history, Tab completes, Ctrl-C
 * interrupts, and Ctrl-L clears. Tab in an empty prompt, and Shift-Tab, leave the terminal.
 */
import { isComplete } from '#simulation/terminal/shell/parse.ts'
import { html } from '../../elements.ts'
import type { ClusterRequest, ClusterSign } from '../messages.ts'

type Ask = <Answer = void>(request: ClusterRequest) => Promise<Answer>

const KEPT_CHARACTERS = 200_000

export class TerminalView {
  readonly #ask: Ask
  readonly #root: HTMLElement
  readonly #output = html('div', { class: 'output', role: 'log', 'aria-label': 'Output' })
  readonly #input = html('textarea', {
    rows: 1,
    'aria-label': 'Command',
    placeholder: 'kubectl get pods',
    spellcheck: 'false',
    autocapitalize: 'off',
    autocomplete: 'off',
    autocorrect: 'off',
    enterkeyhint: 'send',
  }) as HTMLTextAreaElement
  readonly #history: string[] = []
  /** The place in the history. Its length is the line that is being typed. */
  #place = 0
  #draft = ''
  #characters = 0
  #last: Promise<unknown> = Promise.resolve()

  constructor(root: HTMLElement, ask: Ask) {
    this.#ask = ask
    this.#root = root
    const stop = html('button', { type: 'button', class: 'interrupt' }, 'Interrupt (Ctrl-C)')
    root.classList.add('terminal')
    root.replaceChildren(this.#output, html('div', { class: 'prompt' }, this.#input, stop))
    stop.addEventListener('click', () => this.#interrupt())
    root.addEventListener(
      'click',
      () => getSelection()?.isCollapsed !== false && this.#input.focus({ preventScroll: true }),
    )
    this.#input.addEventListener('input', () => this.#fit())
    this.#input.addEventListener('keydown', (event) => this.#onKey(event) && event.preventDefault())
  }

  /** As if it was typed. It interrupts a command that still runs. Resolves with the exit code. */
  run(script: string): Promise<number> {
    if (this.#root.matches('.busy')) this.#interrupt()
    return this.#enqueue(script)
  }

  /** Puts a text at the prompt, and does not run it. */
  type(text: string): void {
    this.#input.value = text
    this.#fit()
    this.#input.focus()
  }

  print(text: string, style: 'stdout' | 'stderr' | 'command' | 'note'): void {
    const { scrollTop, clientHeight, scrollHeight } = this.#root
    const kept = text.slice(-KEPT_CHARACTERS)
    this.#output.append(html('span', { class: style }, kept))
    this.#characters += kept.length
    for (; this.#characters > KEPT_CHARACTERS; this.#output.firstChild!.remove())
      this.#characters -= this.#output.firstChild!.textContent!.length
    if (style === 'command' || scrollTop + clientHeight >= scrollHeight - 40)
      this.#root.scrollTo(0, this.#root.scrollHeight)
  }

  onSign(sign: ClusterSign): void {
    if ('output' in sign) this.print(sign.output, sign.stream)
    if ('edit' in sign) this.#edit(sign.edit, sign.name)
  }

  #enqueue(script: string): Promise<number> {
    if (script.trim() && script !== this.#history.at(-1)) this.#history.push(script)
    this.#place = this.#history.length
    const result = this.#last.then(async () => {
      this.print(`${script.trimEnd()}\n`, 'command')
      this.#root.classList.add('busy')
      try {
        return await this.#ask<number>({ do: 'run', script })
      } catch (error) {
        this.print(`${(error as Error).message}\n`, 'stderr')
        return 1
      } finally {
        this.#root.classList.remove('busy')
        if (this.#output.lastChild?.textContent?.endsWith('\n') === false) this.print('\n', 'stdout')
      }
    })
    this.#last = result
    return result
  }

  /** Returns whether the key was used. */
  #onKey({ key, ctrlKey, shiftKey, isComposing }: KeyboardEvent): boolean {
    const { value, selectionStart, selectionEnd } = this.#input
    if (isComposing || shiftKey) return false
    if (key === 'Enter' && isComplete(value)) {
      this.type('')
      if (value.trim() === 'clear') this.#clear()
      else void this.#enqueue(value)
    } else if (key === 'Tab' && value !== '') this.#complete().catch(() => {})
    else if (key === 'ArrowUp' && !value.slice(0, selectionStart).includes('\n')) this.#recall(-1)
    else if (key === 'ArrowDown' && !value.slice(selectionEnd).includes('\n')) this.#recall(1)
    else if (ctrlKey && key === 'c' && selectionStart === selectionEnd && !String(getSelection())) this.#interrupt()
    else if (ctrlKey && key === 'l') this.#clear()
    else return false
    return true
  }

  #recall(step: number): void {
    if (this.#place === this.#history.length) this.#draft = this.#input.value
    this.#place = Math.max(0, Math.min(this.#history.length, this.#place + step))
    this.type(this.#history[this.#place] ?? this.#draft)
  }

  async #complete(): Promise<void> {
    const { value, selectionStart } = this.#input
    const start = value.slice(0, selectionStart).lastIndexOf('\n') + 1
    const line = value.slice(start, selectionStart)
    const { from, candidates } = await this.#ask<{ from: number; candidates: string[] }>({ do: 'complete', line })
    let [common] = candidates
    if (common === undefined || this.#input.value !== value) return
    for (const candidate of candidates) while (!candidate.startsWith(common)) common = common.slice(0, -1)
    const word = candidates.length === 1 && !/[/=]$/.test(common) ? `${common} ` : common
    if (word.length > line.length - from) this.#input.setRangeText(word, start + from, selectionStart, 'end')
    else this.print(`${candidates.join('  ')}\n`, 'note')
    this.#fit()
  }

  #interrupt(): void {
    if (this.#root.matches('.busy')) this.#ask({ do: 'interrupt' }).catch(() => {})
    else this.type('')
  }

  #clear(): void {
    this.#output.replaceChildren()
    this.#characters = 0
  }

  #fit(): void {
    this.#input.style.height = '0'
    this.#input.style.height = `${this.#input.scrollHeight}px`
    this.#root.scrollTop = this.#root.scrollHeight
  }

  /** The editor of `kubectl edit`. */
  #edit(text: string, name: string): void {
    const area = html('textarea', { 'aria-label': name, spellcheck: 'false', wrap: 'off' }, text) as HTMLTextAreaElement
    const buttons = [html('button', { value: 'save', class: 'begin' }, 'Save'), html('button', {}, 'Cancel')]
    const form = html('form', { method: 'dialog' }, html('h2', {}, `Edit ${name}`), area, html('p', {}, ...buttons))
    const dialog = html('dialog', { class: 'edit', 'aria-label': `Edit ${name}` }, form) as HTMLDialogElement
    dialog.addEventListener('close', () => {
      dialog.remove()
      this.#ask({ do: 'edited', text: dialog.returnValue === 'save' ? area.value : undefined }).catch(() => {})
    })
    document.body.append(dialog)
    dialog.showModal()
  }
}
