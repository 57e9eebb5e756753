/**
 * The screen and the keyboard of a terminal. The commands run in the Worker.
 *
 * Enter runs what was typed, or begins a new line inside a here-document. The arrows go through the history, and Ctrl-R
 * searches it. Tab completes, Ctrl-C interrupts, Ctrl-U deletes up to the cursor, and Ctrl-L clears. Tab in an empty
 * prompt, and Shift-Tab, leave the terminal.
 */

import { html } from '#pages/elements.ts'
import { isComplete } from '#simulation/terminal/shell/parse.ts'
import { storageProblem } from '../../saved-work/page/storage.ts'
import { askBeforeLosing } from '../../saved-work/page/storage-notice.ts'
import { readFromTab, storeInTab } from '../../saved-work/page/tab-storage.ts'
import { TerminalFiles } from '../../saved-work/page/terminal-files.ts'
import { isTable } from '../is-table.ts'
import type { ClusterRequest, ClusterSign } from '../messages.ts'

type Ask = <Answer = void>(request: ClusterRequest) => Promise<Answer>

const KEPT_CHARACTERS = 200_000
/** Each piece of output is an element, and a page with very many of them gets slow. */
const KEPT_PIECES = 2_000
const KEPT_COMMANDS = 200
/** The names of the files with unfinished edits begin with this, as those of the real kubectl do. */
const DRAFT = 'kubectl-edit-'
/** As if somebody typed the commands of a block. Otherwise, no controller would get a turn between them. */
export const PAUSE = 'sleep 1'

