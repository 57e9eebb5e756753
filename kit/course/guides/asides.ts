/**
 * An aside is a fold that a reader can leave closed without missing anything that a later chapter needs.
 *
 * A chapter without a task writes one as `<details class="aside">`. A lab's guide only marks the passage with comments,
 * because those who write the step do need it. So it is folded on the book's pages alone, and may contain answers.
 * A mark without a title stands directly below a heading, which becomes the title of the fold.
 */

const MARKED = /^<!-- aside: (.+) -->$([\s\S]*?)^<!-- \/aside -->$/gm
const MARKED_SECTION = /^(##+ .+)\n\n<!-- aside -->$([\s\S]*?)^<!-- \/aside -->$/gm
const FOLDED = /^<details class="aside">[\s\S]*?^<\/details>$/gm

export function withAsidesFolded(guide: string): string {
  return guide
    .replace(MARKED, '<details class="aside"><summary>$1</summary>$2</details>')
    .replace(MARKED_SECTION, '<details class="aside"><summary>\n\n$1\n\n</summary>$2</details>')
}

/** @param markdown as its author has written it, before `withAsidesFolded` */
export function withoutAsides(markdown: string): string {
  return markdown.replace(MARKED, '').replace(MARKED_SECTION, '').replace(FOLDED, '')
}
