import { describe, expect } from 'vitest'
import { createRaftState } from '#etcd/given/raft/create-state.ts'
import type { Ready } from '#etcd/given/raft/messages.ts'
import { Raft } from '#etcd/given/raft/raft.ts'
import * as handleReadyModule from '#etcd/server/handle-ready.ts'
import { encodeRecord, readRecords } from '#etcd/wal/record.ts'
import * as replayModule from '#etcd/wal/replay.ts'
import { isNotImplemented } from '#kit/contracts/not-implemented.ts'
import { logText } from '#simulators/raft/describe-log.ts'
import { createRandom, seeds } from '#simulators/random.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'
import { refusal } from '#testing/refusal.ts'
import { appendResponse, entries, onlyMessage, voteRequest } from './fixtures.ts'

const { handleReady } = withFrozenInputs(handleReadyModule)
const { replay } = withFrozenInputs(replayModule)

const payload = (text: string) => Buffer.from(text)
const fileOf = (...texts: string[]) => Buffer.concat(texts.map((text) => encodeRecord(payload(text))))
const texts = (payloads: readonly Uint8Array[]) => payloads.map((bytes) => Buffer.from(bytes).toString() || '(empty)')

/** The result of reading a file, in words. */
function reading(file: Uint8Array): string {
  const result = readRecords(file)
  if (result.ok === false)
    return `damaged at ${result.offset}${result.reason === undefined ? ', without a reason' : ''}`
  return `${texts(result.payloads).join(' ')} | next at ${result.validBytes} of ${file.length}`
}

describe('encodeRecord', () => {
  labTest(
    'returns a record with the length, two checksums and the payload',
    {
      scenario: 'The payload is "hello". Its CRC-32 is 0x3610a686.',
      rule: 'A record has the length, the checksum of the payload, the checksum of these 8 bytes, and the payload. Numbers are little-endian.',
      source: 'the record format at the head of wal/record.ts',
    },
    () => {
      expect(Buffer.from(encodeRecord(payload('hello'))).toString('hex')).toBe('0500000086a61036f09e7dbd68656c6c6f')
      noteScenario('The payload is "hello", as a part of a larger Uint8Array.')
      const part = Uint8Array.from(payload('say hello again')).subarray(4, 9)
      expect(Buffer.from(encodeRecord(part)).toString('hex')).toBe('0500000086a61036f09e7dbd68656c6c6f')
      noteScenario('The payload has 70,000 bytes.')
      expect(Buffer.from(encodeRecord(new Uint8Array(70_000))).readUInt32LE(0), 'the length in the header').toBe(70_000)
    },
  )
})

