/** The learner's files in the shop's cluster: which component each one is, and what its lines do there. */
import { summarizePod } from '#apiserver/given/tables/pods.ts'
import type { ApiObject, EndpointSlice, Pod, ReplicaSet } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import type { Log } from '#kit/contracts/log.ts'
import type { SmallCode } from '#simulation/small/programs.ts'
import { COMPONENTS, type ComponentName } from './components.ts'

export interface OwnFile {
  readonly component: ComponentName
  readonly exports: Readonly<Record<string, unknown>>
  /** The lines of a stack that lie in this file, the innermost first. */
  linesIn(stack: string): number[]
}

/** A write of the learner's code: "bound shop-x2k8p to node-1". */
export interface Act {
  readonly component: ComponentName
  readonly text: string
  readonly lines: readonly number[]
}

/** What a learner's code does in the cluster. */
export interface Observed {
  /** The newest writes. Whoever shows them takes them out. */
  readonly acts: Act[]
  /** The first mistake that it has thrown. */
  mistake?: { readonly component: ComponentName; readonly text: string }
}

type Entry = (context: Context, ...seams: unknown[]) => Promise<void>

/** The learner's frames lie below those of the client. */
const STACK_DEPTH = 30
const KEPT_ACTS = 50
/** Other errors, such as an image that cannot be pulled, are part of a component's work. */
const MISTAKES = [TypeError, RangeError, ReferenceError]

export function smallCodeOf(files: readonly OwnFile[], observed: Observed): SmallCode {
  Error.stackTraceLimit = Math.max(Error.stackTraceLimit ?? 0, STACK_DEPTH)
  const entries = files.map((file) => {
    const { entry, part } = COMPONENTS[file.component]
    const run = file.exports[entry] as Entry
    if (typeof run !== 'function') throw new Error(`The file must export the function ${entry}.`)
    // The components of part two are servers, and have no client.
    return [entry, part === 1 ? observedEntry(run, file, observed) : run]
  })
  return Object.fromEntries(entries)
}

function observedEntry(run: Entry, file: OwnFile, observed: Observed): Entry {
  function noteError(error: unknown): void {
    if (!MISTAKES.some((kind) => error instanceof kind)) return
    const [line] = file.linesIn((error as Error).stack ?? '')
    if (line) observed.mistake ??= { component: file.component, text: `Line ${line} has thrown ${error}` }
  }

  let lastText = ''

  function noteAct(act: Act): void {
    // While a probe fails, a kubelet reports the same again and again.
    if (act.text === lastText) return
    lastText = act.text
    if (observed.acts.push(act) > KEPT_ACTS) observed.acts.shift()
  }

  return async (context, ...seams) => {
    const log: Log = {
      ...context.log,
      error(message, cause) {
        noteError(cause)
        context.log.error(message, cause)
      },
    }
    try {
      await run({ ...context, log, client: observedClient(context.client, file, noteAct) }, ...seams)
    } catch (error) {
      noteError(error)
      throw error
    }
  }
}

function observedClient(client: ApiClient, { component, linesIn }: OwnFile, onAct: (act: Act) => void): ApiClient {
  function observe<Result>(request: Promise<Result>, describe: (result: Result) => string | undefined) {
    const { stack = '' } = new Error()
    return request.then((result) => {
      const text = describe(result)
      if (text) onAct({ component, text, lines: [...new Set(linesIn(stack))].slice(0, 2) })
      return result
    })
  }

  return {
    ...client,
    create: (resource, object, ref) =>
      observe(client.create(resource, object, ref), (created) => {
        const { target } = object as { target?: { name?: string } }
        if (ref?.subresource === 'binding') return `bound ${ref.name} to ${target?.name}`
        if (resource === resources.pods) return `created the pod ${created.metadata.name}`
        return describeChange(resource, created, undefined)
      }),
    update: (resource, object, subresource) =>
      observe(client.update(resource, object, subresource), (stored) => describeChange(resource, stored, subresource)),
    patch: (resource, ref, ...rest) =>
      observe(client.patch(resource, ref, ...rest), (stored) => describeChange(resource, stored, ref.subresource)),
    delete: (resource, ref, options) =>
      observe(client.delete(resource, ref, options), () => `deleted the ${nameOf(resource)} ${ref.name}`),
  } as ApiClient
}

/** Undefined for writes that a user need not know of, such as heartbeats. */
function describeChange(resource: Resource, object: unknown, subresource: string | undefined): string | undefined {
  const name = (object as ApiObject).metadata?.name
  if (resource === resources.pods) return `reported ${name} as ${summarizePod(object as Pod).status}`
  if (resource === resources.endpointSlices) {
    const ready = (object as EndpointSlice).endpoints?.filter(({ conditions }) => conditions?.ready !== false)
    return `set the ready endpoints of ${name} to ${ready?.length ?? 0}`
  }
  if (resource !== resources.replicaSets || subresource) return undefined
  return `set the replicas of ${name} to ${(object as ReplicaSet).spec?.replicas}`
}

function nameOf(resource: Resource): string {
  return resource === resources.pods ? 'pod' : resource.kind
}
