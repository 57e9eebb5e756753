/** Scenes about Services that only the lessons use. The pods run before the controllers start. */

import type { EndpointSlice, Pod, Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { about, type Finding } from '#simulation/judge/finding.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { SERVICE_LABEL, whyWrongSlices } from '../../../../labs/04-controllers/tests/small/checks.ts'
import { SLICES } from '../../../../labs/04-controllers/tests/small/sources.ts'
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
    scene('a pod needs all labels of the selector', SLICES, {
      scenario: 'A selector has two labels. The pod a has both, and a third one. The pod b has only one of them.',
      rule: 'A Service selects the pods that have each label of its selector. They may have more.',
      async play(world, judge) {
        const selector = { app: 'web', tier: 'front' }
        const labels = { ...selector, version: '2' }
        for (const name of ['a', 'b']) world.addPod(name)
        world.change<Pod>(resources.pods, 'a', ({ metadata }) => Object.assign(metadata, { labels }))
        world.addService('web', { selector })
        await judge.run(1_000)
        world.start()
        await judge.eventually(() => whyWrongSlice(world), SOON_MS)
      },
    }),
    scene('a Service that owns no slice gets one', SLICES, {
      scenario: 'The Service web selects no pod. A slice without an owner exists. Later, the slice of web is deleted.',
      rule: 'Look in each pass whether the Service owns a slice. One without pods gets a slice without endpoints.',
      async play(world, judge) {
        world.create<EndpointSlice>(resources.endpointSlices, 'by-hand', { addressType: 'IPv4', endpoints: [] })
        world.addService('web')
        world.start()
        await judge.eventually(() => whyWrongSlice(world), SOON_MS)
        judge.note('somebody deletes the slice of web')
        for (const { metadata } of world.list(resources.endpointSlices)) {
          if (metadata.name !== 'by-hand') world.delete(resources.endpointSlices, metadata.name)
        }
        await judge.eventually(() => whyWrongSlice(world), SOON_MS)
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
          world.withoutDefaults(() => world.addService(name, { selector }))
          await judge.run(3_000)
          const [slice] = world.list<EndpointSlice>(resources.endpointSlices)
          if (!slice) continue
          const count = slice.endpoints?.length ?? 0
          const message = `The Service ${name} has no selector, but you have given it a slice with ${count} of the 2 pods.`
          const creation = world.requests.findLast(({ verb }) => verb === 'create')
          judge.fail(about(world.uidOf(resources.services, name), message), creation?.caller)
        }
      },
    }),
    scene('a slice has only what its Service selects', SLICES, {
      scenario:
        'Four pods have the label app=web. One is in another namespace. Two have no address: one is Pending, and ' +
        'the sandbox of the other one has stopped.',
      rule: 'Select only the pods of the same namespace that have an address.',
      async play(world, judge) {
        for (const key of ['a', 'shop/b']) world.addPod(key)
        world.kubelets.areNewPodsPending = true
        for (const name of ['c', 'd']) world.addPod(name)
        world.change<Pod>(resources.pods, 'd', ({ spec }) => Object.assign(spec!, { nodeName: 'node-1' }))
        world.setStatus('d', 'Running', 'False')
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
    scene('a pod that has ended leaves its slice', SLICES, {
      scenario: 'The Service web has the pods a and b. Then a fails.',
      rule: 'Leave out each pod that is not active. Update the slice: without one, a Service serves nobody.',
      async play(world, judge) {
        for (const name of ['a', 'b']) world.addPod(name)
        world.addService('web')
        await judge.run(1_000)
        world.start()
        await world.rightSlices(SOON_MS)
        const uid = world.uidOf(resources.services, 'web')
        world.onChange(resources.endpointSlices, () => {
          if (hasSlice(world, 'web')) return
          judge.report(about(uid, 'You have deleted the slice of web, so no request reaches b.'))
        })
        world.setStatus('a', 'Failed', 'False')
        const ip = world.get<Pod>(resources.pods, 'a')!.status!.podIP!
        await judge.eventually(() => {
          const endpoints = world
            .list<EndpointSlice>(resources.endpointSlices)
            .flatMap((slice) => slice.endpoints ?? [])
          const isListed = endpoints.some(({ addresses }) => addresses.includes(ip))
          return isListed ? about(uid, `The pod a has failed, but the slice still has its address ${ip}.`) : undefined
        }, SOON_MS)
      },
    }),
  ]
}

function whyWrongSlice(world: LessonWorld): Finding | undefined {
  const service = world.get<Service>(resources.services, 'web')!
  if (hasSlice(world, 'web')) return whyWrongSlices(world, service)
  return about(service.metadata.uid, 'The Service web has no slice, so its traffic goes nowhere.')
}

export function hasSlice(world: LessonWorld, service: string): boolean {
  return world.list(resources.endpointSlices).some(({ metadata }) => metadata.labels?.[SERVICE_LABEL] === service)
}