describe('readRecords', () => {
  labTest(
    'finds nothing in a new file',
    {
      scenario: 'The member starts for the first time.',
      rule: 'An empty file is a complete log without records.',
      source: 'etcd server/storage/wal',
    },
    () => expect(reading(Buffer.alloc(0))).toBe(' | next at 0 of 0'),
  )

  labTest(
    'reads back what was written',
    {
      scenario: 'A log was closed properly. Some of its records have an empty payload.',
      rule: 'All records are read, in the order in which they were written.',
      source: 'etcd server/storage/wal',
    },
    () => {
      expect(reading(fileOf('one', '', 'three'))).toBe('one (empty) three | next at 44 of 44')
      noteInput('the last record is empty')
      expect(reading(fileOf('one', ''))).toBe('one (empty) | next at 27 of 27')
      noteInput('the payload of the last record is three zeros')
      expect(readRecords(fileOf('one', '\0\0\0'))).toMatchObject({ ok: true, validBytes: 30 })
      noteScenario('A file has one record, with a payload of 70,000 bytes.')
      expect(readRecords(fileOf('x'.repeat(70_000)))).toMatchObject({ ok: true, validBytes: 70_012 })
      noteRule('The file may be a part of a larger array: then `file.buffer` has more, and it begins at `byteOffset`.')
      noteInput('the file is no Buffer, but a part of a larger Uint8Array')
      expect(reading(Uint8Array.from(fileOf('other', 'one', 'two')).subarray(17, 32))).toBe('one | next at 15 of 15')
    },
  )

  labTest(
    'ignores an incomplete record at the end',
    {
      scenario: 'The machine lost power while the third record was written: the file ends somewhere inside it.',
      rule: 'An incomplete record at the end was never confirmed to anybody. It is ignored, and the next record replaces it.',
      source: 'etcd server/storage/wal/decoder.go, ErrUnexpectedEOF',
    },
    () => {
      const whole = fileOf('one', 'two')
      const torn = encodeRecord(payload('three'))
      for (let written = 0; written < torn.length; written++) {
        const file = Buffer.concat([whole, torn.subarray(0, written)])
        expect(reading(file), `${written} bytes of the third record`).toBe(`one two | next at 30 of ${30 + written}`)
      }
    },
  )

  labTest(
    'ignores an end that the file system has filled with zeros',
    {
      scenario: 'After a crash, the file has its full length, but the part that was not synced contains zeros.',
      rule: 'An interrupted write is dropped: nobody was told about it.',
      source: 'etcd server/storage/wal/decoder.go, isTornEntry',
    },
    () => {
      for (let written = 0; written <= 12; written++) {
        for (const length of [30, 130]) {
          noteInput(`a file of ${length} bytes: one record, ${written} of the 15 bytes of the second one, and zeros`)
          const file = Buffer.concat([fileOf('one', 'two').subarray(0, 15 + written)], length)
          expect(reading(file)).toBe(`one | next at 15 of ${length}`)
        }
      }
      for (const sector of [1, 2, 3]) {
        noteInput(
          `the second record reaches into the fourth sector of 512 bytes, and sector ${sector + 1} has only zeros`,
        )
        const file = fileOf('one', 'x'.repeat(2021)).fill(0, sector * 512, (sector + 1) * 512)
        expect(reading(file)).toBe('one | next at 15 of 2048')
      }
    },
  )

  labTest(
    'reports a wrong bit in the last record',
    {
      scenario: 'The last record was written, synced and confirmed. Later, one bit of its payload has changed.',
      rule: 'A crash leaves sectors of zeros, and changes no single bits. A wrong payload without such a sector is damage.',
      source: 'etcd server/storage/wal/decoder.go, isTornEntry',
    },
    () => {
      for (const length of [30, 130]) {
        for (const byte of [27, 28, 29]) {
          noteInput(`byte ${byte} is wrong, the records end at 30, and the file has ${length - 30} zeros after them`)
          const file = Buffer.concat([fileOf('one', 'two')], length)
          file[byte]! ^= 1
          expect(reading(file)).toBe('damaged at 15')
        }
      }
    },
  )

  labTest(
    'reports damage in the middle, and does not ignore the records after it',
    {
      scenario:
        'One bit of the file has changed: in the length, a checksum or the payload of a record that is not the last one.',
      rule: 'The records after the damage were confirmed. A member must not start without them.',
      source: 'etcd server/storage/wal/decoder.go, decodeRecord',
    },
    () => {
      const file = fileOf('one', 'two', 'three')
      for (let byte = 15; byte < 30; byte++) {
        for (const bit of [0, 3, 7]) {
          const damaged = Buffer.from(file)
          damaged[byte]! ^= 1 << bit
          expect(reading(damaged), `bit ${bit} of byte ${byte}`).toBe('damaged at 15')
        }
      }
    },
  )

  labTest(
    'reports all that an interrupted write cannot explain',
    {
      scenario:
        'A record has a wrong checksum. Something other than zeros follows, but no complete record need follow.',
      rule: 'What no interrupted write can leave behind is damage.',
      source: 'etcd server/storage/wal/decoder.go, isTornEntry',
    },
    () => {
      const rows = [
        { what: 'the length of the last record is wrong', file: fileOf('one', 'two').fill(9, 15, 16), offset: 15 },
        { what: 'the payload of the first record is wrong', file: fileOf('one', 'two').fill(9, 12, 13), offset: 0 },
        {
          what: 'zeros have replaced the second of three records',
          file: fileOf('one', 'two', 'six').fill(0, 15, 30),
          offset: 15,
        },
        {
          what: 'zeros have replaced the payload of the second of three records',
          file: fileOf('one', 'two', 'six').fill(0, 27, 30),
          offset: 15,
        },
        {
          what: 'a wrong header, and then one more byte',
          file: fileOf('one', 'x').fill(9, 15, 16),
          offset: 15,
        },
        {
          what: 'a wrong payload, and then one more byte',
          file: fileOf('one', 'two').fill(9, 12, 13).subarray(0, 16),
          offset: 0,
        },
      ]
      for (const { what, file, offset } of rows) {
        noteInput(what)
        expect(reading(file)).toBe(`damaged at ${offset}`)
      }
    },
  )
})

