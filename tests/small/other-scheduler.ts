/**
 * A scheduler of another shape, which the scenes of step 3.13 must accept. It has no cache: it lists after each
 * event, and remembers only the bindings whose outcome it does not know.
 */
import type { Node, Pod } from '#kit/api/objects.ts'
import { cpuMillicores, memoryBytes } from '#kit/api/quantity.ts'
import { resources } from '#kit/api/resources.ts'
import { matchesLabels } from '#kit/api/selectors.ts'
import { StatusError } from '#kit/api/status-error.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { Context } from '#kit/contracts/component-context.ts'

export async function runScheduler({ client, clock, signal }: Context): Promise<void> {
  let state: 'idle' | 'busy' | 'again' = 'idle'
  function trigger(): void {
    if (signal.aborted) return
    if (state === 'idle') clock.setTimer(100, () => void bindAll().catch(trigger).then(next))
    state = state === 'idle' ? 'busy' : 'again'
  }
  function next(): void {
    const isDue = state === 'again'
    state = 'idle'
    if (isDue) trigger()
  }

  /** Each entry is "uid node". Such a binding may still arrive, also after the next list. */
  const unknown = new Set<string>()

  async function bindAll(): Promise<void> {
    const nodes = (await client.list<Node>(resources.nodes)).items
    const pods = (await client.list<Pod>(resources.pods)).items
    for (const pod of pods.toReversed()) {
      const { metadata, spec } = pod
      if (spec!.nodeName || spec!.schedulerName !== 'default-scheduler') continue
      const node = nodes.findLast((each) => fits(each, pod, pods, unknown))?.metadata.name
      if (!node) continue
      const { namespace, name, uid } = metadata
      const binding = { metadata: { name, uid }, target: { name: node } }
      try {
        await client.create(resources.pods, binding, { namespace, name, subresource: 'binding' })
        spec!.nodeName = node
      } catch (error) {
        const isRefused = error instanceof StatusError && error.code < 500
        if (!isRefused) unknown.add(`${uid} ${node}`)
        trigger()
      }
    }
  }

  const handlers = { added: trigger, updated: trigger, deleted: trigger }
  for (const resource of [resources.pods, resources.nodes]) startListWatch({ client, clock, resource, handlers })
}

function fits({ metadata, spec, status }: Node, pod: Pod, pods: readonly Pod[], unknown: ReadonlySet<string>): boolean {
  if (status?.conditions?.find(({ type }) => type === 'Ready')?.status !== 'True' || spec?.unschedulable) return false
  const { cpu = 0, memory = 0, pods: places = 0 } = status.allocatable ?? {}
  const free = { cpu: cpuMillicores(cpu), memory: memoryBytes(memory), places: Number(places) }
  for (const other of pods) {
    const isHere = other.spec?.nodeName === metadata?.name && /Pending|Running/.test(other.status?.phase ?? '')
    const mayCome = !other.spec?.nodeName && unknown.has(`${other.metadata?.uid} ${metadata?.name}`)
    if (other !== pod && !isHere && !mayCome) continue
    free.places--
    for (const { resources } of other.spec!.containers) {
      free.cpu -= cpuMillicores(resources?.requests?.cpu ?? 0)
      free.memory -= memoryBytes(resources?.requests?.memory ?? 0)
    }
  }
  return Object.values(free).every((left) => left >= 0) && matchesLabels(pod.spec?.nodeSelector ?? {}, metadata?.labels)
}
