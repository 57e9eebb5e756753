import type { ReplicaSetStatus } from 'kubernetes-types/apps/v1.js'
import { proportionalSizes } from '#controllers/deployment/proportions.ts'
import { MAX_REPLICAS } from '#controllers/deployment/revisions.ts'
import { rollingUpdateStep } from '#controllers/deployment/rolling-update.ts'
import type { FigureDemo, Show } from '#testing/demo.ts'
import { type Row, showRows } from '#testing/demo-rows.ts'
import { ago, deployment, replicaSet } from '../support/objects.ts'

/** Wrong code may scale up and down without end, or to any size. */
const MAX_ROWS = 24
const MAX_DRAWN = 11
const LANES = ['what happens', 'old pods', 'new pods']
const LEGEND = '● is an available pod, and ○ an unavailable one.'
const LIMIT_TESTS = [
  'is created with as many replicas as maxSurge allows',
  'grows when the old ones shrink',
  'shrink as far as maxUnavailable allows',
  'keep all pods if none may be unavailable',
  'do not shrink for new pods that do not exist yet',
]

interface Update {
  readonly replicas: number
  readonly maxSurge: number | string
  readonly maxUnavailable: number | string
  /** What these limits promise: at least so many available pods, and at most so many pods. */
  readonly promise: readonly [least: number, most: number]
  /** The old ReplicaSets, if there is more than one. */
  readonly old?: readonly { readonly size: number; readonly available: number }[]
  /** The new pods become ready, and crash before they are available. */
  readonly crashes?: boolean
}

/** A ReplicaSet. Its pods follow its size at once, and its status later. */
interface Version {
  readonly name: string
  size: number
  ready: number
  available: number
  status: ReplicaSetStatus
}

export const demo: FigureDemo = {
  about: `You update the shop's 4 pods, with maxSurge 1 and maxUnavailable 1. The status of a ReplicaSet lags behind its spec. ${LEGEND}`,
  lanes: LANES,
  tests: LIMIT_TESTS,
  play: (show) => roll(show, { replicas: 4, maxSurge: 1, maxUnavailable: 1, promise: [3, 5] }),
}

export const crashingVersion: FigureDemo = {
  about: `You update the shop's 4 pods, with maxUnavailable 0. Version 2 becomes ready, but crashes before minReadySeconds have passed. ${LEGEND}`,
  lanes: LANES,
  tests: ['keep all pods if none may be unavailable', ...LIMIT_TESTS],
  play: (show) => roll(show, { replicas: 4, maxSurge: 1, maxUnavailable: 0, promise: [4, 5], crashes: true }),
}

export const defaultLimits: FigureDemo = {
  about: `You update the shop's 3 pods. maxSurge and maxUnavailable are both 25%. ${LEGEND}`,
  lanes: LANES,
  tests: ['are rounded up and down'],
  play: (show) => roll(show, { replicas: 3, maxSurge: '25%', maxUnavailable: '25%', promise: [3, 4] }),
}

export const fullCluster: FigureDemo = {
  about: `The cluster is full, so you update the shop's 3 pods with maxSurge 0 and maxUnavailable 25%. ${LEGEND}`,
  lanes: LANES,
  tests: ['are rounded up and down', ...LIMIT_TESTS],
  play: (show) => roll(show, { replicas: 3, maxSurge: 0, maxUnavailable: '25%', promise: [2, 3] }),
}

export const repairedVersion: FigureDemo = {
  about: `Version 2 is broken, so you release version 3. The shop has 4 replicas, maxSurge 1 and maxUnavailable 1. ${LEGEND}`,
  lanes: LANES,
  tests: ['lose the pods that are not available first', ...LIMIT_TESTS],
  play(show) {
    const old = [
      { size: 3, available: 3 },
      { size: 2, available: 0 },
    ]
    return roll(show, { replicas: 4, maxSurge: 1, maxUnavailable: 1, promise: [3, 5], old })
  },
}

export const scaledMeanwhile: FigureDemo = {
  about:
    'An update with maxSurge 3 is stuck, because version 2 is broken. In each row, you change the number of replicas.',
  lanes: ['replicas', 'pods of version 1', 'pods of version 2'],
  tests: [
    'gives each ReplicaSet its share',
    'gives what is left over',
    'to 0 removes all',
    'always gives the right total',
  ],
  play(show) {
    const rows = [scale(8, 5, 15), scale(8, 5, 5), scale(5, 5, 8), scale(5, 5, 6), scale(8, 5, 0)]
    return showRows(show, rows, 'Each version keeps its share of the pods.')
  },
}