describe('replay', () => {
  labTest(
    'takes the last hard state, and lets later entries replace earlier ones',
    {
      scenario:
        'The member wrote three entries of term 1. Then a leader of term 2 replaced all entries from the second one on.',
      rule: 'An entry replaces all earlier entries from its index on.',
      source: 'etcd server/storage/wal/wal.go ReadAll',
    },
    () => {
      const first = { term: 1, votedFor: 'a', commitIndex: 0 }
      const second = { term: 2, votedFor: null, commitIndex: 1 }
      const restored = replay([
        { hardState: first, entries: entries('1:x 1:y 1:z') },
        { hardState: second, entries: [] },
        { entries: entries('2:w', 2) },
      ])
      expect(logText(restored.entries), 'the log').toBe('1:x 2:w')
      noteScenario('One record has entries 1 to 3, and the next one entries 3 and 4.')
      const longer = replay([{ entries: entries('1:x 1:y 1:z') }, { entries: entries('2:v 2:w', 3) }])
      expect(logText(longer.entries), 'the log').toBe('1:x 1:y 2:v 2:w')
      noteScenario('The member wrote entries 1 to 3, and then entry 2 once more, with the same term.')
      const again = replay([{ entries: entries('1:x 1:y 1:z') }, { entries: entries('1:y', 2) }])
      expect(logText(again.entries), 'the log').toBe('1:x 1:y')

      noteRule('The last hard state that was written counts. A record without one changes neither term nor vote.')
      noteInput('three records: with the hard state of term 1, with that of term 2, and without one')
      expect(restored.hardState, 'the hard state').toEqual(second)
      noteScenario('Two records have a hard state of term 2: without a vote, and then with a vote for b.')
      const voted = { ...second, votedFor: 'b' }
      const records = [second, voted].map((hardState) => ({ hardState, entries: [] }))
      expect(replay(records).hardState, 'the hard state').toEqual(voted)

      noteRule('Without records, there is no hard state, and the log is empty.')
      noteScenario('The member has written nothing.')
      expect(replay([])).toEqual({ hardState: undefined, entries: [] })
    },
  )

  labTest(
    'refuses a log with a missing entry',
    {
      scenario: 'The records skip an index.',
      rule: 'A skipped index means that an entry is lost: throw an Error.',
      source: 'etcd server/storage/wal/wal.go, ErrSliceOutOfRange',
    },
    () => {
      for (const indexes of [[[2]], [[1, 2], [4]], [[1, 3]], [[1, 2, 3], [1], [3]]]) {
        noteInput({ 'indexes in each record': indexes })
        const records = indexes.map((some) => ({ entries: some.map((index) => ({ term: 1, index, data: 'x' })) }))
        expect(refusal(() => replay(records)) !== '', 'whether an error is thrown').toBe(true)
      }
    },
  )
})

