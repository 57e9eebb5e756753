/**
 * The journey of a pod: from the request that began it to the rules that lead to it, put together from the spans of all components.
 *
 * Every step stands for spans that were recorded. What was not measured is left out.
 */

import type { SchedulingDecision } from '#kit/contracts/scheduling.ts'
import { listed } from '#kit/counted.ts'
import { type Mark, USER } from '../picture/overview.ts'
import { causesOf } from './causes.ts'
import type { Recording, TraceSpan } from './read-spans.ts'
import { duration } from './words.ts'
import { createsIt, findWrite, objectOf, verbOf, type Write, writesIn } from './writes.ts'

export interface Step {
  /** Who acts, as the picture names it: "kubelet-node-2". */
  readonly by: string
  readonly kind: Mark['kind']
  /** One word for the timeline. */
  readonly label: string
  readonly title: string
  readonly text?: string | undefined
  readonly startNs: bigint
  readonly endNs: bigint
  /** Whether the learner's own code did it. */
  readonly byLearner: boolean
  /** The first row is the head. */
  readonly table?: readonly (readonly string[])[] | undefined
}

/** The first cell of a row that sums up those above it. */
export const TOTAL = 'total'

export interface Story {
  /** The earliest comes first. */
  readonly steps: readonly Step[]
  /** Of the cluster. */
  readonly components: readonly string[]
  /** Where the pod was bound, or which node its manifest names. */
  readonly node?: string | undefined
  /** Says how long the journey took, or where the pod is if it has not arrived. */
  readonly summary: string
  readonly startNs: bigint
  readonly endNs: bigint
}

/** @param uid of the pod */
export function storyOf(uid: string, recording: Recording): Story {
  const spans = recording.spansOf(uid)
  const steps = [
    ...causes(spans, recording),
    ...creation(spans, recording),
    ...scheduling(spans, recording),
    ...kubelet(spans),
    ...failure(spans),
    ...lateChange(uid, spans, recording),
    ...service(uid, spans, recording),
  ].sort((a, b) => Number(a.startNs - b.startNs))
  const [first] = steps
  if (!first) throw new Error('Nothing was recorded about this pod. It is probably older than the recording.')
  const endNs = steps.reduce((last, step) => (step.endNs > last ? step.endNs : last), first.endNs)
  const placed = findWrite(spans, ({ transaction }) => 'pod.node' in transaction.attributes)
  const node = placed?.transaction.attributes['pod.node'] as string | undefined
  const summary = summaryOf(steps, endNs, node, writesIn(spans).at(-1))
  return { steps, components: recording.components().sort(), node, summary, startNs: first.startNs, endNs }
}

function summaryOf(steps: readonly Step[], endNs: bigint, node: string | undefined, last: Write | undefined): string {
  const has = (label: string) => steps.some((each) => each.label === label)
  const after = (ns: bigint) => duration(ns - steps[0]!.startNs)
  const total = after(endNs)
  // The total may be mostly the wait for a Service that came later.
  const ready = steps.find(({ label }) => label === 'ready')
  const whenReady = ready ? `The pod was ready after ${after(ready.endNs)}. ` : ''
  if (has('rules')) return `${whenReady}From the first request to the last rule it took ${total}.`
  if (has('endpoint'))
    return `${whenReady}The pod became an endpoint after ${total}. No kube-proxy has written rules for it.`
  if (has('ready'))
    return `The pod was ready ${total} after the first request. No Service leads to it, so it has no rules.`
  const { 'pod.phase': phase, 'pod.reason': reason, 'object.deleted': isDeleted } = last?.transaction.attributes ?? {}
  if (phase === 'Succeeded') return `The pod ran to its end on ${node}, and was never reported as ready.`
  if (isDeleted) return 'The pod has not arrived: it was deleted before it was ready.'
  if (phase === 'Failed')
    return `The pod has not arrived: it failed${reason ? ` with ${reason}` : ''} before it was ready.`
  if (!node) return 'The pod has not arrived: it is still Pending, and has no node.'
  return `The pod has not arrived: it is ${phase === 'Running' ? 'Running' : 'still Pending'} on ${node}, and is not ready.`
}

const bindingIn = (spans: readonly TraceSpan[]) =>
  findWrite(spans, ({ request }) => String(request.attributes.path).endsWith('/binding'))

const readinessIn = (spans: readonly TraceSpan[]) =>
  findWrite(spans, ({ transaction }) => transaction.attributes['pod.ready'] === true)

/** The first write of an EndpointSlice in which the pod is ready. */
const firstSliceOf = (uid: string, recording: Recording) =>
  recording.spansNaming(uid).find(({ attributes }) => 'endpoints.ready' in attributes)

