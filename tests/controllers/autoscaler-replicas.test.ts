/** Each number of replicas in the tables is what the controller manager of Kubernetes 1.32.3 chose for the same input. */
import { expect, it } from 'vitest'
import { measure } from '#controllers/given/autoscaler/measure.ts'
import { type AutoscalerWorld, reconcileAutoscaler } from '#controllers/given/autoscaler/reconcile.ts'
import type { HorizontalPodAutoscaler, Pod, Stored } from '#kit/api/objects.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'

const ago = (seconds: number) => new Date(-seconds * 1000).toISOString()
const named = (name: string) => ({ name, uid: name, resourceVersion: '1', creationTimestamp: ago(3600) })
const container = (name: string) => ({ name, resources: { requests: { cpu: '1' } } })
const running = (ageSeconds: number, ready: string, sinceSeconds: number) => ({
  status: {
    phase: 'Running',
    startTime: ago(ageSeconds),
    conditions: [{ type: 'Ready', status: ready, lastTransitionTime: ago(sinceSeconds) }],
  },
})

const ORDINARY = { spec: { containers: [container('main')] }, ...running(3600, 'True', 3500) }
const PENDING = { status: { phase: 'Pending' } }
const STARTING = running(20, 'False', 20)
const JUST_READY = running(40, 'True', 5)
const NO_LONGER_READY = running(3600, 'False', 20)
const SIDECAR = { spec: { ...ORDINARY.spec, initContainers: [{ ...container('idle'), restartPolicy: 'Always' }] } }
const SHRINKS_AT_ONCE = { behavior: { scaleDown: { stabilizationWindowSeconds: 0 } } }
const GROWS_LATE = { behavior: { scaleUp: { stabilizationWindowSeconds: 300 } } }
const HALF_CPU = {
  type: 'Resource',
  resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } },
}

interface UsedPod {
  readonly millicores: number | undefined
  readonly traits: object
}

interface Settings {
  readonly replicas?: number
  readonly behavior?: object
}

const pods = (count: number, millicores?: number, traits = {}) => Array<UsedPod>(count).fill({ millicores, traits })

function worldOf(all: readonly UsedPod[], { replicas = all.length, behavior }: Settings = {}): AutoscalerWorld {
  const usage = new Map<string, string>()
  for (const [index, { millicores }] of all.entries()) {
    if (millicores !== undefined) usage.set(`p${index}/main/cpu`, `${millicores}m`).set(`p${index}/idle/cpu`, '0')
  }
  const spec = { maxReplicas: 40, metrics: [HALF_CPU], behavior }
  return {
    autoscaler: { metadata: named('shop'), spec } as Stored<HorizontalPodAutoscaler>,
    scale: { resource: 'deployments', object: { spec: { replicas } } },
    pods: all.map(({ traits }, index) => ({ metadata: named(`p${index}`), ...ORDINARY, ...traits }) as Stored<Pod>),
    usage,
    proposals: [],
    events: [],
    nowMs: 0,
  }
}

it.each<[string, number, UsedPod[], Settings]>([
  ['1 pod far above the target', 4, pods(1, 4000), {}],
  ['2 pods far above the target', 4, pods(2, 2000), {}],
  ['3 pods far above the target', 6, pods(3, 2000), {}],
  ['2 pods far above the target, with a behavior', 6, pods(2, 2000), SHRINKS_AT_ONCE],
  ['4 full pods, 2 of them no longer ready', 8, [...pods(2, 1000), ...pods(2, 1000, NO_LONGER_READY)], {}],
  ['2 full pods that are no longer ready', 4, pods(2, 1000, NO_LONGER_READY), {}],
  ['4 idle and 4 Pending pods', 1, [...pods(4, 100), ...pods(4, undefined, PENDING)], SHRINKS_AT_ONCE],
  ['2 full pods, with a window for growth', 2, pods(2, 1000), GROWS_LATE],
  ['2 full pods with idle sidecars', 2, pods(2, 1000, SIDECAR), {}],
  ['8 quiet pods and 2 unmeasured surge pods', 8, [...pods(8, 290), ...pods(2)], { ...SHRINKS_AT_ONCE, replicas: 8 }],
  ['6 replicas, of which 4 exist', 4, pods(4, 440), { ...SHRINKS_AT_ONCE, replicas: 6 }],
  ['2 pods at the target, and 2 busy new ones', 4, [...pods(2, 500), ...pods(2, 1500, JUST_READY)], {}],
  ['2 busy pods, and 1 that starts', 4, [...pods(2, 840), ...pods(1, 0, STARTING)], {}],
])('%s: %i replicas', (_, expected, all, settings) => {
  const change = reconcileAutoscaler(worldOf(all, settings)).event?.change ?? 0
  expect((settings.replicas ?? all.length) + change).toBe(expected)
})

