/**
 * A whole scheduler. It chooses a node for each pod that has none, but it starts
 * nothing itself.
 *
 * Every component of Kubernetes has the shape of this file: keep a cache of some
 * objects, compare what is with what should be, and write the difference to the API
 * server. An event only says "look again". So a missed event, a failed request and a
 * restart all have the same cure: the next pass.
 *
 * Guarantee: the pods on a node never request more than the node has, although the
 * cache lags and answers get lost.
 * Left out: priorities, taints, affinity, volumes, preemption, and telling the user
 * why a pod waits.
 *
 * @whole
 */
import { type Node, objectKey, type Pod, type Stored } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { matchesLabels } from '#kit/api/selectors.ts'
import { pause } from '#kit/contracts/clock.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import { allocatableOf, requestedBy } from '#scheduler/given/small/amounts.ts'
import { createSleeper } from '#scheduler/given/small/sleeper.ts'

/**
 * Binds each waiting pod to a node where it fits, until `context.signal` aborts. The
 * guide has the rules and the stages.
 *
 * @lab 3.13 List and watch, choose a node, bind
 */
export async function runScheduler(context: Context): Promise<void> {
  const { client, log, signal } = context
  const { sleep, wake } = createSleeper(context)
  const pods = cache<Pod>(context, resources.pods, wake)
  const nodes = cache<Node>(context, resources.nodes, wake)

  /**
   * The cache lags behind our own bindings. Until it shows one, we *assume* the pod
   * on its node. The key is the pod's uid, because names are used again.
   */
  const assumed = new Map<string, { nodes: string[]; isBound: boolean }>()
  const nodesOf = ({ metadata, spec }: Stored<Pod>) =>
    spec?.nodeName ? [spec.nodeName] : (assumed.get(metadata.uid)?.nodes ?? [])

  /** Looks at each pod once. */
  async function pass(): Promise<void> {
    const waiting = pods().filter((pod) => !pod.spec?.nodeName && isOurs(pod))
    const uids = new Set(waiting.map((pod) => pod.metadata.uid))
    for (const uid of assumed.keys()) if (!uids.has(uid)) assumed.delete(uid)
    for (const pod of waiting) {
      try {
        await schedule(pod)
      } catch (error) {
        log.error(`binding ${pod.metadata.name}`, error)
      }
    }
  }

  async function schedule(pod: Stored<Pod>): Promise<void> {
    const { uid } = pod.metadata
    const node = choose(pod)
    if (!node || assumed.get(uid)?.isBound) return
    // If the request fails, the pod may be bound all the same, even a minute later.
    // So its place stays taken on each node that we have asked for.
    const tried = new Set([...nodesOf(pod), node])
    assumed.set(uid, { nodes: [...tried], isBound: false })
    await bind(pod, node)
    assumed.set(uid, { nodes: [node], isBound: true })
  }

  /** Filter, then score: of the nodes where the pod fits, take the emptiest. */
  function choose(pod: Stored<Pod>): string | undefined {
    const others = pods().filter(({ metadata }) => metadata.uid !== pod.metadata.uid)
    const running = others.filter((other) => !hasEnded(other))
    const podsOn = (node: Stored<Node>) =>
      running.filter((other) => nodesOf(other).includes(node.metadata.name))
    const fitting = nodes()
      .filter((node) => accepts(node, pod) && hasRoom(node, [...podsOn(node), pod]))
      .sort((a, b) => podsOn(a).length - podsOn(b).length)
      .map((node) => node.metadata.name)
    // A second try keeps its node if it can, so that the pod takes room only once.
    return fitting.find((name) => nodesOf(pod).includes(name)) ?? fitting[0]
  }

  /** Asks the API server to write the node's name into the pod. */
  async function bind(pod: Stored<Pod>, node: string): Promise<void> {
    const { namespace, name, uid } = pod.metadata
    const binding = {
      apiVersion: 'v1',
      kind: 'Binding',
      metadata: { name, uid },
      target: { kind: 'Node', name: node },
    }
    const address = { namespace, name, subresource: 'binding' }
    await client.create(resources.pods, binding, address)
  }

  while (!signal.aborted) {
    await pass()
    await sleep(1_000)
  }
}

/**
 * List and watch: a list gives all objects as of one resourceVersion, and a watch
 * every change after it. So nothing falls between them.
 *
 * Until the first list, the empty cache says "there are no pods". That only makes a
 * scheduler wait. A controller would act on it, so it must not begin before the list.
 */
function cache<T>(
  context: Context,
  resource: Resource,
  onChange: () => void,
): () => Stored<T>[] {
  const { client, clock, log, signal } = context
  let objects = new Map<string, Stored<T>>()

  async function listAndWatch(): Promise<void> {
    const { items, resourceVersion } = await client.list<T>(resource)
    // The map is a new one: no event tells what was deleted while we did not watch.
    objects = new Map(items.map((item) => [objectKey(item), item]))
    onChange()
    const events = client.watch<T>(resource, { resourceVersion }, signal)
    for await (const { type, object } of events) {
      if (type === 'DELETED') objects.delete(objectKey(object))
      else if (type !== 'BOOKMARK') objects.set(objectKey(object), object)
      onChange()
    }
  }

  /** Every watch ends sooner or later, with or without an error. */
  async function keepWatching(): Promise<void> {
    while (!signal.aborted) {
      try {
        await listAndWatch()
      } catch (error) {
        log.error(`watching ${resource.plural}`, error)
      }
      await pause(clock, 1_000, signal)
    }
  }

  // It runs in the background. `void` says that we do not wait for it, on purpose.
  void keepWatching()
  return () => [...objects.values()]
}

function isReady(node: Node): boolean {
  const ready = node.status?.conditions?.find(({ type }) => type === 'Ready')
  return ready?.status === 'True'
}

function accepts(node: Node, pod: Pod): boolean {
  const hasLabels = matchesLabels(pod.spec?.nodeSelector ?? {}, node.metadata?.labels)
  return isReady(node) && !node.spec?.unschedulable && hasLabels
}

function isOurs(pod: Pod): boolean {
  const isDeleted = pod.metadata?.deletionTimestamp !== undefined
  return !isDeleted && pod.spec?.schedulerName === 'default-scheduler'
}

/** Only the *requests* of the pods count, not their actual usage. */
function hasRoom(node: Node, pods: readonly Pod[]): boolean {
  const needed = requestedBy(pods)
  const available = allocatableOf(node)
  return (
    needed.cpuMillicores <= available.cpuMillicores &&
    needed.memoryBytes <= available.memoryBytes &&
    needed.pods <= available.pods
  )
}

/** A pod that is being deleted has not ended: its containers may still run. */
function hasEnded({ status }: Pod): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed'
}
