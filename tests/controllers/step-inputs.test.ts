/** Given code hands the functions of the steps only inputs that their comments promise. */
import { describe, expect, it, vi } from 'vitest'
import { scalingStep } from '#controllers/deployment/proportions.ts'
import { recreateStep } from '#controllers/deployment/recreate.ts'
import { MAX_REPLICAS } from '#controllers/deployment/revisions.ts'
import { packSlices } from '#controllers/endpoints/pack.ts'
import { endpointPorts } from '#controllers/endpoints/pod-endpoint.ts'
import { endpointSubsets } from '#controllers/endpoints/subsets.ts'
import { reconcileAutoscaler } from '#controllers/given/autoscaler/reconcile.ts'
import { reconcileDeployment } from '#controllers/given/deployment/reconcile.ts'
import { reconcileEndpointSlices, reconcileEndpoints } from '#controllers/given/endpoints/reconcile.ts'
import { createReconcileLoop } from '#controllers/given/framework/control-loop.ts'
import { stabilized } from '#controllers/workloads/autoscaler.ts'
import { Workqueue } from '#controllers/workqueue.ts'
import type { Deployment, EndpointSlice, HorizontalPodAutoscaler, Pod, ReplicaSet, Stored } from '#kit/api/objects.ts'
import { systemClock } from '#kit/contracts/clock.ts'
import { silentLog } from '#kit/contracts/log.ts'
import {
  controlledBy,
  deployment,
  NOW_MS,
  pod,
  replicaSet,
  service,
  stored,
  template,
} from '../../labs/04-controllers/tests/support/objects.ts'

vi.mock('#controllers/deployment/proportions.ts', { spy: true })
vi.mock('#controllers/deployment/recreate.ts', { spy: true })
vi.mock('#controllers/endpoints/pack.ts', { spy: true })
vi.mock('#controllers/endpoints/pod-endpoint.ts', { spy: true })
vi.mock('#controllers/endpoints/subsets.ts', { spy: true })
vi.mock('#controllers/workloads/autoscaler.ts', { spy: true })

