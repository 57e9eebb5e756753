/**
 * A lab's guide is one text for the terminal and for the browser. This file makes the browser's version of its
 * words: passages that need a shell are reworded, or folded.
 */
import { unseenSteps } from './unseen-steps.ts'

/** Words that only make sense with a shell, and what a page says in their place. */
const PHRASES: readonly (readonly [RegExp, string])[] = [
  [/ Without Docker, add `--runtime fake`\./g, ''],
  [/Each save runs the tests\. If one fails, `npm run lab [\d.]+`/g, 'Press *Run*. If a test fails, the report'],
  [/ Wait until the first terminal says so\./g, ''],
  [/In a second terminal, (create|run)/g, 'Then $1'],
  [/\[your cluster\]\([^)]*\)/g, '<button type="button" data-does="cluster">the Cluster tab</button>'],
]
/** A passage about a cluster on the learner's machine. A page leaves it out, or folds it below the words in its mark. */
const WITH_KIT = /^<!-- with the kit(?:: (.+))? -->$([\s\S]*?)^<!-- \/with the kit -->$/gm
const KIT_FOLD = '<details class="with-kit"><summary>With the kit on your machine</summary>'
/** The experiment of a core step needs a cluster on the learner's machine, too. */
const SEE_IT = /(?<=^## See it\n)([\s\S]*?)(?=^## |^<!-- \/builder -->)/m
const INSTEAD_OF_SEE_IT =
  'This experiment needs a cluster on your machine. You can skip it: the tests need nothing from it.'

/** @param step the id of the page's step */
export function withoutShellPhrases(markdown: string, step: string | undefined): string {
  if (step === undefined) return withKitFolded(markdown)
  const [before = '', experiment, after = ''] = markdown.split(SEE_IT)
  const folded = experiment === undefined ? '' : `\n${INSTEAD_OF_SEE_IT}\n\n${KIT_FOLD}\n${experiment}</details>\n\n`
  if (unseenSteps[step]) return before + folded + after
  return inWordsOfPage(before) + folded + inWordsOfPage(after)
}

function inWordsOfPage(markdown: string): string {
  const folded = markdown.replace(WITH_KIT, (_, instead: string | undefined, passage: string) =>
    instead ? `${instead}\n\n${KIT_FOLD}${passage}</details>` : '',
  )
  return PHRASES.reduce((text, [words, other]) => text.replace(words, other), folded)
}

/** A lab's first page tells how to begin in a shell. These paragraphs move to the end of their section, folded. */
function withKitFolded(markdown: string): string {
  return markdown.replace(/^## Before you begin\n(?:(?!## ).*\n)*/m, (section) => {
    const paragraphs = section.split('\n\n')
    const isAboutKit = (paragraph: string) => /`np[mx] /.test(paragraph)
    const others = paragraphs.filter((paragraph) => !isAboutKit(paragraph))
    return [...others, KIT_FOLD, ...paragraphs.filter(isAboutKit), '</details>\n\n'].join('\n\n')
  })
}
