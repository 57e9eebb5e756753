/** The script of the front page, and of each chapter's ending: the reader's progress, and the living cluster. */
import { currentLesson, nextLesson } from '#course/lessons/record.ts'
import { readRecords } from '../../editor/page/saved-lessons.ts'
import { hasRunSteps } from '../../editor/page/saved-work.ts'
import { onStorageChange } from '../../editor/page/storage.ts'
import { lessonPage, openingPage } from '../../lessons/chapter-data.ts'
import type { ChapterOutline } from '../living-cluster-markup.ts'
import { startLivingCluster } from './living-cluster.ts'

const chapters: ChapterOutline[] = JSON.parse(document.getElementById('living-cluster')!.dataset.chapters!)
const start = document.getElementById('start')

showProgress()
onStorageChange(showProgress)
startLivingCluster(chapters)

function showProgress(): void {
  const records = readRecords()
  for (const chapter of chapters) {
    const card = document.querySelector<HTMLElement>(`[data-chapter-card="${chapter.id}"]`)
    if (!card) continue
    const { lessons } = chapter
    const next = nextLesson(chapter, records)
    const done = next ? lessons.indexOf(next) : lessons.length
    card.style.setProperty('--done', `${(100 * done) / lessons.length}%`)
    const progress = done === 0 ? `${lessons.length} lessons` : `lesson ${done + 1} of ${lessons.length}`
    card.querySelector('small')!.textContent = next ? progress : 'finished ✔'
  }
  const hasTakenLessons = chapters.length > 0 && Object.keys(records).length > 0
  if (!start || !(hasTakenLessons || hasRunSteps())) return
  const lesson = hasTakenLessons ? currentLesson(chapters, records) : undefined
  const opened = chapters.slice(1).find(({ lessons }) => lessons[0] === lesson && !(lessons[0]!.id in records))
  start.textContent = lesson ? `Continue: ${opened?.title ?? lesson.title}` : 'Continue with the labs'
  start.setAttribute('href', opened ? openingPage(opened) : lesson ? lessonPage(lesson) : 'map.html#labs')
}
