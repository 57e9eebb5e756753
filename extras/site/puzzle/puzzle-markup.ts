/**
 * The layout of a puzzle, which is the same on its own screen, on the front page and in its chapter: the story, the task
 * and the code on the left, and the figure on the right. One can read it without scripts.
 */
import MarkdownIt from 'markdown-it'
import { excerptOf, filled } from '#course/switches/manifest.ts'
import type { Switch } from '#course/switches/recording.ts'
import { viewOf } from '#course/switches/view.ts'
import { escapeHtml } from '#pages/escape-html.ts'
import { figureHtml } from '#pages/figure/figure-html.ts'
import { readingPage } from '#pages/guides/book.ts'
import { buttonsHtml } from '#pages/switches/manifest-html.ts'
import { timelinesHtml } from '#pages/switches/timeline-html.ts'
import { codeBlock } from '../markdown/code-block.ts'
import type { Puzzle, SwitchPuzzle } from './puzzle.ts'
import { LIST_PAGE, puzzlePage, type Trail, type TrailStop } from './trail.ts'

/** The HTML that differs between the two kinds of puzzles. */
interface Parts {
  readonly briefing: string
  readonly code: string
  readonly runButton: string
  readonly figure: string
  readonly further: string
}

/** HTML for the tops of the two columns, and for the place below the code. */
interface Surroundings {
  readonly heading?: string
  readonly links?: string
  readonly offer?: string
}

const markdown = new MarkdownIt()
const inline = (text: string) => markdown.renderInline(text)

/** It is made of `span` elements, so that it can stand inside a paragraph. */
export function offerMarkup(invitation: string): string {
  return `<span class="puzzle-offer"><button type="button" id="open-puzzle">Repair this code</button>
<span role="status">${invitation}</span></span>`
}

export function puzzleMarkup(trail: Trail, stop: TrailStop, surroundings: Surroundings): string {
  const { heading = '', links = '', offer = '' } = surroundings
  const { id, task } = stop
  const parts = 'recording' in task ? switchParts(stop, task) : codeParts(task)
  const script = 'recording' in task ? `puzzle-${id}` : 'puzzle'
  return `<div id="puzzle" data-puzzle="${id}" data-script="${script}">
<div class="puzzle-work">${heading}<p>${inline(stop.story)}</p>
<section class="puzzle-panel" aria-label="Your task">
<div class="puzzle-briefing">${parts.briefing}</div>
${parts.code}
<div class="puzzle-tools">${parts.runButton}
<button type="button" id="restart-puzzle">Start again</button>
<button type="button" id="show-hint" aria-expanded="false">Hint</button>
<button type="button" id="show-repair" hidden>Show a repair</button></div>
<div aria-live="polite"><p id="puzzle-hint" hidden><b>Hint:</b> ${inline(stop.hint)}</p></div>
<p id="puzzle-status" role="status"></p>
</section>${offer}</div>
<div class="puzzle-outcome" tabindex="0" role="group" aria-label="What happens">${links}
<template id="puzzle-ending">${ending(trail, stop, parts.further)}</template>
<div id="puzzle-result">${parts.figure}</div></div>
</div>`
}

function ending(trail: Trail, stop: TrailStop, further: string): string {
  const next = trail[trail.indexOf(stop) + 1]
  const onward = next
    ? `<a class="begin" href="${puzzlePage(next)}">Next puzzle</a>`
    : `<a class="begin" href="${LIST_PAGE}">This was the last. See all puzzles</a>`
  return `<div class="puzzle-ending"><p><b class="run-good"></b> ${inline(stop.found)}</p>
<p class="puzzle-ways">${onward} <a href="${readingPage(stop.id)}">Read the chapter</a> ${further}</p></div>`
}

function codeParts({ step, task, result, names, obvious, figure }: Puzzle): Parts {
  const entries = Object.entries(names).map(
    ([name, example]) =>
      `<div><dt><code>${escapeHtml(name)}</code></dt> <dd>${inline(withVerb(name, example))}</dd></div>`,
  )
  return {
    briefing: `<p><b>${inline(task)}</b> ${inline(result)} The values below are examples.</p><dl>${entries.join('')}</dl>`,
    code: codeBlock(obvious, 'ts'),
    runButton: '<button type="button" id="run-puzzle" class="begin">Run</button>',
    figure: figureHtml(figure),
    further: `<a href="lab-${step}.html">Build it in the lab</a>`,
  }
}

/** Without a verb, a name and its example value would read as one piece of code. */
function withVerb(name: string, example: string): string {
  if (!example.startsWith('`')) return example
  if (name.endsWith(')')) return `returns ${example}`
  return `${name.includes(',') ? 'are' : 'is'} ${example}`
}

function switchParts({ switches = {} }: TrailStop, { recording, goal }: SwitchPuzzle): Parts {
  const view = viewOf(recording, goal)
  const setting = view.discussed[0]!

  function switchHtml(control: Switch): string {
    const { name, label, values } = control
    const line = excerptOf(recording, [control]).at(-1)!
    const variants = values.map((value) => {
      const yaml = filled({ ...line, text: line.text.trimStart() }, { [name]: value }).join('\n')
      const shown = escapeHtml(yaml.replace(/^---\napiVersion.*\n/, '') || '# not set')
      return `<pre translate="no" data-switch="${name}" data-value="${value}"${value === setting[name] ? '' : ' hidden'}>${shown}</pre>`
    })
    return `<div class="puzzle-switch"><div>${buttonsHtml(control, label, setting[name]!)}
<p>${inline(switches[name] ?? '')}</p></div>${variants.join('')}</div>`
  }

  // On a phone, these replace the sentences below the switches.
  const meanings = recording.switches.map(
    ({ name, label }) =>
      `<div><dt><code>${escapeHtml(label)}</code></dt> <dd>${inline(switches[name] ?? '')}</dd></div>`,
  )
  return {
    briefing: `<p><b>${escapeHtml(recording.goal)}</b></p>
<details><summary>What the switches mean</summary><dl>${meanings.join('')}</dl></details>`,
    code: `<form autocomplete="off">${recording.switches.map(switchHtml).join('')}</form>`,
    runButton: '',
    figure: `<div class="switches">${timelinesHtml(view, setting)}</div>`,
    further: '',
  }
}
