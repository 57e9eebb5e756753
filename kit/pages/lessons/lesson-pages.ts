/**
 * The pages of the chapters: an opening, a page for each lesson, and an ending. Without scripts, a lesson is its text.
 */
import type { Chapter, Lesson, Question } from '#course/lessons/lesson.ts'
import { folderOf } from '#course/lessons/read-chapters.ts'
import { escapeHtml } from '../escape-html.ts'
import { livingClusterMarkup } from '../home/living-cluster-markup.ts'
import { endingPage, lessonPage, openingPage } from './chapter-data.ts'
import { clusterFigure } from './cluster-figure.ts'
import { LOADING, progressBar, textPane } from './lesson-frame.ts'

export interface ChapterPage {
  readonly file: string
  readonly title: string
  /** Under which the table of contents lists the page. */
  readonly chapter: string
  readonly html: string
  readonly isScreen: boolean
  /** The id of its lesson. */
  readonly lesson?: string
  readonly progress?: string
}

/** @param source the file that relative links start from */
export type RenderMarkdown = (markdown: string, source: string) => string

export function lessonPages(chapters: readonly Chapter[], renderMarkdown: RenderMarkdown): ChapterPage[] {
  return chapters.flatMap((chapter, at) => {
    const render = (markdown: string) => renderMarkdown(markdown, `${folderOf(chapter)}/chapter.md`)
    const page = (file: string, title: string, html: string, isScreen = false) => ({
      file,
      title,
      chapter: `Lessons: ${chapter.title}`,
      html,
      isScreen,
    })
    return [
      page(openingPage(chapter), chapter.title, opening(chapter, render)),
      ...chapter.lessons.map((lesson) => ({
        ...page(lessonPage(lesson), lesson.title, screen(chapter, lesson, render), true),
        lesson: lesson.id,
        progress: progressOf(chapter, lesson),
      })),
      page(endingPage(chapter), `${chapter.title}: the end`, ending(chapter, chapters[at + 1], chapters, render)),
    ]
  })
}

const BREAKS = 'Scenes that may fail now, until a later lesson mends them'

type Render = (markdown: string) => string

function screen(chapter: Chapter, lesson: Lesson, render: Render): string {
  const next = chapter.lessons[lesson.number]
  const breaks = lesson.breaks.map((title) => `<li>${escapeHtml(title)}</li>`).join('')
  const article = `<h1>${escapeHtml(lesson.title)}</h1>
${render(lesson.situation)}
${questionMarkup(lesson.question, render)}
<div id="idea">${render(lesson.idea)}
<ol id="hints">${lesson.hints.map((hint) => `<li>${render(hint)}</li>`).join('')}</ol></div>
<div id="afterwards">${render(lesson.afterwards)}
${breaks && `<details><summary>${BREAKS}</summary><ul>${breaks}</ul></details>`}</div>`
  return `<div id="lesson" class="panes split" data-chapter="${chapter.id}" data-lesson="${lesson.number}">
${textPane(article, next ? lessonPage(next) : endingPage(chapter))}
<div id="work-panes" class="split down" style="--share:64">
<section id="picture-pane" class="pane" aria-label="Picture">${LOADING}</section>
<section id="code-pane" class="pane" aria-label="Your code"></section>
</div>
</div>
<script src="lesson.js" defer></script>`
}

function progressOf(chapter: Chapter, current: Lesson): string {
  const stops = chapter.lessons.map((lesson) => ({
    id: lesson.id,
    title: `Lesson ${lesson.number}: ${lesson.title}`,
    page: lessonPage(lesson),
  }))
  const place = `lesson ${current.number} of ${chapter.lessons.length} · about ${current.minutes} minutes`
  return progressBar(`<a href="${openingPage(chapter)}">${escapeHtml(chapter.title)}</a> · ${place}`, stops, current.id)
}

/** The templates are the replies: one for each answer, and one for a reader without an answer. @param why follows them */
function questionMarkup({ text, answers, right }: Question, render: Render, why = ''): string {
  const inline = (markdown: string) => render(markdown).replace(/^<p>|<\/p>\s*$/g, '')
  const solution = `The answer is: <b>${inline(answers[right]!.text)}</b>`
  const replies = answers.map(({ text, reply }, at) => {
    const verdict = at === right ? '<b class="right">Right.</b>' : '<b class="wrong">Not quite.</b>'
    const fallback = at === right ? '' : solution
    return `${verdict} You said: <q>${inline(text)}</q> ${reply ? inline(reply) : fallback}`
  })
  return `<fieldset class="question" data-right="${right}"><legend>${inline(text)}</legend>
${answers.map((answer) => `<button type="button" class="answer">${inline(answer.text)}</button>`).join('\n')}
${[...replies, solution].map((reply) => `<template>${reply}</template>`).join('\n')}
<p class="reply" role="status" tabindex="-1"></p>${why && `<div class="why">${render(why)}</div>`}
</fieldset>`
}

function opening(chapter: Chapter, render: Render): string {
  const { title, subtitle, review, lessons } = chapter
  const questions = review.map((question) => questionMarkup(question, render, question.why))
  return `<article class="chapter" data-chapter="${chapter.id}">
<h1>${escapeHtml(title)}</h1>
<p class="subtitle">${escapeHtml(subtitle)}</p>
${render(chapter.opening)}
${clusterFigure(chapter)}
${questions.length > 0 ? `<h2>First, two questions about what you have built</h2>\n${questions.join('\n')}` : ''}
<p><a class="begin" id="go-on" href="${lessonPage(lessons[0]!)}">Start: ${escapeHtml(lessons[0]!.title)}</a></p>
${lessonTable(chapter)}
<p>If you prefer the hard way, <a href="lab-${chapter.step}.html">write this component from an empty file</a>.</p>
</article>
<script src="chapter.js" defer></script>`
}

function ending(chapter: Chapter, next: Chapter | undefined, all: readonly Chapter[], render: Render): string {
  const onward = next
    ? `<a class="begin" href="${openingPage(next)}">Next chapter: ` + `${escapeHtml(next.title)}</a>`
    : '<a class="begin" href="index.html">See your cluster</a>'
  return `<article class="chapter" data-chapter="${chapter.id}">
<h1>${escapeHtml(chapter.title)}: the end</h1>
<p id="unfinished" hidden>You have not finished this chapter yet. <a id="go-on" href="${openingPage(chapter)}">Go
on</a></p>
${livingClusterMarkup(all)}
${render(chapter.ending)}
<p>${onward}</p>
<h2>With real containers</h2>
<p>On a machine with Docker, your finished chapters run a real cluster, and serve a page to your browser. Download
your work. In the folder of the kit, type <code>npm run import</code> with the path of the download, and then
<code>npm run finale</code>.</p>
<div id="transfer"></div>
${lessonTable(chapter)}
</article>
<script src="chapter.js" defer></script>`
}

/** The script fills in the record. */
function lessonTable({ lessons }: Chapter): string {
  const rows = lessons.map((lesson) => {
    const link = `<a href="${lessonPage(lesson)}" data-lesson-id="${lesson.id}">${escapeHtml(lesson.title)}</a>`
    return `<tr><td>${lesson.number}</td><td>${link}</td><td class="record"></td></tr>`
  })
  return `<h2>Lessons</h2>
<table class="lessons"><thead><tr><th>No.</th><th>Lesson</th><th>Your record</th></tr></thead>
<tbody>${rows.join('\n')}</tbody></table>
<p class="notes">The record stays in this browser, and is part of your download. It is sent nowhere, and gives no
points.</p>`
}
