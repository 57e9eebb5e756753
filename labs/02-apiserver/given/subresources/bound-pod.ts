/**
 * What a binding does to its pod besides the work of step 2.10: the pod gets the binding's labels, and is no longer
 * nominated for any node.
 *
 * Source: kubernetes `pkg/registry/core/pod/storage/storage.go` (setPodNodeAndMetadata).
 */
import type { ApiObject, Binding, Pod } from '#kit/api/objects.ts'

export function completeBinding(bound: ApiObject, binding: Binding): ApiObject {
  const { metadata, status: { nominatedNodeName: _nominated, ...status } = {} } = bound as Pod
  const { labels } = binding.metadata ?? {}
  return { ...bound, metadata: { ...metadata, ...(labels && { labels: { ...metadata?.labels, ...labels } }) }, status }
}
