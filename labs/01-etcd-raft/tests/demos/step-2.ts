import { probeFrom } from '#etcd/given/raft/progress.ts'
import { sendAppend } from '#etcd/raft/replication.ts'
import { logText } from '#simulators/raft/describe-log.ts'
import type { FigureDemo, Show } from '#testing/demo.ts'
import { ThreeMembers } from './three-members.ts'

const LANES = ['A', 'B']

export const demo: FigureDemo = {
  about: 'The leader A sends two releases of the shop to B. Its first request arrives last. C is out of reach.',
  lanes: LANES,
  tests: ['takes no harm from a late request', 'learns from an acceptance'],
  play(show) {
    const members = new ThreeMembers({ leader: 'A' })
    members.away = 'C'
    members.write('A', 'v2')
    const delayed = members.settle(() => false)
    show({ text: 'A sends v2 to B. The request is delayed.', holds: members.logs(LANES) })

    members.write('A', 'v3')
    // A leader does this when it has waited too long for an answer.
    probeFrom(members.get('A').progress.B!, 2)
    members.settle(() => !members.hasCommitted('A', 'v3'))
    show({ who: 'A', to: 'B', text: 'after entry 1: v2, v3', holds: members.logs(LANES) })
    const isConfirmed = members.hasCommitted('A', 'v3')
    show({ who: 'A', text: isConfirmed ? 'confirms v3 to the client' : 'confirms nothing', harm: !isConfirmed })
    if (!isConfirmed) return 'Two of three members are running, but the write is not confirmed.'

    members.deliver(delayed)
    const isLost = !members.has('B', 'v3')
    show({ who: 'A', to: 'B', text: '(late) after entry 1: v2', holds: members.logs(['B']), harm: isLost })
    show({ text: 'A dies. C has never received v2 or v3.' })
    return `The confirmed release v3 is ${isLost ? 'lost' : 'safe on B'}.`
  },
}

export const leftovers: FigureDemo = {
  about: 'A leads term 4. B still has entries from the leaders of terms 2 and 3.',
  lanes: LANES,
  tests: ['holdsEntry is true only if', 'replaces entries of an older leader', 'lowers nextIndex after a refusal'],
  play(show) {
    const members = new ThreeMembers({ term: 4, leader: 'A', logs: { A: '4:v2 4:v3', B: '2:x 2:y 3:z' } })
    members.away = 'C'
    show({ text: 'A leads term 4.', holds: members.logs(LANES) })
    members.heartbeat('A', (message) => {
      if (members.hasCommitted('A', 'v3')) return false
      if (message.type === 'AppendRequest') {
        const commands = message.entries.map(({ data }) => data).join(', ') || 'no entries'
        show({ who: 'A', to: 'B', text: `after ${message.prevLogIndex} (t${message.prevLogTerm}): ${commands}` })
      } else if (message.type === 'AppendResponse') {
        const { accepted, matchIndex, conflict } = message
        const text = accepted ? `equal up to ${matchIndex}` : `no, my t${conflict.term} begins at ${conflict.index}`
        show({ who: 'B', to: 'A', text })
      }
      return true
    })
    const differ = logText(members.get('A').log.entries) !== logText(members.get('B').log.entries)
    show({ text: 'Afterwards:', holds: members.logs(LANES), harm: differ })
    return differ ? 'A and B still have different logs.' : 'B has the same log as A.'
  },
}

export const partlyKnown: FigureDemo = {
  about: 'A sends v2 and v3 in one request. B already has v2, followed by two leftovers.',
  lanes: LANES,
  tests: ['replaces entries of an older leader', 'takes no harm from a late request'],
  play: (show) => appendOnce(show, '1:v2 2:x 2:y', 2),
}

export const repeatedEntry: FigureDemo = {
  about: 'B has stored v2, but its answer got lost. So A sends v2 again, together with v3.',
  lanes: LANES,
  tests: ['takes no harm from a late request'],
  play: (show) => appendOnce(show, '1:v2', 2),
}

export const lateHeartbeat: FigureDemo = {
  about: 'B has stored v2 and v3. Then an old heartbeat arrives, which is a request without entries.',
  lanes: LANES,
  tests: ['takes no harm from a late request'],
  play: (show) => appendOnce(show, '1:v2 1:v3', 0),
}