/** A Deployment creates a ReplicaSet, which creates the pod: the story begins with the request for the Deployment. */
function causes(spans: readonly TraceSpan[], recording: Recording): Step[] {
  const created = findWrite(spans, createsIt)
  return (created ? causesOf(created, recording) : []).flatMap(({ write, spans: ofCause, learned, ended }) => {
    const title = `A controller learns of ${createsIt(write) ? objectOf(write) : 'it'} by its watch`
    const titleOfEnd = `A controller learns that ${objectOf(write)} has ended`
    return [
      requestStep(write, ofCause),
      ...(learned ? arrival([learned], 'kube-controller-manager', title) : []),
      ...(ended ? arrival([ended], 'kube-controller-manager', titleOfEnd) : []),
    ]
  })
}

function creation(spans: readonly TraceSpan[], recording: Recording): Step[] {
  const write = findWrite(spans, createsIt)
  if (!write) return []
  const admission = spans.find(
    ({ name, parentSpanId }) => name === 'admission' && parentSpanId === write.request.spanId,
  )
  return [
    requestStep(write, spans),
    ...(admission ? [step('admit', admission, 'Admission checks the pod and completes it')] : []),
    storing(write, 'the pod', recording),
  ]
}

const CALLERS = ['kube-scheduler', 'kube-controller-manager', 'kubelet']

/** A request is the work of its caller. */
function requestStep(write: Write, spans: readonly TraceSpan[], label: string = verbOf(write), title?: string): Step {
  const { request } = write
  // "kubectl/v1.32.0 (linux/amd64) …"
  const caller = String(request.attributes['user_agent.original'] ?? 'Somebody').split(/[/ ]/, 1)[0]!
  const isComponent = CALLERS.includes(caller)
  const own = spans.filter(({ component }) => component.startsWith(isComponent ? caller : 'kube-apiserver'))
  const by = isComponent ? (own[0]?.component ?? caller) : USER
  const byLearner = own.some((span) => span.byLearner)
  return { ...step(label, request, title ?? `${caller} ${label}s ${objectOf(write)}`), by, kind: 'write', byLearner }
}

/** Which members had the entry on disk when the leader took it for committed. */
function storing({ transaction }: Write, what: string, { spansOf }: Recording): Step {
  const revision = String(transaction.attributes['etcd.revision'])
  const spans = spansOf(revision)
  const appends = spans.filter(({ name }) => name === 'append to the log').sort((a, b) => Number(a.endNs - b.endNs))
  const leader = appends.find(({ attributes }) => attributes['raft.leader'])
  const committed = spans.find(({ name, component }) => name === 'apply' && component === leader?.component)
  const stored: Step = {
    ...step('store', transaction, `etcd stores ${what} as revision ${revision}`),
    by: leader?.component ?? 'etcd',
    kind: 'write',
    byLearner: appends.some(({ byLearner }) => byLearner),
  }
  if (!leader || !committed) return stored
  const agreed = appends.filter(({ endNs }) => endNs <= committed.startNs).map(({ component }) => component)
  const rows = appends.map(({ component, endNs }) => [component, duration(endNs - transaction.startNs)])
  return {
    ...stored,
    text: `${listed(agreed)} had it on disk when ${leader.component}, the leader, committed it.`,
    table: [['member', 'on disk after'], ...rows],
  }
}

function scheduling(spans: readonly TraceSpan[], recording: Recording): Step[] {
  const cycles = spans.filter(({ name, attributes }) => name === 'scheduling cycle' && attributes.decision)
  const binding = bindingIn(spans)
  const node = binding?.transaction.attributes['pod.node']
  return [
    ...arrival(spans, 'kube-scheduler', 'The scheduler learns of the pod by its watch'),
    ...cycles
      .map(decisionStep)
      .filter((one, place, all) => one.text === undefined || one.text !== all[place - 1]?.text),
    ...(binding
      ? [
          requestStep(binding, spans, 'bind', `The scheduler binds the pod to ${node}`),
          storing(binding, 'the binding', recording),
        ]
      : []),
  ]
}

function decisionStep(cycle: TraceSpan): Step {
  const decision = JSON.parse(String(cycle.attributes.decision)) as SchedulingDecision
  if (!decision.scheduled)
    return { ...step('no node', cycle, 'The scheduler finds no node yet'), text: decision.message }
  const { nodeName, scores } = decision
  const chosen = step('choose', cycle, `The scheduler chooses ${nodeName}`)
  if (!scores) return { ...chosen, text: 'It is the only feasible node, so nothing is scored.' }
  const rows = Object.entries(scores.byPlugin).map(([plugin, values]) => [plugin, ...values.map(String)])
  const best = scores.nodes.filter((_, place) => scores.totals[place] === Math.max(...scores.totals))
  const text = best.length > 1 ? `${listed(best)} have the same total, so it chose among them at random.` : undefined
  const table = [['score × weight', ...scores.nodes], ...rows, [TOTAL, ...scores.totals.map(String)]]
  return { ...chosen, text, table }
}

