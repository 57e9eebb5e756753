/**
 * A term of pod affinity can select namespaces by their labels. The plugins see only pods and nodes, so the scheduler
 * adds the selected namespaces to the term's list `namespaces` before a plugin gets the pod.
 *
 * Source: kube-scheduler `plugins/interpodaffinity/plugin.go` (mergeAffinityTermNamespacesIfNotEmpty).
 */
import type { PodAffinityTerm } from 'kubernetes-types/core/v1.js'
import type { Namespace, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { isEmptySelector, matchesLabelSelector } from '#kit/api/selectors.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { ListWatch, ListWatchOptions } from '#kit/contracts/list-watch.ts'

export type NamespaceSelectors = ReturnType<typeof watchNamespaceSelectors>

/** Whether the pod has a `namespaceSelector` with requirements. An empty one needs no labels: it selects all. */
export function selectsNamespacesByLabels(pod: Pod): boolean {
  return termsByLabels(pod).length > 0
}

/** Returns the same pod if it has no such selector, and otherwise a copy. */
export function withSelectedNamespaces<P extends Pod>(pod: P, namespaces: readonly Namespace[]): P {
  if (!selectsNamespacesByLabels(pod)) return pod
  const copy = structuredClone(pod)
  for (const term of termsByLabels(copy)) {
    const selected = namespaces.filter(({ metadata }) => matchesLabelSelector(term.namespaceSelector, metadata?.labels))
    term.namespaces = [...(term.namespaces ?? []), ...selected.map(({ metadata }) => metadata!.name!).sort()]
  }
  return copy
}

/** For a command that explains one decision. It asks for the namespaces only if a pod needs them. */
export async function withNamespacesOfCluster(client: ApiClient, pods: readonly Pod[]): Promise<Pod[]> {
  const namespaces = pods.some(selectsNamespacesByLabels)
    ? (await client.list<Namespace>(resources.namespaces)).items
    : []
  return pods.map((pod) => withSelectedNamespaces(pod, namespaces))
}

/**
 * Few clusters have such a selector, so the namespaces are watched only from the first pod that has one.
 *
 * @param changed is called when the labels of a namespace have changed
 */
export function watchNamespaceSelectors(
  api: Pick<ListWatchOptions<Namespace>, 'client' | 'clock' | 'log'>,
  changed: () => void,
) {
  let namespaces: ListWatch<Namespace> | undefined
  /** The changes of pods that wait for the first list of namespaces. It is undefined if none has to wait. */
  let waiting: (() => void)[] | undefined

  function startWatch(): void {
    waiting = []
    const tell = () => waiting === undefined && changed()
    namespaces = startListWatch<Namespace>({
      ...api,
      resource: resources.namespaces,
      handlers: { added: tell, updated: tell, deleted: tell },
    })
    void namespaces.synced.then(() => {
      const changes = waiting!
      waiting = undefined
      for (const handle of changes) handle()
    })
  }

  return {
    resolve: <P extends Pod>(pod: P): P =>
      selectsNamespacesByLabels(pod) ? withSelectedNamespaces(pod, namespaces?.list() ?? []) : pod,
    /** Handles a change of a pod when the namespaces are known, as far as they are needed. All changes keep their order. */
    whenKnown(pod: Pod, handle: () => void): void {
      if (!namespaces && selectsNamespacesByLabels(pod)) startWatch()
      if (waiting) waiting.push(handle)
      else handle()
    },
    stop: () => namespaces?.stop(),
  }
}

function termsByLabels({ spec }: Pod): PodAffinityTerm[] {
  if (!spec?.affinity) return []
  const terms = [spec.affinity.podAffinity, spec.affinity.podAntiAffinity].flatMap((affinity) => [
    ...(affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
    ...(affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ podAffinityTerm }) => podAffinityTerm),
  ])
  return terms.filter((term) => term?.namespaceSelector && !isEmptySelector(term.namespaceSelector))
}
