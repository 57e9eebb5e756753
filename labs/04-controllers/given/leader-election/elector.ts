/**
 * The loop of leader election: it tries to get the Lease, renews it, and stops the controllers if it cannot renew in
 * time. Then it tries again. Given.
 */
import { hostname } from 'node:os'
import {
  electionStep,
  type Observation,
  observe,
  RENEW_DEADLINE_MS,
  RETRY_PERIOD_MS,
  released,
} from '#controllers/leader-election/election.ts'
import type { Lease, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { hasReason, unlessMissing } from '#kit/api/status-error.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { type Clock, pause } from '#kit/contracts/clock.ts'
import { systemEntropy } from '#kit/contracts/entropy.ts'
import { describeError, type Log, logIfBug } from '#kit/contracts/log.ts'
import { isNotImplemented } from '#kit/contracts/not-implemented.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'

export interface ElectorOptions {
  /** Name of the Lease in kube-system. */
  readonly component: string
  readonly client: ApiClient
  readonly clock: Clock
  readonly log: Log
  /** Default: the host name and a random part, so that a restarted process is a new candidate. */
  readonly identity?: string | undefined
  /** Starts the controllers. The result is stopped when the Lease is lost. */
  readonly lead: () => RunningComponent | Promise<RunningComponent>
}

export function runAsLeader(options: ElectorOptions): RunningComponent {
  const { component, client, clock, log, lead } = options
  const identity = options.identity ?? `${hostname()}_${systemEntropy.uuid()}`
  const ref = { namespace: 'kube-system', name: component }
  const stopping = new AbortController()
  let observation: Observation | undefined
  let work: Promise<RunningComponent> | undefined

  /** One try. Returns whether this process has the Lease now. */
  async function tryToHold(): Promise<boolean> {
    // As upstream, a leader does not read its Lease first. If somebody else has changed it, the write fails.
    if (observation?.lease?.spec?.holderIdentity === identity) {
      try {
        return await takeStep(observation)
      } catch (error) {
        if (!hasReason(error, 'Conflict', 'NotFound')) throw error
      }
    }
    observation = observe(observation, await unlessMissing(client.get<Lease>(resources.leases, ref)), clock.now())
    return takeStep(observation)
  }

  async function takeStep(known: Observation): Promise<boolean> {
    const step = electionStep({ identity, ...ref }, known, clock.now())
    if (step.do === 'wait') return false
    const held =
      step.do === 'create'
        ? await client.create<Lease>(resources.leases, step.lease)
        : await client.update<Lease>(resources.leases, step.lease)
    observation = observe(observation, held, clock.now())
    return true
  }

  /** If the server does not answer in time, this process must not continue as the leader. */
  function inTime(attempt: Promise<boolean>, limitMs: number): Promise<boolean> {
    let giveUp = () => {}
    const limit = new Promise<never>((_, reject) => {
      giveUp = () => reject(new Error(`no answer within ${limitMs} ms`))
    })
    const timer = clock.setTimer(limitMs, giveUp)
    stopping.signal.addEventListener('abort', giveUp)
    return Promise.race([attempt, limit]).finally(() => {
      timer.cancel()
      stopping.signal.removeEventListener('abort', giveUp)
    })
  }

  async function run(): Promise<void> {
    let heldUntilMs = Number.NEGATIVE_INFINITY
    /** A leader stops `RENEW_DEADLINE_MS` after its last renewal, as step 4.10 promises, so no wait may last longer. */
    const untilDeadline = (ms: number) => (work ? Math.min(ms, Math.max(0, heldUntilMs - clock.now())) : ms)
    while (!stopping.signal.aborted) {
      const triedAtMs = clock.now()
      const limitMs = untilDeadline(RENEW_DEADLINE_MS)
      try {
        const isHeld = limitMs > 0 && (await inTime(tryToHold(), limitMs))
        heldUntilMs = isHeld ? triedAtMs + RENEW_DEADLINE_MS : Number.NEGATIVE_INFINITY
      } catch (error) {
        if (isNotImplemented(error)) throw error
        logIfBug(log, 'leader election', error)
        if (!hasReason(error, 'Conflict', 'AlreadyExists')) log.warn(`leader election: ${describeError(error)}`)
      }
      if (stopping.signal.aborted) return
      const leads = clock.now() < heldUntilMs
      if (leads && !work) {
        log.info(`${identity} became leader`)
        work = Promise.resolve(lead())
        work.catch((error: unknown) => log.error('could not start', error))
      } else if (!leads && work) {
        log.warn(`${identity} lost the lease ${component}`)
        await stopWork()
      }
      await pause(clock, untilDeadline(RETRY_PERIOD_MS), stopping.signal)
    }
  }

  async function stopWork(): Promise<void> {
    const stopped = work?.then((component) => component.stop())
    work = undefined
    await stopped
  }

  async function release(): Promise<void> {
    const lease: Stored<Lease> | undefined = observation?.lease
    if (lease?.spec?.holderIdentity !== identity) return
    await client.update<Lease>(resources.leases, released(lease, clock.now()))
  }

  const running = run()
  return {
    async stop() {
      if (stopping.signal.aborted) return
      stopping.abort()
      await running
      await stopWork()
      await release().catch((error: unknown) => log.warn(`the lease could not be released: ${describeError(error)}`))
    },
  }
}
