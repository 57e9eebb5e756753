/** Stage 1, continued. Each scenario hands a member a late, repeated or surprising message at the worst moment. */
import type { MemberId } from '#etcd/given/raft/messages.ts'
import { STEP_DOWN_TIMEOUTS } from '../rules.ts'
import {
  appendResponse,
  deliver,
  elect,
  follow,
  heartbeat,
  holdAll,
  holdNothing,
  nextElection,
  repeat,
  rivalRequests,
  voteRequest,
  voteResponse,
} from './steer.ts'
import { ELECTION_TIMEOUT_MS, type Story, settledLeader, staysLeader, stepsDown } from './story.ts'

type Envelope = Parameters<typeof heartbeat>[0]

const EACH_TYPE = [heartbeat, voteRequest, (envelope: Envelope) => voteResponse(envelope, false), appendResponse]

export const STRAY_MESSAGES: readonly Story[] = [
  {
    name: 'terms-in-each-role',
    title: 'compares the term of every message, in every role',
    scenario:
      'As a follower, a candidate and a leader, a member gets each type of message from an older and a newer term.',
    rule: 'A member wins an election in which it is the only candidate.',
    source: 'Raft §5.1',
    hint: 'What does a member still remember from its earlier roles and terms?',
    play(stage) {
      holdAll(stage)
      nextElection(stage, 'a')
      for (const takeRole of [follow, nextElection, elect]) {
        for (const create of EACH_TYPE) {
          takeRole(stage, 'a')
          const { term } = stage.cluster.status('a')!
          deliver(stage, [
            create({ from: 'c', to: 'a', term: term - 1 }),
            create({ from: 'c', to: 'a', term: term + 1 }),
          ])
        }
      }
    },
  },
  {
    name: 'scattered-votes',
    title: 'counts each voter once, and only in its term',
    scenario:
      'A candidate of four members gets one vote in each election, but several times. The other answers are refusals, or a term late. Then two candidates get one vote each.',
    rule: 'A candidate without a majority begins another election.',
    source: 'Raft §5.2',
    hint: 'What happens to a candidate whose election nobody wins?',
    stage: { members: 4 },
    play(stage) {
      // Only a and b become candidates.
      for (const id of ['c', 'd']) stage.cluster.setClockSpeed(id, 0.01)
      holdAll(stage)
      nextElection(stage, 'a')
      for (const voter of stage.others('a')) {
        const term = nextElection(stage, 'a')
        const [refusing, late] = stage.others('a', voter)
        const answers = [
          voteResponse({ from: voter, to: 'a', term }, true),
          voteResponse({ from: refusing!, to: 'a', term }, false),
          voteResponse({ from: late!, to: 'a', term: term - 1 }, true),
        ]
        deliver(stage, [...answers, ...answers, ...answers])
      }
      repeat(stage, [voteResponse({ from: 'b', to: 'a', term: nextElection(stage, 'a') }, true)])
      const voteFor = (to: MemberId, from: MemberId) =>
        voteResponse({ from, to, term: stage.cluster.status(to)!.term }, true)
      deliver(stage, [voteFor('a', 'c'), voteFor('b', 'd')])
    },
  },
  {
    name: 'late-requests',
    title: 'gives no second vote to a late request',
    scenario:
      'After an election, the requests of rivals arrive. Later, a candidate hears the winner of its term, and then a rival.',
    rule: 'Late requests get no second vote, and do not end a leadership.',
    source: 'Raft §5.1, §5.2',
    hint: 'What must a member still remember about an election when it is over?',
    seeds: 3,
    play(stage) {
      const leader = settledLeader(stage)
      const { term } = stage.cluster.status(leader)!
      deliver(stage, rivalRequests(stage, leader, term))
      stage.check(stage.cluster.leader() === leader, `A late request of a rival has made ${leader} step down.`)
      staysLeader(stage, leader, ELECTION_TIMEOUT_MS)
      holdAll(stage)
      const [loser, rival] = stage.others(leader) as [MemberId, MemberId]
      const lost = { to: loser, term: nextElection(stage, loser) }
      deliver(stage, [heartbeat({ from: leader, ...lost }), voteRequest({ from: rival, ...lost })])
    },
  },
  {
    name: 'timer-under-noise',
    title: 'restarts its election timer only for its leader and for its vote',
    scenario:
      'A member hears no leader. It gives votes shortly before its timeout. Then it gets, again and again, messages that must not restart its timer.',
    rule: 'A member that hears no leader begins an election.',
    source: 'Raft §5.2',
    hint: 'Which three events restart the election timer?',
    play(stage) {
      holdAll(stage)
      nextElection(stage, 'a')
      for (let times = 0; times < 8; times++) {
        const term = nextElection(stage, 'a') + 1
        deliver(stage, [appendResponse({ from: 'b', to: 'a', term })])
        stage.cluster.run(0.7 * ELECTION_TIMEOUT_MS)
        deliver(stage, [voteRequest({ from: 'b', to: 'a', term })])
      }
      for (const isFollower of [true, false]) {
        const term = nextElection(stage, 'a')
        if (isFollower) deliver(stage, [heartbeat({ from: 'b', to: 'a', term })])
        const old = EACH_TYPE.map((create) => create({ from: 'c', to: 'a', term: term - 1 }))
        const present = EACH_TYPE.slice(1).map((create) => create({ from: 'c', to: 'a', term }))
        repeat(stage, [...old, ...present])
      }
    },
  },
  {
    name: 'late-signs-of-life',
    title: 'is not kept in office by late answers',
    scenario:
      'A leader hears only one of four followers, and answers from the term before. When it has stepped down, the votes of its election arrive again, and the request of a rival.',
    rule: `A leader without answers from a majority steps down within ${STEP_DOWN_TIMEOUTS} times \`electionTicks\`.`,
    source: "Ongaro's thesis §6.2",
    hint: 'Do you count answers or members? And does an answer from an earlier term show that its sender follows you?',
    stage: { members: 5 },
    play(stage) {
      const [leader, follower] = ['a', 'b']
      holdAll(stage)
      nextElection(stage, leader)
      elect(stage, leader)
      const { term } = stage.cluster.status(leader)!
      const others = stage.others(leader)
      const old = others.map((from) => appendResponse({ from, to: leader, term: term - 1 }, 0))
      const fromFollower = { from: follower, to: leader, term }
      stepsDown(stage, leader, () =>
        deliver(stage, [...old, appendResponse(fromFollower, 0), voteResponse(fromFollower, true)]),
      )
      const votes = others.map((from) => voteResponse({ from, to: leader, term }, true))
      deliver(stage, [...votes, voteRequest(fromFollower)])
      holdNothing(stage)
      settledLeader(stage)
    },
  },
]
