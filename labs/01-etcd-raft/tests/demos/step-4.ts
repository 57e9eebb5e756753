import { encodeRecord, readRecords } from '#etcd/wal/record.ts'
import { replay, type WalRecord } from '#etcd/wal/replay.ts'
import { logText } from '#simulators/raft/describe-log.ts'
import type { Demo } from '#testing/demo.ts'
import { entries } from '../fixtures.ts'

export const demo: Demo = {
  about:
    'A member votes for b in term 3, and writes three entries, each in a record. The power fails while it writes the last one.',
  play(tell) {
    const records: WalRecord[] = [
      { hardState: { term: 3, votedFor: 'b', commitIndex: 0 }, entries: [] },
      ...entries('3:x 3:y 3:z').map((entry) => ({ entries: [entry] })),
    ]
    const encoded = records.map((record) => encodeRecord(Buffer.from(JSON.stringify(record))))
    const file = Buffer.concat([...encoded.slice(0, 3), encoded[3]!.subarray(0, 7)])
    const restart = () => {
      const reading = readRecords(file)
      if (!reading.ok) return tell(`  It refuses to start: the record at byte ${reading.offset} is damaged.`)
      const { hardState, entries: held } = replay(
        reading.payloads.map((bytes) => JSON.parse(Buffer.from(bytes).toString())),
      )
      tell(`  It keeps ${reading.payloads.length} records, and drops ${file.length - reading.validBytes} bytes.`)
      tell(`  Its log is ${logText(held)}. ${hardState ? `Its vote is for ${hardState.votedFor}.` : 'It has no vote.'}`)
    }
    tell(`The member restarts with a file of ${file.length} bytes.`)
    restart()
    tell('One bit changes in the second record, and the member restarts again.')
    file[encoded[0]!.length + 20]! ^= 1
    restart()
  },
}
