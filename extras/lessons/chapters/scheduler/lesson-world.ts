/** The world of the scenes that only the lessons use. It can also shut the scheduler down, and it counts its log. */
import type { Node, Pod } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { describeError } from '#kit/contracts/log.ts'
import type { SeenRequest } from '#simulation/judge/fake-api-server.ts'
import type { Judge } from '#simulation/judge/judge.ts'
import type { scenesIn } from '#simulation/judge/scenes.ts'
import { type Scheduler, SchedulerWorld } from '../../../../labs/03-scheduler/tests/small-world.ts'

export type DefineScene = ReturnType<typeof scenesIn<LessonWorld>>

export const ONE_CPU = [{ cpu: '1' }]
export const SOON_MS = 10_000
export const SCHEDULER = 'Kubernetes documentation "Kubernetes Scheduler"'
export const WATCH = 'Kubernetes documentation "API Concepts" (Efficient detection of changes)'

export class LessonWorld extends SchedulerWorld {
  /** What the scheduler has logged: each message with its error. */
  readonly logged: readonly string[]
  readonly #shutdown: AbortController

  constructor(judge: Judge, scheduler: Scheduler) {
    const shutdown = new AbortController()
    const logged: string[] = []
    super(judge, (context) => {
      const counted = (level: 'info' | 'warn' | 'error') => (message: string, cause?: unknown) => {
        logged.push(`${message} ${cause === undefined ? '' : describeError(cause)}`)
        context.log[level](message, cause)
      }
      const log = { info: counted('info'), warn: counted('warn'), error: counted('error') }
      const client = noticingKeptBookmarks(context.client, judge)
      return scheduler({ ...context, client, log, signal: shutdown.signal })
    })
    this.#shutdown = shutdown
    this.logged = logged
  }

  shutDown(): void {
    this.judge.note('your scheduler is asked to shut down: signal.aborted is true now')
    this.#shutdown.abort()
  }

  cordon(node: string): void {
    this.judge.note(`somebody cordons ${node}`)
    this.change<Node>(resources.nodes, node, ({ spec }) => Object.assign(spec!, { unschedulable: true }))
  }

  liftCordon(node: string): void {
    this.judge.note(`somebody lifts the cordon of ${node}`)
    const lift = ({ spec }: Node) => Object.assign(spec!, { unschedulable: false })
    this.withoutDefaults(() => this.change<Node>(resources.nodes, node, lift))
  }

  finishPod(name: string): void {
    this.change<Pod>(resources.pods, name, (pod) => Object.assign(pod, { status: { phase: 'Succeeded' } }))
  }

  nodeOf(pod: string): string | undefined {
    return this.get<Pod>(resources.pods, pod)?.spec?.nodeName
  }

  /** The bindings that the scheduler has sent for this pod, also those that were refused. */
  bindingsOf(pod: string): SeenRequest[] {
    return this.requests.filter(({ subresource, name }) => subresource === 'binding' && name === pod)
  }

  expectOneBinding(pod: string): void {
    const [, again] = this.bindingsOf(pod)
    const message = `You have bound ${pod}, and then you have sent another binding for it.`
    if (again) this.judge.fail(this.aboutPod(pod, message), again.caller)
  }

  listsOf(kind: Resource): SeenRequest[] {
    return this.requests.filter(({ verb, resource }) => verb === 'list' && resource === kind)
  }
}

/**
 * A BOOKMARK in a cache causes no wrong request, because it has no spec. So the scene fails when the scheduler looks
 * for that spec after it has dealt with the event.
 */
function noticingKeptBookmarks(client: ApiClient, judge: Judge): ApiClient {
  const report = () => judge.report('You have kept a BOOKMARK, and now you read it as a pod or a node.', judge.caller())
  return {
    ...client,
    async *watch<T>(...request: Parameters<ApiClient['watch']>) {
      for await (const event of client.watch<T>(...request)) {
        yield event
        if (event.type === 'BOOKMARK') Reflect.defineProperty(event.object, 'spec', { get: report })
      }
    },
  }
}
