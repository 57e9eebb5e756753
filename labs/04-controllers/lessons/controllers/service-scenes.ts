/** Scenes about Services and garbage that only the lessons use. The pods run before the controllers start. */
import type { Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { SERVICE_LABEL, whyWrongSlices } from '../../tests/small/checks.ts'
import { GARBAGE, SLICES } from '../../tests/small/sources.ts'
import type { ControllersWorld, DefineScene } from '../../tests/small/world.ts'
import { addWithPods } from './replica-set-scenes.ts'

const SOON_MS = 10_000

export function serviceScenes(scene: DefineScene): Scene[] {
  return [
    scene('a new Service gets a slice', SLICES, {
      scenario: 'The pods a and b have the label app=web, and c has app=mail. Then the Service web is created.',
      rule: 'A Service gets one slice, with the addresses of the pods that it selects.',
      async play(world, judge) {
        for (const name of ['a', 'b']) world.addPod(name)
        world.addPod('c', 'mail')
        await judge.run(1_000)
        world.start()
        await judge.run(1_000)
        world.addService('web')
        await judge.eventually(() => whyWrongSlice(world), SOON_MS)
        await judge.run(2_000)
        await world.expectRest(3_000)
      },
    }),
    scene('a slice has only what its Service selects', SLICES, {
      scenario:
        'Three pods have the label app=web. One is in another namespace, and one has no address yet. ' +
        'The Service manual has no selector.',
      rule: 'Select only pods of the same namespace that have an address. Leave a Service without a selector alone.',
      async play(world, judge) {
        for (const key of ['a', 'shop/b']) world.addPod(key)
        world.kubelets.areNewPodsPending = true
        world.addPod('c')
        world.addService('web')
        world.addService('manual', { selector: undefined })
        await judge.run(1_000)
        world.start()
        await judge.eventually(() => whyWrongSlice(world), SOON_MS)
        await judge.run(2_000)
        if (hasSlice(world, 'manual')) judge.fail('The Service manual has no selector, but you have given it a slice.')
      },
    }),
    scene('a slice follows its pods', SLICES, {
      scenario:
        'The Service web has the pods a and b. Then a stops being ready. Later, a new pod comes, and b is deleted.',
      rule: 'The ready endpoints of a slice are the pods that are active and ready now.',
      async play(world, judge) {
        const follows = async () => {
          await judge.run(2_000)
          await judge.eventually(() => whyWrongSlice(world), SOON_MS)
        }
        for (const name of ['a', 'b']) world.addPod(name)
        world.addService('web')
        await judge.run(1_000)
        world.start()
        await follows()
        judge.note('a stops being ready')
        world.setStatus('a', 'Running', 'False')
        await follows()
        world.addPod('c')
        await follows()
        judge.note('somebody deletes b, which needs some time to shut down')
        world.delete(resources.pods, 'b', { gracePeriodSeconds: 30 })
        await follows()
      },
    }),
    scene('pods and slices go with their owners', GARBAGE, {
      scenario:
        'A ReplicaSet has two pods, and a Service has a slice. Somebody deletes the ReplicaSet and the Service.',
      rule: 'An object whose owner is gone is deleted.',
      async play(world, judge) {
        const set = addWithPods(world, 'web', 2)
        world.addService('web')
        await judge.run(1_000)
        world.start()
        await judge.run(2_000)
        judge.note('somebody deletes the ReplicaSet and the Service')
        world.delete(resources.replicaSets, 'web')
        world.delete(resources.services, 'web')
        await judge.eventually(() => {
          const [pod] = world.podsOf(set)
          if (pod) return `The ReplicaSet web is gone, but its pod ${pod.metadata.name} still runs.`
          return hasSlice(world, 'web') ? 'The Service web is gone, but its slice is still there.' : undefined
        }, SOON_MS)
        await judge.run(2_000)
        await world.expectRest(3_000)
      },
    }),
  ]
}

function whyWrongSlice(world: ControllersWorld): string | undefined {
  if (!hasSlice(world, 'web')) return 'The Service web has no slice, so its traffic goes nowhere.'
  return whyWrongSlices(world, world.get<Service>(resources.services, 'web')!)
}

function hasSlice(world: ControllersWorld, service: string): boolean {
  return world.list(resources.endpointSlices).some(({ metadata }) => metadata.labels?.[SERVICE_LABEL] === service)
}
