/** The random stage of step 2.19. One history, that of the store, must explain all answers and all events. */
import { about } from '#simulation/judge/finding.ts'
import { type Debt, playFaults } from '#simulation/judge/random-stage.ts'
import { seededRandom } from '#simulation/seeded-entropy.ts'
import { PODS, readingChanges, WritingClients } from './random-clients.ts'
import { type PodSelection, ReadingClient } from './reading-client.ts'
import { RequestMonitor } from './request-monitor.ts'
import { storeFaults } from './store-faults.ts'
import { type ApiServerWorld, type Request, SERVERS, type ServerName, UNKNOWN_OUTCOMES } from './world.ts'

const BEAT_MS = 100
/** For an answer or an event. A server needs a few milliseconds for each call of the store. */
const DEADLINE_MS = 5_000
const SELECTIONS: readonly PodSelection[] = [
  { text: 'all pods', query: {}, matches: () => true },
  {
    text: 'the pods with app=web',
    query: { labelSelector: 'app=web' },
    matches: ({ labels }) => labels?.app === 'web',
  },
  {
    text: 'the pods on node-1',
    query: { fieldSelector: 'spec.nodeName=node-1' },
    matches: ({ nodeName }) => nodeName === 'node-1',
  },
]

export async function playRandomRun(world: ApiServerWorld): Promise<void> {
  const { judge } = world
  const random = seededRandom(judge.seed, 'scene')
  const monitor = new RequestMonitor(world)
  const writers = new WritingClients(world, monitor)
  const readers = SELECTIONS.map((selection) => new ReadingClient(world, monitor.history, selection))
  judge.describeMoment = () =>
    (monitor.subject ? [monitor.subject] : PODS).map((what) => monitor.history.describe(what))
  world.onAnswer = (request) => {
    checkError(world, request)
    monitor.judgeAnswer(request)
  }

  function crash(server: ServerName): void {
    judge.note(`${server} crashes, and starts again`)
    world.restart(server)
    for (const reader of readers) if (reader.server === server) reader.resume(random.pick(SERVERS))
  }

  function* debts(): Iterable<Debt> {
    for (const { id, text } of SERVERS.flatMap((server) => world.openRequestsOf(server))) {
      yield { key: id, finding: about(id, `"${text}" has no answer.`), withinMs: DEADLINE_MS }
    }
    for (const reader of readers) {
      const missing = reader.missingEvent()
      if (missing) yield { ...missing, withinMs: DEADLINE_MS }
    }
  }

  for (const reader of readers) reader.resume(random.pick(SERVERS))
  for (const what of PODS) void writers.send(random, 'create', what, random.pick(SERVERS))
  await judge.run(BEAT_MS)
  await playFaults(judge, {
    faults: storeFaults(world, crash),
    changes: { ...writers.changes(), ...readingChanges(readers) },
    beatMs: BEAT_MS,
    restMs: DEADLINE_MS,
    debts,
  })
}

/** An error that leaves the outcome open needs a cause. A list or a watch is never refused in another way. */
function checkError(
  { judge, lastFailureMs }: ApiServerWorld,
  { id, text, call, server, sentMs, refusal }: Request,
): void {
  if (!refusal) return
  const isUnknown = UNKNOWN_OUTCOMES.includes(refusal.reason)
  // A server may give up its search for a free address.
  const mayGiveUp = refusal.reason === 'InternalError' && call.method === 'POST' && call.path.endsWith('/services')
  const isRead = call.method === 'GET' && call.path.endsWith('/pods')
  if (isUnknown ? mayGiveUp || lastFailureMs[server] >= sentMs : !isRead) return
  const cause = isUnknown ? ' Since the request, no call of the store has failed.' : ''
  judge.report(
    about(id, `A request has failed: "${text}" was answered with ${refusal.reason} (${refusal.message}).${cause}`),
  )
}
