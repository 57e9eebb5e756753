/** The composition root in the Worker: starts a session, plays it, and does what the page asks for. */

import { REGISTRY } from '#course/registry.ts'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { describeError } from '#kit/contracts/log.ts'
import type { Host } from '#pages/linker/program.ts'
import { conditionOf } from '#pages/picture/describe-objects.ts'
import type { Problem } from '#pages/picture/explanation.ts'
import { problemOfError } from '#pages/simulated-run/problems.ts'
import { applyManifest } from '#simulation/apply-manifest.ts'
import { createCluster, type SimulatedCluster } from '#simulation/cluster.ts'
import type { ClusterOptions } from '#simulation/parts.ts'
import { isApplied } from '#simulation/terminal/kubectl/is-applied.ts'
import type { Io } from '#simulation/terminal/program.ts'
import { type SavedTexts, SharedFiles } from '#simulation/terminal/shared-files.ts'
import { createTerminal, type Terminal } from '#simulation/terminal/terminal.ts'
import { explain } from './explain.ts'
import type { ClusterRequest, ClusterSign, ClusterToRun, Frame, Moment } from './messages.ts'
import { Player } from './player.ts'
import { createProgressReporter } from './report-progress.ts'
import { requestService } from './request-service.ts'
import type { PageScenario } from './scenario.ts'
import { Session } from './session.ts'

/** Without limits, these two lists would fill the memory of a tab. */
const LIMITS = { journalLimit: 1_000, watchHistory: 300 }
const OPENING_MS = 5_000
const STARTING_SIGN_EVERY_MS = 1_000
/** A command that waits looks so often whether its time has passed. */
const POLL_MS = 20
/** A recorded state cannot answer these requests. If the reader looks at the past, the cluster must go back first. */
const NEED_CLUSTER: readonly ClusterRequest['do'][] = ['play', 'run', 'write-file', 'request', 'moment', 'scenario']
const OTHER_STATE = {
  title: 'This is not the state that was shared',
  text: 'The link was made with other code, or with another version of this site. Its moves were played all the same.',
}

/** Where a replay ends, and how fast time runs afterwards. */
interface ReplayEnd {
  readonly untilMs?: number
  readonly moveCount?: number
  readonly speed?: number
}

