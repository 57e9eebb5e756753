/** The demo of a step: the same lines as in a terminal, and the way onward. */
import type { Step } from '#course/catalog.ts'
import { hasHarm } from '#course/runner/demos/figure.ts'
import type { PlayedDemo } from '#course/runner/demos/record-demo.ts'
import { button, html } from '#pages/elements.ts'
import { withInlineCode } from '../../code/page/inline-code.ts'
import type { LabData, Texts } from '../../course-data/lab-data.ts'
import { onStorageChange } from '../../saved-work/page/storage.ts'
import type { RunningProgram } from '../../workers/page/start-worker.ts'
import { figureElement } from './show-report.ts'
import { startDemo } from './step-run.ts'

/** The style sheet lets a command with its output, or else a line, appear so long after the one before. */
const PAUSE_MS = { command: 900, line: 150 }

export function createStepDemo({ lab, demos }: LabData, step: Step, labTexts: () => Texts) {
  const source = demos[step.id]
  const element = html('div', { id: 'demo', 'aria-live': 'polite' })
  let running: RunningProgram<PlayedDemo> | undefined
  /** The learner's files in the demo that is shown, as JSON. */
  let playedWith = ''
  const outdated = html(
    'p',
    { id: 'demo-outdated' },
    'You have changed your code since this demo ran. ',
    button('Play it again', play, { class: 'run-block' }),
  )

  function showIfOutdated(): void {
    outdated.hidden = !outdated.isConnected || playedWith === JSON.stringify(labTexts())
  }

  function offer(text: string): void {
    const playButton = button('Play the demo', play, { id: 'play-demo', class: 'run-block' })
    element.replaceChildren(html('p', {}, source ? text : 'This step has no demo.'), source ? playButton : '')
  }

  async function play(): Promise<void> {
    if (!source) return
    running?.end()
    const meanwhile =
      'script' in source
        ? [source.script.about, 'A simulated cluster is starting for this demo …']
        : ['The demo is running …']
    element.replaceChildren(...meanwhile.map((text) => html('p', {}, ...withInlineCode(text))))
    const program = startDemo(lab, step, source, labTexts())
    running = program
    playedWith = JSON.stringify(labTexts())
    try {
      const { about, lines, figures } = await program.result
      const figure = Object.values(figures).find(hasHarm) ?? figures.demo
      const output = figure
        ? figureElement(figure)
        : html('pre', { tabindex: 0 }, ...drawLines(lines, 'script' in source))
      element.replaceChildren(outdated, html('p', {}, ...withInlineCode(figure?.about ?? about)), output)
      showIfOutdated()
    } catch (error) {
      offer(`Your code could not be shown at work. ${(error as Error).message}`)
    } finally {
      program.end()
    }
  }

  /** What has played may not be true of the code any more. */
  function reset(): void {
    running?.end()
    offer('The demo runs your code. The solution stands in for parts that you have not written.')
  }

  reset()
  onStorageChange(showIfOutdated)
  return { element, play, reset }
}

function drawLines(lines: readonly string[], isScript: boolean): HTMLElement[] {
  let delayMs = 0
  return lines.map((line, at) => {
    const isCommand = line.startsWith('$ ')
    if (!isScript) delayMs += PAUSE_MS.line
    else if (isCommand && at > 0) delayMs += PAUSE_MS.command
    return html(isCommand ? 'b' : 'span', { style: `animation-delay: ${delayMs}ms` }, `${line}\n`)
  })
}
