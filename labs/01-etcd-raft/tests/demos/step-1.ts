import type { MemberId } from '#etcd/given/raft/messages.ts'
import { standForElection } from '#etcd/given/raft/stand-for-election.ts'
import { becomeFollower, decideVote, tickElection } from '#etcd/raft/election.ts'
import type { FigureDemo, Show } from '#testing/demo.ts'
import { IDS, ThreeMembers } from './three-members.ts'

export const demo: FigureDemo = {
  about: 'A and C cannot reach each other, and become candidates at the same moment. Both ask B.',
  lanes: IDS,
  tests: ['lets no two candidates win a term', 'answers a vote request', 'needs a majority of all voters'],
  play(show) {
    const { members, ask, leaders, outcome } = twoCandidates(show)
    ask('A', 'B')
    ask('C', 'B')
    if (leaders().length === 0) show({ text: 'Nobody can take a write.', harm: true })
    for (const [at, id] of leaders().entries()) {
      const version = `v${at + 2}`
      members.write(id, version)
      members.heartbeat(id, ({ from, to }) => from === 'B' || to === 'B')
      const { commitIndex } = members.get(id)
      if (members.hasCommitted(id, version)) {
        show({ who: id, text: `confirms ${version} as entry ${commitIndex}`, harm: at > 0 })
      }
    }
    return outcome()
  },
}

export const lateRequest: FigureDemo = {
  about: 'A and C are candidates in the same term. The requests of C arrive late.',
  lanes: IDS,
  tests: ['helps no second candidate', 'becoming a candidate means'],
  play(show) {
    const { members, ask, outcome } = twoCandidates(show)
    ask('C', 'A')
    ask('A', 'B')
    becomeFollower(members.get('B'), members.get('A').term, 'A')
    show({ who: 'B', text: 'follows A' })
    ask('C', 'B')
    return outcome()
  },
}

export const lostAnswer: FigureDemo = {
  about: 'C is out of reach, and A needs the vote of B. The answer of B gets lost, so A asks again in the same term.',
  lanes: ['A', 'B'],
  tests: ['answers a vote request'],
  play(show) {
    const { members, ask, outcome } = twoCandidates(show)
    ask('A', 'B', { isAnswerLost: true })
    ask('A', 'B')
    if (!members.leads('A')) show({ text: 'Nobody can take a write.', harm: true })
    return outcome()
  },
}

export const outdatedRequest: FigureDemo = {
  about: 'B is in term 3, and has not voted in it. A request that C sent in term 2 arrives only now.',
  lanes: ['B', 'C'],
  tests: ['lets no two candidates win a term'],
  play(show) {
    const logEnd = { lastLogIndex: 1, lastLogTerm: 1 }
    show({ who: 'B', text: 'voted for A in term 2' })
    show({ who: 'C', to: 'B', text: '(late) vote in term 2?' })
    const harm = decideVote({ term: 3, votedFor: null, ...logEnd }, { from: 'C', term: 2, ...logEnd })
    show({ who: 'B', to: 'C', text: harm ? 'yes' : 'no', harm })
    return harm ? 'B has agreed to two candidates for term 2.' : 'B refuses, because term 2 is over.'
  },
}

export const missedWrite: FigureDemo = {
  about: 'The leader A has confirmed v2, and dies. C has missed v2, and is the first to ask for votes.',
  lanes: IDS,
  tests: [
    'prefers the higher last term',
    'helps no candidate that may lack',
    'compares the candidate’s log',
    'a follower can vote in each term',
  ],
  play: (show) => electAfterWrite(show, { A: '2: 2:v2', B: '2: 2:v2', C: '1:x 1:y 1:z' }),
}

export const shorterLog: FigureDemo = {
  about: 'The leader A has confirmed v2, and dies. The log of C ends in the same term as that of B, but before v2.',
  lanes: IDS,
  tests: ['helps no candidate that may lack', 'compares the candidate’s log'],
  play: (show) => electAfterWrite(show, { A: '2: 2:v2', B: '2: 2:v2', C: '2:' }),
}

