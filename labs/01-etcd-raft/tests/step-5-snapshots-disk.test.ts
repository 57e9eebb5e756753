import { describe, expect } from 'vitest'
import type { WalRecord } from '#etcd/wal/replay.ts'
import * as replayAfterModule from '#etcd/wal/replay-after.ts'
import { logText } from '#simulators/raft/describe-log.ts'
import { createRandom, seeds } from '#simulators/random.ts'
import { expectSameItems } from '#testing/by-meaning.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'
import { refusal } from '#testing/refusal.ts'
import { entries } from './fixtures.ts'

const { dueSnapshot, obsoleteSegments, replayAfter, usableSnapshots } = withFrozenInputs(replayAfterModule)

/** The outcome of an input that must be refused. The error's wording is the learner's. */
const outcome = (run: () => unknown): string => (refusal(run) === '' ? 'no error' : 'an error')

const snapshotRecord = (index: number, term: number): WalRecord => ({
  snapshot: { index, term, voters: ['a', 'b', 'c'], learners: [] },
  entries: [],
})

/** A record with entries, the first of which has the index `from`. */
const wrote = (text: string, from = 1): WalRecord => ({ entries: entries(text, from) })

/** `'snapshot 3 of term 1, from 4: 2:d 2:e'` */
function describeRecord({ snapshot, hardState, entries: held }: WalRecord): string {
  const parts = [
    snapshot && `snapshot ${snapshot.index} of term ${snapshot.term}`,
    hardState && `hard state of term ${hardState.term}`,
    held[0] && `from ${held[0].index}: ${logText(held)}`,
  ]
  return parts.filter(Boolean).join(', ')
}

function restore(index: number, term: number, records: readonly WalRecord[]) {
  noteInput({ snapshot: { index, term }, records: records.map(describeRecord) })
  return replayAfter({ index, term }, records)
}

const shown = (index: number, term: number, records: readonly WalRecord[]) =>
  logText(restore(index, term, records).entries)

describe('usableSnapshots', () => {
  const story = {
    scenario: 'There are some snapshot files, and the log has some snapshot records.',
    rule: 'A file is usable only if the log has its snapshot record. Without it, the file may be left over from a crash.',
    source: 'etcd server/storage/wal ValidSnapshotEntries; snap.LoadNewestAvailable',
  }
  const found = [
    { index: 10, term: 1 },
    { index: 40, term: 3 },
    { index: 30, term: 2 },
  ]
  // etcd also demands that the commit index on disk covers the snapshot.
  const committed = { hardState: { term: 3, votedFor: null, commitIndex: 400 }, entries: [] }

  labTest('are those with a record in the log, the newest first', story, () => {
    const records = [snapshotRecord(10, 1), wrote('1:k', 11), snapshotRecord(20, 1), snapshotRecord(30, 2)]
    noteInput({ found, records: records.map(describeRecord) })
    expectSameItems(usableSnapshots(found, [...records, committed]), [found[0]!, found[2]!])
    noteInput({ found, records: [] })
    expect(usableSnapshots(found, [])).toEqual([])

    noteRule('The result has the files of `found`, each once, and the newest first.')
    const files = [100, 9, 400, 30].map((index) => ({ index, term: 1, name: `${index}.snap` }))
    const all = [9, 30, 100, 100, 400].map((index) => snapshotRecord(index, 1))
    noteInput({ found: files.map(({ name }) => name), 'snapshot records': [9, 30, 100, 100, 400] })
    expect(usableSnapshots(files, [...all, committed]).map(({ name }) => name)).toEqual([
      '400.snap',
      '100.snap',
      '30.snap',
      '9.snap',
    ])
  })

  labTest('need a record with their own term', story, () => {
    noteRule('One snapshot record must have both the index and the term of the file.')
    const records = [snapshotRecord(10, 1), snapshotRecord(40, 2), snapshotRecord(50, 3)]
    noteInput({ found, records: records.map(describeRecord) })
    expect(usableSnapshots(found, [...records, committed])).toEqual([{ index: 10, term: 1 }])
  })
})

