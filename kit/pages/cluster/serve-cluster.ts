/** The composition root in the Worker: starts a session, plays it, and does what the page asks for. */
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { describeError } from '#kit/contracts/log.ts'
import { applyManifest } from '#simulation/apply-manifest.ts'
import { createCluster, type SimulatedCluster } from '#simulation/cluster.ts'
import { createTerminal, type Terminal } from '#simulation/terminal/terminal.ts'
import type { Host } from '../linker/program.ts'
import { conditionOf } from '../picture/describe-objects.ts'
import type { Problem } from '../picture/explanation.ts'
import { explain } from './explain.ts'
import type { ClusterRequest, ClusterSign, ClusterToRun, Frame, Moment } from './messages.ts'
import { Player } from './player.ts'
import { problemOfError } from './problems.ts'
import { requestService } from './request-service.ts'
import type { Scenario } from './scenario.ts'
import { Session } from './session.ts'

/** Without limits, these two lists would fill the memory of a tab. */
const LIMITS = { journalLimit: 1_000, watchHistory: 300 }
const OPENING_MS = 5_000
/** A command that waits looks so often whether its time has passed. */
const POLL_MS = 20
const OTHER_STATE = {
  title: 'This is not the state that was shared',
  text: 'The link was made with other code, or with another version of this site. Its moves were played all the same.',
}

export async function serveCluster(
  host: Pick<Host, 'say' | 'listen'>,
  options: ClusterToRun,
  scenario = plainScenario(options),
): Promise<void> {
  const { files, manifests, seed = 1, opening, moment, isWatched } = options
  const say = (sign: ClusterSign) => host.say(sign)
  let player: Player
  let terminal: Terminal
  /** The first promise that was rejected and never handled. */
  let rejected: Problem | undefined
  let command = new AbortController()
  let finishEdit: (text: string | undefined) => void = () => {}

  function send(frame: Frame): void {
    const shown = rejected && !player.session.isSecret ? [rejected] : []
    say({ frame: { ...frame, problems: [...shown, ...frame.problems] } })
  }

  async function begin(story: Moment | undefined, untilMs = Number.POSITIVE_INFINITY): Promise<void> {
    const session = await Session.start(scenario, story ?? { seed, moves: [] }, Object.keys(files).length > 0)
    const { cluster } = session
    player = new Player(session, { speed: story ? 0 : 1, isWatched, send })
    try {
      if (story) await session.replay(untilMs, (replayedMs) => say({ replayedMs }))
      else if (opening) await open(cluster, manifests[opening]!)
      if (story?.digest && story.digest !== cluster.journal.digest) player.notice = OTHER_STATE
    } catch (error) {
      player.notice = {
        title: story ? 'The replay has ended early' : `${opening} was not applied`,
        text: describeError(error),
      }
    }
    terminal = createTerminal({
      cluster,
      files: { ...manifests, ...scenario.files },
      commands: scenario.commands?.(cluster),
      ...(scenario.namespace && { namespace: scenario.namespace }),
      async sleep(ms) {
        const [untilMs, { signal }] = [cluster.elapsedMs + ms, command]
        while (cluster.elapsedMs < untilMs && !signal.aborted)
          await new Promise((resolve) => setTimeout(resolve, POLL_MS))
      },
      edit: (edit, name) =>
        new Promise((resolve) => {
          finishEdit = resolve
          say({ edit, name })
        }),
    })
    void player.play()
  }

  function rewind(toMs: number | undefined): Promise<void> {
    const { story, marks } = player.session
    const times = marks.filter(({ kind }) => kind !== 'minor').map(({ atMs }) => atMs)
    command.abort()
    player.stop()
    rejected = undefined
    return begin(story, toMs ?? times.findLast((atMs) => atMs < times.at(-1)!) ?? 0)
  }

  function answer(request: ClusterRequest): unknown {
    const { cluster, chronicle } = player.session
    switch (request.do) {
      case 'pace':
        player.speed = request.speed
        return undefined
      case 'next-write':
        return player.seekNextWrite()
      case 'rewind':
        ready = rewind(request.toMs)
        return ready
      case 'play':
        return cluster.play(request.move).then(() => chronicle.update())
      case 'explain':
        return explain(request.id, player.session)
      case 'moment':
        // Between two moves, so that the digest belongs to them.
        return cluster.run(0).then(() => player.session.moment)
      case 'scenario':
        return scenario.answer?.(request.request, cluster)
      case 'request':
        return requestService(cluster, request)
      case 'run':
        command = new AbortController()
        return terminal.run(request.script, {
          signal: command.signal,
          write: (output, stream) => say({ output, stream }),
        })
      case 'interrupt':
        return command.abort()
      case 'complete':
        return terminal.complete(request.line)
      case 'edited':
        return finishEdit(request.text)
    }
  }
  // Nobody catches what a loop throws that was started with `void`.
  ;(globalThis as unknown as EventTarget).addEventListener('unhandledrejection', (event) => {
    const { reason } = event as Event & { reason: unknown }
    const error = { message: describeError(reason), stack: (reason as Error | undefined)?.stack ?? '' }
    rejected ??= problemOfError({ ...error, component: '', atMs: player?.session.cluster.elapsedMs ?? 0 })
  })
  let ready = begin(moment)
  host.listen(async (request: ClusterRequest) => {
    // A request before this one may have begun another rewind.
    for (let awaited: unknown; awaited !== ready; await awaited) awaited = ready
    return answer(request)
  })
  await ready
}

export function plainScenario({ nodes, small }: Pick<ClusterToRun, 'nodes' | 'small'>): Scenario {
  return { create: (seed) => createCluster({ seed, nodes, small, etcd: 'raft', ...LIMITS }) }
}

async function open(cluster: SimulatedCluster, manifest: string): Promise<void> {
  await applyManifest(cluster, manifest)
  await cluster.run(500)
  const isReady = (pod: Pod) => conditionOf(pod, 'Ready') === 'True'
  await cluster.runUntil(() => cluster.list<Pod>(resources.pods).every(isReady), OPENING_MS)
  await cluster.run(500)
}