export const lostRequest: FigureDemo = {
  about: 'B has an entry of an earlier leader. It gets a heartbeat from A, but not the request with v2.',
  lanes: LANES,
  tests: [
    'takes no harm from a late request',
    'checks the entry before, also in a heartbeat',
    'learns from an acceptance',
  ],
  play(show) {
    const members = new ThreeMembers({ term: 3, leader: 'A', logs: { B: '2:x' } })
    members.away = 'C'
    const answers = members.heartbeat('A', ({ to }) => to === 'B')
    show({ who: 'A', to: 'B', text: 'heartbeat after entry 1' })
    members.write('A', 'v2')
    show({ who: 'A', text: 'takes v2 as entry 2', holds: members.logs(LANES) })
    members.deliver(answers)
    members.settle(() => false)
    const harm = members.hasCommitted('A', 'v2')
    for (const answer of answers) {
      if (answer.type !== 'AppendResponse') continue
      show({ who: 'B', to: 'A', text: answer.accepted ? `equal up to ${answer.matchIndex}` : 'no' })
    }
    const { matchIndex } = members.get('A').progress.B!
    show({ who: 'A', text: `believes that B has its entry ${matchIndex}`, harm })
    return `Only A has v2, and it ${harm ? 'tells the client that v2 is safe' : 'lets the client wait'}.`
  },
}

export const manyLeftovers: FigureDemo = {
  about: 'C is down, so the leader A needs B for each write. B is far behind, and has entries of an earlier leader.',
  lanes: LANES,
  tests: ['nextIndexAfterConflict finds', 'describeConflict returns', 'at most one refusal for each differing term'],
  play(show) {
    const repeat = (entry: string, count: number) => Array(count).fill(entry).join(' ')
    const members = new ThreeMembers({ term: 3, leader: 'A', logs: { A: repeat('3:v2', 12), B: repeat('2:x', 4) } })
    members.away = 'C'
    const refused = new Set<number>()
    members.heartbeat('A', (message) => {
      if (message.type === 'AppendResponse' && !message.accepted) refused.add(message.rejectedIndex)
      return true
    })
    // Two refusals are needed: one because B's log is too short, and one for the earlier term.
    for (const [earlier, index] of [...refused].entries()) {
      show({ who: 'B', to: 'A', text: `refuses what follows entry ${index}`, harm: earlier > 1 })
    }
    return `The shop's next release waits while B refuses ${refused.size} of A's requests, one after the other.`
  },
}

export const overtakenAnswer: FigureDemo = {
  about: 'A leads five members, two of which are down. B and C store v2 and v3, and the answers of B change places.',
  lanes: ['B', 'A', 'C'],
  tests: ['learns from an acceptance', 'sends without waiting after the first acceptance'],
  play(show) {
    const members = new ThreeMembers({ leader: 'A', absent: ['D', 'E'] })
    members.heartbeat('A')
    const answers = ['v2', 'v3'].flatMap((version) => {
      members.write('A', version)
      return members.settle(({ to }) => to !== 'A')
    })
    const answersOf = (id: string) => answers.filter(({ from }) => from === id)
    show({ text: 'A sends v2, and then v3.', holds: members.logs() })
    for (const answer of [...answersOf('B').reverse(), ...answersOf('C')]) {
      if (answer.type !== 'AppendResponse') continue
      show({ who: answer.from, to: 'A', text: answer.accepted ? `equal up to ${answer.matchIndex}` : 'no' })
      members.deliver([answer])
    }
    members.settle(() => false)
    const harm = !members.hasCommitted('A', 'v3')
    show({ who: 'A', text: `believes that B has its entry ${members.get('A').progress.B!.matchIndex}`, harm })
    return `Three of five members are running, and the release v3 is ${harm ? 'not confirmed' : 'confirmed'}.`
  },
}

/** A sends `count` of the entries that follow entry 1. Afterwards, B must have the log of A. */
function appendOnce(show: Show, logOfB: string, count: number): string {
  const members = new ThreeMembers({ term: 3, leader: 'A', logs: { A: '1:v2 1:v3', B: logOfB } })
  const leader = members.get('A')
  show({ text: 'A leads term 3.', holds: members.logs(LANES) })
  const entries = leader.log.entries.slice(1, 1 + count)
  probeFrom(leader.progress.B!, 2)
  sendAppend(leader, 'B', entries)
  members.deliver(leader.outbox.splice(0))
  const harm = logText(leader.log.entries) !== logText(members.get('B').log.entries)
  const text = `after entry 1: ${entries.map(({ data }) => data).join(', ') || 'no entries'}`
  show({ who: 'A', to: 'B', text, holds: members.logs(['B']), harm })
  return harm ? 'A relies on B to have the same log, but it has a different one.' : 'B has the same log as A.'
}