describe('handleReady', () => {
  /** Runs a Ready with a disk that takes its time and may be full, and tells what happened in which order. */
  async function orderOf(ready: Partial<Ready>, { isDiskFull = false } = {}): Promise<string[]> {
    const happened: string[] = []
    await handleReady(
      { entries: [], messages: [], committedEntries: [], reads: [], ...ready },
      {
        async persist(record) {
          happened.push(`write ${record.hardState ? 'hard state, ' : ''}entries [${logText(record.entries)}]`)
          await new Promise((resolve) => setImmediate(resolve))
          if (isDiskFull) throw new Error('no space left on device')
          happened.push('on disk')
        },
        send: (message) => happened.push(`send to ${message.to}`),
        apply: (entry) => happened.push(`apply ${entry.index}`),
        serve: (read) => happened.push(`serve ${read.context}`),
      },
    ).catch((error) => {
      if (!isDiskFull || isNotImplemented(error)) throw error
      happened.push('an error for the caller')
    })
    return happened
  }

  const source = 'Raft figure 2; etcd-io/raft doc.go'
  const story = {
    scenario: 'A Ready contains a hard state, and two each of entries, messages, committed entries and reads.',
    rule: 'Write one record, and wait for the disk. Then send all messages, apply all committed entries, and serve all reads.',
    source,
  }
  const withoutEntries = {
    scenario: 'A Ready has only some of its parts.',
    rule: 'A vote must be on disk before anybody hears of it, also without entries.',
    source,
  }
  const full = {
    scenario: 'a has voted for b. The vote cannot be written, because the disk is full.',
    rule: 'A message is a promise. If the vote is not on disk, it must not be sent: after a restart, a would vote again in this term. The caller must learn of the error.',
    source,
  }

  labTest('writes to the disk first, then sends, applies and answers reads', story, async () => {
    const order = await orderOf({
      hardState: { term: 1, votedFor: 'b', commitIndex: 2 },
      entries: entries('1: 1:y'),
      messages: [appendResponse({ to: 'b' }), appendResponse({ to: 'c' })],
      committedEntries: entries('1: 1:y'),
      reads: ['r', 's'].map((context) => ({ context, index: 2 })),
    })
    const afterwards = ['send to b', 'send to c', 'apply 1', 'apply 2', 'serve r', 'serve s']
    expect(order).toEqual(['write hard state, entries [1: 1:y]', 'on disk', ...afterwards])
  })

  labTest('writes a vote without entries, and writes nothing if nothing has changed', withoutEntries, async () => {
    const messages = [appendResponse({ to: 'b' })]
    noteInput('a hard state and a message')
    const hardState = { term: 1, votedFor: 'b', commitIndex: 0 }
    expect(await orderOf({ hardState, messages })).toEqual(['write hard state, entries []', 'on disk', 'send to b'])

    noteRule('Entries must be on disk before anybody hears of them, also if the hard state has not changed.')
    noteInput('an entry and a message')
    expect(await orderOf({ entries: entries('1:x'), messages })).toEqual([
      'write entries [1:x]',
      'on disk',
      'send to b',
    ])

    noteRule('If neither hard state nor entries are new, there is nothing to write. All other work is still done.')
    noteInput('a message and a committed entry')
    expect(await orderOf({ messages, committedEntries: entries('1:x') })).toEqual(['send to b', 'apply 1'])
    noteInput('only a read')
    expect(await orderOf({ reads: [{ context: 'r', index: 1 }] })).toEqual(['serve r'])
  })

  labTest('sends nothing if the disk fails', full, async () => {
    const vote = {
      hardState: { term: 1, votedFor: 'b', commitIndex: 1 },
      messages: [appendResponse({ to: 'b' })],
      committedEntries: entries('1:x'),
      reads: [{ context: 'r', index: 1 }],
    }
    expect(await orderOf(vote, { isDiskFull: true })).toEqual([
      'write hard state, entries []',
      'an error for the caller',
    ])
  })
})

describe('after a crash', () => {
  labTest(
    'a member that voted and restarted does not vote again',
    {
      scenario:
        'a has voted for b in term 3, and the vote is in its log. It crashes and restarts. c asks for its vote in term 3, then b asks again.',
      rule: 'A member votes once in a term, also after a restart.',
      source: 'Raft §5.2, figure 2 "Persistent state"',
    },
    () => {
      const { hardState, entries: held } = replay([
        { hardState: { term: 2, votedFor: 'a', commitIndex: 0 }, entries: entries('2:x') },
        { hardState: { term: 3, votedFor: 'b', commitIndex: 0 }, entries: [] },
        { entries: entries('2:y', 2) },
      ])
      const start = { id: 'a', voters: ['a', 'b', 'c'], seed: 7, entries: held }
      const raft = new Raft(createRaftState(hardState ? { ...start, hardState } : start))
      const asked = (from: string) => {
        raft.step(voteRequest({ from, term: 3, lastLogIndex: 2, lastLogTerm: 2 }))
        return onlyMessage(raft.ready().messages, 'VoteResponse').granted
      }
      expect({ c: asked('c'), b: asked('b') }, 'votes granted').toEqual({ c: false, b: true })
    },
  )

  labTest(
    'restores everything that was synced, wherever the file ends',
    {
      scenario:
        'Members write their logs as records. The power fails at a random byte. Everything that was synced before must be restored.',
      rule: 'Every complete record is read. The rest is ignored.',
      source: 'etcd server/storage/wal',
    },
    ({ seed }) => {
      for (const number of seeds(100)) {
        seed(number)
        const random = createRandom(number)
        const records = Array.from({ length: 1 + random.below(8) }, () => 'x'.repeat(1 + random.below(40)))
        const file = fileOf(...records)
        const cut = random.below(file.length + 1)
        const ends = records.map((_, count) => fileOf(...records.slice(0, count + 1)).length)
        const whole = ends.filter((end) => end <= cut).length
        const expected = `${records.slice(0, whole).join(' ')} | next at ${ends[whole - 1] ?? 0} of ${cut}`
        expect(reading(file.subarray(0, cut)), `seed ${number}`).toBe(expected)
      }
    },
  )
})
