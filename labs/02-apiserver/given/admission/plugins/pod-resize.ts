/**
 * PodResizeValidator: refuses a resize that the pod's node could never give, even without any other pod. Whether the node
 * has room now is for its kubelet to decide.
 *
 * Source: kubernetes `plugin/pkg/admission/podresize/admission.go`.
 */
import type { Node, Pod } from '#kit/api/objects.ts'
import { cpuMillicores, memoryBytes } from '#kit/api/quantity.ts'
import { isSameJson } from '#kit/api/same-json.ts'
import { podAmounts } from '#kit/counting/pod-amounts.ts'
import { forbidden } from '../../errors.ts'
import type { AdmissionPlugin } from '../plugin.ts'

const COUNTS = { cpu: cpuMillicores, memory: memoryBytes }

export const podResizeValidator: AdmissionPlugin = {
  name: 'PodResizeValidator',
  async admit({ row, subresource, name, draft, old }, cluster) {
    const { spec } = (draft ?? {}) as Pod
    if (subresource !== 'resize' || !spec?.nodeName || isSameJson(spec, old?.spec)) return
    const node = await cluster.find<Node>({ plural: 'minions' }, spec.nodeName)
    if (!node) throw forbidden(row.resource, name, `node "${spec.nodeName}" not found`)
    const system = node.metadata.labels?.['kubernetes.io/os'] ?? 'linux'
    if (system !== 'linux') {
      const why = `pod resize is only supported on linux nodes, node "${spec.nodeName}" is "${system}"`
      throw forbidden(row.resource, name, why)
    }
    const requests = podAmounts(spec, 'requests')
    const shortages = Object.entries(COUNTS).flatMap(([resource, count]) => {
      const requested = count(requests[resource] ?? 0)
      const allocatable = count(node.status?.allocatable?.[resource] ?? 0)
      return requested > allocatable ? `${resource}, requested: ${requested}, allocatable: ${allocatable}` : []
    })
    if (shortages.length === 0) return
    throw forbidden(row.resource, name, `node didn't have enough allocatable resources: ${shortages.join('; ')}`)
  },
}
