/** Scenes about the garbage collector that only the lessons use. */

import { emptySliceOf } from '#controllers/given/small/object-parts.ts'
import type { Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { about } from '#simulation/judge/finding.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { GARBAGE } from '../../../../labs/04-controllers/tests/small/sources.ts'
import { type DefineScene, type LessonWorld, SOON_MS } from './lesson-world.ts'
import { hasSlice } from './service-scenes.ts'

export function garbageScenes(scene: DefineScene): Scene[] {
  return [
    scene('pods and slices go with their owners', GARBAGE, {
      scenario:
        'A ReplicaSet has two pods, and a Service has a slice. Somebody deletes the ReplicaSet and the Service.',
      rule: 'An object whose owner is gone is deleted.',
      async play(world, judge) {
        const set = world.addWithPods('web', 2)
        world.addService('web')
        await judge.run(1_000)
        world.start()
        await judge.run(2_000)
        judge.note('somebody deletes the ReplicaSet and the Service')
        world.delete(resources.replicaSets, 'web')
        world.delete(resources.services, 'web')
        await judge.eventually(() => {
          const [pod] = world.podsOf(set)
          if (pod)
            return about(pod.metadata.uid, `The ReplicaSet web is gone, but its pod ${pod.metadata.name} still runs.`)
          return hasSlice(world, 'web') ? 'The Service web is gone, but its slice is still there.' : undefined
        }, SOON_MS)
        await judge.run(2_000)
        await world.expectRest(3_000)
      },
    }),
    scene('a refused deletion does not stop the others', GARBAGE, {
      scenario: 'A ReplicaSet with three pods is deleted. The API server refuses to delete web-2.',
      rule: 'A failure with one object never stops the others.',
      async play(world, judge) {
        const set = world.addWithPods('web', 3)
        await judge.run(1_000)
        world.server.refuses = ({ verb, name }) => verb === 'delete' && name === 'web-2'
        world.delete(resources.replicaSets, 'web')
        world.start()
        await judge.eventually(() => {
          const left = world.podsOf(set).find(({ metadata }) => metadata.name !== 'web-2')
          return left && `The deletion of web-2 is refused, and you have not deleted ${left.metadata.name}, either.`
        }, SOON_MS)
      },
    }),
    scene('a slice that cannot be deleted does not stop the others', GARBAGE, {
      scenario: 'Three Services are deleted. The API server refuses to delete the slice of mail.',
      rule: 'A failure with one object never stops the others.',
      async play(world, judge) {
        const names = ['blog', 'mail', 'web']
        for (const name of names) addServiceWithSlice(world, name)
        world.server.refuses = ({ verb, name }) => verb === 'delete' && name === 'mail'
        for (const name of names) world.delete(resources.services, name)
        world.start()
        await judge.eventually(() => {
          const left = names.find((name) => name !== 'mail' && world.get(resources.endpointSlices, name))
          return (
            left && `The deletion of the slice mail is refused, and you have not deleted the slice ${left}, either.`
          )
        }, SOON_MS)
      },
    }),
    scene('a slice is deleted only once', GARBAGE, {
      scenario: 'A Service is gone, and its slice has been deleted. The object of the slice stays for a while.',
      rule: 'An object with a metadata.deletionTimestamp needs no second deletion.',
      async play(world) {
        addServiceWithSlice(world, 'web')
        // Without a finalizer, a slice is gone at once.
        const finalizers = ['example.com/backup']
        world.change(resources.endpointSlices, 'web', ({ metadata }) => Object.assign(metadata, { finalizers }))
        for (const kind of [resources.services, resources.endpointSlices]) world.delete(kind, 'web')
        world.start()
        await world.expectRest(3_000)
      },
    }),
    scene('a Service that is new is not gone', GARBAGE, {
      scenario:
        'In the namespace shop, a Service and its slice are created together. Watch events of Services are 10 ' +
        'seconds late. Meanwhile, the API server begins to refuse your requests for Services.',
      rule: 'Before you delete a slice because its owner is missing, ask the API server. Only NotFound counts.',
      async play(world, judge) {
        world.start()
        await judge.run(2_000)
        world.lag(resources.services, 10_000)
        addServiceWithSlice(world, 'shop/web')
        world.onChange(resources.endpointSlices, ({ after }) => {
          if (!after) judge.report('You have deleted the slice web. Its owner, the Service web, exists.')
        })
        await judge.run(4_000)
        world.server.refuses = ({ resource }) => resource === resources.services
        await judge.run(4_000)
      },
    }),
    scene('an owner is in the namespace of its pod', GARBAGE, {
      scenario:
        'In the namespace shop, a ReplicaSet and its pod are created together. Watch events of ReplicaSets are 10 ' +
        'seconds late.',
      rule: 'Ask for the owner in the namespace of the object that names it.',
      async play(world, judge) {
        world.start()
        await judge.run(2_000)
        world.lag(resources.replicaSets, 10_000)
        world.addPod('shop/web-1', 'web', world.addReplicaSet('shop/web', 1))
        await judge.run(4_000)
      },
    }),
  ]
}

function addServiceWithSlice(world: LessonWorld, key: string): void {
  world.addService(key)
  world.create(resources.endpointSlices, key, emptySliceOf(world.get<Service>(resources.services, key)!))
}
