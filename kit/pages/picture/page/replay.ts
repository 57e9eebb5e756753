/** The script of a page with a recording: the picture shows the cluster as it was after the chosen mark. */
import { chainTo, explainOverview } from '../explanation.ts'
import { markId, type Overview, timeOf } from '../overview.ts'
import type { Recording } from '../recording.ts'
import { part, View } from './view.ts'

const STEP_MS = 1_300

const { marks, overviews, outages = [], problem } = JSON.parse(part('data').textContent!) as Recording
/** The place of the mark that is shown. */
let place = 0
let timer: number | undefined

const overviewAt = (at: number): Overview => overviews.slice(0, at + 1).findLast((overview) => overview !== null)!
const stepOf = (at: number) => document.querySelector(`[data-step="${marks[at]!.number}"]`)

const view: View<never> = new View({
  explain: (id) => explainOverview(id, overviewAt(place), marks.slice(0, place + 1)),
  onChoose(id) {
    const at = marks.findIndex(({ number }) => markId(number) === id)
    if (at < 0) return false
    stop()
    show(at)
    if (stepOf(at)) view.showSide()
    return stepOf(at) !== null
  },
  side: {
    get subject() {
      return markId(marks[place]!.number)
    },
    showExplanation() {},
  },
})

function show(at: number, scrolls = true): void {
  const mark = marks[at]
  if (!mark) return
  place = at
  view.picture.show(overviewAt(at))
  view.picture.showMarks([mark], STEP_MS)
  view.timeline.highlight(chainTo(mark.number, marks))
  view.timeline.reveal(mark.number)
  view.refresh()
  part('time').textContent = `${at + 1} of ${marks.length}, at ${timeOf(mark)}`
  document.querySelector('[data-step][aria-current]')?.removeAttribute('aria-current')
  stepOf(at)?.setAttribute('aria-current', 'step')
  // On a phone, the whole page would scroll, and the picture would leave the screen.
  if (scrolls && part('side').scrollHeight > part('side').clientHeight) stepOf(at)?.scrollIntoView({ block: 'nearest' })
}

function play(at: number): void {
  show(at)
  if (at >= marks.length - 1) stop()
  else timer = window.setTimeout(() => play(at + 1), marks[at]!.kind === 'minor' ? STEP_MS / 5 : STEP_MS)
}

function stop(): void {
  clearTimeout(timer)
  timer = undefined
  part('replay').textContent = 'Replay'
}

function stepBy(places: number): void {
  stop()
  show(place + places)
}

part('back').addEventListener('click', () => stepBy(-1))
part('next').addEventListener('click', () => stepBy(1))
part('replay').addEventListener('click', () => {
  if (timer !== undefined) return stop()
  part('replay').textContent = 'Stop'
  play(place < marks.length - 1 ? place : 0)
})
view.timeline.show({ marks, outages, components: overviewAt(0).components.map(({ name }) => name) })
view.showProblems(problem ? [problem] : [])
show(problem ? marks.length - 1 : 0, false)
if (problem?.about) view.choose(problem.about)
