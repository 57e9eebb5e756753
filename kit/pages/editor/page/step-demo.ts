/** The demo of a step: the same lines as in a terminal, and the way onward. */
import type { Step } from '#course/catalog.ts'
import type { PlayedDemo } from '#course/runner/demos/record-demo.ts'
import { manifests } from '../../cluster/page/connection.ts'
import { button, html } from '../../elements.ts'
import type { LabData, Texts } from '../lab-data.ts'
import type { DemoToRun } from '../run-demo.ts'
import { withInlineCode } from './inline-code.ts'
import { type RunningProgram, startProgram } from './start-worker.ts'
import { chunksOf, judgedTexts } from './step-run.ts'

/** The style sheet lets a command with its output, or else a line, appear so long after the one before. */
const PAUSE_MS = { command: 900, line: 150 }

export function createStepDemo({ lab, demos }: LabData, step: Step, labTexts: () => Texts) {
  const source = demos[step.id]
  const element = html('div', { id: 'demo', 'aria-live': 'polite' })
  let running: RunningProgram<PlayedDemo> | undefined

  function offer(text: string): void {
    const playButton = button('Play the demo', play, { id: 'play-demo', class: 'run-block' })
    element.replaceChildren(html('p', {}, source ? text : 'This step has no demo.'), source ? playButton : '')
  }

  async function play(): Promise<void> {
    if (!source) return
    running?.end()
    element.replaceChildren(html('p', {}, 'Your code is running …'))
    const isScript = 'script' in source
    const program = startProgram<PlayedDemo, never>({
      chunks: [...chunksOf(lab, step), ...(isScript ? ['cluster', 'step-scenario'] : [])],
      moved: { [`solutions/${lab.name}`]: `labs/${lab.name}/src` },
      program: 'kit/pages/editor/run-demo.ts',
      input: { source, manifests, files: judgedTexts(lab, step, labTexts()) } satisfies DemoToRun,
      onSign() {},
    })
    running = program
    try {
      const { about, lines } = await program.result
      const output = html('pre', { tabindex: 0 }, ...drawLines(lines, isScript))
      element.replaceChildren(html('p', {}, ...withInlineCode(about)), output)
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
