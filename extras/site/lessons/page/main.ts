/** The script of a lesson's page: it loads the chapter, and starts the lesson. */

import { arrangePanes } from '#pages/panes/page/panes.ts'
import { type ChapterData, chunksOf } from '../../course-data/chapter-data.ts'
import { updateWork } from '../../saved-work/page/update-work.ts'
import { loadJson } from '../../workers/page/start-worker.ts'
import { PageLesson } from './page-lesson.ts'
import { watchText } from './text-pane.ts'
import { tellLoadFailure } from './while-loading.ts'

const screen = document.getElementById('lesson')!
arrangePanes(screen)
watchText()
Promise.all([loadJson<ChapterData>(chunksOf(screen.dataset.chapter!).data), updateWork()]).then(
  ([data, notes]) =>
    new PageLesson(screen, data, data.chapter.lessons[Number(screen.dataset.lesson) - 1]!).start(notes),
  (error) => tellLoadFailure(error.message),
)
