/**
 * Which handler answers for `/pods/web/status`, `/deployments/web/scale`, `/pods/web/log`, …
 *
 * A kind's row lists its subresources and their verbs. This file implements them for all kinds.
 */

import { checkPreconditions, toRfc3339 } from '#apiserver/deletion.ts'
import { bindPod } from '#apiserver/subresources/binding.ts'
import type { Binding, Node, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { ApiResponse, KubeletStream } from '#kit/contracts/apiserver.ts'
import { badRequest, invalid, methodNotAllowed, notFound, unknownResource } from '../errors.ts'
import { refuseBindingOfGated } from '../kinds/pod.ts'
import { NODES, storageKey } from '../storage/keys.ts'
import { notSupported } from '../validation/field-errors.ts'
import { validateAnnotationChanges } from '../validation/pod-annotations.ts'
import { answer, type Call, keyOf, success, writtenAnswer } from '../verbs/context.ts'
import { decodeBody } from '../verbs/decode-body.ts'
import { patchObject } from '../verbs/patch.ts'
import { getObject } from '../verbs/read.ts'
import type { UpdateStrategy } from '../verbs/strategy.ts'
import { matchNamespace } from '../verbs/target.ts'
import { type NewObject, putObject, updateObject } from '../verbs/update.ts'
import { completeBinding } from './bound-pod.ts'
import { handleEviction } from './eviction.ts'
import { handleScale } from './handle-scale.ts'
import { kubeletStream } from './kubelet-stream.ts'
import { ephemeralContainersStrategy, resizeStrategy } from './pod-strategies.ts'
import { handleProxy } from './proxy-destination.ts'
import { approvalStrategy, finalizeStrategy, statusStrategy } from './strategies.ts'
import { admitConnection, type SubresourceCall } from './subresource-call.ts'
import { handleTokenRequest } from './token-request.ts'

const handlers: Readonly<Record<string, (call: SubresourceCall) => Promise<ApiResponse>>> = {
  status: (call) => handleWithStrategy(call, statusStrategy(call.target.row)),
  finalize: (call) => handleWithStrategy(call, finalizeStrategy),
  approval: (call) => handleWithStrategy(call, approvalStrategy),
  ephemeralcontainers: (call) => handleWithStrategy(call, ephemeralContainersStrategy),
  resize: (call) => handleWithStrategy(call, resizeStrategy),
  scale: handleScale,
  binding: handleBinding,
  eviction: handleEviction,
  token: handleTokenRequest,
  log: (call) => handleStream(call, 'log'),
  exec: connect((call) => handleStream(call, 'exec')),
  attach: connect((call) => handleStream(call, 'attach')),
  portforward: connect((call) => handleStream(call, 'portforward')),
  proxy: connect(handleProxy),
}

function connect(handle: (call: SubresourceCall) => Promise<ApiResponse>): typeof handle {
  return async (call) => {
    await admitConnection(call)
    return handle(call)
  }
}

export function handleSubresource(call: Call): Promise<ApiResponse> {
  const { info, target } = call
  const subresource = target.row.subresources.find(({ name }) => name === info.subresource)
  const handler = handlers[info.subresource]
  if (!subresource || !handler) throw unknownResource()
  // HTTP has more methods than there are verbs, and all of them may be forwarded.
  const isAllowed = info.subresource === 'proxy' || subresource.verbs.some((verb) => verb === info.verb)
  if (!isAllowed) throw methodNotAllowed()
  return handler({ subresource, ...call })
}

/**
 * `/binding`: writes the node that the scheduler has chosen to the pod's `spec.nodeName`. No manager owns this field.
 *
 * Source: kubernetes `pkg/registry/core/pod/storage/storage.go` (BindingREST).
 */
const bindingStrategy: UpdateStrategy = {
  subresource: 'binding',
  keepsGeneration: true,
  keepsManagedFields: true,
  prepare: (pod) => pod,
  validate: validateAnnotationChanges,
}

async function handleBinding(call: SubresourceCall): Promise<ApiResponse> {
  const { context, request, target, options, subresource } = call
  const { draft } = decodeBody(context, subresource.kind, request.body, options)
  const binding = draft as Stored<Binding>
  if (!binding.target?.name) throw badRequest('target.name: Required value')
  matchNamespace(draft, target)
  if (binding.metadata?.name !== target.name) throw badRequest('name in URL does not match name in Binding object')
  const { kind } = binding.target
  if (kind && kind !== 'Node')
    throw invalid(subresource.kind, target.name, [notSupported('target.kind', kind, ['Node', '<empty>'])])
  const now = toRfc3339(context.clock.now())
  const bound: NewObject = (pod) => {
    // The pod that was decided about may be gone, and another one have its name.
    const { uid, resourceVersion } = binding.metadata ?? {}
    checkPreconditions({ uid: uid || undefined, resourceVersion: resourceVersion || undefined }, pod, target.row)
    const placed = bindPod(pod, binding, now)
    refuseBindingOfGated(pod)
    return { draft: completeBinding(placed, binding), warnings: [] }
  }
  await updateObject(context, target, bound, options, bindingStrategy)
  return success(201)
}

/**
 * `/log`, `/exec`, `/attach`, `/portforward`: reads the pod and its node, and computes the request to the kubelet
 * (kubelet-stream.ts). The shell connects client and kubelet.
 *
 * Source: kubernetes `pkg/registry/core/pod/rest`.
 */
async function handleStream(
  { context, request, target }: Call,
  operation: KubeletStream['operation'],
): Promise<ApiResponse> {
  const pod = (await context.objects.get(keyOf(target))) as Stored<Pod> | undefined
  if (!pod) throw notFound(target.row.resource, target.name)
  const nodeName = pod.spec?.nodeName
  if (!nodeName) throw badRequest(`pod ${target.name} does not have a host assigned`)
  const node = (await context.objects.get(storageKey(NODES, undefined, nodeName))) as Stored<Node> | undefined
  if (!node) throw notFound(resources.nodes, nodeName)
  return { kind: 'stream', ...kubeletStream(operation, pod, node, request.query) }
}

/** Handles get, update and patch of a subresource that shows the whole object. */
async function handleWithStrategy(call: Call, strategy: UpdateStrategy): Promise<ApiResponse> {
  const { context, request, info, target, options } = call
  if (info.verb === 'get') return answer(target, await getObject(context, target, request.query))
  const written =
    info.verb === 'update'
      ? await putObject(context, target, request.body, options, strategy)
      : await patchObject(context, target, request.contentType, request.body, options, strategy)
  return writtenAnswer(target, written)
}