const RUNTIME_CALLS: Readonly<Record<string, string>> = {
  'run sandbox': 'The kubelet starts the sandbox of the pod',
  'create container': 'The kubelet creates the container',
  'start container': 'The kubelet starts the container',
}

function kubelet(spans: readonly TraceSpan[]): Step[] {
  const ready = readinessIn(spans)
  // Later calls, such as those of a restart, belong to another story.
  const calls = spans.filter(
    ({ name, startNs }) => name in RUNTIME_CALLS && (!ready || startNs < ready.transaction.startNs),
  )
  return [
    ...arrival(spans, 'kubelet', 'The kubelet of the node learns of the pod by its watch'),
    ...calls.map((call) => {
      const { 'container.name': container, 'pod.ip': ip } = call.attributes
      const title = container ? `${RUNTIME_CALLS[call.name]} ${container}` : RUNTIME_CALLS[call.name]!
      return {
        ...step(call.name === 'run sandbox' ? 'sandbox' : call.name.split(' ')[0]!, call, title),
        text: ip ? `The pod has the address ${ip}.` : undefined,
      }
    }),
    ...(ready ? [requestStep(ready, spans, 'ready', 'The kubelet reports that the pod is ready')] : []),
  ]
}

/** The report that the pod has failed, if it was never ready. A kubelet that refuses a pod starts nothing before. */
function failure(spans: readonly TraceSpan[]): Step[] {
  const failed = findWrite(spans, ({ transaction }) => transaction.attributes['pod.phase'] === 'Failed')
  if (!failed || readinessIn(spans)) return []
  const { 'pod.reason': reason, 'pod.message': message } = failed.transaction.attributes
  const title = `The pod is reported as failed${reason ? `, with the reason ${reason}` : ''}`
  return [{ ...requestStep(failed, spans, 'fail', title), text: message?.toString() }]
}

/**
 * The request that made a Service select the pod, if the pod was ready before and has waited for it. It has created the
 * Service, or has changed the selector or the pod's labels.
 */
function lateChange(uid: string, spans: readonly TraceSpan[], recording: Recording): Step[] {
  const slice = firstSliceOf(uid, recording)
  const ready = readinessIn(spans)
  if (!slice || !ready) return []
  const serviceUid = slice.attributes['owner.uid']
  const ofService = typeof serviceUid === 'string' ? recording.spansOf(serviceUid) : []
  const mayBeCause = ({ request, transaction }: Write) =>
    request.startNs > ready.request.startNs &&
    request.startNs < slice.startNs &&
    !String(request.attributes.path).endsWith('/status') &&
    // The request for a Service first writes the record of the cluster IPs that are taken.
    /^\/registry\/(pods|services\/specs)\//.test(String(transaction.attributes['etcd.key']))
  const steps = [spans, ofService].flatMap((ofObject) =>
    writesIn(ofObject)
      .filter(mayBeCause)
      .map((write) => ({ ...requestStep(write, ofObject), text: 'From now on, the Service selects the pod.' })),
  )
  return steps.sort((a, b) => Number(a.startNs - b.startNs)).slice(-1)
}

function service(uid: string, spans: readonly TraceSpan[], recording: Recording): Step[] {
  const slice = firstSliceOf(uid, recording)
  // A pod that was not ready for a while gets its rules again.
  const ofRules = spans.filter(({ name }) => name === 'write rules')
  const rules = ofRules.filter(
    (one, place) => ofRules.findIndex(({ component }) => component === one.component) === place,
  )
  const byController = spans.some(({ component, byLearner }) => component === 'kube-controller-manager' && byLearner)
  const endpoint =
    slice && step('endpoint', slice, 'The EndpointSlice controller makes the pod an endpoint of its Service')
  return [
    ...(endpoint
      ? [{ ...endpoint, by: 'kube-controller-manager', kind: 'write' as const, byLearner: byController }]
      : []),
    ...rules.map((rule) =>
      step('rules', rule, `kube-proxy of ${rule.component.slice('kube-proxy-'.length)} writes rules for the pod`),
    ),
  ]
}

function arrival(spans: readonly TraceSpan[], program: string, title: string): Step[] {
  const event = spans.find(({ name, component }) => name === 'watch event' && component.startsWith(program))
  if (!event) return []
  // Of all that follows a watch, learners write only the informer of the controllers.
  return [
    {
      ...step('watch', event, title),
      kind: 'watch',
      byLearner: event.byLearner && program === 'kube-controller-manager',
    },
  ]
}

function step(label: string, { component, startNs, endNs, byLearner }: TraceSpan, title: string): Step {
  return { by: component, kind: 'work', label, title, startNs, endNs, byLearner }
}
