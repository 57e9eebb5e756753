/**
 * Follows a pull or a build to its end, and cancels it if it stalls. The engine itself would wait forever for a connection
 * that stays open without sending anything.
 *
 * Guarantee: a download may take any time as long as it moves. Only new output, a new state or another byte count is
 * progress, because the containerd image store repeats its last line ten times a second.
 */
import type { Readable } from 'node:stream'
import { lines } from './docker-streams.ts'

/** As containerd's `image_pull_progress_timeout`. */
const STALL_TIMEOUT_MS = 300_000
const NO_PROGRESS = `The download made no progress for ${STALL_TIMEOUT_MS / 1000} seconds. Check the network, and any proxy or VPN.`
const STILL_WAITING = `The download has waited for ${STALL_TIMEOUT_MS / 1000} seconds behind other downloads of the engine.`
/** The states of a layer before its download has ended. */
const UNFINISHED = /^(Pulling fs layer|Waiting|Downloading|Retrying)/

/** A line of the engine's answer. */
export interface ProgressLine {
  /** The output of a build. */
  readonly stream?: string
  readonly status?: string
  /** The layer that the status is about. */
  readonly id?: string
  readonly progressDetail?: { readonly current?: number; readonly total?: number }
  readonly errorDetail?: { readonly message?: string }
  /** Deprecated since version 1.48 of the engine's API. */
  readonly error?: string
}

export class StalledDownload extends Error {
  override readonly name = 'StalledDownload'

  constructor(message = NO_PROGRESS) {
    super(message)
  }
}

/**
 * @param request asks the engine. Aborting its signal closes the connection, which makes the engine give up
 * @param onProgress gets each line that is real progress, and a function that notes other progress. If it throws, the
 * download is cancelled
 */
export async function watchDownload(
  request: (signal: AbortSignal) => Promise<NodeJS.ReadableStream>,
  onProgress: (line: ProgressLine, noteProgress: () => void) => void = () => {},
): Promise<void> {
  const cancel = new AbortController()

  async function follow(noteProgress: () => void): Promise<void> {
    const counts = new Map<string, number>()
    for await (const line of progressLines(await request(cancel.signal))) {
      const state = `${line.id} ${line.status}`
      const count = line.progressDetail?.current ?? 0
      if (!line.stream && counts.get(state) === count) continue
      counts.set(state, count)
      noteProgress()
      onProgress(line, noteProgress)
    }
  }

  try {
    await unlessStalled(follow)
  } catch (error) {
    cancel.abort()
    throw error
  }
}

/** Rejects if the work goes on for too long without noting any progress. */
export async function unlessStalled<T>(work: (noteProgress: () => void) => Promise<T>): Promise<T> {
  let timer: NodeJS.Timeout | undefined
  const stalled = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new StalledDownload()), STALL_TIMEOUT_MS)
  })
  try {
    return await Promise.race([work(() => timer?.refresh()), stalled])
  } finally {
    clearTimeout(timer)
  }
}

/** The engine answers 200 as soon as it begins, so it reports a later error in a line. That error is thrown here. */
async function* progressLines(answer: NodeJS.ReadableStream): AsyncGenerator<ProgressLine> {
  for await (const text of lines(answer as Readable)) {
    const line: ProgressLine = JSON.parse(text.toString('utf8').trim() || '{}')
    if (line.errorDetail || line.error) throw new Error(line.errorDetail?.message ?? line.error)
    yield line
  }
}

/**
 * Returns a `watchDownload` for the classic image store, where all pulls of a layer share one download. That download
 * ends only when the last pull has left, so two pods that retry in turns would keep a stalled one alive. Therefore, a pull
 * leaves at once if it finds a layer exactly where it has stalled. After one more timeout, all other pulls have left.
 *
 * That store downloads only three layers at a time. So a pull that is waiting for its turn counts the progress of the others.
 */
export function createSharedDownloadWatchdog(): (request: Parameters<typeof watchDownload>[0]) => Promise<void> {
  const stalledAt = new Set<string>()
  const waitingPulls = new Map<unknown, () => void>()
  return async (request) => {
    const unfinishedLayers = new Map<string | undefined, string>()
    const positions = new Map<string | undefined, string>()
    let hasRejoined = false
    try {
      await watchDownload(request, ({ id, status = '', progressDetail }, noteProgress) => {
        if (UNFINISHED.test(status)) unfinishedLayers.set(id, status)
        else unfinishedLayers.delete(id)
        const states = [...unfinishedLayers.values()]
        if (states.length > 0 && states.every((state) => state === 'Waiting')) waitingPulls.set(request, noteProgress)
        else waitingPulls.delete(request)
        if (status !== 'Downloading') return void positions.delete(id)
        const position = `${id} ${progressDetail?.current}`
        hasRejoined = !positions.has(id) && stalledAt.has(position)
        if (hasRejoined) throw new StalledDownload()
        positions.set(id, position)
        for (const noteOtherProgress of waitingPulls.values()) noteOtherProgress()
      })
    } catch (error) {
      if (!(error instanceof StalledDownload) || hasRejoined) throw error
      // The pulls of other kubelets use the same engine, and their progress cannot be seen here.
      if (waitingPulls.has(request)) throw new StalledDownload(STILL_WAITING)
      for (const position of positions.values()) {
        stalledAt.add(position)
        setTimeout(() => stalledAt.delete(position), STALL_TIMEOUT_MS).unref()
      }
      throw error
    } finally {
      waitingPulls.delete(request)
    }
  }
}
