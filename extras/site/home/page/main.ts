/** The script of the front page, and of each chapter's ending: the reader's progress, and the living cluster. */
import { currentLesson, isFinished, nextLesson } from '#lessons/engine/progress.ts'
import { CONTINUE, readBookmark } from '../../book/page/bookmarks.ts'
import { lessonPage, openingPage } from '../../course-data/chapter-data.ts'
import { readRecords } from '../../saved-work/page/saved-lessons.ts'
import { hasRunSteps } from '../../saved-work/page/saved-results.ts'
import { onStorageChange } from '../../saved-work/page/storage.ts'
import type { ChapterOutline } from '../living-cluster-markup.ts'
import { startLivingCluster } from './living-cluster.ts'

const chapters: ChapterOutline[] = JSON.parse(document.getElementById('living-cluster')!.dataset.chapters!)
const toLessons = document.getElementById('start')
/** An edition without lessons or without the first lab has only one button. */
const toLabs = document.getElementById('start-lab') ?? (chapters.length === 0 ? toLessons : null)

showProgress()
onStorageChange(showProgress)
startLivingCluster(chapters)

function showProgress(): void {
  const records = readRecords()
  for (const chapter of chapters) {
    const card = document.querySelector<HTMLElement>(`[data-chapter-card="${chapter.id}"]`)
    if (!card) continue
    const lessons = chapter.lessons.filter(({ isOptional }) => !isOptional)
    const next = nextLesson(chapter, records)
    const passed = lessons.filter(({ id }) => records[id]?.passed).length
    const hasFinished = isFinished(chapter, records)
    card.style.setProperty('--done', `${hasFinished ? 100 : (100 * passed) / lessons.length}%`)
    const isBegun = passed > 0 || next !== lessons[0]
    const progress = isBegun ? `${passed} of ${lessons.length} passed` : `${lessons.length} lessons`
    card.querySelector('small')!.textContent = hasFinished ? 'finished ✔' : progress
  }
  if (toLessons) continueLessons(toLessons)
  if (toLabs) continueLabs(toLabs)
}

/** Each way in has a button of its own, so whoever has tried a lab can still begin the lessons. */
function continueLessons(link: HTMLElement): void {
  const records = readRecords()
  if (chapters.length === 0 || Object.keys(records).length === 0) return
  const lesson = currentLesson(chapters, records)
  const opened = chapters.slice(1).find(({ lessons }) => lessons[0] === lesson && !(lessons[0]!.id in records))
  link.textContent = lesson ? `Continue: ${opened?.title ?? lesson.title}` : 'Continue with the labs'
  link.setAttribute('href', opened ? openingPage(opened) : lesson ? lessonPage(lesson) : 'map.html#labs')
}

function continueLabs(link: HTMLElement): void {
  const step = readBookmark('step')
  if (!step && !hasRunSteps()) return
  const [, id, title] = /^(\S+) (.*)/.exec(step?.title ?? '') ?? []
  link.textContent = id ? `Continue step ${id}` : 'Continue with the labs'
  link.setAttribute('href', step ? step.file + CONTINUE : 'map.html#labs')
  link.nextElementSibling!.textContent = title ?? 'The map shows how far you are.'
}