export const splitInHalf: FigureDemo = {
  about: 'A cluster has four members. A broken switch separates A and B from C and D.',
  lanes: ['A', 'B'],
  tests: ['needs a majority of all voters'],
  play(show) {
    const members = new ThreeMembers({ absent: ['D'] })
    members.away = 'C'
    show({ who: 'A', to: 'B', text: 'vote for me?' })
    const harm = members.campaign('A')
    show({ who: 'A', text: harm ? 'leads' : 'does not win', harm })
    return harm ? 'A leads one half, so C can lead the other half in the same term.' : 'A is not elected.'
  },
}

export const refusedCandidate: FigureDemo = {
  about: 'The leader A is dead. Only B has the confirmed write v2, but C asks for a vote just before B would do so.',
  lanes: ['B', 'C'],
  tests: ['lets no candidate that it refuses', 'starts an election after its election timeout'],
  play(show) {
    const members = new ThreeMembers({ term: 2, logs: { B: '1:v2' } })
    const voter = members.get('B')
    const timeout = voter.electionTimeout
    for (let tick = 1; tick < timeout; tick++) tickElection(voter)
    show({ who: 'B', text: `has waited ${timeout - 1} of ${timeout} ticks` })
    show({ who: 'C', to: 'B', text: 'vote in term 2?' })
    const logEnd = { lastLogIndex: 1, lastLogTerm: 1 }
    members.deliver([{ type: 'VoteRequest', from: 'C', to: 'B', term: 2, ...logEnd, leadershipTransfer: false }])
    tickElection(voter)
    const harm = !voter.mustCampaign && voter.role !== 'candidate'
    show({ who: 'B', text: `a tick later: ${harm ? 'still waits' : 'asks for votes'}`, harm })
    return harm ? 'Only B may lead, but it does not ask for votes, so all writes wait.' : 'B asks for votes on time.'
  },
}

function electAfterWrite(show: Show, logs: Readonly<Record<MemberId, string>>): string {
  const members = new ThreeMembers({ term: 2, leader: 'A', logs })
  members.away = 'A'
  show({ text: 'A has confirmed v2 to a client, and dies.', holds: members.logs(IDS, 2) })
  for (const id of ['C', 'B']) {
    const wins = members.campaign(id)
    show({ text: `${id} asks for votes, and ${wins ? 'wins' : 'does not win'}.`, harm: !wins && id === 'B' })
    if (!wins) continue
    members.heartbeat(id)
    const isLost = !members.has(id, 'v2')
    show({ text: `${id} sends its log to its follower.`, holds: members.logs(IDS, 2), harm: isLost })
    return `${id} leads, and the confirmed write v2 is ${isLost ? 'lost' : 'safe'}.`
  }
  return 'Two of three members are running, but neither is elected.'
}

function twoCandidates(show: Show) {
  const members = new ThreeMembers()
  for (const id of ['A', 'C']) standForElection(members.get(id), false)
  const requests = members.settle(() => false)
  const { term } = members.get('A')
  const leaders = () => IDS.filter((id) => members.leads(id))

  function ask(candidate: MemberId, voter: MemberId, { isAnswerLost = false } = {}): void {
    show({ who: candidate, to: voter, text: `vote in term ${term}?` })
    members.deliver(requests.filter(({ from, to }) => from === candidate && to === voter))
    members.settle((answer) => {
      if (answer.type !== 'VoteResponse') return false
      show({ who: voter, to: candidate, text: `${answer.granted ? 'yes' : 'no'}${isAnswerLost ? ' (lost)' : ''}` })
      return !isAnswerLost
    })
    if (members.leads(candidate)) show({ who: candidate, text: `leads term ${term}`, harm: leaders().length > 1 })
  }

  const outcome = () => `Term ${term} has ${leaders().length} ${leaders().length === 1 ? 'leader' : 'leaders'}.`
  return { members, ask, leaders, outcome }
}
