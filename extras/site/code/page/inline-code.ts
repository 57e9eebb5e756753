/** Comments, hints and reports mark code as Markdown does. */
import { html } from '#pages/elements.ts'

/** What stands between backticks becomes an element. */
export function withInlineCode(text: string): (string | HTMLElement)[] {
  return text.split(/`([^`\n]+)`/).map((part, index) => (index % 2 === 1 ? html('code', {}, part) : part))
}
