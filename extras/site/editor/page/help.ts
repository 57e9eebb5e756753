/** The hints of one part, one after the other, and then its solution. */
import type { Step } from '#course/catalog.ts'
import { hintsOf, stagesOf } from '#course/runner/hints/choose-hints.ts'
import type { Part } from '#course/runner/outcomes/outcome.ts'
import { button, html } from '#pages/elements.ts'
import { highlighted } from '../../code/page/code-view.ts'
import { withInlineCode } from '../../code/page/inline-code.ts'
import type { LabData, SolutionText, SolutionTexts, Texts } from '../../course-data/lab-data.ts'
import { readFromTab, storeInTab } from '../../saved-work/page/tab-storage.ts'
import { loadJson, startProgram } from '../../workers/page/start-worker.ts'
import type { FileToPasteInto, ImportsToAdd } from '../find-imports.ts'

/** @param currentPart the symbol of the part that fails, or of the next one. The learner can choose another */
export function createHelp(
  data: LabData,
  step: Step,
  parts: readonly Part[],
  labTexts: () => Texts,
  currentPart: () => string | undefined,
) {
  const { lab, hasSolutions } = data
  const stages = stagesOf(step)
  const symbols = stages.length > 0 ? stages : parts.map(({ symbol }) => symbol)
  const choices = html('p', { class: 'hint-parts', role: 'group', 'aria-label': 'What the hints are about' })
  const panel = html('div', { class: 'help' })
  const more = button('', showMore, { id: 'hint' })
  /** What is open, by the part that it is about: its hints, and then its solution. */
  const opened = new Map<string, HTMLElement[]>()
  let chosen = ''

  /** Hints stay open over a reload. */
  function openedOf(symbol: string): HTMLElement[] {
    const taken = hintsOf(lab, step, symbol).texts.slice(0, Number(readFromTab(`hints.${symbol}`) ?? 0))
    return opened.get(symbol) ?? taken.map(({ level, text }) => entry(`${symbol}: ${level}`, paragraphs(text)))
  }

  function choose(symbol: string): void {
    chosen = symbol
    for (const each of choices.children) each.setAttribute('aria-pressed', String(each.textContent === symbol))
    const shown = openedOf(symbol)
    const { length } = hintsOf(lab, step, symbol).texts
    const hasHint = shown.length < length
    const solution = `Show the solution of ${stages.includes(symbol) ? 'the whole component' : symbol}`
    panel.replaceChildren(...shown)
    more.textContent = hasHint ? `Show hint ${shown.length + 1} of ${length} for ${symbol}` : solution
    more.className = hasHint ? '' : 'link'
    more.hidden = !hasHint && (!hasSolutions || shown.length > length)
  }

  async function showMore(): Promise<void> {
    const symbol = chosen
    const shown = openedOf(symbol)
    const hint = hintsOf(lab, step, symbol).texts[shown.length]
    const text = hint ? paragraphs(hint.text) : await solutionOf(symbol)
    const added = entry(`${symbol}: ${hint?.level ?? 'The solution'}`, text)
    opened.set(symbol, [...shown, added])
    storeInTab(`hints.${symbol}`, shown.length + 1)
    choose(symbol)
    // The text comes into view, and a second press of a key reveals nothing more.
    const heading = added.querySelector('h3')!
    heading.focus({ preventScroll: true })
    heading.scrollIntoView()
  }

  async function solutionOf(symbol: string): Promise<HTMLElement[]> {
    const texts = await loadJson<SolutionTexts>(`lab-${lab.number}-solutions`)
    // The fault may lie in a part of another step.
    const ofStep = texts[data.tasks.find((task) => task.symbol === symbol)?.step ?? step.id] ?? []
    const remark = html('p', {}, 'Your code may look different: the tests check only what it does.')
    const shown = stages.includes(symbol) ? ofStep : withHelpers(symbol, ofStep)
    const imports: HTMLElement[] = []
    for (const path of new Set(shown.map((each) => each.path))) {
      const file = path.replace(`solutions/${lab.name}/`, `labs/${lab.name}/src/`)
      const needed = shown.filter((each) => each.path === path).flatMap((each) => each.imports)
      imports.push(...(await importsToAdd(file, { text: labTexts()[file] ?? '', needed })))
    }
    return [remark, ...imports, ...shown.flatMap(solutionText)]
  }

  function refresh(): void {
    const current = currentPart() ?? (chosen || symbols[0]!)
    const all = symbols.includes(current) ? symbols : [current, ...symbols]
    choices.replaceChildren(...all.map((symbol) => button(symbol, () => choose(symbol))))
    choose(current)
  }

  return { elements: [choices, panel, html('p', {}, more)], refresh }
}

async function importsToAdd(file: string, input: FileToPasteInto): Promise<HTMLElement[]> {
  const program = startProgram<ImportsToAdd, never>({
    chunks: ['run-step'],
    moved: {},
    program: 'extras/site/editor/find-imports.ts',
    input,
    onSign() {},
  })
  const { code, importedAsType } = await program.result.finally(program.end)
  if (code === '') return []
  return [
    html('p', {}, html('b', {}, 'Imports'), ` to add to ${file}`),
    ...importedAsType.flatMap((name) =>
      paragraphs(`First remove \`${name}\` from your imports: there, it is only a type.`),
    ),
    highlighted(code),
  ]
}

function withHelpers(symbol: string, texts: readonly SolutionText[]): SolutionText[] {
  const uses = texts.find((each) => each.symbol === symbol)?.uses ?? []
  return texts.filter((each) => each.symbol === symbol || (each.isHelper && uses.includes(each.symbol)))
}

function entry(title: string, text: readonly HTMLElement[]): HTMLElement {
  return html('div', {}, html('h3', { tabindex: -1 }, title), ...text)
}

function paragraphs(text: string): HTMLElement[] {
  return text.split('\n').map((line) => html('p', {}, ...withInlineCode(line)))
}

function solutionText({ symbol, path, text, isHelper }: SolutionText): HTMLElement[] {
  const remark = isHelper ? ', which the solution adds' : ''
  return [html('p', {}, html('b', {}, symbol), `${remark} (${path})`), highlighted(text)]
}
