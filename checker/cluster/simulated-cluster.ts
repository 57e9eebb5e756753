/**
 * For tests: an API server with faults from a seed, a Job controller and workers, in virtual time. A worker answers
 * each step with the text that it was sent.
 */
import type { ApiObject, Job, Pod } from '#kit/api/objects.ts'
import { StatusError } from '#kit/api/status-error.ts'
import type { ApiCall, Transport } from '#kit/client/rest-client.ts'
import { ConnectionError, type ObjectRef } from '#kit/contracts/api-client.ts'
import { pause } from '#kit/contracts/clock.ts'
import type { Random } from '#simulators/random.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'
import type { RemoteProgram } from './exec.ts'
import type { JudgeRequest } from './worker.ts'

export const RUNNING = { phase: 'Running', containerStatuses: [{ state: { running: {} } }] } as Pod['status']
const TICK_MS = 5_000

export class SimulatedCluster {
  readonly clock = new VirtualClock(0)
  /** The probability of a fault, for each request and each message of a worker. */
  faultRate = 0
  /** The API server is away in this time. */
  outage = { fromMs: 0, untilMs: 0 }
  /** The message of admission, if it refuses pods. */
  refusal: string | undefined
  /** Resources that the user may not touch. */
  forbidden: readonly string[] = []
  podStatus = (): Pod['status'] => RUNNING
  readonly #random: Random
  /** By `plural/name`. */
  readonly objects = new Map<string, ApiObject>()
  readonly #history: { plural: string; type: string; object: ApiObject }[] = []
  readonly #wakeWatches = new Set<() => void>()
  readonly #attempts = new Map<number, number>()
  readonly #finished = new Set<number>()

  constructor(random: Random) {
    this.#random = random
    this.#runJobController()
  }

  readonly transport: Transport = {
    call: async <T>(request: ApiCall) => {
      await this.#maybeFail()
      const answer = this.#answer(request)
      if (this.#random.chance(this.faultRate)) throw new ConnectionError('the answer was lost')
      return answer as T
    },
    watch: (request, signal) => this.#watch(request, signal),
    close() {},
  }

  readonly startWorker = async ({ name }: ObjectRef): Promise<RemoteProgram> => {
    if (this.forbidden.includes('pods/exec')) throw new StatusError(403, 'Unknown', 'forbidden')
    if (this.#isAway() || this.#random.chance(this.faultRate)) throw new StatusError(429, 'Unknown', 'busy')
    const closed = new AbortController()
    const inbox: (JudgeRequest | 'done')[] = []
    const send = async (message: unknown) => void inbox.push(message as JudgeRequest)
    return { send, messages: this.#work(name, inbox, closed.signal), close: () => closed.abort() }
  }

  async *#work(pod: string, inbox: readonly (JudgeRequest | 'done')[], closed: AbortSignal): AsyncGenerator<unknown> {
    yield { version: 'same' }
    const [request] = inbox
    if (typeof request === 'object') {
      for (const step of request.steps) {
        await pause(this.clock, this.#random.below(20_000), closed)
        const isLost = closed.aborted || this.#isAway() || this.#random.chance(this.faultRate)
        if (isLost) throw new Error('the connection to the pod broke')
        yield { labs: [{ steps: [{ step, detail: request.files[0]?.[1] }] }] }
      }
      yield { ended: { status: 'graded' } }
    }
    this.#finished.add(Number(pod.split('-')[0]))
    this.#put('pods', { ...this.objects.get(`pods/${pod}`), status: { phase: 'Succeeded' } })
  }

  #isAway(): boolean {
    return this.clock.now() >= this.outage.fromMs && this.clock.now() < this.outage.untilMs
  }

  async #maybeFail(signal?: AbortSignal): Promise<void> {
    if (this.#isAway()) throw new ConnectionError('connection refused')
    if (!this.#random.chance(this.faultRate)) return
    const fault = this.#random.pick([
      new StatusError(429, 'TooManyRequests', 'busy', { retryAfterSeconds: 2 }),
      new StatusError(503, 'ServiceUnavailable', 'not ready'),
      new ConnectionError('connection reset'),
      undefined,
    ])
    if (fault) throw fault
    await new Promise((resolve) => signal?.addEventListener('abort', resolve))
  }

  #answer({ method, path, body }: ApiCall): unknown {
    const [plural = '', name = (body as ApiObject | undefined)?.metadata?.name] = targetOf(path)
    if (this.forbidden.includes(plural)) throw new StatusError(403, 'Forbidden', `${plural} is forbidden`)
    if (!name) return { metadata: { resourceVersion: `${this.#history.length}` }, items: this.#all(plural) }
    const known = this.objects.get(`${plural}/${name}`)
    if (method === 'POST' && known) throw new StatusError(409, 'AlreadyExists', `${name} exists`)
    if (method === 'POST') return this.#put(plural, body as ApiObject)
    if (!known) throw new StatusError(404, 'NotFound', `${name} not found`)
    return method === 'DELETE' ? this.#put(plural, known, 'DELETED') : known
  }

  async *#watch({ path, query }: ApiCall, signal: AbortSignal): ReturnType<Transport['watch']> {
    await this.#maybeFail(signal)
    for (let next = Number(query?.resourceVersion); !signal.aborted;) {
      if (this.#isAway()) throw new ConnectionError('the watch broke')
      const change = this.#history[next]
      if (!change) await new Promise<void>((resolve) => this.#wakeWatches.add(resolve))
      else if (++next && change.plural === targetOf(path)[0]) yield change
    }
  }

  #all(plural: string): ApiObject[] {
    return [...this.objects].filter(([key]) => key.startsWith(`${plural}/`)).map(([, object]) => object)
  }

  #put<T extends ApiObject>(plural: string, given: T, type = 'MODIFIED'): ApiObject {
    const { name } = given.metadata ?? {}
    const object = {
      ...given,
      metadata: { ...given.metadata, uid: name, resourceVersion: `${this.#history.length + 1}` },
    }
    if (type === 'DELETED') this.objects.delete(`${plural}/${name}`)
    else this.objects.set(`${plural}/${name}`, object)
    this.#history.push({ plural, type, object })
    this.#wake()
    return object
  }

