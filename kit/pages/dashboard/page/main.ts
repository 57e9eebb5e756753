/** The dashboard's page: shows each `ClusterView` that the server sends, and turns clicks into requests. */
import { html } from '../../elements.ts'
import { type Mark, markId, timeOf } from '../../picture/overview.ts'
import { morph } from '../../picture/page/morph.ts'
import { part, View } from '../../picture/page/view.ts'
import type { ClusterView } from '../cluster-view.ts'
import { ask, followChanges } from './ask.ts'
import { type Action, explain } from './explain.ts'

const SHOW_MS = 900
const LISTED_EVENTS = 30

let cluster: ClusterView | undefined

const view = new View<Action>({
  explain: (id) => explain(id, cluster!),
  async act({ label, request }) {
    const { text } = await ask(request!)
    if (request!.do !== 'logs' && request!.do !== 'component-log') return [html('p', { class: 'now' }, text)]
    const region = { class: 'log', tabindex: 0, role: 'region', 'aria-label': label }
    return [html('pre', region, text || 'The log is empty.')]
  },
})

function show(next: ClusterView): void {
  const { problem, notices = [], marks, outages, components } = next
  const lastShown = cluster ? (cluster.marks.at(-1)?.number ?? -1) : (marks.at(-1)?.number ?? 0) - 1
  cluster = next
  const text = `Nodes and pods are shown as they were. (${problem})`
  view.showProblems(problem ? [{ title: 'The API server does not answer', text }] : notices)
  view.picture.show(next)
  view.picture.showMarks(
    marks.filter(({ number }) => number > lastShown),
    SHOW_MS,
  )
  view.timeline.show({ marks, outages, components: components.map(({ name }) => name) })
  const events = marks.slice(-LISTED_EVENTS).reverse().map(drawEvent)
  morph(part('happenings'), events.length > 0 ? events : [html('li', {}, 'No Events yet.')])
  view.refresh()
}

function drawEvent(mark: Mark): HTMLElement {
  const id = markId(mark.number)
  return html(
    'li',
    { class: mark.kind, 'data-id': id, 'data-choose': id },
    html('button', { type: 'button', class: 'when' }, timeOf(mark)),
    html('div', {}, html('b', {}, mark.label), html('p', {}, mark.sentence)),
  )
}

followChanges(show, (text) => view.showProblems([{ title: 'No connection', text }]))