function roll(show: Show, update: Update): string {
  const { replicas, maxSurge, maxUnavailable, crashes, old = [{ size: replicas, available: replicas }] } = update
  const [least, most] = update.promise
  const strategy = { type: 'RollingUpdate', rollingUpdate: { maxSurge, maxUnavailable } }
  const shop = deployment({ replicas, strategy, minReadySeconds: crashes ? 20 : 0 })
  const versions = old.map(({ size, available }, at) => versionOf(at + 1, size, available))
  const total = (field: 'size' | 'available') => versions.reduce((sum, version) => sum + version[field], 0)
  const history: { available: number; size: number }[] = []

  function record(what: string): void {
    const now = { available: total('available'), size: total('size') }
    history.push(now)
    const cells = [what, drawn(versions.slice(0, old.length)), drawn(versions.slice(old.length))]
    show({ cells, harm: now.available < least || now.size > most })
  }

  /** Returns whether the controller has changed anything. */
  function reconcile(): boolean {
    const sets = versions.map(({ name, size, status }) => replicaSet(name, size, { status }))
    const step = rollingUpdateStep({
      deployment: shop,
      oldReplicaSets: sets.slice(0, old.length),
      newReplicaSet: sets[old.length],
    })
    const changed = versions.filter(({ name, size }) => !Object.is(step.scaleTo[name] ?? size, size))
    for (const version of changed) resize(version, step.scaleTo[version.name]!)
    if (step.createWith !== undefined) {
      versions.push(versionOf(old.length + 1, step.createWith, 0))
      changed.push(versions.at(-1)!)
    }
    if (changed.length > 0) record(changed.map(({ name, size }) => `${name} is scaled to ${size}`).join(', '))
    return changed.length > 0
  }

  record('the update begins')
  while (history.length < MAX_ROWS) {
    if (versions.some(({ size }) => !Number.isInteger(size) || size < 0)) {
      show({ text: 'The API server refuses this size.', harm: true })
      return "The shop's update is stuck, because the controller asks for an impossible number of pods."
    }
    if (reconcile()) continue
    for (const version of versions) version.status = statusOf(version)
    if (reconcile()) continue
    const newest = versions[old.length]
    if (!newest || newest.ready === newest.size) break
    newest.ready = newest.size
    if (!crashes) newest.available = newest.size
    record('new pods become ready')
  }
  if (crashes) record('the new pods crash')

  const fewest = Math.min(...history.map(({ available }) => available))
  const peak = Math.max(...history.map(({ size }) => size))
  if (fewest < least) return `The shop must keep ${least} pods available, but was down to ${fewest}.`
  if (peak > most) return `The shop may have at most ${most} pods during the update, but had ${peak}.`
  const updated = versions[old.length]?.size ?? 0
  if (crashes || (updated === replicas && total('size') === replicas)) {
    return `The shop always had at least ${fewest} available pods, and at most ${peak} in all.`
  }
  show({ text: 'The update gets no further.', harm: true })
  return `The update should end with ${replicas} new pods, but stops at ${updated} new and ${total('size') - updated} old.`
}

function versionOf(number: number, size: number, available: number): Version {
  const pods = { size, ready: available, available }
  return { name: `v${number}`, ...pods, status: statusOf(pods) }
}

/** A ReplicaSet gives up its broken pods first. */
function resize(version: Version, size: number): void {
  version.size = size
  version.ready = Math.min(version.ready, size)
  version.available = Math.min(version.available, size)
}

function statusOf({ size, ready, available }: Omit<Version, 'name' | 'status'>): ReplicaSetStatus {
  return {
    replicas: size,
    ...(ready > 0 && { readyReplicas: ready }),
    ...(available > 0 && { availableReplicas: available }),
  }
}

function drawn(versions: readonly Version[]): string {
  const pods = versions.flatMap(({ size, available }) =>
    Array.from({ length: Math.min(size, MAX_DRAWN) }, (_, at) => (at < available ? '●' : '○')),
  )
  return pods.join(' ') || 'none'
}

function scale(working: number, broken: number, replicas: number): Row {
  const maxSurge = 3
  const before = working + broken
  const annotations = { [MAX_REPLICAS]: String(before) }
  const strategy = { type: 'RollingUpdate', rollingUpdate: { maxSurge, maxUnavailable: 2 } }
  const { v1 = working, v2 = broken } = proportionalSizes(
    deployment({ replicas, strategy }, { status: { replicas: before } }),
    [
      replicaSet('v1', working, { metadata: { annotations, creationTimestamp: ago(600) } }),
      replicaSet('v2', broken, { metadata: { annotations, creationTimestamp: ago(60) } }),
    ],
  )
  const cells = [`${before - maxSurge} → ${replicas}`, `${working} → ${v1}`, `${broken} → ${v2}`]
  const allowed = replicas === 0 ? 0 : replicas + maxSurge
  if (v1 + v2 !== allowed) {
    return {
      cells,
      damage: `With ${replicas} replicas, the shop should have ${allowed} pods during the update, but has ${v1 + v2}.`,
    }
  }
  if (Math.abs(v2 - (broken * allowed) / before) < 1) return { cells }
  return { cells, damage: `The broken version had ${broken} of ${before} pods, and now has ${v2} of ${allowed}.` }
}
