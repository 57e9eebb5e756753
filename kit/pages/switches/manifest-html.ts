/** The lines of a manifest as a control. Each switch is a group of radio buttons, so it works with keys and screen readers. */
import { excerptOf, filled, type ManifestLine } from '#course/switches/manifest.ts'
import type { Switch } from '#course/switches/recording.ts'
import type { View } from '#course/switches/view.ts'
import { escapeHtml } from '../escape-html.ts'

export function manifestHtml(view: View): string {
  const lines = excerptOf(view.recording, view.shown)
  return lines.map((line) => lineHtml(view, line)).join('')
}

function lineHtml({ offered, discussed }: View, line: ManifestLine): string {
  const { text, control } = line
  const setting = discussed[0]!
  if (!control) return yamlHtml([text])
  const value = setting[control.name]!
  // A switch for several lines looks like a comment above them.
  const head = control.lines ? `${text}# ${control.label}: ` : text
  const offer = offered.find(({ name }) => name === control.name)
  if (!offer) {
    const isAbridged = offered.length > 0 && control.lines?.[value]
    return yamlHtml(isAbridged ? [`${text}# ${control.label} is on: ${value}`] : filled(line, setting))
  }
  const variants = offer.values
    .filter((each) => control.lines?.[each])
    .map((each) => {
      const yaml = yamlHtml(filled(line, { [control.name]: each }))
      return `<div data-switch="${control.name}" data-value="${escapeHtml(each)}"${each === value ? '' : ' hidden'}>${yaml}</div>`
    })
  return `<div class="sw-switch">${buttonsHtml(offer, head, value)}${variants.join('')}</div>`
}

export function buttonsHtml({ name, label, values }: Switch, head: string, chosen: string): string {
  const buttons = values.map(
    (value) =>
      `<label><input type="radio" name="${name}" value="${escapeHtml(value)}"${value === chosen ? ' checked' : ''}>${escapeHtml(value)}</label>`,
  )
  const key = `<span aria-hidden="true">${escapeHtml(head.trim())}</span>`
  return `<div role="radiogroup" translate="no" aria-label="${escapeHtml(label)}" ${indentOf(head)}>${key}<span class="sw-values">${buttons.join('')}</span></div>`
}

function yamlHtml(lines: readonly string[]): string {
  return lines
    .map((line) => `<div class="sw-yaml" translate="no" ${indentOf(line)}>${escapeHtml(line.trim())}</div>`)
    .join('')
}

function indentOf(line: string): string {
  return `style="--indent:${line.length - line.trimStart().length}ch"`
}
