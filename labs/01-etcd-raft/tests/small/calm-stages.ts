/** The first stages: nothing crashes. */
import { TICK_MS } from '#etcd/given/small/member.ts'
import { MEMBERS } from '#simulation/small/members.ts'
import { expectChanges, expectItems, expectList, expectRefusal, item } from './expectations.ts'
import type { MemberScene } from './member-scene.ts'

/** Like the key that an API server asks for. As a regular expression, it would match `KEY_WITHOUT_PREFIX`, too. */
const PREFIX = '/pods/web.1'
const KEYS_WITH_PREFIX = [PREFIX, '/pods/web.10', '/pods/web.1/logs/today']
const KEY_WITHOUT_PREFIX = '/pods/web-1'

export const CALM_STAGES: Readonly<Record<string, readonly MemberScene[]>> = {
  'A leader': [
    {
      title: 'elects a leader, and keeps it',
      scenario: 'Three members start. No client asks anything yet.',
      rule:
        'Raft does nothing by itself. ' +
        'It needs its ticks and its messages, and each Ready must be done and then advanced.',
      source: 'etcd raft/doc.go',
      async play({ judge, members, monitor }, { leader }) {
        judge.always(() => {
          if ([...members.raftStatus().values()].every((status) => status.leader === leader)) return undefined
          return (
            `${leader} has lost a follower, although nothing has failed. ` +
            `Its heartbeats must keep arriving. ${monitor.summary()}`
          )
        })
        await judge.run(3_000)
      },
    },
    {
      title: 'ticks at the pace that Raft expects',
      scenario: 'The judge counts the ticks of the three members for two seconds.',
      rule: 'Raft measures all its timeouts in ticks. It needs one every TICK_MS, and no more when messages arrive.',
      source: 'etcd raft/doc.go',
      async play({ judge, monitor }) {
        const before = monitor.ticks
        await judge.run(2_000)
        const ticks = Math.round((monitor.ticks - before) / MEMBERS.length)
        const expected = 2_000 / TICK_MS
        if (ticks < expected / 2 || ticks > expected * 1.5) {
          judge.fail(`In two seconds, a member has called tick() ${ticks} times. It should be about ${expected}.`)
        }
      },
    },
  ],

  'Writes and lists': [
    {
      title: 'lists what was written',
      scenario: 'A client writes three keys through the leader, and lists those with one prefix.',
      rule:
        'A write is confirmed when its entry is committed and applied. ' +
        'Each change has a higher revision than the last. A list has the keys that begin with its prefix.',
      source: 'Raft §5.3',
      async play(world, { leader }) {
        await expectList(world, leader, '/', [])
        const web = await world.write(leader, '/pods/web', 0, 'nginx')
        const node = await world.write(leader, '/nodes/pods/1', 0, 'ready')
        const db = await world.write(leader, '/pods/db', 0, 'redis')
        if (!(web < node && node < db))
          world.judge.fail(`Three writes in a row have the revisions ${web}, ${node} and ${db}.`)
        await expectList(world, leader, '/pods/', [item('/pods/web', 'nginx', web), item('/pods/db', 'redis', db)])
      },
    },
    {
      title: 'answers on every member',
      scenario: 'A client writes through each follower. Then it lists on all three members.',
      rule:
        'Every member applies every committed entry, whoever has proposed it. ' +
        'So all have the same keys and revisions.',
      source: 'Raft §5.3, State Machine Safety',
      async play(world, { follower, other }) {
        const a = await world.write(follower, '/a', 0, 'one')
        const b = await world.write(other, '/b', 0, 'two')
        await world.judge.run(500)
        for (const name of MEMBERS) await expectList(world, name, '/', [item('/a', 'one', a), item('/b', 'two', b)])
      },
    },
    {
      title: 'compares before it puts or deletes',
      scenario: 'A client changes, deletes and creates one key, with right and with wrong revisions.',
      rule:
        "A write happens only if the key's last change has the given revision. " +
        'A key that does not exist has revision 0.',
      source: 'etcd Txn, Compare.MOD',
      async play(world, { leader }) {
        const first = await world.write(leader, '/a', 0, 'first')
        await expectRefusal(world, 'the key exists', leader, '/a', 0, 'again')
        const unrelated = await world.write(leader, '/b', 0, 'other')
        const second = await world.write(leader, '/a', first, 'second')
        await expectRefusal(world, `its last change has revision ${second}`, leader, '/a', first, 'late')
        await expectRefusal(world, `its last change has revision ${second}`, leader, '/a', first, undefined)
        await expectRefusal(world, `its last change has revision ${second}`, leader, '/a', second + 9, 'early')
        await expectList(world, leader, '/', [item('/a', 'second', second), item('/b', 'other', unrelated)])
        await world.write(leader, '/a', second, undefined)
        await expectList(world, leader, '/a', [])
        await expectRefusal(world, 'the key was deleted', leader, '/a', second, 'back')
        await expectRefusal(world, 'the key was deleted', leader, '/a', second, undefined)
        await expectList(world, leader, '/a', [item('/a', 'new', await world.write(leader, '/a', 0, 'new'))])
      },
    },
    {
      title: 'compares also if the value is the same',
      scenario: 'Two clients create a key with the same value. Then both change it to the same value.',
      rule: 'Of several writes with the same key and revision, at most one succeeds. Their values do not matter.',
      source: 'etcd Txn, Compare.MOD',
      async play(world, { leader }) {
        const created = await world.write(leader, '/lock', 0, 'free')
        await expectRefusal(world, 'the key exists', leader, '/lock', 0, 'free')
        const taken = await world.write(leader, '/lock', created, 'taken')
        await expectRefusal(world, `its last change has revision ${taken}`, leader, '/lock', created, 'taken')
      },
    },
    {
      title: 'takes any string as a key or a value',
      scenario:
        'A client writes a key and a value with spaces, colons, quotes, a line break and a euro sign. ' +
        'Then it changes an empty value.',
      rule: 'Keys and values are any strings. Only undefined deletes a key: the empty string is a value.',
      source: 'etcd API, Key-Value pair',
      async play(world, { leader }) {
        const text = 'a b:c|d,e="f"\ng€'
        const odd = await world.write(leader, `/${text}`, 0, text)
        const empty = await world.write(leader, '/empty', 0, '')
        await expectList(world, leader, '/empty', [item('/empty', '', empty)])
        await expectRefusal(world, 'the key exists', leader, '/empty', 0, 'again')
        const full = await world.write(leader, '/empty', empty, 'full')
        await expectList(world, leader, '/', [item(`/${text}`, text, odd), item('/empty', 'full', full)])
      },
    },
    {
      title: 'takes a prefix as the plain beginning of a key',
      scenario: 'A client lists with a whole key as the prefix, as an API server does. Other keys begin with that key.',
      rule: 'A list has all keys that begin with its prefix. A slash or a dot is a character like any other.',
      source: 'etcd API, Key ranges',
      async play(world, { leader }) {
        await world.write(leader, KEY_WITHOUT_PREFIX, 0, 'new')
        const items = []
        for (const key of KEYS_WITH_PREFIX) items.push(item(key, 'new', await world.write(leader, key, 0, 'new')))
        await expectList(world, leader, PREFIX, items)
      },
    },
    {
      title: 'gives a list the revision of the whole store',
      scenario: 'A client creates two keys, and deletes the second one. It lists all keys, and then only the first.',
      rule:
        'A deletion is a change, and has a revision. ' +
        'A list has all changes up to its own revision, and no later one.',
      source: 'etcd API, Response header',
      async play(world, { leader }) {
        const kept = await world.write(leader, '/a', 0, 'kept')
        const created = await world.write(leader, '/b', 0, 'gone')
        const deleted = await world.write(leader, '/b', created, undefined)
        if (deleted <= created) world.judge.fail(`The deletion has the revision ${deleted}, after ${created}.`)
        const listed = await expectList(world, leader, '/', [item('/a', 'kept', kept)])
        if (listed < deleted) {
          world.judge.fail(`The list has the revision ${listed}, but it shows the deletion of revision ${deleted}.`)
        }
        const ofFirst = await expectList(world, leader, '/a', [item('/a', 'kept', kept)])
        if (ofFirst < deleted) world.judge.fail(`The list of /a has the revision ${ofFirst}, and the store ${deleted}.`)
      },
    },
  ],

  Watches: [
    {
      title: 'reports new changes, until it is stopped',
      scenario:
        'A client watches a prefix on a follower. Another one creates, changes and deletes keys, and fails once.',
      rule:
        'A watch reports each change below its prefix once, with the value before and after. ' +
        'A write that has failed is no change.',
      source: 'etcd API guarantees, Watch',
      async play(world, { leader, follower }) {
        const key = '/pods/web'
        const watch = world.watch(follower, '/pods/', 0)
        const created = await world.write(leader, key, 0, 'one')
        await world.write(leader, '/nodes/1', 0, 'ready')
        await expectRefusal(world, 'the key exists', leader, key, 0, 'again')
        const changed = await world.write(leader, key, created, 'two')
        const deleted = await world.write(leader, key, changed, undefined)
        const changes = [
          { revision: created, key, value: 'one' },
          { revision: changed, key, previous: 'one', value: 'two' },
          { revision: deleted, key, previous: 'two' },
        ]
        await expectChanges(world, watch, changes)
        world.judge.note('the client stops its watch')
        watch.stop()
        await world.write(leader, key, 0, 'three')
        await expectChanges(world, watch, changes)
      },
    },
    {
      title: 'continues where a list has ended',
      scenario:
        "A client lists. Two more writes happen before it begins to watch from the list's revision, " +
        'and one afterwards.',
      rule:
        'A watch begins directly after its revision, also if that is in the past. ' +
        'List and watch together miss nothing and repeat nothing.',
      source: 'etcd API guarantees, Resumable',
      async play(world, { leader }) {
        const first = await world.write(leader, '/a', 0, 'one')
        const listed = await expectList(world, leader, '/', [item('/a', 'one', first)])
        const second = await world.write(leader, '/a', first, 'two')
        const third = await world.write(leader, '/a', second, undefined)
        const watch = world.watch(leader, '/', listed)
        await expectChanges(world, watch, [
          { revision: second, key: '/a', previous: 'one', value: 'two' },
          { revision: third, key: '/a', previous: 'two' },
          { revision: await world.write(leader, '/b', 0, 'three'), key: '/b', value: 'three' },
        ])
      },
    },
    {
      title: 'keeps two watches apart',
      scenario: 'After two writes, two clients watch the same prefix from the beginning. One of them stops.',
      rule: 'A watch gets the keys that begin with its prefix, from the past, too. Stopping a watch ends no other.',
      source: 'etcd API guarantees, Watch',
      async play(world, { leader }) {
        const key = '/pods/web'
        await world.write(leader, '/nodes/pods/1', 0, 'ready')
        const created = await world.write(leader, key, 0, 'one')
        const first = world.watch(leader, '/pods/', 0)
        const second = world.watch(leader, '/pods/', 0)
        world.judge.note('the first client stops its watch')
        first.stop()
        await expectChanges(world, second, [
          { revision: created, key, value: 'one' },
          { revision: await world.write(leader, key, created, 'two'), key, previous: 'one', value: 'two' },
        ])
      },
    },
    {
      title: 'reports an empty value as a value',
      scenario: 'A client creates a key with an empty value. Then it watches from the beginning, and changes the key.',
      rule: 'In a change, undefined means that the key does not exist. The empty string is a value.',
      source: 'etcd API, Key-Value pair',
      async play(world, { leader }) {
        const key = '/empty'
        const created = await world.write(leader, key, 0, '')
        await expectChanges(world, world.watch(leader, '/', 0), [
          { revision: created, key, value: '' },
          { revision: await world.write(leader, key, created, 'full'), key, previous: '', value: 'full' },
        ])
      },
    },
    {
      title: 'reports each key that begins with the prefix',
      scenario: 'A client watches with a whole key as the prefix. That key is created, and others that begin with it.',
      rule: 'A watch gets all keys that begin with its prefix. A slash or a dot is a character like any other.',
      source: 'etcd API, Key ranges',
      async play(world, { leader }) {
        const watch = world.watch(leader, PREFIX, 0)
        await world.write(leader, KEY_WITHOUT_PREFIX, 0, 'new')
        const changes = []
        for (const key of KEYS_WITH_PREFIX) {
          changes.push({ revision: await world.write(leader, key, 0, 'new'), key, value: 'new' })
        }
        await expectChanges(world, watch, changes)
      },
    },
    {
      title: 'reports each write that has succeeded',
      scenario: 'A client creates a key, writes the same value again, deletes the key, and creates it again.',
      rule:
        'A write that succeeds uses up its revision, so it is a change, even with the same value. ' +
        'A key that is created again has no previous value.',
      source: 'etcd API guarantees, Revision',
      async play(world, { leader }) {
        const key = '/a'
        const watch = world.watch(leader, '/', 0)
        const created = await world.write(leader, key, 0, 'same')
        const rewritten = await world.write(leader, key, created, 'same')
        await expectRefusal(world, 'another write with this revision has succeeded', leader, key, created, 'other')
        await expectChanges(world, watch, [
          { revision: created, key, value: 'same' },
          { revision: rewritten, key, previous: 'same', value: 'same' },
          { revision: await world.write(leader, key, rewritten, undefined), key, previous: 'same' },
          { revision: await world.write(leader, key, 0, 'new'), key, value: 'new' },
        ])
      },
    },
    {
      title: 'reports a change to every watch of its prefix',
      scenario: 'Two clients watch the same prefix on one member. Then a key is created.',
      rule: 'Each watch gets each change. A new watch does not replace an earlier one.',
      source: 'etcd API guarantees, Watch',
      async play(world, { leader }) {
        const key = '/pods/web'
        const watches = [world.watch(leader, '/pods/', 0), world.watch(leader, '/pods/', 0)]
        const revision = await world.write(leader, key, 0, 'one')
        for (const watch of watches) await expectChanges(world, watch, [{ revision, key, value: 'one' }])
      },
    },
    {
      title: 'reports a change from long ago',
      scenario:
        'A client writes a key. After 1,200 writes of other keys, a watch of that key begins at revision 0. ' +
        'Then the client lists the other keys.',
      rule:
        'A watch reports every change after its revision. It cannot say that some are missing, so forget none. ' +
        'A list has all its keys, too.',
      source: 'etcd API guarantees, Reliable',
      async play(world, { leader }) {
        const revision = await world.write(leader, '/old', 0, 'first')
        for (let batch = 0; batch < 24; batch++) {
          const keys = Array.from({ length: 50 }, (_, index) => `/new/${batch}/${index}`)
          const requests = keys.map((key) => world.sendWrite(leader, key, 0, 'later'))
          for (const request of requests) if (request.state !== 'answered') await world.answerTo(request)
        }
        await expectChanges(world, world.watch(leader, '/old', 0), [{ revision, key: '/old', value: 'first' }])
        const request = world.sendList(leader, '/new/')
        const { items } = await world.answerTo(request)
        if (items.length !== 1_200) world.failFor(request, `has answered with ${items.length} of the 1,200 keys.`)
      },
    },
  ],

  'Several clients': [
    {
      title: 'lets only one of four writers win',
      scenario:
        'Four clients have read the same revision of a key. In the same moment, each writes its own value: ' +
        'two through the leader, one through each follower.',
      rule: 'Only the order of the log says which write came first. Each client must get the outcome of its own write.',
      source: "Ongaro's thesis §6.3",
      async play(world, { leader, follower, other }) {
        for (const key of ['/lock', '/another-lock']) {
          const requests = [follower, other, leader, leader].map((name, at) =>
            world.sendWrite(name, key, 0, `client ${at + 1}`),
          )
          const winners = []
          for (const [at, request] of requests.entries()) {
            const outcome = await world.answerTo(request)
            if (outcome.succeeded) winners.push(item(key, `client ${at + 1}`, outcome.revision))
          }
          if (winners.length !== 1)
            world.judge.fail(`${winners.length} of the four writes of ${key} have succeeded. Exactly one must.`)
          await expectList(world, leader, key, winners)
        }
      },
    },
    {
      title: 'gives each client the outcome of its own write',
      scenario: 'In the same moment, each member gets its first write. Each write creates another key.',
      rule:
        'All members see all entries. A member needs an id that no other member uses to recognize its own: ' +
        'uniqueId().',
      source: "Ongaro's thesis §6.3",
      async play(world, { leader }) {
        const requests = MEMBERS.map((name) => world.sendWrite(name, `/${name}`, 0, 'new'))
        const items = []
        for (const [at, request] of requests.entries()) {
          items.push(item(`/${MEMBERS[at]}`, 'new', await world.revisionOf(request, 'nobody else writes this key')))
        }
        await expectList(world, leader, '/', items)
      },
    },
    {
      title: 'answers several lists of the same moment',
      scenario: 'After a write, three clients list on the leader in the same moment, with different prefixes.',
      rule: 'A Ready may have several reads. Each list gets an answer, with the keys of its own prefix.',
      source: "Ongaro's thesis §6.4",
      async play(world, { leader }) {
        const written = item('/a', 'one', await world.write(leader, '/a', 0, 'one'))
        const requests = ['/a', '/b', ''].map((prefix) => world.sendList(leader, prefix))
        for (const [at, expected] of [[written], [], [written]].entries()) {
          await world.answerTo(requests[at]!)
          expectItems(world, requests[at]!, expected)
        }
      },
    },
    {
      title: 'misses no change in the moment in which a watch begins',
      scenario: 'While a write is on its way, one watch after the other begins, each from revision 0.',
      rule: 'For a watch, each change is either past or new. No change may fall between the two.',
      source: 'etcd API guarantees, Reliable',
      async play(world, { leader }) {
        const request = world.sendWrite(leader, '/a', 0, 'new')
        const watches = []
        for (let waitedMs = 0; waitedMs < 500 && request.state === 'waiting'; waitedMs++) {
          watches.push(world.watch(leader, '/', 0))
          await world.judge.run(1)
        }
        const revision = await world.revisionOf(request, 'nobody else writes this key')
        for (const watch of watches.slice(-3))
          await expectChanges(world, watch, [{ revision, key: '/a', value: 'new' }])
      },
    },
    {
      title: 'takes requests while the disk is writing',
      scenario: 'Each disk needs 80 ms for a record. Every 30 ms, a client creates another key.',
      rule:
        'Ticks, messages and requests keep arriving while a Ready waits for the disk. ' +
        'Their work belongs to the next Ready.',
      source: 'etcd raft/doc.go',
      async play(world, { leader }) {
        world.members.diskMsOf = () => 80
        const requests = []
        for (let at = 0; at < 6; at++) {
          requests.push(world.sendWrite(MEMBERS[at % 3]!, `/${at}`, 0, 'new'))
          await world.judge.run(30)
        }
        const items = []
        for (const [at, request] of requests.entries()) {
          items.push(item(`/${at}`, 'new', await world.revisionOf(request, 'nobody else writes this key')))
        }
        await expectList(world, leader, '/', items)
      },
    },
  ],
}
