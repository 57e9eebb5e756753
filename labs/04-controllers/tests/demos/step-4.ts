import { recreateStep } from '#controllers/deployment/recreate.ts'
import { findNewReplicaSet, POD_TEMPLATE_HASH } from '#controllers/deployment/rollout.ts'
import { podTemplateHash } from '#controllers/deployment/template-hash.ts'
import type { PodTemplateSpec, ReplicaSet, Stored } from '#kit/api/objects.ts'
import { counted } from '#kit/counted.ts'
import type { FigureDemo, Show } from '#testing/demo.ts'
import { type Row, showRows } from '#testing/demo-rows.ts'
import { ago, controlledBy, deployment, pod, replicaSet, template } from '../support/objects.ts'

const TICK_SECONDS = 10
const STOP_SECONDS = 30
const END_SECONDS = 50
const LANES = ['time', 'old version', 'new version']
const RECREATE_TESTS = [
  'first scales the old ReplicaSets to 0',
  'then waits until the last old pod has stopped',
  'then creates or scales the new ReplicaSet',
]

export const demo: FigureDemo = {
  about: "You update the shop's database, which has one pod and the strategy Recreate. It needs 30 seconds to stop.",
  lanes: LANES,
  tests: RECREATE_TESTS,
  play: (show) => recreate(show, {}),
}

export const missingPod: FigureDemo = {
  about: "You update the shop's database with Recreate, just as the old ReplicaSet replaces a deleted pod.",
  lanes: LANES,
  tests: RECREATE_TESTS,
  play: (show) => recreate(show, { isBeingReplaced: true }),
}

export const rollback: FigureDemo = {
  about:
    "You roll the shop's database back with Recreate, so its new ReplicaSet exists already. The old one also has a pod that failed last week.",
  lanes: LANES,
  tests: RECREATE_TESTS,
  play: (show) => recreate(show, { isRollback: true }),
}

const FIRST = template('shop:1')
const REORDERED = { spec: { containers: [{ image: 'shop:1', name: 'main' }] }, metadata: FIRST.metadata }
const EDITS: Readonly<Record<string, PodTemplateSpec>> = {
  'a new image': template('shop:2'),
  'a new variable': { ...FIRST, spec: { containers: [{ ...FIRST.spec.containers[0]!, env: [{ name: 'SALE' }] }] } },
  'a new label': { ...FIRST, metadata: { labels: { ...FIRST.metadata.labels, tier: 'front' } } },
  'kubectl rollout restart': { ...FIRST, metadata: { ...FIRST.metadata, annotations: { restartedAt: ago(0) } } },
}

export const templates: FigureDemo = {
  about:
    'The shop runs in the ReplicaSet shop-1. In each row, the controller looks for the ReplicaSet of its template.',
  lanes: ['after', 'the controller'],
  tests: [
    'ignores the label pod-template-hash',
    'ignores the order of fields',
    'notices every other difference',
    'chooses the oldest of several',
  ],
  play(show) {
    const running = replicaSetOfFirst('shop-1', 3, 600)
    const look = (what: string, wanted: PodTemplateSpec, replicaSets = [running]): Row => {
      const found = findNewReplicaSet(deployment({ template: wanted }), replicaSets)?.metadata.name
      const cells = [what, found ? `uses ${found}` : 'creates a ReplicaSet']
      if (what in EDITS) return { cells, damage: found && `After ${what}, the shop keeps its old pods.` }
      if (found === running.metadata.name) return { cells }
      return { cells, damage: "The shop's template has not changed, but all its pods are replaced." }
    }
    const rows = [
      look('no change', FIRST),
      look('a new order of the same fields', REORDERED),
      look('somebody adds an empty copy', FIRST, [replicaSetOfFirst('copy', 0, 1), running]),
      ...Object.entries(EDITS).map(([what, edited]) => look(what, edited)),
    ]
    return showRows(show, rows, "The shop's pods are replaced exactly when its template changes.")
  },
}

