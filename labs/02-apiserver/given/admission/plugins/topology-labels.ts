/**
 * PodTopologyLabels: a pod gets the zone and the region of its node as labels, so that its program can read them through the
 * downward API. KEP-4742.
 *
 * Source: kubernetes `plugin/pkg/admission/podtopologylabels/admission.go`.
 */
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { NODES } from '../../storage/keys.ts'
import type { AdmissionPlugin } from '../plugin.ts'

const COPIED = ['topology.kubernetes.io/zone', 'topology.kubernetes.io/region']

export const podTopologyLabels: AdmissionPlugin = {
  name: 'PodTopologyLabels',
  async admit({ row, operation, subresource, draft }, cluster) {
    const getsNode = subresource === 'binding' || (operation === 'CREATE' && subresource === '')
    const pod = draft as Pod
    if (row.resource !== resources.pods || !getsNode || !pod.spec?.nodeName) return
    const node = await cluster.find({ plural: NODES.storagePrefix }, pod.spec.nodeName)
    const copied = Object.entries(node?.metadata.labels ?? {}).filter(([key]) => COPIED.includes(key))
    if (copied.length === 0) return
    pod.metadata = { ...pod.metadata, labels: { ...pod.metadata?.labels, ...Object.fromEntries(copied) } }
  },
}
