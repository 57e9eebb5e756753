/**
 * Follows NetworkPolicies, and gives the rules for the pods of this node.
 *
 * Pods change all the time, and most clusters have no policies. So pods and namespaces are watched only from the first policy on.
 *
 * Kubernetes itself only stores NetworkPolicies. Programs of the cluster's network enforce them, such as Calico or Cilium.
 */
import { isDeepStrictEqual } from 'node:util'
import type { Namespace, NetworkPolicy, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { type Clock, pause } from '#kit/contracts/clock.ts'
import type { ListWatch } from '#kit/contracts/list-watch.ts'
import type { Log } from '#kit/contracts/log.ts'
import type { EndpointsByServicePort } from '#kit/contracts/proxy.ts'
import { mergeRules, type Rules } from '#kit/contracts/proxy-rules.ts'
import { isolationOf } from '#proxy/policies/isolation.ts'
import { policyRules } from '#proxy/policies/policy-rules.ts'
import { podInfoOf } from './pod-info.ts'

export interface PolicySourceOptions {
  readonly client: ApiClient
  readonly nodeName: string
  readonly clock: Clock
  readonly log: Log
  /** Rules may be different now. */
  readonly changed: () => void
}

/** Another cluster may not let us see policies. Then Services must work all the same. */
const TIMEOUT_MS = 5_000
/** The cluster's name server is no pod here, so no policy could allow it. It is always allowed. */
const NAME_SERVER = { 'kube-system/kube-dns:dns': 'udp', 'kube-system/kube-dns:dns-tcp': 'tcp' } as const

export class PolicySource {
  /** Resolves when the policies are known, or cannot be seen. */
  readonly synced: Promise<unknown>
  readonly #options: PolicySourceOptions
  readonly #policies: ListWatch<NetworkPolicy>
  readonly #stopping = new AbortController()
  #others: { readonly pods: ListWatch<Pod>; readonly namespaces: ListWatch<Namespace> } | undefined

  constructor(options: PolicySourceOptions) {
    this.#options = options
    const { changed, clock } = options
    const handlers = { added: changed, updated: changed, deleted: changed }
    this.#policies = startListWatch<NetworkPolicy>({ ...options, resource: resources.networkPolicies, handlers })
    const known = new AbortController()
    void this.#policies.synced.then(() => known.abort())
    this.synced = pause(clock, TIMEOUT_MS, AbortSignal.any([known.signal, this.#stopping.signal]))
  }

  async rules(endpoints: EndpointsByServicePort): Promise<Partial<Rules>> {
    const policies = this.#policies.list()
    if (policies.length === 0) return {}
    const { pods, namespaces } = await this.#watchOthers()
    const all = pods.list().flatMap((pod) => podInfoOf(pod) ?? [])
    const here = pods.list().filter(({ spec }) => spec?.nodeName === this.#options.nodeName)
    const labels = Object.fromEntries(namespaces.list().map(({ metadata }) => [metadata.name, metadata.labels ?? {}]))
    const perPod = here
      .flatMap((pod) => podInfoOf(pod) ?? [])
      .sort((a, b) => (a.ip < b.ip ? -1 : 1))
      .map((pod) => policyRules(pod, isolationOf(pod, policies, all, labels)))
    return mergeRules(nameServerRules(endpoints), ...perPod)
  }

  stop(): void {
    this.#stopping.abort()
    for (const each of [this.#policies, this.#others?.pods, this.#others?.namespaces]) each?.stop()
  }

  async #watchOthers() {
    const { changed } = this.#options
    const always = { added: changed, updated: changed, deleted: changed }
    /** Most updates of a pod are about its containers. */
    const updated = (pod: Pod, before: Pod) => {
      if (!isDeepStrictEqual(podInfoOf(pod), podInfoOf(before))) changed()
    }
    this.#others ??= {
      pods: startListWatch<Pod>({ ...this.#options, resource: resources.pods, handlers: { ...always, updated } }),
      namespaces: startListWatch<Namespace>({ ...this.#options, resource: resources.namespaces, handlers: always }),
    }
    const { pods, namespaces } = this.#others
    await Promise.all([pods.synced, namespaces.synced])
    return this.#others
  }
}

function nameServerRules(endpoints: EndpointsByServicePort): Partial<Rules> {
  const rules = Object.entries(NAME_SERVER).flatMap(([service, protocol]) =>
    (endpoints[service] ?? []).map(
      ({ ip, port }) => `-d ${ip}/32 -p ${protocol} -m ${protocol} --dport ${port} -j ACCEPT`,
    ),
  )
  return { filter: { 'KUBE-FORWARD': rules } }
}
