/** Scenes of the lessons that create objects. The first two have one server, and do not look into the store. */
import type { Pod } from '#kit/api/objects.ts'
import { create, get, pod } from '../../tests/small/requests.ts'
import type { ServerScene } from '../../tests/small/world.ts'
import { act, keyOf, race, SOURCE, stored, succeed } from './steps.ts'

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
        const kept = await world.ask(get(`pods/${metadata.name}`))
        world.expectSame('the metadata.uid that get returns', kept.metadata?.uid, metadata.uid)
        world.expectSame('the metadata.generateName that get returns', kept.metadata.generateName, 'web-')
      }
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
