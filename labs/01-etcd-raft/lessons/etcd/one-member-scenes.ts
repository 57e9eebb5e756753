/** The scenes of the first lessons. Their cluster has a single member, so a store passes them with or without Raft. */
import { type Scene, scenesIn } from '#simulation/judge/scenes.ts'
import { expectChanges, expectList, expectRefusal, item } from '../../tests/small/expectations.ts'
import { EtcdWorld, type StartMember } from '../../tests/small/world.ts'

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
      async play(world, judge) {
        await start(world)
        let last = 0
        const writeInOrder = async (key: string, modRevision: number, value: string | undefined) => {
          const revision = await write(world, key, modRevision, value)
          if (revision <= last) {
            const { text } = world.requests.at(-1)!
            judge.fail(`${text} got the revision ${revision}, but the change before it had ${last}. It must be higher.`)
          }
          last = revision
          return revision
        }
        const a = await writeInOrder('/a', await writeInOrder('/a', 0, 'red'), 'blue')
        await writeInOrder('/b', await writeInOrder('/b', 0, 'pink'), undefined)
        const listed = await expectList(world, ONLY, '/', [item('/a', 'blue', a)])
        if (listed !== last) {
          judge.fail(`${world.requests.at(-1)!.text} has the revision ${listed}, but the last change had ${last}.`)
        }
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
      rule: 'Old and new changes pass the same filter: the key has the prefix, and the revision is higher.',
      async play(world) {
        await start(world)
        const first = await write(world, '/a', 0, 'red')
        const second = await write(world, '/a', first, 'blue')
        await write(world, '/b', 0, 'pink')
        await expectChanges(world, world.watch(ONLY, '/a', 0), [
          { revision: first, key: '/a', value: 'red' },
          { revision: second, key: '/a', previous: 'red', value: 'blue' },
        ])
        const ahead = world.watch(ONLY, '/', 100)
        await write(world, '/c', 0, 'gray')
        await expectChanges(world, ahead, [])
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