describe('replayAfter', () => {
  labTest(
    'returns the entries after the snapshot',
    {
      scenario:
        'The log has five entries. The snapshot contains three of them, and its record was written between them.',
      rule: 'Entries that the snapshot contains are left out. The others are the log.',
      source: 'etcd server/storage/wal ReadAll',
    },
    () => {
      const records = [wrote('1:a 1:b'), wrote('1:c 2:d', 3), snapshotRecord(3, 1), wrote('2:e', 5)]
      expect(shown(3, 1, records)).toBe('2:d 2:e')
      expect(shown(0, 0, records), 'without the snapshot, from the beginning').toBe('1:a 1:b 1:c 2:d 2:e')
      expect(shown(5, 2, [...records, snapshotRecord(5, 2)]), 'with one that covers all').toBe('')
    },
  )

  labTest(
    'takes the last hard state and lets later entries replace earlier ones',
    {
      scenario:
        'A leader of term 3 has replaced entries: once from the fifth one on, and once entries that the snapshot contains later.',
      rule: 'An entry replaces all earlier entries from its index on.',
      source: 'etcd server/storage/wal ReadAll',
    },
    () => {
      const first = { term: 1, votedFor: 'a', commitIndex: 0 }
      const second = { term: 3, votedFor: null, commitIndex: 3 }
      const records = [
        { ...wrote('1:a 1:b 1:c 1:d 1:e 1:f'), hardState: first },
        { ...wrote('3:x', 5), hardState: second },
      ]
      const restored = restore(3, 1, records)
      expect(logText(restored.entries)).toBe('1:d 3:x')
      const covered = [wrote('1:a 1:b 1:c 1:d 1:e'), wrote('2:x 2:y', 2), snapshotRecord(3, 2)]
      expect(shown(3, 2, covered), 'the fourth and the fifth were void').toBe('')
      expect(shown(3, 2, covered.slice(0, 2)), 'without the snapshot record').toBe('')
      expect(shown(3, 1, [wrote('1:a 1:b 1:c 1:d 1:e'), wrote('1:d', 4)]), 'entry 4 comes again').toBe('1:d')
      noteRule('The last hard state that was written counts. If none was written, there is none.')
      expect(restore(3, 1, records).hardState, 'the hard state').toEqual(second)
      expect(restore(3, 2, covered).hardState, 'the hard state').toBeUndefined()
    },
  )

  labTest(
    'never forgets a vote',
    {
      scenario:
        'The member has voted for b in term 3. Later it wrote entries without a hard state, then the record of a snapshot: its own one, or one from a leader that replaced its log.',
      rule: 'A record without a hard state changes neither term nor vote, and a snapshot replaces only entries. Without its vote, the member could vote twice in term 3.',
      source: 'Raft §5.2, figure 2 "Persistent state"; etcd server/storage/wal ReadAll',
    },
    () => {
      const vote = { term: 3, votedFor: 'b', commitIndex: 0 }
      const records = [{ ...wrote('1:a 1:b'), hardState: vote }, wrote('3:c', 3)]
      const expectVote = (index: number, term: number, ...more: WalRecord[]) =>
        expect(restore(index, term, [...records, ...more]).hardState, 'the hard state').toEqual(vote)
      expectVote(0, 0)
      expectVote(2, 1, snapshotRecord(2, 1))
      expectVote(9, 3, snapshotRecord(9, 3))
      expectVote(9, 3, snapshotRecord(9, 3), wrote('3:j', 10))
    },
  )

  labTest(
    'reads the whole of a record that has a snapshot',
    {
      scenario:
        'One record has a snapshot, a hard state and perhaps an entry. Its snapshot is an older one, the member’s own, or one from a leader.',
      rule: 'Whatever the snapshot of a record means, the rest of that record counts.',
      source: 'etcd server/storage/wal ReadAll',
    },
    () => {
      const hardState = { term: 3, votedFor: 'b', commitIndex: 4 }
      const before = wrote('1:c 1:d 1:e', 3)
      const rows = [
        { start: [4, 1], named: [3, 1], added: wrote('3:x', 6), log: '1:e 3:x' },
        { start: [4, 1], named: [2, 1], added: wrote('3:x', 6), log: '1:e 3:x' },
        { start: [4, 1], named: [4, 1], added: wrote('3:x', 6), log: '1:e 3:x' },
        { start: [4, 1], named: [5, 1], added: wrote('3:x', 6), log: '1:e 3:x' },
        { start: [4, 3], named: [4, 3], added: wrote(''), log: '' },
      ] as const
      for (const { start, named, added, log } of rows) {
        const record = { ...snapshotRecord(named[0], named[1]), hardState, entries: added.entries }
        const restored = restore(start[0], start[1], [before, record])
        expect(logText(restored.entries), 'the log').toBe(log)
        expect(restored.hardState, 'the hard state').toEqual(hardState)
      }
    },
  )

  labTest(
    'reads a log whose beginning is deleted',
    {
      scenario: 'The files with entries 1 to 6 are deleted, because there is a snapshot up to 7.',
      rule: 'Entries that the snapshot contains may be missing. Later ones may not.',
      source: 'etcd server/storage/wal ErrSliceOutOfRange',
    },
    () => {
      const gap = [wrote('1:a 1:b'), wrote('1:d', 4)]
      expect(
        outcome(() => restore(0, 0, gap)),
        'entry 3 is missing',
      ).toBe('an error')
      const records = [wrote('2:g 2:h', 7), snapshotRecord(7, 2), wrote('2:i', 9)]
      expect(shown(7, 2, records)).toBe('2:h 2:i')
      expect(
        outcome(() => restore(4, 1, records)),
        'from the snapshot up to 4',
      ).toBe('an error')
      expect(
        outcome(() => restore(0, 0, records)),
        'without a snapshot',
      ).toBe('an error')
      expect(shown(6, 2, records), 'from the snapshot up to 6').toBe('2:g 2:h 2:i')
      expect(
        outcome(() => restore(5, 2, [wrote('2:g', 7)])),
        'entry 6 is missing',
      ).toBe('an error')
      expect(shown(7, 2, [wrote('1:a 1:b'), snapshotRecord(7, 2), wrote('2:h', 8)]), 'entries 3 to 7 are missing').toBe(
        '2:h',
      )
      expect(
        shown(7, 2, [wrote('1:a'), snapshotRecord(5, 2), wrote('2:f 2:g 2:h', 6)]),
        'entries 2 to 5 are missing',
      ).toBe('2:h')
    },
  )

  labTest(
    'begins again after a snapshot that a leader has sent',
    {
      scenario:
        'A follower wrote entries 1 to 9 of term 2, which were never committed. Then it installed a snapshot up to 6 of term 4, and received entry 7. Or it crashed before entry 7.',
      rule: 'Such a snapshot replaces the whole log. The old entries must not come back: with them, the member could vote for a candidate that lacks committed entries.',
      source: 'Raft §7, "discards its entire log"; §5.4.1',
    },
    () => {
      const before = [wrote('2:a 2:b 2:c 2:d 2:e 2:f 2:g 2:h 2:i'), snapshotRecord(6, 4)]
      expect(shown(6, 4, [...before, wrote('4:z', 7)])).toBe('4:z')
      expect(shown(6, 4, before), 'when the crash came right after the snapshot record').toBe('')
      noteScenario(
        'The oldest segments are deleted, so the records begin with entries 7 and 8 of term 2. Then the follower installed a snapshot up to 6 of term 4.',
      )
      expect(shown(6, 4, [wrote('2:g 2:h', 7), snapshotRecord(6, 4)]), 'when the old entries begin after it').toBe('')
    },
  )

  labTest(
    'throws if the file of a snapshot from a leader is missing',
    {
      scenario:
        'The log has three entries and the record of a snapshot up to 50. The snapshot file is damaged, so the member tries to start with the log alone.',
      rule: 'Entries 4 to 50 were confirmed, and this member has them nowhere else. It must not start without them.',
      source: 'Raft §7; etcd server/etcdserver/bootstrap.go',
    },
    () => {
      const records = [wrote('1:a 1:b 1:c'), snapshotRecord(50, 4)]
      expect(
        outcome(() => restore(0, 0, records)),
        'from the beginning of the log',
      ).toBe('an error')
      const garbage = [wrote('1:a 1:b 1:c'), snapshotRecord(2, 3)]
      expect(
        outcome(() => restore(0, 0, garbage)),
        'when the snapshot record is for entry 2, and the log has another entry 2',
      ).toBe('an error')
      const replaced = [wrote('1:a 1:b 1:c'), wrote('2:x', 2), snapshotRecord(3, 1)]
      expect(
        outcome(() => restore(0, 0, replaced)),
        'when its entry was read, but is void by now',
      ).toBe('an error')

      noteRule('A snapshot that the member took itself has cost it no entry.')
      const own = [wrote('1:a 1:b 1:c'), snapshotRecord(2, 1)]
      expect(shown(0, 0, own), 'a snapshot of its own, whose entries are all in the log').toBe('1:a 1:b 1:c')
    },
  )
})

