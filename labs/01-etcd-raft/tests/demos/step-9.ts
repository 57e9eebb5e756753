import type { MemberId } from '#etcd/given/raft/messages.ts'
import { beginRead } from '#etcd/raft/read-index.ts'
import type { FigureDemo, Show } from '#testing/demo.ts'
import { ThreeMembers } from './three-members.ts'

const CLIENT = 'API server'
const LANES = ['A', CLIENT, 'B']

export const demo: FigureDemo = {
  about: 'The leader A is cut off from B and C, which store a new payment key. Then the API server asks A for the key.',
  lanes: LANES,
  tests: ['needs enough answers of the right members', 'lets a read wait', 'is released after one round trip'],
  play(show) {
    const members = new ThreeMembers({ leader: 'A' })
    replaceLeader(show, members)
    ask(show, members, 'A')
    return awaitAnswer(show, members, 'A')
  },
}

export const lateAnswer: FigureDemo = {
  about: 'An answer of B is delayed. Before it reaches the leader A, the others replace A and store a new payment key.',
  lanes: LANES,
  tests: ['is not released by an answer that proves nothing'],
  play(show) {
    const members = new ThreeMembers({ leader: 'A' })
    members.away = 'C'
    beginRead(members.get('A'), 'an earlier read', 'A')
    const delayed = members.heartbeat('A', ({ to }) => to === 'B')
    show({ text: 'B answers a heartbeat of A. The answer is delayed.' })
    replaceLeader(show, members)
    ask(show, members, 'A')
    members.deliver(delayed)
    show({ who: 'B', to: 'A', text: '(late) you are my leader' })
    return awaitAnswer(show, members, 'A')
  },
}

export const newLeader: FigureDemo = {
  about: 'The leader A confirms a new payment key, and dies. Its successor B is asked for the key at once.',
  lanes: LANES,
  tests: ['sees the writes that an earlier leader has confirmed'],
  play(show) {
    const members = new ThreeMembers({ leader: 'A', logs: { A: '1:v2', B: '1:v2' } })
    show({ who: 'A', to: CLIENT, text: 'key v2 is stored' })
    members.away = 'A'
    members.campaign('B')
    show({ text: 'A dies, and B is elected.' })
    ask(show, members, 'B')
    return awaitAnswer(show, members, 'B')
  },
}

export const earlierRead: FigureDemo = {
  about: 'One read is still waiting at the leader A when the others replace A and store a new payment key.',
  lanes: LANES,
  tests: ['is not released by an answer that proves nothing'],
  play(show) {
    const members = new ThreeMembers({ leader: 'A' })
    const leader = members.get('A')
    members.away = 'C'
    show({ who: CLIENT, to: 'A', text: 'an earlier read' })
    beginRead(leader, 'an earlier read', 'A')
    const round = leader.readRound
    const delayed = members.heartbeat('A', ({ to }) => to === 'B')
    show({ text: `B answers round ${round}. The answer is delayed.` })
    replaceLeader(show, members)
    // The next heartbeat of A is due just as the second read arrives.
    leader.mustAnnounce = true
    ask(show, members, 'A')
    show({ who: 'A', text: `is in round ${leader.readRound}` })
    members.deliver(delayed)
    show({ who: 'B', to: 'A', text: `(late) yes to round ${round}` })
    return awaitAnswer(show, members, 'A')
  },
}

export const minority: FigureDemo = {
  about: 'A cluster has five members. The leader A and its follower B are cut off from the other three.',
  lanes: LANES,
  tests: ['needs enough answers of the right members'],
  play(show) {
    const members = new ThreeMembers({ leader: 'A', absent: ['D', 'E'] })
    members.away = 'C'
    ask(show, members, 'A')
    members.heartbeat('A')
    show({ who: 'B', to: 'A', text: 'you are my leader' })
    const key = members.answers.get('read at A')
    if (key === undefined) return 'A does not answer.'
    show({ who: 'A', to: CLIENT, text: key, harm: true })
    return `The shop gets the payment key ${key}, which the other three may have replaced.`
  },
}

function replaceLeader(show: Show, members: ThreeMembers): void {
  members.away = 'A'
  members.campaign('B')
  show({ text: 'The leader A is cut off from B and C. They elect B.' })
  members.write('B', 'v2')
  show({ who: CLIENT, to: 'B', text: 'store key v2' })
  members.heartbeat('B')
  if (members.hasCommitted('B', 'v2')) show({ who: 'B', to: CLIENT, text: 'done' })
}

function ask(show: Show, members: ThreeMembers, id: MemberId): void {
  show({ who: CLIENT, to: id, text: 'read the key' })
  beginRead(members.get(id), `read at ${id}`, id)
}

/** Returns the outcome. Without an answer from A, the client tries B. */
function awaitAnswer(show: Show, members: ThreeMembers, id: MemberId): string {
  members.heartbeat(id)
  const key = members.answers.get(`read at ${id}`)
  if (key !== undefined) {
    show({ who: id, to: CLIENT, text: key, harm: key !== 'v2' })
    return `The payment key is v2, and a new pod of the shop gets ${key}.`
  }
  show({ who: id, text: 'does not answer', harm: id === 'B' })
  if (id === 'B') return 'B leads a healthy majority, but the read gets no answer.'
  ask(show, members, 'B')
  return awaitAnswer(show, members, 'B')
}