it.each<[string, number, UsedPod[]]>([
  ['6 pods at 58.6 percent', 7, pods(6, 586)],
  ['2 pods at 75.5 percent', 3, pods(2, 755)],
])('%s: %i replicas', (_, expected, all) => {
  onlyForOurSolution(4, 'that the usage is rounded down to a whole percent')
  expect(all.length + (reconcileAutoscaler(worldOf(all)).event?.change ?? 0)).toBe(expected)
})

it('needs a request in every container', () => {
  const spec = { containers: [container('main'), { name: 'idle' }] }
  const { event, actions } = reconcileAutoscaler(worldOf(pods(2, 1000, { spec })))
  const message = 'failed to get cpu utilization: missing request for cpu in container idle of Pod p0'
  expect(event).toBeUndefined()
  expect(actions[0]).toMatchObject({ note: { message } })
})

it("compares the usage with a pod's own request, if it has one", () => {
  const spec = { containers: [{ name: 'main' }], resources: { requests: { cpu: '500m' } } }
  expect(reconcileAutoscaler(worldOf(pods(2, 500, { spec }))).event?.change).toBe(2)
})

it('has a tolerance for each direction', () => {
  const behavior = { scaleUp: { tolerance: '20m' }, scaleDown: { tolerance: '0.3', stabilizationWindowSeconds: 0 } }
  const changeFor = (all: UsedPod[]) => reconcileAutoscaler(worldOf(all, { behavior })).event?.change ?? 0
  // The target is 500 millicores.
  expect([505, 530, 400, 250].map((millicores) => changeFor(pods(10, millicores)))).toEqual([0, 1, 0, -5])
  expect(changeFor([...pods(9, 530), ...pods(1)]), 'the unmeasured pod may be idle').toBe(0)
})

it('says that minReplicas: 0 has no effect, because its metrics are not available', () => {
  const world = worldOf(pods(2, 0))
  const spec = { ...world.autoscaler.spec!, minReplicas: 0, metrics: [{ type: 'External' }] }
  const { event, actions } = reconcileAutoscaler({ ...world, autoscaler: { ...world.autoscaler, spec } })
  const message = 'metrics of the type External are not available in this cluster, so minReplicas: 0 has no effect'
  expect(event).toBeUndefined()
  expect(actions[0]).toMatchObject({ note: { message } })
})

it('grows when the window for growth has passed', () => {
  const world = worldOf(pods(2, 1000), GROWS_LATE)
  const { proposals = [] } = reconcileAutoscaler(world)
  const changeAt = (nowMs: number) => reconcileAutoscaler({ ...world, proposals, nowMs }).event?.change
  expect([299_000, 301_000].map(changeAt)).toEqual([undefined, 2])
})

it('does not round an average value to a whole percent (calcPlainMetricReplicas)', () => {
  const resource = { name: 'cpu', target: { type: 'AverageValue', averageValue: '1' } }
  expect(measure({ type: 'Resource', resource }, worldOf(pods(2, 1505)), 2).proposed).toBe(4)
})

it('counts a policy from the start of its period (calculateScaleUpLimitWithScalingRules)', () => {
  const behavior = { scaleUp: { policies: [{ type: 'Pods', value: 1, periodSeconds: 60 }] } }
  // There were 6 pods at the start of the period, so the policy allows 7.
  const world = { ...worldOf(pods(2, 4000), { behavior }), events: [{ atMs: -30_000, change: -4 }] }
  expect(reconcileAutoscaler(world).event?.change).toBe(5)
})

const SHRINKS_SLOWLY = {
  behavior: { scaleDown: { stabilizationWindowSeconds: 0, policies: [{ type: 'Pods', value: 1, periodSeconds: 60 }] } },
}

it.each<[string, UsedPod[], Settings]>([
  ['DesiredWithinRange', pods(2, 1000), {}],
  ['ScaleUpLimit', pods(2, 2000), {}],
  ['TooManyReplicas', pods(30, 2000), {}],
  ['ScaleDownLimit', pods(6, 0), SHRINKS_SLOWLY],
  ['TooFewReplicas', pods(2, 0), SHRINKS_SLOWLY],
])('names the limit that applies (convertDesiredReplicasWithBehaviorRate): %s', (reason, all, settings) => {
  const conditions = expect.arrayContaining([expect.objectContaining({ type: 'ScalingLimited', reason })])
  expect(reconcileAutoscaler(worldOf(all, settings)).actions.at(-1)).toMatchObject({
    object: { status: { conditions } },
  })
})