describe('obsoleteSegments', () => {
  const story = {
    scenario: 'The log has four segments. They begin with entries 1, 100, 200 and 300.',
    rule: 'The segment with the last entry of the snapshot stays, and all later ones.',
    source: 'etcd server/storage/wal ReleaseLockTo',
  }
  const segments = [1, 100, 200, 300].map((firstIndex) => ({ firstIndex }))
  const obsolete = (snapshotIndex: number) =>
    obsoleteSegments(segments, snapshotIndex).map(({ firstIndex }) => firstIndex)

  labTest('are those that end before the snapshot does', story, () => {
    expect(obsolete(250), 'entry 250 is in the third file').toEqual([1, 100])
    // If the entry is the first of its file, etcd keeps one file more.
    expect(obsolete(200), 'entry 200 is the first of the third file').toBeOneOf([[1, 100], [1]])
    expect(obsolete(201), 'entry 201 is the second of the third file').toEqual([1, 100])
    expect(obsolete(199), 'entry 199 is the last of the second file').toEqual([1])
    expect(obsolete(5000), 'the last file always stays').toEqual([1, 100, 200])
    expect(obsolete(0), 'no snapshot yet').toEqual([])
  })

  labTest(
    'are also found if a later segment begins with an earlier entry',
    {
      ...story,
      scenario: 'A leader has replaced entries, so the segments begin with entries 1, 100, 90 and 200.',
    },
    () => {
      const replaced = [1, 100, 90, 200].map((firstIndex) => ({ firstIndex }))
      const first = (snapshotIndex: number) =>
        obsoleteSegments(replaced, snapshotIndex).map(({ firstIndex }) => firstIndex)
      expect(first(95), 'entries 90 and later are in the third file').toEqual([1, 100])
      expect(first(80), 'entry 80 is in the first file').toEqual([])
    },
  )
})

