/** Scenes about Services that only the lessons use. The pods run before the controllers start. */
import type { EndpointSlice, Pod, Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { SERVICE_LABEL, whyWrongSlices } from '../../tests/small/checks.ts'
import { SLICES } from '../../tests/small/sources.ts'
import { type DefineScene, type LessonWorld, SOON_MS } from './lesson-world.ts'

export function serviceScenes(scene: DefineScene): Scene[] {
  return [
    scene('a new Service gets a slice', SLICES, {
      scenario: 'A client calls the address of web-1, which is deleted and replaced. Then the Service web is created.',
      rule: 'A Service gets one slice, with the addresses of the pods that it selects.',
      async play(world, judge) {
        world.addWithPods('web', 2)
        world.addPod('mail', 'mail')
        await judge.run(1_000)
        const address = world.get<Pod>(resources.pods, 'web-1')!.status!.podIP
        world.calledAddress = address
        world.start()
        await judge.run(2_000)
        judge.note('web-1 is deleted')
        world.delete(resources.pods, 'web-1', { gracePeriodSeconds: 0 })
        await world.rightPods(SOON_MS)
        await judge.run(1_000)
        const isReached = world.list<Pod>(resources.pods).some(({ status }) => status?.podIP === address)
        judge.note(`the client still calls ${address}, where ${isReached ? 'a pod' : 'no pod'} is`)
        await judge.run(3_000)
        judge.note('somebody creates a Service, and the client calls that')
        world.calledAddress = undefined
        world.addService('web')
        await judge.eventually(() => whyWrongSlice(world), SOON_MS)
        await judge.run(2_000)
        await world.expectRest(3_000)
      },
    }),
    scene('each Service gets a slice of its own', SLICES, {
      scenario: 'The Service web has its slice. Then another team creates a Service web in its own namespace.',
      rule: 'A slice belongs to the Service whose uid is in its owner reference.',
      async play(world, judge) {
        world.addPod('a')
        world.addPod('blog/b', 'blog')
        world.addService('web')
        await judge.run(1_000)
        world.start()
        await world.rightSlices(SOON_MS)
        await judge.run(2_000)
        world.addService('blog/web', { selector: { app: 'blog' } })
        await world.rightSlices(SOON_MS)
      },
    }),
    scene('a Service without a selector is left alone', SLICES, {
      scenario: 'The Service database has no selector. Later, the Service archive is created, with an empty one.',
      rule: 'If the selector of a Service is missing or empty, its user writes the slice.',
      async play(world, judge) {
        for (const name of ['web', 'mail']) world.addPod(name, name)
        await judge.run(1_000)
        world.start()
        await judge.run(1_000)
        for (const [name, selector] of Object.entries({ database: undefined, archive: {} })) {
          world.addService(name, { selector })
          await judge.run(3_000)
          const [slice] = world.list<EndpointSlice>(resources.endpointSlices)
          if (!slice) continue
          judge.fail(
            `The Service ${name} has no selector, but you have given it a slice with ` +
              `${slice.endpoints?.length ?? 0} of the 2 pods.`,
            world.requests.findLast(({ verb }) => verb === 'create')?.caller,
          )
        }
      },
    }),
    scene('a slice has only what its Service selects', SLICES, {
      scenario: 'Three pods have the label app=web. One is in another namespace, and one has no address yet.',
      rule: 'Select only the pods of the same namespace that have an address.',
      async play(world, judge) {
        for (const key of ['a', 'shop/b']) world.addPod(key)
        world.kubelets.areNewPodsPending = true
        world.addPod('c')
        world.addService('web')
        await judge.run(1_000)
        world.start()
        await judge.eventually(() => whyWrongSlice(world), SOON_MS)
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
  ]
}

function whyWrongSlice(world: LessonWorld): string | undefined {
  if (!hasSlice(world, 'web')) return 'The Service web has no slice, so its traffic goes nowhere.'
  return whyWrongSlices(world, world.get<Service>(resources.services, 'web')!)
}

export function hasSlice(world: LessonWorld, service: string): boolean {
  return world.list(resources.endpointSlices).some(({ metadata }) => metadata.labels?.[SERVICE_LABEL] === service)
}
