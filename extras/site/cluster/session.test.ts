/**
 * The session of a page's cluster, without the page.
 *
 * @module-tag slow
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { generateStubTree } from '#course/stubs/stub-tree.ts'
import { resources } from '#kit/api/resources.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { describeOverview } from '#pages/simulated-run/describe-overview.ts'
import { applyManifest } from '#simulation/apply-manifest.ts'
import { createCluster } from '#simulation/cluster.ts'
import type { Move } from '#simulation/moves.ts'
import { createTerminal } from '#simulation/terminal/terminal.ts'
import { explain } from './explain.ts'
import { parseMoment } from './moment-link.ts'
import type { PageScenario } from './scenario.ts'
import { plainScenario } from './serve-cluster.ts'
import { Session } from './session.ts'

const podNamed = (name: string) => ({ metadata: { name }, spec: { containers: [{ name: 'web', image: 'web' }] } })

it('keeps the setup out of the moment, and its cause out of sight until the secret ends', async () => {
  let isSecret = true
  const scenario: PageScenario = {
    create: (seed) => createCluster({ seed, nodes: 1, leaderElection: false }),
    async setUp(cluster) {
      await cluster.run(100)
      await cluster.client.create(resources.pods, podNamed('old'))
      await cluster.run(3_000)
      await cluster.play({ type: 'stop', component: 'kube-scheduler' })
      await cluster.run(100)
    },
    isSecret: () => isSecret,
  }
  const session = await Session.start(scenario, { seed: 3, moves: [] }, false)
  const { cluster } = session
  await session.advance(250, () => false)
  await cluster.client.create(resources.pods, podNamed('new'))

  expect(session.moment.moves).toMatchObject([{ type: 'wait', ms: 250 }, { type: 'request' }])
  const again = await Session.start(scenario, session.moment, false)
  await again.replay(Number.POSITIVE_INFINITY, () => {})
  expect(again.moment).toEqual(session.moment)

  expect(session.marks.map(({ sentence }) => sentence)).toEqual(['You created pod new'])
  expect(JSON.stringify(describeOverview(cluster, true))).not.toContain('down')
  expect(explain('component/kube-scheduler', session)).toMatchObject({ now: undefined, chain: [], actions: [] })
  expect(explain('pods/default/old', session).chain).toEqual([])
  expect(explain('pods/default/old', session).verdicts).toBeUndefined()

  isSecret = false
  expect(explain('component/kube-scheduler', session).chain.at(-1)?.sentence).toBe('Somebody stopped the scheduler')
  const { chain } = explain('pods/default/old', session)
  expect(chain.map(({ label }) => label)).toEqual(['create', 'bind', 'ready'])
})

it('leads from a pod of the small cluster to its ReplicaSet, and not to the Service that came first', async () => {
  const session = await Session.start(
    { create: (seed) => createCluster({ seed, small: true }) },
    { seed: 1, moves: [] },
    false,
  )
  const { cluster } = session
  await applyManifest(cluster, readFileSync(join(repositoryRoot, 'kit/examples/small/web.yaml'), 'utf8'))
  await cluster.run(1_000)
  const { chain } = explain(`pods/default/${cluster.list(resources.pods)[0]!.metadata.name}`, session)
  expect(chain.slice(0, 3)).toMatchObject([
    { sentence: 'You created ReplicaSet web' },
    { symbol: 'runControllers' },
    { symbol: 'runScheduler' },
  ])
})

describe('the playground', () => {
  const HELLO = readFileSync(join(repositoryRoot, 'kit/examples/hello.yaml'), 'utf8')
  async function startPlayground(): Promise<Session> {
    const session = await Session.start(plainScenario({ hasRegistry: true }), { seed: 1, moves: [] }, false)
    await applyManifest(session.cluster, HELLO)
    await session.advance(2_000, () => false)
    return session
  }
  async function type({ cluster }: Session, script: string): Promise<string> {
    const output: string[] = []
    await createTerminal({ cluster }).run(script, { write: (text) => output.push(text) })
    return output.join('')
  }
  const pictureOf = ({ state }: Session) => {
    const { pods, ...rest } = describeOverview(state)
    return { ...rest, pods: pods.toSorted((a, b) => a.id.localeCompare(b.id)) }
  }

  it('looks back at the states that a replay reaches, and leaves the cluster as it is', async () => {
    const session = await startPlayground()
    const beganMs = session.cluster.elapsedMs
    await session.play([{ type: 'cut-off', node: 'node-3' }])
    await type(session, 'kubectl scale deploy hello --replicas=1; sleep 2; kubectl delete service hello; sleep 1')
    const { moment, withFuture } = session
    const times = session.marks.filter(({ kind, atMs }) => kind !== 'minor' && atMs >= beganMs).map(({ atMs }) => atMs)
    expect(times.length).toBeGreaterThan(5)

    const replay = await Session.start(plainScenario({ hasRegistry: true }), withFuture, false)
    for (const atMs of times) {
      await replay.replay(atMs, () => {}, session.markLog.past.moveCountAt(atMs))
      // A replay ends a request that it has begun, and so may pass the time.
      expect(session.lookBack(replay.cluster.elapsedMs)).toBe(true)
      expect(pictureOf(session)).toEqual(pictureOf(replay))
      expect(session.marks).toEqual(replay.marks)
    }
    expect(session.moment).toEqual(moment)
    while (session.pastMs !== undefined) await session.advance(1_000, () => false)
    expect(session.state).toBe(session.cluster)
  })

  it('says that the scheduler is down, and offers no crash of a container that does not exist', async () => {
    const session = await startPlayground()
    await session.play([{ type: 'stop', component: 'kube-scheduler' }])
    await type(session, 'kubectl run late --image=nginx')
    const { now, verdicts, actions } = explain('pods/default/late', session)
    expect(now).toBe('It has no node, because the scheduler is down.')
    expect(verdicts).toBeUndefined()
    expect(actions.map(({ label }) => label)).toEqual(['Describe', 'Delete'])
  })

  it('gives no reasons of the scheduler for a pod that it has not placed', async () => {
    const session = await startPlayground()
    await type(session, `kubectl run placed --image=nginx --overrides='{"spec":{"nodeName":"node-1"}}'`)
    const { facts, verdicts } = explain('pods/default/placed', session)
    expect(facts).toEqual([expect.stringContaining('created with a nodeName')])
    expect(verdicts).toBeUndefined()
  })

  it('marks the election after the leader of etcd has stopped', async () => {
    const session = await startPlayground()
    const [leader] = [...session.cluster.raftStatus()].find(([, { role }]) => role === 'leader')!
    await session.play([{ type: 'stop', component: leader }])
    await session.advance(5_000, () => false)
    const [fault, election] = session.marks.filter(({ kind }) => kind !== 'minor').slice(-2)
    expect(election).toMatchObject({ sentence: expect.stringContaining('was elected leader'), cause: fault!.number })
  })

  it('cannot pull an unknown image, and runs the demo server', async () => {
    const session = await startPlayground()
    await type(session, 'kubectl run bad --image=ngnix:nosuchtag; kubectl run good --image=nginx:1.27; sleep 3')
    expect(await type(session, 'kubectl get pod bad good')).toMatch(/bad .*(ErrImagePull|ImagePullBackOff).*Running/s)
    expect(explain('pods/default/bad', session).facts?.[0]).toContain('This cluster can pull')
    expect(await type(session, 'timeout 5 kubectl run once --rm -it --image=ngnix -- curl hello')).toMatch(
      /the pod once cannot start: (ErrImagePull|ImagePullBackOff)/,
    )
    expect(await type(session, 'kubectl logs deploy/hello')).toMatch(/hello-\S+ listens on port 8080\n$/)
    expect(await type(session, 'kubectl exec client -- curl hello')).toMatch(/^hello-\S+\n$/)
  })

  it('runs every image in a moment that names no registry, as released links expect', async () => {
    const body = { metadata: { name: 'any' }, spec: { containers: [{ name: 'any', image: 'any:image' }] } }
    const moves: Move[] = [
      { type: 'request', method: 'POST', path: '/api/v1/namespaces/default/pods', body },
      { type: 'wait', ms: 2_000 },
    ]
    const moment = parseMoment(JSON.stringify({ seed: 1, moves }))
    const session = await Session.start(plainScenario({}), moment, false)
    await session.replay(Number.POSITIVE_INFINITY, () => {})
    expect(describeOverview(session.state).pods).toMatchObject([{ status: 'Running' }])
  })
})

it('names only functions that a step has', () => {
  const written = readCatalog().flatMap(({ name }) =>
    generateStubTree(repositoryRoot, name).tasks.map(({ symbol }) => symbol),
  )
  const source = ['../../../kit/pages/simulated-run/describe-mark.ts', 'explain.ts'].map((file) =>
    readFileSync(new URL(file, import.meta.url), 'utf8'),
  )
  const named = [
    ...source.join('').matchAll(/(?:symbol: (?:card && )?|ofKubelet\(|(?:er|or)', |^ {2}[A-Z]\w+: )'(\w+)'/gm),
  ]
  expect(named.length).toBeGreaterThan(30)
  expect(named.map(([, symbol]) => symbol!).filter((symbol) => !written.includes(symbol))).toEqual([])
})
