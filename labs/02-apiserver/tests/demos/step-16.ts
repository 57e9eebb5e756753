import { mayGoUnhealthy } from '#apiserver/counting/disruptions.ts'
import { addedBy, chargeAll, type QuotaStore } from '#apiserver/counting/quotas.ts'
import type { Pod, PodDisruptionBudget, ResourceQuota, Stored } from '#kit/api/objects.ts'
import { counted } from '#kit/counted.ts'
import type { Amounts } from '#kit/counting/amounts.ts'
import type { FigureDemo } from '#testing/demo.ts'
import { type Row, showRows } from '#testing/demo-rows.ts'
import { stored } from './objects.ts'

const SERVER = 'API server'
const QUOTA = 'quota in etcd'
const MAX_PODS = 10

type Quotas = Record<string, Stored<ResourceQuota>>

const quota = (name: string, hard: Amounts, used: Amounts) =>
  stored<ResourceQuota>({ name }, { spec: { hard }, status: { hard, used } })

export const demo: FigureDemo = {
  about: "The shop's quota allows 10 pods, and it has 9. The pods a, b and c are created at the same moment.",
  lanes: [SERVER, QUOTA],
  tests: [
    'allows usage up to exactly the limit',
    'refuses more than the limit',
    'is decided again if it has changed',
    'is never exceeded, even by',
  ],
  async play(show) {
    let pods = MAX_PODS - 1
    const quotas = { shop: quota('shop', { pods: `${MAX_PODS}` }, { pods: `${pods}` }) }
    const used = () => `${quotas.shop.status?.used?.pods} of ${MAX_PODS} used`

    async function create(name: string): Promise<void> {
      const store = storeOf(quotas, (access) => {
        if (access === 'read') show({ who: QUOTA, to: SERVER, text: `for ${name}: ${used()}` })
        else show({ who: SERVER, to: QUOTA, text: `for ${name}: set ${used()}` })
      })
      const refusal = await chargeAll(['shop'], { pods: '1' }, store)
      if (!refusal) pods++
      show({ who: SERVER, text: `${refusal ? 'refuses' : 'creates'} pod ${name}`, harm: !refusal && pods > MAX_PODS })
    }

    await Promise.all(['a', 'b', 'c'].map(create))
    if (pods < MAX_PODS) show({ text: 'There was room, but all three pods were refused.', harm: true })
    return `The quota allows ${MAX_PODS} pods, and the shop has ${pods}.`
  },
}

interface Write {
  readonly what: string
  readonly usage: Amounts
  readonly before?: Amounts
  /** An administrator has just lowered the limit to this. */
  readonly maxCpus?: string
  readonly hasNoRoom?: boolean
  /** What the shop really uses afterwards. */
  readonly inUse: readonly [pods: number, services: number, cpus: number]
}

const podWith = (cpu: string) => ({ pods: '1', cpu, memory: '1Gi' })
const WRITES: readonly Write[] = [
  { what: 'a pod with 2 CPUs', usage: podWith('2'), inUse: [4, 1, 8] },
  { what: 'a pod with 4 CPUs', usage: podWith('4'), inUse: [4, 1, 10] },
  { what: 'a pod with 5 CPUs', usage: podWith('5'), hasNoRoom: true, inUse: [3, 1, 6] },
  { what: 'a resize from 2 to 5 CPUs', usage: podWith('5'), before: podWith('2'), inUse: [3, 1, 9] },
  {
    what: 'a resize from 2 CPUs to 1 that etcd fails to store',
    usage: podWith('1'),
    before: podWith('2'),
    inUse: [3, 1, 6],
  },
  { what: 'a Service after the limit fell to 4 CPUs', usage: { services: '1' }, maxCpus: '4', inUse: [3, 2, 6] },
  {
    what: 'a new label after the limit fell to 4 CPUs',
    usage: podWith('2'),
    before: podWith('2'),
    maxCpus: '4',
    inUse: [3, 1, 6],
  },
]

export const twoQuotas: FigureDemo = {
  about:
    'One quota allows 10 pods and 5 Services, and another one 10 CPUs. Each row starts from a shop that uses 3 pods, 1 Service and 6 CPUs.',
  lanes: ['the request', 'the answer', 'charged afterwards'],
  tests: [
    'is charged with what a write adds',
    'allows usage up to exactly the limit',
    'that is already exceeded refuses only',
    'refuses more than the limit',
    'is not charged if another quota is full',
  ],
  play: async (show) => showRows(show, await Promise.all(WRITES.map(charge)), 'The quotas count what the shop uses.'),
}

