/** Scenes of the lessons in which objects change. */
import type { ReplicaSet } from '#kit/api/objects.ts'
import { create, label, patch, remove, replicaSet, update, withSpec } from '../../tests/small/requests.ts'
import type { ApiServerWorld, ServerScene } from '../../tests/small/world.ts'
import { act, race, SOURCE, stored, succeed } from './steps.ts'

const WEB = 'replicasets/web'
const webOf = (world: ApiServerWorld) => stored<ReplicaSet>(world, WEB)
const createWeb = (world: ApiServerWorld) =>
  succeed(world, 'Ana creates the ReplicaSet web', create('replicasets', replicaSet('web', 1)))

export const CHANGE_SCENES: readonly ServerScene[] = [
  {
    title: 'an update replaces an object',
    scenario: 'Ana creates the ReplicaSet web, and Ben creates db. Then Ana sends web again, with 3 replicas.',
    rule: 'To change a key, a write names the revision of the last change of that key.',
    source: SOURCE,
    async play(world) {
      const web = await createWeb(world)
      await succeed(world, 'Ben creates the ReplicaSet db', create('replicasets', replicaSet('db', 1)), 'B')
      const updated = await succeed(world, 'Ana wants 3 replicas', update(WEB, withSpec(web, { replicas: 3 })))
      world.expectSame('spec.replicas in the store', webOf(world)?.spec?.replicas, 3)
      world.expectSame('spec.replicas in the answer', Object(updated.spec).replicas, 3)
      const version = updated.metadata?.resourceVersion
      world.expectSame('the resourceVersion in the answer', version, String(world.store.revision))
    },
  },
  {
    title: 'an update that has lost is not confirmed',
    scenario: 'Ana and Ben each update web, through A and B. The write of B reaches the store first.',
    rule: 'A client is told that its change is made only if the store has it.',
    source: SOURCE,
    async play(world) {
      const web = await createWeb(world)
      const scaleTo = (replicas: number) => update(WEB, withSpec(web, { replicas }))
      const { ana } = await race(world, scaleTo(3), scaleTo(5))
      await world.expectRefusal(ana, 'Conflict', 'Ben was faster')
    },
  },
  {
    title: 'a slow patch erases no label',
    scenario: "Ana and Ben each add a label to web. Ben's is stored while the answer to A's first read is on its way.",
    rule: 'A write names the revision of the very object from which it was made.',
    source: SOURCE,
    async play(world) {
      await createWeb(world)
      const { ana } = await race(world, label(WEB, { a: '1' }), label(WEB, { b: '2' }), 'read')
      if (!webOf(world)?.metadata?.labels?.b) world.failFor(ana, "Ana's patch has erased Ben's label.")
      if (ana.refusal) await world.expectRefusal(ana, 'Conflict', 'Ben was faster')
    },
  },
  {
    title: 'objects are changed and deleted',
    scenario: 'Ana creates the ReplicaSet web, and Ben creates db. Then web is updated and patched, and db is deleted.',
    rule: 'To change a key, a write names the revision of the last change of that key.',
    source: SOURCE,
    async play(world) {
      const web = await createWeb(world)
      await succeed(world, 'Ben creates the ReplicaSet db', create('replicasets', replicaSet('db', 1)), 'B')
      const updated = await succeed(world, 'Ana wants 3 replicas', update(WEB, withSpec(web, { replicas: 3 })))
      world.expectSame('spec.replicas in the store', webOf(world)?.spec?.replicas, 3)
      const version = updated.metadata?.resourceVersion
      world.expectSame('the resourceVersion in the answer', version, String(world.store.revision))
      await succeed(world, 'Ana adds a label', label(WEB, { by: 'ana' }))
      world.expectSame('metadata.labels in the store', webOf(world)?.metadata?.labels, { by: 'ana' })
      const deletion = await act(world, 'Ben deletes db', remove('replicasets/db'), 'B')
      const deleted = await world.answerTo(deletion)
      if (stored(world, 'replicasets/db')) world.failFor(deletion, 'The store still has db, which Ben has deleted.')
      const last = deleted.metadata?.resourceVersion
      world.expectSame('the resourceVersion in the answer to the deletion', last, String(world.store.revision))
    },
  },
  {
    title: 'a write that has not succeeded is not confirmed',
    scenario: 'Ana and Ben each add a label to web, through A and B. The write of B reaches the store first.',
    rule: 'A client is told that its change is made only if the store has it.',
    source: SOURCE,
    async play(world) {
      await createWeb(world)
      const { ana } = await race(world, label(WEB, { a: '1' }), label(WEB, { b: '2' }))
      if (ana.refusal) return world.expectRefusal(ana, 'Conflict', 'Ben was faster')
      if (!webOf(world)?.metadata?.labels?.a) world.failFor(ana, "Ana's label was confirmed, but the store lacks it.")
    },
  },
  {
    title: 'an old copy undoes no change',
    scenario: 'Ana and Ben have the same copy of web. Ben updates its replicas. Then Ana sends her copy, with a label.',
    rule: 'An update that names a resourceVersion happens only if the object still has that version.',
    source: SOURCE,
    async play(world) {
      const copy = await createWeb(world)
      await succeed(world, 'Ben changes his copy to 5 replicas', update(WEB, withSpec(copy, { replicas: 5 })), 'B')
      const labeled = { ...copy, metadata: { ...copy.metadata, labels: { by: 'ana' } } }
      const ana = await act(world, 'Ana adds a label to her old copy', update(WEB, labeled))
      if (webOf(world)?.spec?.replicas !== 5) world.failFor(ana, "Ana's update has undone Ben's 5 replicas.")
      await world.expectRefusal(ana, 'Conflict', 'web has changed since that version')
    },
  },
  {
    title: 'a deletion has preconditions',
    scenario:
      'A client deletes web three times: by the uid of an earlier object, by an old version, and by its own uid.',
    rule: 'A deletion happens only if its preconditions hold.',
    source: 'meta/v1 Preconditions',
    async play(world) {
      const { uid } = (await createWeb(world)).metadata
      await world.expectRefusal(remove(WEB, { preconditions: { uid: 'earlier' } }), 'Conflict', 'it has another uid')
      const old = remove(WEB, { preconditions: { resourceVersion: '7' } })
      await world.expectRefusal(old, 'Conflict', 'it names an old version')
      await world.ask(remove(WEB, { preconditions: { uid } }))
    },
  },
  {
    title: 'a patch has preconditions, and an update needs none',
    scenario: 'A client patches web with an old version, and with another uid. Then it updates web without either.',
    rule: 'A uid or a resourceVersion is a precondition wherever the client sets it, and only there.',
    source: SOURCE,
    async play(world) {
      await createWeb(world)
      const old = patch(WEB, { metadata: { resourceVersion: '7' } })
      await world.expectRefusal(old, 'Conflict', 'it names an old version')
      await world.expectRefusal(patch(WEB, { metadata: { uid: 'earlier' } }), 'Conflict', 'it has another uid')
      await world.ask(update(WEB, replicaSet('web', 3)))
    },
  },
  {
    title: 'two patches race for one key',
    scenario: 'Ana and Ben each add a label to web, through A and B. The write of B reaches the store first.',
    rule: 'A patch without a version has no conflict. If another writer was faster, it is applied to the new version.',
    source: SOURCE,
    async play(world) {
      await createWeb(world)
      const { ana } = await race(world, label(WEB, { a: '1' }), label(WEB, { b: '2' }))
      if (ana.refusal?.reason === 'Conflict') {
        world.failFor(ana, 'Ana has got a Conflict, although her patch fits any version of web.')
      }
      await world.answerTo(ana)
      const { a, b } = webOf(world)?.metadata?.labels ?? {}
      if (!a || !b) world.failFor(ana, `Both patches were confirmed, but ${a ? "Ben's" : "Ana's"} label is missing.`)
    },
  },
  {
    title: 'a manifest erases no status',
    scenario: 'A controller writes the status of web. Then Ana replaces web by her manifest, which has no status.',
    rule: 'A write that is not for the status keeps the status, and the metadata that the server has set.',
    source: 'API conventions, Spec and Status',
    async play(world) {
      const { uid } = (await createWeb(world)).metadata
      const status = { replicas: 1 }
      await succeed(world, 'a controller reports 1 pod', patch(`${WEB}/status`, { status }), 'B')
      world.expectSame('the status in the store', webOf(world)?.status, status)
      const ana = await act(world, 'Ana sends her manifest, with 3 replicas', update(WEB, replicaSet('web', 3)))
      await world.answerTo(ana)
      const web = webOf(world)
      const erased = [web?.status?.replicas !== 1 && 'status', web?.metadata?.uid !== uid && 'uid'].filter(Boolean)
      if (erased.length > 0) world.failFor(ana, `Ana's manifest has erased the ${erased.join(' and the ')} of web.`)
      world.expectSame('spec.replicas in the store', web?.spec?.replicas, 3)
    },
  },
  {
    title: 'a user writes no first status',
    scenario: 'No controller has written a status for web yet. Ana sends an update that has one.',
    rule: 'Only the subresource writes the status. If there is none, it stays missing.',
    source: 'API conventions, Spec and Status',
    async play(world) {
      const { status } = await createWeb(world)
      const claim = { ...replicaSet('web', 3), status: { replicas: 7 } }
      await succeed(world, 'Ana claims that web has 7 pods', update(WEB, claim))
      world.expectSame('the status in the store', webOf(world)?.status, status)
    },
  },
]