export class TerminalView {
  readonly #ask: Ask
  readonly #root: HTMLElement
  readonly #files: TerminalFiles
  readonly #output = html('div', { class: 'output', role: 'log', 'aria-label': 'Output', translate: 'no' })
  readonly #input = html('textarea', {
    rows: 1,
    translate: 'no',
    'aria-label': 'Command',
    placeholder: 'kubectl get pods',
    spellcheck: 'false',
    autocapitalize: 'off',
    autocomplete: 'off',
    autocorrect: 'off',
    enterkeyhint: 'send',
  }) as HTMLTextAreaElement
  readonly #history = storedHistory()
  /** The place in the history. Its length is the line that is being typed. */
  #place = this.#history.length
  #draft = ''
  #characters = 0
  /** Whether the next frame of the browser scrolls to the end. It is undefined until something is printed. */
  #scrollsToEnd: boolean | undefined
  #last: Promise<unknown> = Promise.resolve()
  /** The commands of the block that is being run. */
  #block: readonly string[] | undefined
  /** The open editor of `kubectl edit` has changes. */
  #hasDraft = false

  constructor(root: HTMLElement, ask: Ask, files = new TerminalFiles()) {
    this.#ask = ask
    this.#root = root
    this.#files = files
    const stop = html('button', { type: 'button', class: 'interrupt' }, 'Interrupt (Ctrl-C)')
    root.classList.add('terminal')
    root.replaceChildren(this.#output, html('div', { class: 'prompt' }, this.#input, stop))
    stop.addEventListener('click', () => this.#interrupt())
    root.addEventListener(
      'click',
      () => getSelection()?.isCollapsed !== false && this.#input.focus({ preventScroll: true }),
    )
    askBeforeLosing(() => this.#hasDraft || (storageProblem() !== undefined && Object.keys(files.read()).length > 0))
    this.#input.addEventListener('input', () => this.#fit())
    this.#input.addEventListener('keydown', (event) => this.#onKey(event) && event.preventDefault())
    for (const name of Object.keys(files.read()).filter((each) => each.startsWith(DRAFT)))
      this.print(`An unfinished "kubectl edit" is kept in the file ${name}. "rm ${name}" removes it.\n`, 'note')
  }

  /** As if it was typed. It interrupts a command that still runs. Resolves with the exit code. */
  run(script: string): Promise<number> {
    if (this.#root.matches('.busy')) this.#interrupt()
    return this.#enqueue(script)
  }

  /** Runs a guide's block, so that each command is followed by its output. An interrupt ends the whole block. */
  async runBlock(script: string): Promise<void> {
    const block = commandsOf(script)
    for (const [at, command] of block.entries()) {
      const result = at === 0 ? this.run(command) : this.#enqueue(command, `${PAUSE}; ${command}`)
      this.#block = block
      await result
      if (this.#block !== block) return
    }
  }

  /** Puts a text at the prompt, and does not run it. */
  type(text: string): void {
    this.#input.value = text
    this.#fit()
    this.#input.focus()
  }

  print(text: string, style: 'stdout' | 'stderr' | 'command' | 'note'): void {
    this.#followOutput(style === 'command')
    const output = this.#output
    const kept = text.slice(-KEPT_CHARACTERS)
    output.append(html('span', { class: isTable(kept) ? `${style} table` : style }, kept))
    this.#characters += kept.length
    while (this.#characters > KEPT_CHARACTERS || output.childNodes.length > KEPT_PIECES) {
      this.#characters -= output.firstChild!.textContent!.length
      output.firstChild!.remove()
    }
  }

  /** Keeps the end in view, unless the reader has scrolled up. Measuring is slow, so it is done once for each frame. */
  #followOutput(isForced: boolean): void {
    if (this.#scrollsToEnd === undefined) {
      const { scrollTop, clientHeight, scrollHeight } = this.#root
      this.#scrollsToEnd = scrollTop + clientHeight >= scrollHeight - 40
      requestAnimationFrame(() => {
        if (this.#scrollsToEnd) this.#root.scrollTo(0, this.#root.scrollHeight)
        this.#scrollsToEnd = undefined
      })
    }
    this.#scrollsToEnd ||= isForced
  }

  onSign(sign: ClusterSign): void {
    if ('output' in sign) this.print(sign.output, sign.stream)
    if ('fileChanges' in sign) this.#files.save(sign.fileChanges)
    if ('edit' in sign) this.#edit(sign.edit, sign.name)
  }

  /** @param sent what the shell runs, if that is more than the screen shows */
  #enqueue(script: string, sent = script): Promise<number> {
    if (script.trim() && script !== this.#history.at(-1)) this.#history.push(script)
    this.#history.splice(0, this.#history.length - KEPT_COMMANDS)
    storeInTab('history', this.#history)
    this.#place = this.#history.length
    const result = this.#last.then(async () => {
      this.print(`${script.trimEnd()}\n`, 'command')
      this.#root.classList.add('busy')
      try {
        return await this.#ask<number>({ do: 'run', script: sent, history: this.#history, files: this.#files.read() })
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
  #onKey(event: KeyboardEvent): boolean {
    const { key, shiftKey, isComposing } = event
    const control = controlLetterOf(event)
    const { value, selectionStart, selectionEnd } = this.#input
    if (isComposing || shiftKey) return false
    if (key === 'Enter' && isComplete(value)) {
      this.type('')
      if (value.trim() === 'clear') this.#clear()
      else void this.#enqueue(value)
    } else if (key === 'Tab' && value !== '') this.#complete().catch(() => {})
    else if (key === 'ArrowUp' && !value.slice(0, selectionStart).includes('\n')) this.#recall(-1)
    else if (key === 'ArrowDown' && !value.slice(selectionEnd).includes('\n')) this.#recall(1)
    else if (control === 'c' && selectionStart === selectionEnd && !String(getSelection())) this.#interrupt()
    else if (control === 'l') this.#clear()
    else if (control === 'u') this.#deleteToCursor()
    else if (control === 'r') this.#searchHistory()
    else return false
    return true
  }

  #recall(step: number): void {
    if (this.#place === this.#history.length) this.#draft = this.#input.value
    this.#place = Math.max(0, Math.min(this.#history.length, this.#place + step))
    this.type(this.#history[this.#place] ?? this.#draft)
  }

  /** Finds the next older command that contains what was typed. */
  #searchHistory(): void {
    if (this.#input.value !== this.#history[this.#place]) this.#place = this.#history.length
    if (this.#place === this.#history.length) this.#draft = this.#input.value
    const found = this.#history.slice(0, this.#place).findLastIndex((script) => script.includes(this.#draft))
    if (found >= 0) this.#recall(found - this.#place)
  }

  #deleteToCursor(): void {
    const { value, selectionStart } = this.#input
    this.#input.setRangeText('', value.slice(0, selectionStart).lastIndexOf('\n') + 1, selectionStart, 'end')
    this.#fit()
  }

  async #complete(): Promise<void> {
    const { value, selectionStart } = this.#input
    const start = value.slice(0, selectionStart).lastIndexOf('\n') + 1
    const line = value.slice(start, selectionStart)
    // A command that runs may have written files of which the page has not heard yet.
    const files = this.#root.matches('.busy') ? undefined : this.#files.read()
    const { from, candidates } = await this.#ask<{ from: number; candidates: string[] }>({
      do: 'complete',
      line,
      files,
    })
    let [common] = candidates
    if (common === undefined || this.#input.value !== value) return
    for (const candidate of candidates) while (!candidate.startsWith(common)) common = common.slice(0, -1)
    const word = candidates.length === 1 && !/[/=]$/.test(common) ? `${common} ` : common
    if (word.length > line.length - from) this.#input.setRangeText(word, start + from, selectionStart, 'end')
    else this.print(`${candidates.join('  ')}\n`, 'note')
    this.#fit()
  }

  #interrupt(): void {
    this.#block = undefined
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

  /** The editor of `kubectl edit`. Its text is also in a file until it closes, because iOS ends a page without a question. */
  #edit(text: string, name: string): void {
    const area = html(
      'textarea',
      { 'aria-label': name, spellcheck: 'false', translate: 'no', wrap: 'off' },
      text,
    ) as HTMLTextAreaElement
    const buttons = [html('button', { value: 'save', class: 'begin' }, 'Save'), html('button', {}, 'Cancel')]
    const form = html('form', { method: 'dialog' }, html('h2', {}, `Edit ${name}`), area, html('p', {}, ...buttons))
    const dialog = html('dialog', { class: 'edit', 'aria-label': `Edit ${name}` }, form) as HTMLDialogElement
    const draft = `${DRAFT}${Date.now().toString(36)}.yaml`
    area.addEventListener('input', () => {
      this.#hasDraft = area.value !== text
      this.#files.saveDraft(draft, this.#hasDraft ? area.value : undefined)
    })
    dialog.addEventListener('cancel', (event) => {
      if (this.#hasDraft && !confirm(`Discard your changes to ${name}?`)) event.preventDefault()
    })
    dialog.addEventListener('close', () => {
      this.#hasDraft = false
      this.#files.saveDraft(draft, undefined)
      dialog.remove()
      this.#ask({ do: 'edited', text: dialog.returnValue === 'save' ? area.value : undefined }).catch(() => {})
    })
    document.body.append(dialog)
    dialog.showModal()
  }
}

/** A script waits for its background jobs when it ends, so all that follows such a job stays together with it. */
function commandsOf(script: string): string[] {
  const commands: string[] = []
  for (const line of script.split('\n')) {
    const last = commands.at(-1)
    const continues = last !== undefined && (!isComplete(last) || / &(\s|$)/.test(last))
    commands.push(continues ? `${commands.pop()}\n${line}` : line)
  }
  return commands
}

/** "c" for Ctrl-C, also with Caps Lock. In a layout without Latin letters, the place of the key counts. */
function controlLetterOf({ key, code, ctrlKey, altKey }: KeyboardEvent): string | undefined {
  // On Windows, Ctrl and Alt together are AltGr, which types a character.
  if (!ctrlKey || altKey) return undefined
  return (/^[ -~]$/.test(key) ? key : code.replace(/^Key/, '')).toLowerCase()
}

function storedHistory(): string[] {
  const stored = readFromTab('history')
  return Array.isArray(stored) ? stored.filter((script) => typeof script === 'string') : []
}