export const names: FigureDemo = {
  about: "The controller has created the shop's ReplicaSet. In each row, it sends another one to the API server.",
  lanes: ['after', 'the name', 'the API server'],
  tests: [
    'is the same for equal templates',
    'is different for different templates',
    'can be a label and part of a name',
  ],
  play(show) {
    const taken = podTemplateHash(FIRST)
    const create = (what: string, hash: string, isRepeated = false): Row => {
      const row = (answer: string, damage?: string) => ({ cells: [what, `shop-${hash}`, answer], damage })
      if (!/^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/.test(hash)) {
        return row('Invalid', `"${hash}" is not valid in a name and a label, so the shop gets no new pods.`)
      }
      if (hash === taken) {
        return row('AlreadyExists', isRepeated ? undefined : `After ${what}, the shop's new ReplicaSet is refused.`)
      }
      return row(
        'creates it',
        isRepeated
          ? 'The shop has two ReplicaSets for one template, and so twice as many pods as it asked for.'
          : undefined,
      )
    }
    const rows = [
      create('a retry, with fields in another order', podTemplateHash(REORDERED), true),
      create('a collision of names', podTemplateHash(FIRST, 1)),
      ...Object.entries(EDITS).map(([what, edited]) => create(what, podTemplateHash(edited))),
    ]
    return showRows(show, rows, 'Each template of the shop gets exactly one ReplicaSet.')
  },
}

function recreate(show: Show, { isBeingReplaced = false, isRollback = false }): string {
  const database = deployment({ replicas: 1, strategy: { type: 'Recreate' } })
  const ownedBy = (name: string) => controlledBy(replicaSet(name, 1))
  const phase = isBeingReplaced ? 'Pending' : 'Running'
  let oldSize = 1
  let newSize = isRollback ? 0 : undefined
  let oldEndsAt = Infinity
  let overlapSeconds = 0
  for (let seconds = 0; seconds <= END_SECONDS; seconds += TICK_SECONDS) {
    const oldRuns = seconds < oldEndsAt
    const pods = isRollback ? [pod('failed', { phase: 'Failed', metadata: ownedBy('old') })] : []
    // The replacement is on its way while the controller decides for the first time.
    if (oldRuns && !(isBeingReplaced && seconds === 0)) {
      pods.push(
        pod('old', { phase, metadata: { ...ownedBy('old'), ...(oldSize === 0 && { deletionTimestamp: ago(0) }) } }),
      )
    }
    if (newSize) pods.push(pod('new', { metadata: ownedBy('new') }))

    const newReplicaSet = newSize === undefined ? undefined : replicaSet('new', newSize)
    const step = recreateStep(
      { deployment: database, newReplicaSet, oldReplicaSets: [replicaSet('old', oldSize)] },
      pods,
    )
    oldSize = step.scaleTo.old ?? oldSize
    newSize = newReplicaSet ? (step.scaleTo.new ?? newSize) : step.createWith
    if (oldSize === 0) oldEndsAt = Math.min(oldEndsAt, seconds + STOP_SECONDS)

    const overlaps = oldRuns && Boolean(newSize)
    if (overlaps) overlapSeconds += TICK_SECONDS
    const oldState = oldSize === 0 ? 'is stopping' : 'runs'
    const cells = [`${seconds} s`, oldRuns ? oldState : 'is gone', newSize ? 'runs' : 'waits']
    show({ cells, harm: overlaps || (seconds === END_SECONDS && newSize !== 1) })
  }
  if (overlapSeconds > 0) return `Two versions of the database wrote to one disk for ${overlapSeconds} seconds.`
  if (newSize !== 1) return `The database asked for 1 pod of the new version, and has ${counted(newSize ?? 0, 'pod')}.`
  return 'The new database started only after the old one had stopped.'
}

/** An older controller has chosen its hash. */
function replicaSetOfFirst(name: string, replicas: number, ageSeconds: number): Stored<ReplicaSet> {
  const labels = { ...FIRST.metadata.labels, [POD_TEMPLATE_HASH]: name }
  const spec = { selector: { matchLabels: labels }, template: { ...FIRST, metadata: { labels } } }
  return replicaSet(name, replicas, { spec, metadata: { labels, creationTimestamp: ago(ageSeconds) } })
}
