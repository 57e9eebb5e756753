/** Scenes of the lessons that create objects. The first two have one server, and do not look into the store. */
import type { Pod } from '#kit/api/objects.ts'
import { create, get, pod } from '../../../../labs/02-apiserver/tests/small/requests.ts'
import type { ServerScene } from '../../../../labs/02-apiserver/tests/small/world.ts'
import { act, expectObject, keyOf, race, SOURCE, stored, succeed, withMetadata } from './steps.ts'

export const CREATE_SCENES: readonly ServerScene[] = [
  {
    title: 'the server keeps a pod',
    scenario: 'Ana creates the pod web, and asks the same server for it.',
    rule: 'The server keeps each object that it has accepted.',
    source: SOURCE,
    async play(world) {
      await succeed(world, 'Ana creates the pod web', create('pods', pod('web')))
      const request = await act(world, 'Ana asks for web', get('pods/web'))
      if (request.refusal?.reason === 'NotFound') {
        world.failFor(request, `Your server has accepted web, but finds nothing under the key ${keyOf('pods/web')}.`)
      }
      world.expectSame('metadata.name', (await world.answerTo(request)).metadata?.name, 'web')
    },
  },
  {
    title: 'a new object gets an identity',
    scenario: 'A controller creates two pods. They have the generateName "web-", and no name.',
    rule: 'The server completes the name, and gives each object a new uid. It stores both, and returns both.',
    source: SOURCE,
    async play(world) {
      const call = create('pods', pod(undefined, { generateName: 'web-', uid: 'copied' }))
      const uids = ['copied']
      const names = new Set<string>()
      for (const which of ['a', 'another']) {
        const { metadata } = await succeed(world, `a controller creates ${which} pod`, call)
        if (!/^web-\w{5}$/.test(metadata?.name)) {
          world.judge.fail(
            `The answer has the metadata.name ${metadata?.name}. It should be "web-" and a random suffix.`,
          )
        }
        if (!metadata.uid || uids.includes(metadata.uid)) {
          world.judge.fail(
            'The answer has no new metadata.uid. Call newUid() for each object, whatever the client sends.',
          )
        }
        uids.push(metadata.uid)
        if (names.has(metadata.name)) world.failFor(world.requests.at(-1)!, `Both pods are called ${metadata.name}.`)
        names.add(metadata.name)
        const kept = await world.ask(get(`pods/${metadata.name}`))
        world.expectSame('the metadata.uid that get returns', kept.metadata?.uid, metadata.uid)
        world.expectSame('the metadata.generateName that get returns', kept.metadata.generateName, 'web-')
      }
    },
  },
  {
    title: 'an object keeps all that was sent',
    scenario: 'After five seconds, a controller creates an EndpointSlice with a label, and asks for it. Ana copies it.',
    rule: 'The server adds the identity, with the time of this request, and changes nothing else.',
    source: SOURCE,
    async play(world) {
      await world.judge.run(5_000)
      const sent = {
        apiVersion: 'discovery.k8s.io/v1',
        kind: 'EndpointSlice',
        metadata: {
          namespace: 'default',
          generateName: 'web-',
          labels: { app: 'web' },
          creationTimestamp: '2020-01-01T00:00:00Z',
        },
        addressType: 'IPv4',
        endpoints: [{ addresses: ['10.244.1.2'], conditions: { ready: true } }],
        ports: [{ name: 'http', protocol: 'TCP', port: 8080 }],
      }
      const answer = await succeed(world, 'a controller creates a slice', create('endpointslices', sent))
      const { name, uid } = answer.metadata ?? {}
      const whole = { ...sent, metadata: { ...sent.metadata, name, uid, creationTimestamp: '2026-01-01T00:00:05Z' } }
      expectObject(world, 'the answer of create', answer, whole)
      expectObject(world, 'the answer of get', await world.ask(get(`endpointslices/${name}`)), whole)
      await world.expectRefusal(get(`endpointslices/${name}`, 'shop'), 'NotFound', 'the slice is in another namespace')
      const ana = await act(
        world,
        'Ana creates a copy',
        create('endpointslices', withMetadata(whole, { name: 'copy' })),
      )
      if ((await world.answerTo(ana)).metadata?.uid === uid) world.failFor(ana, 'The copy has the uid of the original.')
    },
  },
  {
    title: 'the second server knows the pod',
    scenario: 'Ana creates the pod web through server A. Then she asks server B for it.',
    rule: 'A server confirms an object only when the store has it, and reads it from there.',
    source: SOURCE,
    async play(world) {
      const creation = await act(world, 'Ana creates the pod web, and reaches server A', create('pods', pod('web')))
      await world.answerTo(creation)
      const wasStored = stored(world, 'pods/web') !== undefined
      const request = await act(world, 'Ana asks for web, and reaches server B', get('pods/web'), 'B')
      if (request.refusal?.reason === 'NotFound') world.failFor(request, 'Server B does not know the pod web.')
      world.expectSame('metadata.name', (await world.answerTo(request)).metadata?.name, 'web')
      if (wasStored) return
      const message = `Server A has confirmed web before the store had its JSON under the key ${keyOf('pods/web')}.`
      world.failFor(creation, creation.write ? `${message} Do you await the write?` : message)
    },
  },
  {
    title: 'a server remembers nothing',
    scenario: 'Ana creates web, web-web and webshop, and asks for web. Another server deletes it, and she asks again.',
    rule: 'Each get reads the store, and looks there for exactly its key.',
    source: SOURCE,
    async play(world) {
      for (const name of ['web', 'web-web', 'webshop'])
        await succeed(world, `Ana creates ${name}`, create('pods', pod(name)))
      await succeed(world, 'Ana asks for web', get('pods/web'))
      world.judge.note('another server deletes web from the store')
      const key = keyOf('pods/web')
      await world.store.compareAndPut(key, world.store.keys.get(key)?.modRevision ?? 0, undefined)
      await world.expectRefusal(get('pods/web'), 'NotFound', 'the store no longer has that key')
    },
  },
  {
    title: 'two creations race for one name',
    scenario: 'Ana and Ben each create a pod web, through A and B. The write of B reaches the store first.',
    rule: 'Only the client whose write has succeeded is told so. The other one gets AlreadyExists.',
    source: SOURCE,
    async play(world) {
      const podBy = (by: string) => create('pods', pod('web', { labels: { by } }))
      const { ana, ben } = await race(world, podBy('ana'), podBy('ben'))
      if (!ana.refusal && stored<Pod>(world, 'pods/web')?.metadata?.labels?.by === 'ben') {
        world.failFor(ana, "Ana and Ben were both told that their pod is created. But the store has only Ben's.")
      }
      await world.expectRefusal(ana, 'AlreadyExists', 'Ben was faster')
      const { metadata } = await world.answerTo(ben)
      const revision = String(world.store.keys.get(keyOf('pods/web'))?.modRevision)
      world.expectSame("the metadata.resourceVersion in Ben's answer", metadata?.resourceVersion, revision)
    },
  },
]
