/** A session with a scenario of its own, as an incident has it. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readCatalog } from '#course/runner/catalog.ts'
import { generateStubTree } from '#course/stubs/stub-tree.ts'
import { resources } from '#kit/api/resources.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { applyManifest } from '#simulation/apply-manifest.ts'
import { createCluster } from '#simulation/cluster.ts'
import { describeOverview } from './describe-overview.ts'
import { explain } from './explain.ts'
import type { Scenario } from './scenario.ts'
import { Session } from './session.ts'

const podNamed = (name: string) => ({ metadata: { name }, spec: { containers: [{ name: 'web', image: 'web' }] } })

it('keeps the setup out of the moment, and its cause out of sight until the secret ends', async () => {
  let isSecret = true
  const scenario: Scenario = {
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
  expect(explain('pods/default/old', session)).toMatchObject({ chain: [], verdicts: undefined })

  isSecret = false
  expect(explain('component/kube-scheduler', session).chain.at(-1)?.sentence).toBe('Somebody stopped the scheduler')
  const { chain } = explain('pods/default/old', session)
  expect(chain.map(({ label }) => label)).toEqual(['create', 'bind', 'ready'])
})

it('leads from a pod of the small Kubernetes to its ReplicaSet, and not to the Service that came first', async () => {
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

it('names only functions that a step has', () => {
  const written = readCatalog().flatMap(({ name }) =>
    generateStubTree(repositoryRoot, name).tasks.map(({ symbol }) => symbol),
  )
  const source = ['describe-write.ts', 'explain.ts'].map((file) => readFileSync(new URL(file, import.meta.url), 'utf8'))
  const named = [
    ...source.join('').matchAll(/(?:symbol: (?:card && )?|ofKubelet\(|(?:er|or)', |^ {2}[A-Z]\w+: )'(\w+)'/gm),
  ]
  expect(named.length).toBeGreaterThan(30)
  expect(named.map(([, symbol]) => symbol!).filter((symbol) => !written.includes(symbol))).toEqual([])
})
