/** Scenes of the lessons in which objects change. */

import type { Preconditions } from '#apiserver/given/small/api.ts'
import type { ApiObject, ReplicaSet } from '#kit/api/objects.ts'
import { about } from '#simulation/judge/finding.ts'
import {
  type Call,
  create,
  get,
  label,
  patch,
  remove,
  replicaSet,
  update,
  withSpec,
} from '../../../../labs/02-apiserver/tests/small/requests.ts'
import type { ApiServerWorld, Request, ServerScene } from '../../../../labs/02-apiserver/tests/small/world.ts'
import { act, expectObject, keyOf, race, SOURCE, stored, succeed, withMetadata } from './steps.ts'

const WEB = 'replicasets/web'
const webOf = (world: ApiServerWorld) => stored<ReplicaSet>(world, WEB)
const createWeb = (world: ApiServerWorld) =>
  succeed(world, 'Ana creates the ReplicaSet web', create('replicasets', replicaSet('web', 1)))
/** An update, a patch and a deletion of web. */
const CALLS_WITH_PRECONDITIONS: readonly ((preconditions: Preconditions) => Call)[] = [
  (preconditions) => update(WEB, withMetadata(replicaSet('web', 3), preconditions)),
  (preconditions) => patch(WEB, { metadata: preconditions, spec: { replicas: 5 } }),
  (preconditions) => remove(WEB, { preconditions }),
]
/** More than a server with a fixed number of tries is likely to have. */
const LOST_RACES = 110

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
    title: 'an update leaves nothing of the old object',
    scenario:
      'Ana updates an Event from a file without version, labels and message. Then she updates a missing object.',
    rule: 'An update replaces an object that exists. What it leaves out is gone.',
    source: SOURCE,
    async play(world) {
      const file = { metadata: { name: 'hello' }, reason: 'Greeting' }
      const full = { ...withMetadata(file, { labels: { by: 'ana' } }), message: 'Hello!' }
      await succeed(world, 'Ana creates an Event', create('events', full))
      await succeed(world, 'Ana sends her file', update('events/hello', file))
      const { metadata, message } = stored<ApiObject>(world, 'events/hello') ?? {}
      expectObject(world, 'the stored Event', { metadata: { labels: metadata?.labels }, message }, { metadata: {} })
      await world.expectRefusal(update(WEB, replicaSet('web', 1)), 'NotFound', 'an update creates nothing')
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
      const db = await succeed(world, 'Ben creates the ReplicaSet db', create('replicasets', replicaSet('db', 1)), 'B')
      const updated = await succeed(world, 'Ana wants 3 replicas', update(WEB, withSpec(web, { replicas: 3 })))
      world.expectSame('spec.replicas in the store', webOf(world)?.spec?.replicas, 3)
      const version = updated.metadata?.resourceVersion
      world.expectSame('the resourceVersion in the answer', version, String(world.store.revision))
      const patched = await succeed(world, 'Ana adds a label', label(WEB, { by: 'ana' }))
      expectObject(world, 'the answer to the patch', patched, withMetadata(updated, { labels: { by: 'ana' } }))
      world.expectSame('metadata.labels in the store', webOf(world)?.metadata?.labels, { by: 'ana' })
      const deletion = await act(world, 'Ben deletes db', remove('replicasets/db'), 'B')
      const deleted = await world.answerTo(deletion)
      if (stored(world, 'replicasets/db')) world.failFor(deletion, 'The store still has db, which Ben has deleted.')
      expectObject(world, 'the answer to the deletion', deleted, db)
      const last = deleted.metadata?.resourceVersion
      world.expectSame('the resourceVersion in the answer to the deletion', last, String(world.store.revision))
      await world.expectRefusal(remove('replicasets/db'), 'NotFound', 'db is gone')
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
    title: 'a patch overtakes a deletion',
    scenario: "Ana deletes web. While the answer to A's first read is on its way, Ben adds a label.",
    rule: 'A deletion is confirmed only if it has happened. It returns the object as it last was.',
    source: SOURCE,
    async play(world) {
      const web = await createWeb(world)
      const { ana } = await race(world, remove(WEB), label(WEB, { by: 'ben' }), 'read')
      if (ana.refusal) return world.expectRefusal(ana, 'Conflict', 'Ben was faster')
      if (webOf(world)) world.failFor(ana, "Ana's deletion was confirmed, but the store still has web.")
      const last = withMetadata(web, { labels: { by: 'ben' } })
      expectObject(world, 'the answer to the deletion', await world.answerTo(ana), last, ana)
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
    title: 'each of two preconditions counts',
    scenario: 'Ana sends an update, a patch and a deletion. Each names a uid and a version, of which one is wrong.',
    rule: 'The object must have exactly the uid and exactly the version that the client names.',
    source: SOURCE,
    async play(world) {
      const { uid, resourceVersion } = (await createWeb(world)).metadata
      for (const callWith of CALLS_WITH_PRECONDITIONS) {
        await world.expectRefusal(callWith({ uid: 'earlier', resourceVersion }), 'Conflict', 'it names another uid')
        await world.expectRefusal(callWith({ uid, resourceVersion: '999' }), 'Conflict', 'web never had that version')
      }
    },
  },
  {
    title: 'a precondition fails during a slow read',
    scenario:
      "Ana sends an update, a patch and a deletion, each with a version. Ben changes web during A's first read.",
    rule: 'A precondition must hold for the version that the write replaces.',
    source: SOURCE,
    async play(world) {
      await createWeb(world)
      for (const [at, callWith] of CALLS_WITH_PRECONDITIONS.entries()) {
        const { resourceVersion } = (await world.ask(get(WEB))).metadata
        const { ana } = await race(world, callWith({ resourceVersion }), label(WEB, { round: `${at}` }), 'read')
        await world.expectRefusal(ana, 'Conflict', 'Ben has changed web since that version')
      }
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
    title: 'a request loses many races',
    scenario: `Ana's update and her deletion each lose a race, and her patch loses ${LOST_RACES}. All name a uid.`,
    rule: 'While its preconditions hold, each verb tries again, however often another writer is faster.',
    source: SOURCE,
    async play(world) {
      const { uid } = (await createWeb(world)).metadata
      for (const callWith of CALLS_WITH_PRECONDITIONS) {
        const call = callWith({ uid })
        await succeedAfter(world, call.method === 'PATCH' ? LOST_RACES : 1, call)
      }
    },
  },
  {
    title: 'the client hears that an outcome is unknown',
    scenario: 'Ana updates, patches and deletes web. The store carries out each write, but its answers are lost.',
    rule: 'If compareAndPut throws, let the error pass.',
    source: SOURCE,
    async play(world) {
      await createWeb(world)
      for (const callWith of CALLS_WITH_PRECONDITIONS) {
        world.nextWrite.A = 'loses its answer'
        const ana = await act(world, 'the answer to the next write is lost', callWith({}))
        if (['Timeout', 'InternalError'].includes(ana.refusal?.reason ?? '')) continue
        const got = ana.refusal ? `was answered with ${ana.refusal.reason}` : 'was confirmed'
        world.failFor(ana, `"${ana.text}" ${got}. The store has not answered, so Ana must get its error.`)
      }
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
  {
    title: 'a patch changes only the part of its author',
    scenario: 'A controller patches the status of web, and Ana patches web itself. Both patches name all three parts.',
    rule: 'A patch has the same rules as an update. The parts of other authors are ignored.',
    source: 'API conventions, Spec and Status',
    async play(world) {
      const web = await createWeb(world)
      const everything = (replicas: number) => ({
        metadata: { creationTimestamp: '2020-01-01T00:00:00Z' },
        spec: { replicas },
        status: { replicas },
      })
      const reported = await succeed(world, 'a controller reports 2 pods', patch(`${WEB}/status`, everything(2)))
      expectObject(world, 'the stored object', webOf(world), { ...web, status: { replicas: 2 } })
      await succeed(world, 'Ana wants 3 replicas', patch(WEB, everything(3)))
      expectObject(world, 'the stored object', webOf(world), withSpec(reported, { replicas: 3 }))
    },
  },
  {
    title: 'a small change is written',
    scenario: 'Ana gives an Event a message. Then she adds an annotation, and then she removes the message.',
    rule: 'A request changes nothing only if the whole object stays the same.',
    source: SOURCE,
    async play(world) {
      await succeed(world, 'Ana creates an Event', create('events', { metadata: { name: 'hello' } }))
      for (const change of [{ message: 'Hello!' }, { metadata: { annotations: { a: '1' } } }, { message: null }]) {
        const ana = await act(world, 'Ana changes one field', patch('events/hello', change))
        if (!ana.write?.hasSucceeded) world.failFor(ana, `"${ana.text}" changes the Event, but nothing was written.`)
      }
    },
  },
  {
    title: 'three requests that change nothing',
    scenario:
      'Ana and Ben race to add the same label. Then she sends a status to the wrong address, ' +
      'and then the object as it is, with an old version.',
    rule: 'Compare the object that you would store with the one that it would replace. Preconditions still hold.',
    source: SOURCE,
    async play(world) {
      const { resourceVersion } = (await createWeb(world)).metadata
      const expectNoWrite = (request: Request) => {
        if (request.write?.hasSucceeded) world.failFor(request, `"${request.text}" changes nothing, but was written.`)
      }
      const { ana } = await race(world, label(WEB, { a: '1' }), label(WEB, { a: '1' }))
      expectNoWrite(ana)
      expectNoWrite(await act(world, 'Ana claims that web has 7 pods', patch(WEB, { status: { replicas: 7 } })))
      await world.expectRefusal(patch(WEB, { metadata: { resourceVersion } }), 'Conflict', 'it names an old version')
    },
  },
]

/** So many times, another server writes web while the request's write is on its way. */
async function succeedAfter(world: ApiServerWorld, lostRaces: number, call: Call): Promise<void> {
  const request = world.send(call)
  for (let lost = 0; lost < lostRaces && !request.response; lost++) {
    const { write } = request
    const silence = about(request.id, `"${request.text}" has no answer.`)
    await world.judge.eventually(() => (request.response || request.write !== write ? undefined : silence), 5_000)
    const web = world.store.keys.get(keyOf(WEB))
    if (web) await world.store.compareAndPut(web.key, web.modRevision, web.value)
  }
  await world.answerTo(request)
}
