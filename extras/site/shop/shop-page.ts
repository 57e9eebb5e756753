/** The page of a shop lesson: the text with its goals, the picture, the manifest and a terminal. */
import type { Chapter } from '#lessons/engine/lesson.ts'
import { BEGIN, type Goal } from '#lessons/shop/exercise.ts'
import { EXERCISES } from '#lessons/shop/exercises/list.ts'
import { checkpointFile } from '#lessons/shop/flow/checkpoint-file.ts'
import type { ChapterWithFile, ShopLesson } from '#lessons/shop/flow/shop-lesson.ts'
import { describeAnswer } from '#lessons/shop/flow/shop-words.ts'
import type { ComponentFile } from '#lessons/shop/serve-shop.ts'
import { escapeHtml } from '#pages/escape-html.ts'
import { LOADING, textPane } from '../lessons/lesson-frame.ts'

/** What the page's script must know. */
export interface ShopData {
  readonly id: string
  /** The id of its chapter. */
  readonly chapter: string
  readonly part: 1 | 2
  readonly chapters: readonly ChapterWithFile[]
  /** The text with which the editor begins. */
  readonly manifest: string
  /** Whether the manifest is the learner's own file, which is saved with their code. */
  readonly isOwnManifest: boolean
  /** An edition without checkpoints has no code of before. */
  readonly before: { readonly label: string; readonly file: ComponentFile } | undefined
}

export interface ShopPlace {
  readonly root: string
  readonly chapters: readonly Chapter[]
  readonly chapter: Chapter
  readonly nextPage: string
}

export function shopScreen(lesson: ShopLesson, place: ShopPlace, render: (markdown: string) => string): string {
  const { goals, answer, manifest } = EXERCISES[lesson.id]!
  const article = `<h1>${escapeHtml(lesson.title)}</h1>
<p id="stand-in" class="notes"></p>
${render(lesson.situation)}
<div class="task"><p><b>Your turn.</b></p>
<ol id="goals">${goals.map((goal) => goalMarkup(goal, render)).join('\n')}</ol></div>
<ol id="hints">${lesson.hints.map((hint) => `<li>${render(hint)}</li>`).join('')}</ol>
<div id="answer" hidden><p class="notes">This is one way to do it.</p>${render(describeAnswer(answer, manifest))}</div>
<div id="afterwards" tabindex="-1">${render(lesson.afterwards)}</div>
<p id="components" class="notes"></p>`
  const data = escapeHtml(JSON.stringify(dataOf(lesson, place)))
  return `<div id="lesson" class="shop panes split answered" data-shop="${data}">
${textPane(article, place.nextPage)}
<div class="split down" style="--share:76">
<section id="shop-pane" class="pane" aria-label="The shop" style="--share:53">${LOADING}</section>
<div id="shop-tools" class="split" style="--share:47">
<section id="manifest-pane" class="pane" aria-label="Manifest" style="--share:37"></section>
<section id="terminal-pane" class="pane" aria-label="Terminal" style="--share:63"></section>
</div>
</div>
</div>
<script src="shop-page.js" defer></script>`
}

function goalMarkup(goal: Goal, render: (markdown: string) => string): string {
  const title = `Types the command ${BEGIN}`
  const begin = 'label' in goal ? `<button type="button" class="begin" title="${title}">${goal.label}</button>` : ''
  return `<li>${render(goal.text)}<p class="missing"></p>${begin}</li>`
}

function dataOf({ id, before }: ShopLesson, { root, chapters, chapter }: ShopPlace): ShopData {
  const file = checkpointFile(root, chapter, before?.checkpoint)
  const exercise = EXERCISES[id]!
  return {
    id,
    chapter: chapter.id,
    part: chapter.part,
    chapters: chapters.map(({ id, part, file, lessons }) => ({
      id,
      part,
      file,
      lessons: lessons.map((lesson) => ({ id: lesson.id })),
    })),
    manifest: exercise.manifest,
    isOwnManifest: exercise.isOwnManifest ?? false,
    before: before && file && { label: before.label, file },
  }
}
