/** The figures with switches of a chapter, as HTML. */
import { posix } from 'node:path'
import { replaceSwitches } from '#course/switches/blocks.ts'
import type { Setting } from '#course/switches/recording.ts'
import { describeSetting, type View, yamlOf } from '#course/switches/view.ts'
import { escapeHtml } from '../escape-html.ts'
import { manifestHtml } from './manifest-html.ts'
import { scoreHtml, timelinesHtml } from './timeline-html.ts'

/** @param chapter the path of the Markdown file, from the root */
export function withSwitches(markdown: string, root: string, chapter: string): string {
  const id = idOf(chapter)
  let figures = 0
  return replaceSwitches(markdown, root, chapter, (view, words) => {
    const script = figures++ === 0 ? `<script src="switches-${id}.js" defer></script>` : ''
    const names = `switches${view.hasGoal ? ' sw-with-goal' : ''}`
    return `<figure class="${names}" aria-label="A manifest, and what it does" data-chapter="${id}" data-view="${escapeHtml(words)}">${contentOf(view)}${script}</figure>`
  })
}

export function idOf(chapter: string): string {
  return posix.basename(chapter, '.md')
}

function contentOf(view: View): string {
  const first = view.discussed[0]!
  return [
    view.hasGoal ? `<figcaption><b>The goal:</b> ${escapeHtml(view.recording.goal)}</figcaption>` : '',
    '<div class="sw-panes">',
    // With autocomplete, Back would restore the buttons, but not the picture.
    `<form autocomplete="off"><div class="sw-manifest">`,
    view.hasGoal ? `<div class="sw-score">${scoreHtml(view, first)}</div>` : '',
    `${manifestHtml(view)}</div></form>`,
    `<div class="sw-runs">${timelinesHtml(view, first)}</div>`,
    '</div>',
    '<div class="sw-actions"><button type="button" name="copy">Copy the manifest</button>',
    '<button type="button" name="show" aria-expanded="false">Show all of it</button>',
    '<span class="sw-spoken" role="status"></span></div><pre tabindex="0" translate="no" hidden></pre>',
    `<div class="sw-paper">${view.discussed.map((setting) => paperHtml(view, setting)).join('')}</div>`,
  ].join('')
}

/** On paper, a goal lists the values to choose from, and every other setting has its YAML below its caption. */
function paperHtml(view: View, setting: Setting): string {
  const block = (name: string, text: string) =>
    text && `<div class="sw-${name}" translate="no">${escapeHtml(text).replaceAll('\n', '<br>')}</div>`
  const caption = block('setting', describeSetting(view, setting).join(' · '))
  const choices = view.offered.map(({ label, values }) => `${label}: ${values.join(' or ')}`).join('\n')
  const head = view.hasGoal ? block('listing', choices) + caption : caption + block('listing', yamlOf(view, setting))
  return head + timelinesHtml(view, setting)
}