export async function serveCluster(
  host: Pick<Host, 'say' | 'listen'>,
  options: ClusterToRun,
  scenario = plainScenario(options),
): Promise<void> {
  const { files, manifests, seed = 1, opening, moment, isWatched, isSaved } = options
  const say = (sign: ClusterSign) => host.say(sign)
  let player: Player
  let terminal: Terminal
  /** The first promise that was rejected and never handled. */
  let rejected: Problem | undefined
  let history: readonly string[] = []
  let command = new AbortController()
  let finishEdit: (text: string | undefined) => void = () => {}
  let sharedFiles: SharedFiles
  const filesOfEditor = new Set<string>()
  /** Whether the page saves what the latest command writes. */
  let areFilesSaved = false
  let reportProgress: () => void = () => {}

  function reportFiles(): void {
    const fileChanges = areFilesSaved ? sharedFiles.changes() : []
    if (fileChanges.length > 0) say({ fileChanges })
  }

  function report(): void {
    reportFiles()
    reportProgress()
  }

  function send(frame: Frame): void {
    report()
    const shown = rejected && !player.session.isSecret ? [rejected] : []
    say({ frame: { ...frame, problems: [...shown, ...frame.problems] } })
  }

  /** A start takes long on a busy machine. Without signs, the page would take it for an endless loop. */
  function begin(played: Moment | undefined, end: ReplayEnd = {}): Promise<void> {
    const timer = setInterval(() => say({ isStarting: true }), STARTING_SIGN_EVERY_MS)
    return startSession(played, end).finally(() => clearInterval(timer))
  }

  async function startSession(played: Moment | undefined, end: ReplayEnd): Promise<void> {
    const { untilMs = Number.POSITIVE_INFINITY, moveCount, speed = played ? 0 : 1 } = end
    const session = await Session.start(scenario, played ?? { seed, moves: [] }, Object.keys(files).length > 0)
    const { cluster } = session
    player = new Player(session, { speed, isWatched, send })
    try {
      if (played) await session.replay(untilMs, (replayedMs) => say({ replayedMs }), moveCount)
      else if (opening) await open(cluster, manifests[opening]!)
      if (played?.digest && played.digest !== cluster.journal.digest) player.notice = OTHER_STATE
    } catch (error) {
      player.notice = {
        title: played ? 'The replay has ended early' : `${opening} was not applied`,
        text: describeError(error),
      }
    }
    terminal = createTerminal({
      cluster,
      files: { ...byFileName(manifests, cluster.isSmall), ...manifests, ...scenario.files },
      isInEditor: (path) => filesOfEditor.has(path),
      commands: { history: (_words, io) => printHistory(history, io), ...scenario.commands?.(cluster) },
      ...(scenario.namespace && { namespace: scenario.namespace }),
      async sleep(ms) {
        const untilMs = cluster.elapsedMs + ms
        const { signal } = command
        while (cluster.elapsedMs < untilMs && !signal.aborted)
          await new Promise((resolve) => setTimeout(resolve, POLL_MS))
      },
      edit: (edit, name) =>
        new Promise((resolve) => {
          finishEdit = resolve
          say({ edit, name })
        }),
    })
    sharedFiles = new SharedFiles(terminal.files, (name) => !filesOfEditor.has(name))
    const reportSession = createProgressReporter((progress) => say({ progress }), options.scenario !== undefined)
    if (isSaved) reportProgress = () => reportSession(session)
    void player.play()
  }

  async function runScript(script: string, savedFiles: SavedTexts | undefined): Promise<number> {
    areFilesSaved = savedFiles !== undefined
    if (savedFiles) sharedFiles.take(savedFiles)
    const { moves } = player.session.cluster
    let reportedMoves = moves.length
    const exitCode = await terminal.run(script, {
      signal: command.signal,
      write(output, stream) {
        reportFiles()
        if (moves.length !== reportedMoves) reportProgress()
        reportedMoves = moves.length
        say({ output, stream })
      },
    })
    const notes = savedFiles && sharedFiles.notes()
    if (notes) say({ output: notes, stream: 'stderr' })
    return exitCode
  }

  function goBack(toMs: number): Promise<void> {
    command.abort()
    if (!player.lookBack(toMs)) ready = replayUntil(toMs, 0)
    return ready
  }

  function replayUntil(untilMs: number, speed: number): Promise<void> {
    player.stop()
    rejected = undefined
    say({ replayedMs: 0 })
    const { withFuture, markLog } = player.session
    return begin(withFuture, { untilMs, moveCount: markLog.past.moveCountAt(untilMs), speed })
  }

  function answer(request: ClusterRequest): unknown {
    const { cluster } = player.session
    switch (request.do) {
      case 'pace':
        return player.setSpeed(request.speed)
      case 'next-write':
        return player.seekNextWrite()
      case 'rewind':
        return goBack(request.toMs ?? player.session.previousMs)
      case 'play':
        return player.session.play([request.move].flat()).finally(() => report())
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
        history = request.history ?? []
        return runScript(request.script, request.files).finally(() => report())
      case 'write-file':
        filesOfEditor.add(request.path)
        return void terminal.files.set(request.path, request.text)
      case 'read-file':
        return terminal.files.get(request.path)
      case 'is-applied':
        return isApplied(cluster, request.text, scenario.namespace)
      case 'interrupt':
        return command.abort()
      case 'complete':
        if (request.files) sharedFiles.take(request.files)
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
    for (;;) {
      const awaited = ready
      await awaited
      // A request before this one may have begun another replay.
      if (awaited !== ready) continue
      const { pastMs } = player.session
      if (pastMs === undefined || !NEED_CLUSTER.includes(request.do)) break
      ready = replayUntil(pastMs, player.speed)
    }
    return answer(request)
  })
  await ready
}

export function plainScenario(options: Pick<ClusterToRun, 'nodes' | 'small' | 'hasRegistry'>): PageScenario {
  const { nodes, small, hasRegistry } = options
  const settings: ClusterOptions = { nodes, small, etcd: 'raft', ...LIMITS }
  return {
    hasRegistry,
    create: (seed) => createCluster({ ...settings, ...(hasRegistry && REGISTRY), seed }),
  }
}

async function open(cluster: SimulatedCluster, manifest: string): Promise<void> {
  await applyManifest(cluster, manifest)
  await cluster.run(500)
  const isReady = (pod: Pod) => conditionOf(pod, 'Ready') === 'True'
  await cluster.runUntil(() => cluster.list<Pod>(resources.pods).every(isReady), OPENING_MS)
  await cluster.run(500)
}

/** The examples for a cluster of this size, by the names that the page's menu shows. */
function byFileName(manifests: ClusterToRun['manifests'], isSmall: boolean): Record<string, string> {
  const examples = Object.entries(manifests).filter(([path]) => path.includes('/small/') === isSmall)
  return Object.fromEntries(examples.map(([path, text]) => [path.split('/').at(-1)!, text]))
}

function printHistory(history: readonly string[], io: Io): number {
  io.out(history.map((script, at) => `${String(at + 1).padStart(5)}  ${script}\n`).join(''))
  return 0
}
