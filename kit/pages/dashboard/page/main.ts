/** The dashboard's page: shows each `ClusterView` that the server sends, and turns clicks into requests. */
import { html } from '../../elements.ts'
import type { Problem } from '../../picture/explanation.ts'
import { CLUSTER, type Mark, markId, timeOf } from '../../picture/overview.ts'
import { morph } from '../../picture/page/morph.ts'
import { part, View } from '../../picture/page/view.ts'
import type { ClusterView } from '../cluster-view.ts'
import { inNamespace, namespacesOf } from '../namespaces.ts'
import { ask, followChanges } from './ask.ts'
import { type Action, explain, explainAtOnce } from './explain.ts'

const SHOW_MS = 900
const LISTED_EVENTS = 30

const filter = part('namespace') as HTMLSelectElement
let cluster: ClusterView | undefined

const view = new View<Action>({
  explain: (id) => explain(id, clusterFor(id)),
  explainAtOnce: (id) => explainAtOnce(id, clusterFor(id)),
  async act({ label, request }) {
    const { text } = await ask(request!)
    // The answer stays while the cluster goes on, so it says when it was true.
    const answer = html('p', {}, html('time', {}, `At ${new Date().toTimeString().slice(0, 8)}: `), text)
    if (request!.do !== 'logs' && request!.do !== 'component-log') return [answer]
    const region = { class: 'log', tabindex: 0, role: 'region', 'aria-label': label }
    return [html('pre', region, text || 'The log is empty.')]
  },
})

/** The filter shortens the list of workloads. A node's number of pods stays that of all namespaces. */
function clusterFor(id: string): ClusterView {
  const { objects, balancers } = id === CLUSTER ? inNamespace(cluster!, filter.value) : cluster!
  return { ...cluster!, objects, balancers }
}

function show(next: ClusterView): void {
  const shown = inNamespace(next, filter.value)
  const { marks, outages, components } = shown
  const lastShown = cluster ? (cluster.marks.at(-1)?.number ?? -1) : (marks.at(-1)?.number ?? 0) - 1
  cluster = next
  showNamespaces(next)
  view.showProblems(problemsOf(next))
  view.picture.show(shown)
  view.picture.showMarks(
    marks.filter(({ number }) => number > lastShown),
    SHOW_MS,
  )
  view.timeline.show({ marks, outages, components: components.map(({ name }) => name) })
  // A component that comes back causes many Events, which must not push its outage out of the list.
  const listed = marks.filter(
    ({ label }, at) => at >= marks.length - LISTED_EVENTS || /^(Outage|Back|Elected)$/.test(label),
  )
  const events = listed.reverse().map(drawEvent)
  morph(part('happenings'), events.length > 0 ? events : [html('li', {}, 'No Events yet.')])
  view.refresh()
}

function problemsOf({ stopped, problem, notices = [] }: ClusterView): readonly Problem[] {
  if (stopped) {
    const text = `Workloads and pods are shown as they were. To start the cluster again: ${stopped.startCommand}`
    return [{ title: 'The cluster is stopped', text }]
  }
  if (!problem) return notices
  return [{ title: 'The API server does not answer', text: `Nodes and pods are shown as they were. (${problem})` }]
}

/** The chosen namespace stays in the list when its last object has gone. */
function showNamespaces(all: ClusterView): void {
  const chosen = filter.value
  const names = [...new Set(['', chosen, ...namespacesOf(all)])].sort()
  const options = names.map((name) => html('option', { value: name, 'data-id': name }, name || 'all namespaces'))
  morph(filter, options)
  filter.value = chosen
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

filter.addEventListener('change', () => cluster && show(cluster))
followChanges(show, (text) => view.showProblems([{ title: 'No connection', text }]))
