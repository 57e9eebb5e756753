/**
 * Nodes like those of the recordings: a pod runs 0.3 s after its creation, and stops 0.2 s after its deletion. Unlike a
 * kubelet, they leave the status of a running pod alone, so a test can end the pod by writing its phase.
 */
import type { Node, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { StartComponent } from '#simulation/programs.ts'

const START_MS = 300
const STOP_MS = 200
const STRATEGIC = 'application/strategic-merge-patch+json'

/** As a component of a simulated cluster. */
export function standInNodes({ bindsPods = true } = {}): StartComponent {
  return ({ client, clock }) => startStandInNodes(client, clock, bindsPods)
}

/** @param bindsPods false if there is a scheduler */
export function startStandInNodes(client: ApiClient, clock: Clock, bindsPods = true): { stop(): void } {
  const busy = new Set<string>()
  let addresses = 0

  /** Does it once for each pod. */
  function later(pod: Stored<Pod>, what: string, delayMs: number, act: () => Promise<unknown>): void {
    const task = `${what} ${pod.metadata.uid}`
    if (busy.has(task)) return
    busy.add(task)
    clock.setTimer(delayMs, () => void act().catch(() => busy.delete(task)))
  }

  function handle(pod: Stored<Pod>): void {
    const { metadata, spec, status } = pod
    // The writes also name the uid, because a StatefulSet may have created a new pod with this name by then.
    const ref = { namespace: metadata.namespace, name: metadata.name }
    const report = (phase: string, ready: string, address = {}) => {
      const now = new Date(clock.now()).toISOString().replace(/\.\d+Z$/, 'Z')
      const conditions = [{ type: 'Ready', status: ready, lastTransitionTime: now }]
      const ended = { name: 'c', state: { terminated: { exitCode: 137, finishedAt: now } } }
      const containerStatuses = phase === 'Failed' ? [ended] : []
      return client.patch(resources.pods, { ...ref, subresource: 'status' }, STRATEGIC, {
        metadata: { uid: metadata.uid },
        status: { phase, conditions, containerStatuses, ...address },
      })
    }
    if (metadata.deletionTimestamp) {
      later(pod, 'stop', Number(metadata.annotations?.['sim/term-ms'] ?? STOP_MS), async () => {
        const hasEnded = status?.phase === 'Succeeded' || status?.phase === 'Failed'
        if (!hasEnded) await report(spec?.restartPolicy === 'Always' ? 'Succeeded' : 'Failed', 'False')
        await client.delete(resources.pods, ref, { gracePeriodSeconds: 0, preconditions: { uid: metadata.uid } })
      })
    } else if (!spec?.nodeName) {
      if (bindsPods) later(pod, 'bind', 0, () => bind(pod))
    } else if (status?.phase === 'Pending') {
      const ready = metadata.annotations?.['sim/not-ready'] ? 'False' : 'True'
      addresses++
      const podIP = `10.244.${Math.floor(addresses / 256)}.${addresses % 256}`
      const address = { podIP, podIPs: [{ ip: podIP }] }
      later(pod, 'start', Number(metadata.annotations?.['sim/start-ms'] ?? START_MS), () =>
        report('Running', ready, address),
      )
    }
  }

  async function bind({ metadata, spec }: Stored<Pod>): Promise<void> {
    const terms = spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? []
    const [wanted] = terms.flatMap(({ matchFields }) => matchFields?.flatMap(({ values }) => values ?? []) ?? [])
    const nodes = await client.list<Node>(resources.nodes)
    const isOpen = ({ spec }: Node) =>
      !spec?.unschedulable && !spec?.taints?.some(({ effect }) => effect === 'NoExecute')
    const name = wanted ?? nodes.items.find(isOpen)?.metadata.name
    if (!name) throw new Error('no node')
    const binding = {
      apiVersion: 'v1',
      kind: 'Binding',
      metadata: { name: metadata.name },
      target: { kind: 'Node', name },
    }
    const ref = { namespace: metadata.namespace, name: metadata.name, subresource: 'binding' }
    await client.create(resources.pods, binding, ref)
  }

  return startListWatch<Pod>({ client, clock, resource: resources.pods, handlers: { added: handle, updated: handle } })
}
