/**
 * What beginners type, and their usual mistakes, in the small cluster. Given code makes it work with any design of the
 * components. The expected words are those of Kubernetes 1.32.
 *
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import type { Api, Server } from '#apiserver/given/small/api.ts'
import type { Pod, Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { isSameJson } from '#kit/api/same-json.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { pause } from '#kit/contracts/clock.ts'
import type { Store } from '#kit/contracts/small-store.ts'
import { createCluster } from '#simulation/cluster.ts'
import type { PretendImage } from '#simulation/images/pretend-image.ts'
import { SMALL_CODE, type SmallCode } from '#simulation/small/programs.ts'
import { exampleFiles } from '#simulation/terminal/example-files.ts'
import { createTerminal } from '#simulation/terminal/terminal.ts'
import {
  missingVariableLine,
  OUR_SHOP_MANIFEST,
  SHOP_PORT,
  SHOP_RELEASES,
  type ShopRelease,
  shopImage,
} from '../../kit/examples/shop/releases.ts'
import { startApiServer } from './other-api-server.ts'
import { runControllers } from './other-controllers.ts'
import { runDeployments } from './other-deployments.ts'
import { runKubelet } from './other-kubelet.ts'
import { runProxy } from './other-proxy.ts'
import { runScheduler } from './other-scheduler.ts'

const MANIFEST = exampleFiles()[OUR_SHOP_MANIFEST]!
const PROBE = / +readinessProbe:\n.*\n.*\n/
const NEWEST_POD = '$(kubectl get pods --sort-by=.metadata.creationTimestamp -o name | tail -1)'

function imageOf({ startMs, needsVariable }: ShopRelease): PretendImage {
  return ({ env, clock, log, listen, exit }) => {
    if (needsVariable && !env[needsVariable]) {
      log(missingVariableLine(needsVariable))
      return exit(1)
    }
    log(`started at ${clock.now()}`)
    clock.setTimer(startMs, () => listen(SHOP_PORT, () => ({ status: 200, body: 'welcome' })))
  }
}

async function openShop(smallCode: Partial<SmallCode> = {}, manifest: string | undefined = MANIFEST) {
  const images = Object.fromEntries(SHOP_RELEASES.map((release) => [shopImage(release.version), imageOf(release)]))
  const cluster = await createCluster({ small: true, etcd: 'quick', nodes: 2, images, smallCode })
  const terminal = createTerminal({ cluster })
  async function type(command: string): Promise<string> {
    let output = ''
    await terminal.run(command, { write: (text) => (output += text) })
    return output
  }
  const apply = (text: string) => type(`kubectl apply -f - <<EOF\n${text}EOF`)
  /** Returns how many requests have failed in this time. */
  async function failuresIn(seconds: number): Promise<number> {
    const url = `http://${cluster.get<Service>(resources.services, 'shop')!.spec!.clusterIP}/`
    let failures = 0
    for (let request = 0; request < 4 * seconds; request++) {
      await cluster.run(250)
      if (cluster.fetch({ node: 'node-1' }, url).status !== 200) failures++
    }
    return failures
  }
  if (manifest) await apply(manifest)
  await cluster.run(30_000)
  return { cluster, type, apply, failuresIn }
}

/** Our kubelet, but it never repeats a report that the API server has accepted. */
const reportsOnce: SmallCode['runKubelet'] = (context, machine) => {
  const accepted = new Map<string | undefined, unknown>()
  const update: ApiClient['update'] = async (resource, object, subresource) => {
    const { metadata, status } = object as Pod
    if (resource === resources.pods && isSameJson(accepted.get(metadata?.uid), status)) return object as never
    const answer = await context.client.update(resource, object, subresource)
    accepted.set(metadata?.uid, status)
    return answer
  }
  return SMALL_CODE.runKubelet({ ...context, client: { ...context.client, update } }, machine)
}

