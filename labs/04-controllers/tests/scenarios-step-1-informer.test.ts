/** Step 4.1: the given loop with your InformerStore and a simulated API server. */
import { expect } from 'vitest'
import { startInformer } from '#controllers/given/framework/informer.ts'
import type { ConfigMap } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { MemoryApiServer } from '#simulation/judge/memory-api-server.ts'
import { inSimulatedTime } from '#simulation/judge/test-world.ts'
import { labTest } from '#testing/lab-test.ts'

labTest(
  'an informer stays right through lost connections and a compaction',
  {
    scenario:
      'ConfigMaps are created and deleted. The server closes all connections twice, the second time after it has compacted its history.',
    rule: 'Each object gives one delta when it is added, and one when it is deleted.',
    source: 'client-go tools/cache/reflector.go',
  },
  () =>
    inSimulatedTime(async (world) => {
      const { clock, log } = world
      const server = new MemoryApiServer(world)
      const put = (name: string) => server.store.create('configmaps', { metadata: { name } }, 'default')
      const remove = (name: string) => server.store.delete('configmaps', 'default', name, {})
      const informer = startInformer<ConfigMap>({
        client: server.client(),
        resource: resources.configMaps,
        indexes: {},
        clock,
        log,
      })
      const news: string[] = []
      const heard = (...expected: string[]) =>
        world.until(`the deltas ${expected.join(' and ')}`, () => expected.every((line) => news.includes(line)))
      informer.subscribe(({ type, object }) => {
        news.push(`${type} ${object.metadata.name}`)
        world.judge.record(`a delta: ${news.at(-1)}`)
      })
      await world.waitFor(() => 'the first list.', informer.synced)
      put('a')
      put('b')
      await heard('added a', 'added b')
      server.dropConnections()
      put('c')
      remove('a')
      await heard('added c', 'deleted a')
      server.dropConnections()
      remove('b')
      server.store.compact()
      put('d')
      await heard('deleted b', 'added d')
      expect(news.toSorted()).toEqual(['added a', 'added b', 'added c', 'added d', 'deleted a', 'deleted b'])
      const names = informer.list().map(({ metadata }) => metadata.name)
      expect(names.sort()).toEqual(['c', 'd'])
    }),
)