describe('a Deployment', () => {
  const strategy = { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
  const web = deployment({ replicas: 4, strategy, template: template('new') }, { status: { replicas: 5 } })

  /** Its name is also its image. */
  function owned(name: string, replicas: number, availableReplicas: number, annotations = {}): Stored<ReplicaSet> {
    return replicaSet(name, replicas, {
      metadata: { ...controlledBy(web), labels: { app: 'web' }, annotations },
      spec: { selector: web.spec!.selector, template: template(name) },
      status: { replicas, availableReplicas },
    })
  }

  function written(of: Stored<Deployment>, replicaSets: Stored<ReplicaSet>[], pods: Stored<Pod>[] = []): ReplicaSet[] {
    const { actions } = reconcileDeployment({ deployment: of, replicaSets, pods, nowMs: NOW_MS })
    return actions.flatMap((action) =>
      'object' in action && action.resource === 'replicaSets' ? [action.object as ReplicaSet] : [],
    )
  }

  it('with Recreate does not wait for an observedGeneration that a small controller may never write', () => {
    const old = owned('old', 0, 0)
    const lagging = {
      ...old,
      metadata: { ...old.metadata, generation: 2 },
      status: { replicas: 0, observedGeneration: 1 },
    }
    written(deployment({ strategy: { type: 'Recreate' }, template: template('new') }), [lagging])
    expect(vi.mocked(recreateStep).mock.lastCall?.[0].oldReplicaSets).toMatchObject([
      { status: { observedGeneration: 2 } },
    ])
  })

  it('that was scaled down in a rollout waits until the new ReplicaSet no longer counts the pods that it deletes', () => {
    const sizesWith = (status: NonNullable<ReplicaSet['status']>) =>
      written(web, [owned('old', 2, 2), { ...owned('new', 2, 2), status }]).map(
        ({ metadata, spec }) => `${metadata!.name} ${spec!.replicas}`,
      )
    // The rollout would let the new one grow to 3, and then count on a third available pod that is gone.
    expect(sizesWith({ replicas: 5, availableReplicas: 4 })).not.toContain('new 3')
    expect(sizesWith({ replicas: 2, availableReplicas: 2 })).toContain('new 3')
  })

  it('gives an adopted ReplicaSet a former total before it is scaled', () => {
    const sizes = { 'deployment.kubernetes.io/desired-replicas': '3', [MAX_REPLICAS]: '4' }
    written(web, [owned('adopted', 3, 3), owned('new', 1, 0, sizes)])
    expect(vi.mocked(scalingStep).mock.lastCall?.[0]).toMatchObject({
      oldReplicaSets: [{ metadata: { annotations: { [MAX_REPLICAS]: '5' } } }],
      newReplicaSet: { metadata: { annotations: sizes } },
    })
  })

  it('is scaled up from 0 while it is paused, but with Recreate only after its pods have ended', () => {
    const paused = (type: string) => deployment({ replicas: 4, paused: true, strategy: { type } })
    const empty = [owned('old', 0, 0)]
    expect(written(paused('RollingUpdate'), empty, [pod('a')])).toMatchObject([{ spec: { replicas: 4 } }])
    expect(written(paused('Recreate'), empty, [pod('a')])).toEqual([])
    expect(written(paused('Recreate'), empty)).toMatchObject([{ spec: { replicas: 4 } }])
  })
})

describe('a Service', () => {
  const web = service('web', { selector: { app: 'web' }, ports: [{ port: 443, targetPort: 'https' }] })
  const nulls = { addressType: 'IPv4', endpoints: null, ports: null }
  const placeholder = stored('EndpointSlice', 'web-a', nulls) as unknown as Stored<EndpointSlice>

  it('shows the sidecars of its pods as containers, and no other init containers', () => {
    const initContainers = [{ name: 'migration' }, { name: 'proxy', restartPolicy: 'Always' }]
    const pods = [pod('a', { ip: '10.0.0.1', spec: { initContainers } })]
    const shown = { spec: { containers: [{ name: 'main' }, { name: 'proxy' }], initContainers: [] } }
    reconcileEndpointSlices({ service: web, pods, slices: [] })
    expect(vi.mocked(endpointPorts).mock.lastCall?.[1]).toMatchObject(shown)
    reconcileEndpoints({ service: web, pods, endpoints: undefined })
    expect(vi.mocked(endpointSubsets).mock.lastCall?.[1]).toMatchObject([shown])
  })

  it("shows empty lists where upstream's API server sends null", () => {
    reconcileEndpointSlices({ service: web, pods: [], slices: [placeholder] })
    expect(vi.mocked(packSlices).mock.lastCall?.[1]).toMatchObject([{ endpoints: [], ports: [] }])
  })

  it('writes a slice only once if the plan has a copy of it', () => {
    vi.mocked(packSlices).mockReturnValueOnce({ create: [], update: [], delete: [{ ...placeholder }] })
    const { actions } = reconcileEndpointSlices({ service: web, pods: [], slices: [placeholder] })
    expect(actions).toMatchObject([{ do: 'delete', name: 'web-a' }])
  })
})

it('the time of a workqueue goes on from where it was when the clock is set back', async () => {
  const take = vi.spyOn(Workqueue.prototype, 'take').mockReturnValue(undefined)
  let nowMs = 0
  const clock = { ...systemClock, now: () => nowMs }
  const loop = createReconcileLoop({ name: 'test', reconcile: async () => {}, clock, log: silentLog })
  loop.start()
  for (nowMs of [5_000, 1_000, 1_500]) loop.enqueue('a')
  await loop.stop()
  expect(take.mock.calls.flat()).toEqual([0, 5_000, 5_000, 5_500])
})

it('an autoscaler shows no proposal that is at the very edge of its window', () => {
  const spec = { minReplicas: 2, maxReplicas: 5 }
  const proposals = [300_000, 299_999].map((ageMs) => ({ atMs: NOW_MS - ageMs, replicas: 3 }))
  reconcileAutoscaler({
    autoscaler: stored('HorizontalPodAutoscaler', 'web', { spec }) as Stored<HorizontalPodAutoscaler>,
    scale: { resource: 'deployments', object: { spec: { replicas: 1 } } },
    pods: [],
    usage: new Map(),
    proposals,
    events: [],
    nowMs: NOW_MS,
  })
  expect(vi.mocked(stabilized).mock.lastCall?.[1]).toEqual(proposals.slice(1))
})
