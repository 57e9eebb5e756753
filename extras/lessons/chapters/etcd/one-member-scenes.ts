/** The scenes of the first lessons. Their cluster has a single member, so a store passes them with or without Raft. */
import type { Change } from '#kit/contracts/small-store.ts'
import { type Scene, scenesIn } from '#simulation/judge/scenes.ts'
import {
  expectChanges,
  expectList,
  expectRefusal,
  item,
} from '../../../../labs/01-etcd-raft/tests/small/expectations.ts'
import { EtcdWorld, type StartMember } from '../../../../labs/01-etcd-raft/tests/small/world.ts'

const ONLY = 'etcd-1'
const SOURCE = 'etcd documentation "etcd API"'
/** In this time, a member that runs Raft has elected itself. */
const START_MS = 5_000
const PAUSE_MS = 500

export function oneMemberScenes(startMember: StartMember): Scene[] {
  const scene = scenesIn((judge) => new EtcdWorld(judge, startMember, [ONLY]))
  return [
    scene('each change gets the next revision', SOURCE, {
      scenario: 'A client creates /a, changes it, and creates /b. Then it deletes /b, and lists.',
      rule: 'Each change has a higher revision than all before it. A list has the revision of the whole store.',
      async play(world) {
        await start(world)
        const first = await write(world, '/a', 0, 'red')
        const a = expectHigher(world, await write(world, '/a', first, 'blue'), first)
        const b = expectHigher(world, await write(world, '/b', 0, 'pink'), a)
        const deleted = expectHigher(world, await write(world, '/b', b, undefined), b)
        expectNewest(world, await expectList(world, ONLY, '/', [item('/a', 'blue', a)]), deleted)
      },
    }),
    scene('the revisions go on in an empty store', SOURCE, {
      scenario: 'A client creates the only key, and deletes it at once. It lists, and creates the key again.',
      rule: 'The revision belongs to the store, also if it has no keys. Watches report the same revisions.',
      async play(world) {
        await start(world)
        const watch = world.watch(ONLY, '/', 0)
        const created = await world.write(ONLY, '/a', 0, 'red')
        const deleted = expectHigher(world, await world.write(ONLY, '/a', created, undefined), created)
        expectNewest(world, await expectList(world, ONLY, '/', []), deleted)
        const again = expectHigher(world, await world.write(ONLY, '/a', 0, 'blue'), deleted)
        await expectChanges(world, watch, [
          { revision: created, key: '/a', value: 'red' },
          { revision: deleted, key: '/a', previous: 'red' },
          { revision: again, key: '/a', value: 'blue' },
        ])
        await expectList(world, ONLY, '/', [item('/a', 'blue', again)])
      },
    }),
    scene('the second of two writers is refused', SOURCE, {
      scenario: 'Two clients have read the same revision of /a, and both change it. More wrong revisions follow.',
      rule: "A write happens only if the key's last change has the given revision. A missing key has revision 0.",
      async play(world, judge) {
        await start(world)
        const seen = await write(world, '/a', 0, 'red')
        judge.note(`Ana and Ben both read /a, with modRevision ${seen}`)
        const changed = await write(world, '/a', seen, 'Ana')
        await judge.run(PAUSE_MS)
        await expectRefusal(world, `Ana has changed the key in revision ${changed}`, ONLY, '/a', seen, 'Ben')
        await judge.run(PAUSE_MS)
        await expectRefusal(world, 'the key exists', ONLY, '/a', 0, 'new')
        await judge.run(PAUSE_MS)
        await expectRefusal(world, 'the key does not exist', ONLY, '/b', seen, 'new')
        await judge.run(PAUSE_MS)
        await expectRefusal(world, `Ana has changed the key in revision ${changed}`, ONLY, '/a', seen, undefined)
        await judge.run(PAUSE_MS)
        await expectRefusal(world, `the key has revision ${changed}`, ONLY, '/a', changed + 10, 'new')
        await judge.run(PAUSE_MS)
        await expectList(world, ONLY, '/', [item('/a', 'Ana', changed)])
      },
    }),
    scene('each write is compared with its own key', SOURCE, {
      scenario: 'A client creates /a and /b. Three writes with wrong revisions follow, and a right one for /a.',
      rule: "Only the revision of the write's own key counts, whatever the value. A write that loses is no change.",
      async play(world) {
        await start(world)
        const a = await write(world, '/a', 0, 'red')
        const b = await write(world, '/b', 0, '')
        const watch = world.watch(ONLY, '/', b)
        await expectRefusal(world, 'the key exists', ONLY, '/a', 0, 'red')
        await expectRefusal(world, 'the key exists', ONLY, '/b', 0, undefined)
        await expectRefusal(world, 'the key does not exist', ONLY, '/c', b, undefined)
        const revision = await write(world, '/a', a, 'pink')
        await expectChanges(world, watch, [{ revision, key: '/a', previous: 'red', value: 'pink' }])
      },
    }),
    scene('a watch begins in the past', SOURCE, {
      scenario: 'A client lists. /b is created before its watch begins, and /c afterwards.',
      rule: 'A watch reports each change after its revision, in order, and no other.',
      async play(world, judge) {
        await start(world)
        const a = await write(world, '/a', 0, 'red')
        const listed = await expectList(world, ONLY, '/', [item('/a', 'red', a)])
        const b = await write(world, '/b', 0, 'blue')
        await judge.run(PAUSE_MS)
        const watch = world.watch(ONLY, '/', listed)
        const c = await write(world, '/c', 0, 'pink')
        await expectChanges(world, watch, [
          { revision: b, key: '/b', value: 'blue' },
          { revision: c, key: '/c', value: 'pink' },
        ])
      },
    }),
    scene('a watch skips other keys and earlier revisions', SOURCE, {
      scenario: 'One watch asks for the past of /a. Another one begins at a revision that the store has yet to reach.',
      rule: 'Old and new changes pass the same filter: the key begins with the prefix, and the revision is higher.',
      async play(world) {
        await start(world)
        const first = await write(world, '/a', 0, 'red')
        const second = await write(world, '/ab', 0, 'blue')
        await expectRefusal(world, 'the key exists', ONLY, '/a', 0, 'gray')
        const future = (await write(world, '/b/a', 0, 'pink')) + 2
        await expectChanges(world, world.watch(ONLY, '/a', 0), [
          { revision: first, key: '/a', value: 'red' },
          { revision: second, key: '/ab', value: 'blue' },
        ])
        const ahead = world.watch(ONLY, '/', future)
        const changes: Change[] = []
        for (const key of ['/c', '/d', '/e']) {
          const revision = await write(world, key, 0, 'gray')
          if (revision > future) changes.push({ revision, key, value: 'gray' })
        }
        await expectChanges(world, ahead, changes)
      },
    }),
    scene('two watches get the whole history', SOURCE, {
      scenario:
        'A client creates and deletes /a 60 times. ' +
        'Two watches begin at revision 0, just before the next write. Then one is stopped.',
      rule: 'Each watch first gets the whole history, also the deletions. It ends when it is stopped.',
      async play(world) {
        await start(world)
        const changes: Change[] = []
        for (let round = 0; round < 60; round++) {
          const created = await world.write(ONLY, '/a', 0, 'red')
          const deleted = await world.write(ONLY, '/a', created, undefined)
          changes.push(
            { revision: created, key: '/a', value: 'red' },
            { revision: deleted, key: '/a', previous: 'red' },
          )
        }
        const stopped = world.watch(ONLY, '/', 0)
        const open = world.watch(ONLY, '/', 0)
        changes.push({ revision: await world.write(ONLY, '/a', 0, 'pink'), key: '/a', value: 'pink' })
        await expectChanges(world, stopped, changes)
        world.judge.note('the first client stops its watch')
        stopped.stop()
        const revision = await write(world, '/b', 0, 'blue')
        await expectChanges(world, open, [...changes, { revision, key: '/b', value: 'blue' }])
        await expectChanges(world, stopped, changes)
      },
    }),
  ]
}

async function start(world: EtcdWorld): Promise<void> {
  world.start(ONLY)
  await world.judge.run(START_MS)
}

/** A write that must succeed, after a pause. Returns its revision. */
async function write(world: EtcdWorld, key: string, modRevision: number, value: string | undefined): Promise<number> {
  await world.judge.run(PAUSE_MS)
  return world.write(ONLY, key, modRevision, value)
}

/** Checks the revision of the last write, and returns it. */
function expectHigher(world: EtcdWorld, revision: number, before: number): number {
  if (revision > before) return revision
  const problem = `got the revision ${revision}, but the change before it had ${before}. It must be higher.`
  return world.failFor(world.requests.at(-1)!, problem)
}

/** Checks the revision of the last list. */
function expectNewest(world: EtcdWorld, listed: number, newest: number): void {
  if (listed === newest) return
  world.failFor(world.requests.at(-1)!, `has the revision ${listed}, but the last change had ${newest}.`)
}