export const drain: FigureDemo = {
  about: "A node is drained. The shop's budget demands 2 healthy pods, and allows no more disruptions.",
  lanes: ['the pod on the node', 'the shop', 'the pod'],
  tests: ['of a pod that is not ready is free if enough other pods are healthy'],
  play(show) {
    const evictions = [
      { ready: 'True', healthy: 2 },
      { ready: 'True', healthy: 2, policy: 'AlwaysAllow' },
      { ready: 'False', healthy: 2 },
      { ready: 'Unknown', healthy: 2 },
      { ready: 'False', healthy: 1 },
      { ready: 'False', healthy: 1, policy: 'AlwaysAllow' },
    ]
    return showRows(show, evictions.map(evict), 'The drain takes only pods that the shop can spare.')
  },
}

async function charge({ what, usage, before, maxCpus = '10', hasNoRoom, inUse }: Write): Promise<Row> {
  const quotas = {
    objects: quota('objects', { pods: '10', services: '5' }, { pods: '3', services: '1' }),
    compute: quota('compute', { cpu: maxCpus }, { cpu: '6' }),
  }
  const refusal = await chargeAll(Object.keys(quotas), addedBy(usage, before), storeOf(quotas))
  const { pods, services } = quotas.objects.status?.used ?? {}
  const charged = describeUsage([pods, services, quotas.compute.status?.used?.cpu].map((text) => Number(text ?? 0)))
  const cells = [what, refusal ? 'refused' : 'allowed', charged]
  if (refusal && !hasNoRoom)
    return { cells, damage: `The quotas refuse ${what}, although the request needs nothing that is used up.` }
  if (!refusal && hasNoRoom) return { cells, damage: `The shop gets ${what}, and exceeds its quota.` }
  if (charged === describeUsage(inUse)) return { cells }
  return { cells, damage: `The shop uses ${describeUsage(inUse)}, but is charged for ${charged}.` }
}

function describeUsage([pods = 0, services = 0, cpus = 0]: readonly number[]): string {
  return `${counted(pods, 'pod')}, ${counted(services, 'Service')} and ${counted(cpus, 'CPU')}`
}

function evict({ ready, healthy, policy }: { ready: string; healthy: number; policy?: string }): Row {
  const conditions = [
    { type: 'PodScheduled', status: 'True' },
    { type: 'Ready', status: ready },
  ]
  const status = { currentHealthy: healthy, desiredHealthy: 2, expectedPods: 3, disruptionsAllowed: 0 }
  const isEvicted = mayGoUnhealthy(
    stored<Pod>({}, { status: { phase: 'Running', conditions } }),
    stored<PodDisruptionBudget>({}, { spec: { minAvailable: 2, unhealthyPodEvictionPolicy: policy }, status }),
  )
  const shop = `${healthy} healthy${policy ? `, ${policy}` : ''}`
  const cells = [`PodScheduled: True, Ready: ${ready}`, shop, isEvicted ? 'is evicted' : 'stays']
  const isProtected = ready === 'True' || (healthy < status.desiredHealthy && !policy)
  if (isEvicted && ready === 'True')
    return { cells, damage: 'The budget demands 2 healthy pods, and the drain leaves 1.' }
  if (isEvicted && isProtected)
    return {
      cells,
      damage: 'The shop already has too few healthy pods, and the drain evicts one that may soon be ready.',
    }
  if (!isEvicted && !isProtected) return { cells, damage: 'A broken pod that serves no customer blocks the drain.' }
  return { cells }
}

/** A write takes a moment, and is decided again if another one was faster. */
function storeOf(quotas: Quotas, onAccess?: (access: 'read' | 'write') => void): QuotaStore {
  const store: QuotaStore = {
    async read(name) {
      onAccess?.('read')
      return structuredClone(quotas[name]!)
    },
    async update(name, decide) {
      const seen = quotas[name]!
      const copy = structuredClone(seen)
      const decided = await Promise.resolve(decide(copy))
      if (decided === copy) return
      if (quotas[name] !== seen) return store.update(name, decide)
      quotas[name] = decided
      onAccess?.('write')
    },
  }
  return store
}