describe('dueSnapshot', () => {
  const story = {
    scenario: 'A snapshot is due after every 10,000 entries. Some entries before it stay in memory.',
    rule: 'A snapshot is due when snapshotCount entries have been applied since the last one. Then compactIndex is catchUpEntries before appliedIndex.',
    source: 'etcd --snapshot-count, SnapshotCatchUpEntries',
  }
  function expectDue(appliedIndex: number, lastSnapshotIndex: number, expected: unknown, catchUpEntries = 5_000) {
    const policy = { snapshotCount: 10_000, catchUpEntries }
    noteInput({ appliedIndex, lastSnapshotIndex, policy })
    expect(dueSnapshot(appliedIndex, lastSnapshotIndex, policy)).toEqual(expected)
  }

  labTest('is not due too early', story, () => {
    expectDue(9_999, 0, undefined)
    expectDue(29_999, 20_000, undefined)
  })

  labTest('keeps entries for followers that are a little behind', story, () => {
    // After exactly snapshotCount entries, both answers are fine: etcd waits for one more.
    expectDue(10_001, 0, { compactIndex: 5_001 })
    expectDue(30_001, 20_000, { compactIndex: 25_001 })
    expectDue(31_234, 20_000, { compactIndex: 26_234 })
    expectDue(10_001, 0, { compactIndex: 9_901 }, 100)
    noteRule('compactIndex is never below 0. The snapshot is due nevertheless.')
    const early = dueSnapshot(10_001, 0, { snapshotCount: 10_000, catchUpEntries: 15_000 })
    noteInput({ appliedIndex: 10_001, catchUpEntries: 15_000 })
    // etcd's lowest index is 1.
    expect(early?.compactIndex, 'compactIndex').toBeOneOf([0, 1])
  })
})

describe('any log', () => {
  labTest(
    'gives the same result with any of its snapshots',
    {
      scenario: 'Entries are written, replaced and committed at random. Sometimes the member takes a snapshot.',
      rule: 'A snapshot and the entries after it are equal to the whole log.',
      source: 'Raft §7',
    },
    ({ seed }) => {
      for (const number of seeds(200)) {
        seed(number)
        const random = createRandom(number)
        const records: WalRecord[] = []
        const snapshots: { index: number; term: number }[] = []
        let held: readonly { term: number; index: number; data: string }[] = []
        let committed = 0
        for (let term = 1; term <= 6; term++) {
          const from = committed + 1 + random.below(held.length - committed + 1)
          const added = Array.from({ length: 1 + random.below(4) }, (_, offset) => ({
            term,
            index: from + offset,
            data: `${term}.${offset}`,
          }))
          records.push({ entries: added })
          held = [...held.slice(0, from - 1), ...added]
          committed += random.below(held.length - committed + 1)
          if (committed > 0 && random.chance(0.5)) {
            snapshots.push({ index: committed, term: held[committed - 1]!.term })
            records.push(snapshotRecord(committed, snapshots.at(-1)!.term))
          }
        }
        for (const { index, term } of snapshots) {
          expect(shown(index, term, records), `seed ${number}, from ${index}`).toBe(logText(held.slice(index)))
        }
      }
    },
  )
})