  #wake(): void {
    for (const wake of this.#wakeWatches) wake()
    this.#wakeWatches.clear()
  }

  #runJobController(): void {
    this.clock.setTimer(TICK_MS, () => this.#runJobController())
    this.#wake()
    const [job] = this.#all('jobs') as Job[]
    if (!job || this.#isAway()) return
    if (this.refusal) {
      this.#put('events', { metadata: { name: 'refused' }, reason: 'FailedCreate', message: this.refusal })
      return
    }
    const { completions = 0, parallelism } = job.spec ?? {}
    const open = [...Array(completions).keys()].filter((index) => !this.#finished.has(index))
    for (const index of open.slice(0, parallelism)) this.#syncIndex(job, index)
  }

  #syncIndex(job: Job, index: number): void {
    let attempt = this.#attempts.get(index) ?? 0
    if (!this.objects.has(`pods/${index}-${attempt}`)) this.#attempts.set(index, ++attempt)
    if (attempt > (job.spec?.backoffLimitPerIndex ?? 0) + 1) {
      this.#finished.add(index)
      const failed = [...this.#attempts].filter(([, count]) => count >= attempt).map(([each]) => each)
      this.#put('jobs', { ...job, status: { failedIndexes: failed.join(',') } })
      return
    }
    const annotations = { 'batch.kubernetes.io/job-completion-index': `${index}` }
    const metadata = { name: `${index}-${attempt}`, namespace: job.metadata?.namespace, annotations }
    this.#put('pods', { metadata, spec: { nodeName: 'node-1' }, status: this.podStatus() })
  }
}

/** The plural and the name in a path. */
function targetOf(path: string): string[] {
  // The other group of events has other names for their fields.
  if (path.startsWith('/apis/events.k8s.io/')) throw new StatusError(403, 'Forbidden', 'not in the Role of the docs')
  return path.replace(/^.*\/v1\/(namespaces\/[^/]+\/)?/, '').split('/')
}
