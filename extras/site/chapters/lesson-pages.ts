/**
 * The pages of the chapters: an opening, a page for each lesson, and an ending. Without scripts, a lesson is its text.
 */
import type { Addresses } from '#course/addresses.ts'
import { type Chapter, folderOf, type Lesson, PART_NAMES, type Question } from '#lessons/engine/lesson.ts'
import { partEndingFile } from '#lessons/engine/read-chapters.ts'
import { type ChapterStop, closingLessonOf, isBeforeEnding, stopsOf } from '#lessons/engine/stops.ts'
import { shopLessonFile } from '#lessons/shop/flow/read-shop-lessons.ts'
import { escapeHtml } from '#pages/escape-html.ts'
import { endingPage, lessonPage, openingPage, partEndingPage } from '../course-data/chapter-data.ts'
import { livingClusterMarkup } from '../home/living-cluster-markup.ts'
import { LOADING, progressBar, textPane } from '../lessons/lesson-frame.ts'
import { shopScreen } from '../shop/shop-page.ts'
import { clusterFigure } from './cluster-figure.ts'
import { partEnding, wayToFinale } from './ending-pages.ts'

export interface ChapterPage {
  readonly file: string
  readonly title: string
  /** Under which the table of contents lists the page. */
  readonly chapter: string
  readonly html: () => string
  readonly isScreen: boolean
  /** The id of its lesson. */
  readonly lesson?: string
  readonly progress?: string
}

/** @param source the file that relative links start from */
export type RenderMarkdown = (markdown: string, source: string) => string

export interface Course {
  readonly root: string
  readonly chapters: readonly Chapter[]
  readonly addresses: Addresses
}

export function lessonPages(course: Course, renderMarkdown: RenderMarkdown): ChapterPage[] {
  return course.chapters.flatMap((chapter) => {
    const renderFrom = (source: string) => (markdown: string) => renderMarkdown(markdown, source)
    const render = renderFrom(`${folderOf(chapter)}/chapter.md`)
    const page = (file: string, title: string, html: () => string, isScreen = false) => ({
      file,
      title,
      chapter: `Lessons: ${chapter.title}`,
      html,
      isScreen,
    })
    const stopPage = (stop: ChapterStop) => {
      const nextPage = pageAfter(chapter, stop)
      const html = () =>
        stop.kind === 'shop'
          ? shopScreen(stop, { ...course, chapter, nextPage }, renderFrom(shopLessonFile(stop.id)))
          : screen(chapter, stop, nextPage, render)
      return { ...page(lessonPage(stop), stop.title, html, true), lesson: stop.id, progress: progressOf(chapter, stop) }
    }
    const closing = closingLessonOf(chapter)
    const pages: ChapterPage[] = [
      page(openingPage(chapter), chapter.title, () => opening(chapter, render)),
      ...stopsOf(chapter)
        .filter((stop) => stop !== closing)
        .map(stopPage),
      page(endingPage(chapter), `${chapter.title}: the end`, () => ending(chapter, course, render)),
    ]
    if (closing) pages.push(stopPage(closing))
    const { partEnding: markdown } = chapter
    if (markdown !== undefined) {
      const text = () => renderMarkdown(markdown, partEndingFile(chapter.part))
      const html = () => partEnding(chapter, course.chapters, text(), course.addresses)
      pages.push(page(partEndingPage(chapter), `${PART_NAMES[chapter.part]}: the end`, html))
    }
    return pages
  })
}

function pageAfter(chapter: Chapter, stop: ChapterStop): string {
  const stops = stopsOf(chapter)
  const next = stops[stops.indexOf(stop) + 1]
  if (isBeforeEnding(chapter, stop)) return endingPage(chapter)
  if (next) return lessonPage(next)
  return chapter.partEnding === undefined ? 'map.html' : partEndingPage(chapter)
}

const BREAKS = 'Scenes that may fail now, until a later lesson fixes them'

type Render = (markdown: string) => string

function screen(chapter: Chapter, lesson: Lesson, nextPage: string, render: Render): string {
  const breaks = lesson.breaks.map((title) => `<li>${escapeHtml(title)}</li>`).join('')
  const article = `<h1>${escapeHtml(lesson.title)}</h1>
${render(lesson.situation)}
${questionMarkup(lesson.question, render)}
<div id="idea">${render(lesson.idea)}
<ol id="hints">${lesson.hints.map((hint) => `<li>${render(hint)}</li>`).join('')}</ol></div>
<div id="afterwards">${render(lesson.afterwards)}
${breaks && `<details><summary>${BREAKS}</summary><ul>${breaks}</ul></details>`}</div>`
  return `<div id="lesson" class="panes split" data-chapter="${chapter.id}" data-lesson="${lesson.number}">
${textPane(article, nextPage)}
<div id="work-panes" class="split down" style="--share:64">
<section id="picture-pane" class="pane" aria-label="Picture">${LOADING}</section>
<section id="code-pane" class="pane" aria-label="Your code"></section>
</div>
</div>
<script src="lesson.js" defer></script>`
}

function progressOf(chapter: Chapter, current: ChapterStop): string {
  const stops = stopsOf(chapter).map((stop) => ({
    id: stop.id,
    title: `${stop.kind === 'shop' ? 'Your shop' : `Lesson ${stop.number}`}: ${stop.title}`,
    page: lessonPage(stop),
    isDot: stop.kind === 'shop',
  }))
  const position = current.kind === 'shop' ? 'your shop' : `lesson ${current.number} of ${chapter.lessons.length}`
  const place = `${position} · about ${current.minutes} minutes`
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

function ending(chapter: Chapter, { chapters, addresses }: Course, render: Render): string {
  return `<article class="chapter" data-chapter="${chapter.id}">
<h1>${escapeHtml(chapter.title)}: the end</h1>
<p id="unfinished" hidden>You have not finished this chapter yet. <a id="go-on" href="${openingPage(chapter)}">Go
on</a></p>
${livingClusterMarkup(chapters)}
${render(chapter.ending)}
<p>${onwardFrom(chapter, chapters)}</p>
${wayToFinale(addresses)}
${lessonTable(chapter)}
</article>
<script src="chapter.js" defer></script>`
}

function onwardFrom(chapter: Chapter, all: readonly Chapter[]): string {
  const closing = closingLessonOf(chapter)
  const next = all[all.indexOf(chapter) + 1]
  const link = (page: string, words: string) => `<a class="begin" href="${page}">${escapeHtml(words)}</a>`
  if (closing) return link(lessonPage(closing), `Your shop: ${closing.title}`)
  return next ? link(openingPage(next), `Next chapter: ${next.title}`) : link('map.html', 'Open the map')
}

/** The script fills in the record. */
function lessonTable(chapter: Chapter): string {
  const rows = stopsOf(chapter).map((stop) => {
    const link = `<a href="${lessonPage(stop)}" data-lesson-id="${stop.id}">${escapeHtml(stop.title)}</a>`
    const start = stop.kind === 'shop' ? '<tr data-optional><td>shop</td>' : `<tr><td>${stop.number}</td>`
    return `${start}<td>${link}</td><td class="record"></td></tr>`
  })
  return `<h2>Lessons</h2>
<table class="lessons"><thead><tr><th>No.</th><th>Lesson</th><th>Your record</th></tr></thead>
<tbody>${rows.join('\n')}</tbody></table>
<p class="notes">The record stays in this browser, and is part of your download. It is sent nowhere, and gives no
points.</p>`
}
