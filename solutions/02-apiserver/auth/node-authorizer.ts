/**
 * The node authorizer: a kubelet may do what its own node needs, and nothing for other nodes. So if somebody takes over
 * one machine, its kubelet's certificate does not open the secrets of pods on other nodes.
 *
 * Source: kubernetes `plugin/pkg/auth/authorizer/node/node_authorizer.go`, `plugin/pkg/admission/noderestriction`.
 */
import type { Pod, PodSpec } from '#kit/api/objects.ts'
import type { RequestInfo, UserInfo } from '#kit/contracts/apiserver.ts'

const USER_PREFIX = 'system:node:'
const NODES_GROUP = 'system:nodes'

/**
 * If the user is a kubelet, the name of its node; otherwise undefined. A kubelet is in the group `system:nodes`, and
 * its user name is `system:node:` followed by the name of the node. If that name is empty, the user is not a kubelet.
 *
 * @written 2.11 Recognize a kubelet
 */
export function nodeNameOf(user: UserInfo): string | undefined {
  if (!user.groups.includes(NODES_GROUP) || !user.name.startsWith(USER_PREFIX)) return undefined
  return user.name.slice(USER_PREFIX.length) || undefined
}

/** What every kubelet may always do. */
const ALWAYS: Readonly<Record<string, readonly string[]>> = {
  services: ['get', 'list', 'watch'],
  endpoints: ['get'],
  runtimeclasses: ['get', 'list', 'watch'],
  csidrivers: ['get', 'list', 'watch'],
  // In both API groups.
  events: ['create', 'patch', 'update'],
  // A kubelet uses the reviews to check the clients of its own server, and the signing requests to get its certificate.
  tokenreviews: ['create'],
  subjectaccessreviews: ['create'],
  localsubjectaccessreviews: ['create'],
  certificatesigningrequests: ['create', 'get', 'list', 'watch'],
}

/**
 * Whether the kubelet of the node `nodeName` may do this. `pods` are the pods on this node.
 *
 * - **Its node.** `nodes`, `nodes/status`, `csinodes`, and `leases` in kube-node-lease: it may create them, and do
 *   everything else only with those that have the name of its node. But it must not delete its Node.
 * - **Its pods.** It may create `pods`, `get` and `delete` its own, `patch` and `update` their `pods/status`, and
 *   create a `pods/eviction` for them. A list or watch must select its node (`selectsNode`).
 * - **What its pods use.** It may `get`, `list` and `watch` the `secrets` and `configmaps` with these names
 *   (`referencedNames`), `get` their `persistentvolumeclaims`, and create a `serviceaccounts/token` for their service
 *   accounts.
 * - **What every kubelet needs** is in `ALWAYS`.
 *
 * Everything else is forbidden, also other subresources of nodes, pods and service accounts: with `nodes/proxy`, a
 * kubelet could give orders to other kubelets. Given code refuses the subresources of all other resources. Two pods
 * with the same name in different namespaces are different pods.
 *
 * @written 2.11 Limit a kubelet to its node
 */
export function nodeMay(nodeName: string, info: RequestInfo, pods: readonly Pod[]): boolean {
  const { verb, resource, subresource, name, namespace } = info
  const reads = verb === 'get' || verb === 'list' || verb === 'watch'
  const isOwnPod = () => pods.some(({ metadata }) => metadata?.name === name && metadata.namespace === namespace)
  const podsHere = () => pods.filter(({ metadata }) => metadata?.namespace === namespace)

  switch (resource) {
    case 'nodes':
      if (subresource && subresource !== 'status') return false
      // A Node that is created again would come back without its taints.
      return verb === 'create' || (name === nodeName && verb !== 'delete')
    case 'pods':
      if (subresource === 'status') return (verb === 'patch' || verb === 'update') && isOwnPod()
      if (subresource === 'eviction') return verb === 'create' && isOwnPod()
      if (subresource) return false
      if (verb === 'list' || verb === 'watch') return selectsNode(info, nodeName)
      return verb === 'create' || ((verb === 'get' || verb === 'delete') && isOwnPod())
    case 'secrets':
    case 'configmaps':
      return reads && podsHere().some((pod) => referencedNames(pod, resource).includes(name))
    case 'persistentvolumeclaims':
      return verb === 'get' && podsHere().some((pod) => referencedNames(pod, resource).includes(name))
    case 'serviceaccounts':
      if (verb !== 'create' || subresource !== 'token') return false
      return podsHere().some(({ spec }) => spec?.serviceAccountName === name)
    case 'leases':
      return namespace === 'kube-node-lease' && (verb === 'create' || name === nodeName)
    case 'csinodes':
      return verb === 'create' || name === nodeName
    default:
      return Object.hasOwn(ALWAYS, resource) && ALWAYS[resource]!.includes(verb)
  }
}

/** Whether a list or watch selects only the pods of this node. */
export function selectsNode({ fieldSelector = '' }: RequestInfo, nodeName: string): boolean {
  return fieldSelector.split(',').some((term) => /^spec\.nodeName==?(.+)$/.exec(term)?.[1] === nodeName)
}

/** The names of all Secrets, ConfigMaps or claims that a pod uses: in its environment, its volumes and to pull its images. */
export function referencedNames(pod: Pod, resource: 'secrets' | 'configmaps' | 'persistentvolumeclaims'): string[] {
  const spec: Partial<PodSpec> = pod.spec ?? {}
  if (resource === 'persistentvolumeclaims') {
    return (spec.volumes ?? []).flatMap(({ name, persistentVolumeClaim, ephemeral }) =>
      ephemeral ? `${pod.metadata?.name}-${name}` : persistentVolumeClaim?.claimName || [],
    )
  }
  const names: (string | undefined)[] = []
  const { containers = [], initContainers = [], ephemeralContainers = [] } = spec
  for (const { env = [], envFrom = [] } of [...containers, ...initContainers, ...ephemeralContainers]) {
    for (const { valueFrom } of env) {
      names.push(resource === 'secrets' ? valueFrom?.secretKeyRef?.name : valueFrom?.configMapKeyRef?.name)
    }
    for (const source of envFrom)
      names.push(resource === 'secrets' ? source.secretRef?.name : source.configMapRef?.name)
  }
  for (const { secret, configMap, projected } of spec.volumes ?? []) {
    names.push(resource === 'secrets' ? secret?.secretName : configMap?.name)
    for (const source of projected?.sources ?? []) {
      names.push(resource === 'secrets' ? source.secret?.name : source.configMap?.name)
    }
  }
  if (resource === 'secrets') for (const { name } of spec.imagePullSecrets ?? []) names.push(name)
  // A reference without a name must not match a request without a name, which reads all of them.
  return names.flatMap((name) => name || [])
}
