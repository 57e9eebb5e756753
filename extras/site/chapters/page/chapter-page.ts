/** The opening and the ending of a chapter: the questions about earlier chapters, the record, and the way to go on. */
import { nextLesson } from '#lessons/engine/progress.ts'
import { describeRecord } from '#lessons/engine/record.ts'
import { html } from '#pages/elements.ts'
import { askQuestion } from '../../lessons/page/question.ts'
import { markPassedLessons, readRecord, readRecords } from '../../saved-work/page/saved-lessons.ts'
import { onStorageChange } from '../../saved-work/page/storage.ts'
import { type Say, transferTools } from '../../saved-work/page/work-tools.ts'

const lessons = [...document.querySelectorAll<HTMLElement>('table.lessons tbody tr')].map((row) => {
  const link = row.querySelector('a')!
  return { id: link.dataset.lessonId!, isOptional: 'optional' in row.dataset, link, row }
})

for (const element of document.querySelectorAll<HTMLElement>('.question')) {
  const question = askQuestion(element, () => question.reveal())
  question.takeEarlyClick()
}
addTransferTools()
showProgress()
onStorageChange(showProgress)

/** An ending has a place for the download. */
function addTransferTools(): void {
  const notice = html('div', { id: 'notice', role: 'status' })
  const say: Say = (...sentences) => notice.replaceChildren(...sentences.map((each) => html('p', {}, each)))
  const tools = transferTools([], say).flatMap((tool) => [tool, ' '])
  document.getElementById('transfer')?.append(html('p', {}, ...tools), notice)
}

function showProgress(): void {
  markPassedLessons()
  for (const { id, row } of lessons) {
    row.querySelector('.record')!.textContent = describeRecord(readRecord(id))
  }
  const next = nextLesson({ lessons }, readRecords())
  document.getElementById('unfinished')?.toggleAttribute('hidden', next === undefined)
  const goOn = document.getElementById('go-on')
  if (!next || !goOn) return
  goOn.setAttribute('href', next.link.getAttribute('href')!)
  goOn.textContent = `${next === lessons[0] ? 'Start' : 'Continue'}: ${next.link.textContent}`
}
