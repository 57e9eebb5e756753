/** The pretend image of an ordinary web server. It answers "/healthz" by itself, and "/" with its name and version. */
import type { Handler, PretendContainer, PretendImage, Reply } from '#simulation/images/pretend-image.ts'

export interface AppOptions {
  /** Default: 8080. */
  readonly port?: number
  /** How long the server needs before it listens. Default: 1 second. */
  readonly startSeconds?: number
  /** The memory that the server uses once it has started. Default: 40 MiB. */
  readonly memoryMi?: number
  /** A line that the server logs while it starts. */
  readonly starting?: string
  /** Called at the start. If it returns a message, the program logs it and ends. */
  whyNotStart?(container: PretendContainer): string | undefined
  /** The environment variable with the URL of a backend. The server calls this backend for each request. */
  readonly calls?: string
  /** Called when it begins to listen. Its result answers in the place of the ordinary handler. */
  serve?(container: PretendContainer, ordinary: Handler): Handler
}

export const PORT = 8080
const MI = 2 ** 20
/** A line is not logged again within this time. */
const REPEAT_MS = 10_000

export function app(options: AppOptions = {}): PretendImage {
  const { port = PORT, startSeconds = 1, memoryMi = 40, starting, whyNotStart, calls, serve } = options
  return (container) => {
    const title = container.image.replace(/^.*\//, '').replace(':', ' ')
    const log = quietLog(container)
    const ordinary: Handler = ({ path, count, call }) => {
      if (path === '/healthz') return { status: 200, body: 'ok' }
      if (path !== '/') return { status: 404, body: `${title} has no page ${path}` }
      if (!calls) return { status: 200, body: title }
      const url = container.env[calls] ?? ''
      const reply = call(url)
      if (reply.status === 200) return { ...reply, body: `${title} with ${reply.body}` }
      if (count > 0) log(`error: GET ${url}: ${describeReply(reply)}`)
      return { status: 502, body: 'Bad Gateway' }
    }

    container.log(`${title} is starting`)
    container.use({ cpuMillicores: 20, memoryBytes: 8 * MI })
    const problem = whyNotStart?.(container)
    if (!problem && starting) container.log(starting)
    container.clock.setTimer(problem ? 200 : startSeconds * 1000, () => {
      if (problem) {
        container.log(`fatal: ${problem}`)
        return container.exit(1)
      }
      container.use({ memoryBytes: memoryMi * MI })
      container.listen(port, serve?.(container, ordinary) ?? ordinary)
      container.log(`listening on :${port}`)
    })
  }
}

/** Leaves out a line that it has just logged. */
export function quietLog({ clock, log }: PretendContainer): (line: string) => void {
  const lastMs = new Map<string, number>()
  return (line) => {
    if (clock.now() - (lastMs.get(line) ?? 0) < REPEAT_MS) return
    lastMs.set(line, clock.now())
    log(line)
  }
}

/** Does the work now, and again after each pause. An error goes to the log. */
export function repeat(container: PretendContainer, pauseMs: number, work: () => unknown): void {
  const log = quietLog(container)
  const turn = async () => {
    try {
      await work()
    } catch (error) {
      log(`error: ${(error as Error).message}`)
    }
    container.clock.setTimer(pauseMs, turn)
  }
  void turn()
}

export function describeReply({ status, body }: Reply): string {
  return status === 0 ? body : `${status} ${body}`
}
