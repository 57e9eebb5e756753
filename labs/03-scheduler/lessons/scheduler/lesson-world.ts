/** The world of the scenes that only the lessons use. It can also shut the scheduler down, and it counts its log. */
import type { Pod } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import type { SeenRequest } from '#simulation/judge/fake-api-server.ts'
import type { Judge } from '#simulation/judge/judge.ts'
import type { scenesIn } from '#simulation/judge/scenes.ts'
import { type Scheduler, SchedulerWorld } from '../../tests/small-world.ts'

export type DefineScene = ReturnType<typeof scenesIn<LessonWorld>>

export const ONE_CPU = [{ cpu: '1' }]
export const SOON_MS = 10_000
export const SCHEDULER = 'Kubernetes documentation "Kubernetes Scheduler"'
export const WATCH = 'Kubernetes documentation "API Concepts" (Efficient detection of changes)'

export class LessonWorld extends SchedulerWorld {
  /** The messages that the scheduler has logged. */
  readonly logged: readonly string[]
  readonly #shutdown: AbortController

  constructor(judge: Judge, scheduler: Scheduler) {
    const shutdown = new AbortController()
    const logged: string[] = []
    super(judge, (context) => {
      const counted = (level: 'info' | 'warn' | 'error') => (message: string, cause?: unknown) => {
        logged.push(message)
        context.log[level](message, cause)
      }
      const log = { info: counted('info'), warn: counted('warn'), error: counted('error') }
      return scheduler({ ...context, log, signal: shutdown.signal })
    })
    this.#shutdown = shutdown
    this.logged = logged
  }

  shutDown(): void {
    this.judge.note('your scheduler is asked to shut down: signal.aborted is true now')
    this.#shutdown.abort()
  }

  nodeOf(pod: string): string | undefined {
    return this.get<Pod>(resources.pods, pod)?.spec?.nodeName
  }

  /** The bindings that the scheduler has sent for this pod, also those that were refused. */
  bindingsOf(pod: string): SeenRequest[] {
    return this.requests.filter(({ subresource, name }) => subresource === 'binding' && name === pod)
  }

  listsOf(kind: Resource): SeenRequest[] {
    return this.requests.filter(({ verb, resource }) => verb === 'list' && resource === kind)
  }
}
