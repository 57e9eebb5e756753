/**
 * A kubelet may be older than the control plane, so its Node lists the newer features that it has. Upstream's API server
 * refuses a resize that needs a feature which the pod's node does not declare.
 *
 * Source: KEP-5328.
 */
import type { Node } from '#kit/api/objects.ts'

const FEATURES = ['InPlacePodLevelResourcesVerticalScaling', 'InPlacePodVerticalScalingInitContainers']

export function withDeclaredFeatures(node: Node): Node {
  return { ...node, status: { ...node.status, declaredFeatures: [...FEATURES] } }
}