/** Our Deployment controller, and a loop that insists on a condition of its own. */
const withOwnCondition: SmallCode['runDeployments'] = async (context) => {
  const { client, clock, signal } = context
  void SMALL_CODE.runDeployments(context)
  const patch = { status: { conditions: [{ type: 'Checked', status: 'True' }] } }
  const ref = { namespace: 'default', name: 'shop', subresource: 'status' }
  for (; !signal.aborted; await pause(clock, 500, signal)) {
    await client.patch(resources.deployments, ref, 'application/merge-patch+json', patch).catch(() => {})
  }
}

describe.each<[string, Partial<SmallCode>]>([
  ['our components', {}],
  [
    'components of another design',
    { startApiServer, runScheduler, runControllers, runDeployments, runKubelet, runProxy },
  ],
  ['components with other habits', { runKubelet: reportsOnce, runDeployments: withOwnCondition }],
])('with %s', (_, code) => {
  it('a pod runs, but is not ready before its probe passes, and a rollout waits for it', async () => {
    const { cluster, type } = await openShop(code)
    expect(await type('kubectl wait --for=condition=available deployment/shop --timeout=1s')).toContain('condition met')
    expect(await type('curl http://shop')).toMatch(/^\(sent from node-1 to 10\.96\..*\nwelcome\n$/)
    await type(`kubectl set image deployment/shop shop=${shopImage(2)}`)
    const isNewAndRunning = ({ spec, status }: Pod) =>
      spec?.containers[0]?.image === shopImage(2) && status?.phase === 'Running'
    await cluster.runUntil(() => cluster.list<Pod>(resources.pods).some(isNewAndRunning), 20_000)
    await cluster.run(5_000)
    expect(await type(`kubectl get ${NEWEST_POD}`)).toMatch(/0\/1 +Running/)
    expect(await type(`kubectl describe ${NEWEST_POD}`)).toMatch(
      /Unhealthy .*Readiness probe failed: .*connection refused/,
    )
    expect(await type('kubectl rollout status deployment/shop')).toContain('successfully rolled out')
    await cluster.run(10_000)
    expect((await type('kubectl get pods')).match(/1\/1 +Running/g)).toHaveLength(3)
    expect(cluster.errors).toEqual([])
  })

  it('a release that crashes or cannot be pulled says why, does not succeed, and can be undone', async () => {
    const { cluster, type } = await openShop(code)
    await type(`kubectl set image deployment/shop shop=${shopImage(3)}`)
    expect(await type('kubectl rollout status deployment/shop --timeout=50s')).toContain('timed out')
    await cluster.runUntil(() => JSON.stringify(cluster.list(resources.pods)).includes('CrashLoopBackOff'), 10_000)
    expect(await type(`kubectl get ${NEWEST_POD}`)).toMatch(/0\/1 +CrashLoopBackOff/)
    expect(await type(`kubectl describe ${NEWEST_POD}`)).toMatch(/Exit Code: +1.*Back-off restarting failed container/s)
    expect(await type(`kubectl logs ${NEWEST_POD} --previous`)).toContain('CURRENCY is not set')

    await type(`kubectl set image deployment/shop shop=${shopImage(9)} && sleep 30`)
    expect(await type(`kubectl get ${NEWEST_POD}`)).toMatch(/ErrImagePull|ImagePullBackOff/)
    expect(await type(`kubectl describe ${NEWEST_POD}`)).toContain(`Failed to pull image "${shopImage(9)}"`)

    await type('kubectl rollout undo deployment/shop')
    await type('sleep 3 && kubectl set env deployment/shop CURRENCY=EUR')
    expect(await type('kubectl rollout status deployment/shop')).toContain('successfully rolled out')
    expect((await type('kubectl rollout history deployment/shop')).match(/^\d+/gm)).toEqual(['1', '3', '4', '5'])
    expect(cluster.errors).toEqual([])
  })

  it('nothing is written while a pod stays unready and another one pending', async () => {
    const { cluster, type } = await openShop(code, MANIFEST.replace('port: 8080', 'port: 8081'))
    await type(`kubectl run big --image=${shopImage(1)} --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`)
    await cluster.run(20_000)
    expect((await type('kubectl get pods')).match(/0\/1 +(Running|Pending)/g)).toHaveLength(4)
    const since = cluster.journal.writes.length
    await cluster.run(30_000)
    const written = cluster.journal.writes.slice(since).map(({ resource }) => resource)
    expect(written.filter((resource) => resource !== 'leases' && resource !== 'events')).toEqual([])
  })
})

it('a slow release loses customers without a probe, and none with one', async () => {
  const release = async (manifest: string) => {
    const { type, failuresIn } = await openShop({}, manifest)
    await type(`kubectl set image deployment/shop shop=${shopImage(2)}`)
    return failuresIn(40)
  }
  expect(await release(MANIFEST)).toBe(0)
  expect(await release(MANIFEST.replace(PROBE, ''))).toBeGreaterThan(10)
})

it('an HTTP probe asks the pod itself, whatever its host says', async () => {
  const probe = 'httpGet:\n              host: elsewhere\n              path: /healthz'
  const { type } = await openShop({}, MANIFEST.replace('tcpSocket:', probe).replace('shop:1', 'shop:2'))
  expect(await type('kubectl rollout status deployment/shop')).toContain('successfully rolled out')
  expect(await type('kubectl describe pods --show-events')).toMatch(
    /Readiness probe failed: Get "http:\/\/[\d.]+:8080\/healthz"/,
  )
})

it('a liveness probe stops a container that starts slowly, unless a startup probe waits for it', async () => {
  async function podsWith(...probes: string[]): Promise<string> {
    const lines = probes.map((probe) => `          ${probe}\n`).join('')
    const { type } = await openShop({}, MANIFEST.replace(PROBE, lines).replace('shop:1', 'shop:2'))
    return type('sleep 30; kubectl get pods; kubectl describe pods --show-events')
  }
  const liveness = 'livenessProbe: { httpGet: { port: 8080 }, periodSeconds: 1 }'
  expect(await podsWith(liveness)).toContain('Container shop failed liveness probe, will be restarted')
  const patient = await podsWith(liveness, 'startupProbe: { tcpSocket: { port: 8080 } }')
  expect(patient).toMatch(/1\/1 +Running +0 .*Startup probe failed/s)
  expect(patient).not.toContain('Liveness probe failed')
})

it('a probe waits for its initial delay, and a rollout that is stuck fails at its deadline', async () => {
  const manifest = MANIFEST.replace('tcpSocket:', 'initialDelaySeconds: 60\n            tcpSocket:')
  const { type } = await openShop({}, manifest.replace('replicas: 3', 'replicas: 1\n  progressDeadlineSeconds: 30'))
  expect(await type('kubectl rollout status deployment/shop')).toContain('exceeded its progress deadline')
  expect(await type('sleep 35; kubectl rollout status deployment/shop')).toContain('successfully rolled out')
})

it('a container that runs again keeps the log of its last run, and of no older one', async () => {
  const { cluster, type } = await openShop({}, MANIFEST.replace('replicas: 3', 'replicas: 1'))
  const pod = cluster.list(resources.pods)[0]!.metadata.name
  for (let crashes = 0; crashes < 3; crashes++) {
    const log = await type('kubectl logs deployment/shop')
    await cluster.play({ type: 'exit-container', namespace: 'default', pod, container: 'shop', exitCode: 1 })
    await cluster.run(25_000)
    expect(await type(`kubectl logs ${pod} --previous`)).toBe(log)
    expect(await type('kubectl logs -l app=shop')).not.toBe(log)
  }
  expect((await Promise.all(cluster.nodes.map(({ runtime }) => runtime.listContainers()))).flat()).toHaveLength(2)
})

it("arguments replace the program of the kit's images, and an image policy is obeyed", async () => {
  const { type } = await openShop({}, '')
  await type(`kubectl run fail --image=${shopImage(1)} -- sh -c "echo boom; exit 3"`)
  await type(`kubectl run never --image=${shopImage(9)} --image-pull-policy=Never && sleep 8`)
  expect(await type('kubectl get pods')).toMatch(/fail +0\/1 +CrashLoopBackOff.*never +0\/1 +ErrImageNeverPull/s)
  expect(await type('kubectl logs fail')).toBe('boom\n')
})

describe('a pending pod', () => {
  it('says what each node lacks, until it has a node', async () => {
    const { type } = await openShop({}, MANIFEST.replace('500m', '3'))
    expect(await type('kubectl get events')).toMatch(
      /FailedScheduling .* 0\/2 nodes are available: 2 Insufficient cpu\.\n/,
    )
    await type(`kubectl run ssd --image=${shopImage(1)} --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`)
    expect(await type('kubectl cordon node-2; sleep 3; kubectl describe pod ssd')).toMatch(
      /PodScheduled +False.*: 1 node\(s\) didn't match Pod's node affinity\/selector, 1 node\(s\) were unschedulable\./s,
    )
    expect(await type('kubectl label node node-1 disk=ssd; sleep 3; kubectl describe pod ssd')).not.toContain(
      'PodScheduled',
    )
  })

  it('does not blame the nodes for a scheduler that binds nothing', async () => {
    const { type } = await openShop({ runScheduler: () => new Promise(() => {}) })
    const events = await type('kubectl get events')
    expect(events).toContain('A node has room for this pod, but the scheduler has not bound')
    expect(events).not.toContain('FailedScheduling')
  })
})

describe('a mistake in a manifest', () => {
  it.each([
    ['        app: shop', '        app: shopp', '`selector` does not match template `labels`'],
    ['      containers:', '      restartPolicy: Never\n$&', 'restartPolicy: Unsupported value: "Never"'],
    ['          image:', '        - image:', 'containers[0].image: Required value'],
    ['replicas:', 'replica:', 'strict decoding error: unknown field "spec.replica"'],
    ['targetPort: 8080', 'targetPort: "8080"', 'Invalid value: "8080": must contain at least one letter (a-z)'],
    ['targetPort: 8080', '$&\n      protocol: tcp', 'protocol: Unsupported value: "tcp"'],
    ['targetPort: 8080', '$&\n    - port: 443', 'spec.ports[0].name: Required value'],
  ])('is refused, in a new object and in a change: %j as %j', async (right, wrong, message) => {
    const { apply } = await openShop({}, '')
    expect(await apply(MANIFEST.replace(right, wrong))).toContain(message)
    await apply(MANIFEST)
    expect(await apply(MANIFEST.replace(right, wrong))).toContain(message)
  })

  it('is refused if it changes the selector, and a relabelled pod gets a warning', async () => {
    const { type, apply } = await openShop()
    expect(await type(`kubectl label ${NEWEST_POD} app=debug --overwrite`)).toMatch(/^Warning: .* does not replace it/)
    expect(await apply(MANIFEST.replaceAll('app: shop', 'app: store'))).toContain('field is immutable')
  })

  it('that an older version has stored does not keep the object from being changed, repaired or deleted', async () => {
    let store: Store | undefined
    const startAndKeepStore = (server: Server): Api => {
      store = server.store
      return SMALL_CODE.startApiServer(server)
    }
    const { cluster, type, apply } = await openShop({ startApiServer: startAndKeepStore })
    const key = '/registry/deployments/default/shop'
    const { metadata, spec } = cluster.get(resources.deployments, 'shop')!
    const { generation, resourceVersion, ...released } = metadata
    const invalid = {
      kind: 'Deployment',
      apiVersion: 'apps/v1',
      metadata: released,
      spec: { ...Object(spec), selector: { matchLabels: { app: 'shopp' } } },
    }
    void store!.compareAndPut(key, Number(resourceVersion), JSON.stringify(invalid))
    await cluster.run(1_000)

    expect(await type('kubectl scale deployment shop --replicas=1')).toMatch(/^Warning: .*does not match.*scaled\n$/s)
    expect(await type('kubectl set image deployment/shop shop=')).not.toContain('image updated')
    expect(await apply(MANIFEST)).toBe('deployment.apps/shop configured\nservice/shop unchanged\n')
    expect(await type('kubectl delete deployment shop; sleep 5; kubectl get all')).toMatch(
      /deleted from default namespace\nNAME.*\nservice\/shop .*\n$/,
    )
  })
})
