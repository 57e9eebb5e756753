/** The prologue's figure: the writes that follow one `kubectl apply`, read from the journal of the cluster. */
import { isReady } from '#controllers/given/pods.ts'
import type { EndpointSlice, Pod, Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Write } from '#simulation/journal.ts'
import type { FigureDemo, Moment } from '#testing/demo.ts'
import { openShop, readyPods, visit } from './shop-cluster.ts'

const BRAIN = 'controllers, scheduler'
const SERVER = 'API server and etcd'
const NODES = 'nodes'

export const demo: FigureDemo = {
  about: 'You apply the shop, and a customer visits it. The figure follows the pod that answers.',
  lanes: [BRAIN, SERVER, NODES],
  tests: [],
  async play(show) {
    const cluster = await openShop()
    const { status, connection } = visit(cluster)
    const pod = connection!.pod!
    for (const write of cluster.journal.writes.filter(({ name }) => name.startsWith('shop'))) {
      const moment = momentOf(write, pod)
      if (moment) show(moment)
    }
    const service = cluster.get<Service>(resources.services, 'shop')
    show({ text: `A customer connects to the Service, at ${service?.spec?.clusterIP}.` })
    show({ who: NODES, text: `kube-proxy's rules lead to ${pod.status?.podIP}`, harm: status !== 200 })
    return `The customer gets HTTP ${status} from one of ${readyPods(cluster).length} ready pods.`
  },
}

/** Undefined for the writes that the figure leaves out: most statuses, and all about the other pods. */
function momentOf(write: Write, followed: Pod): Moment | undefined {
  const { by, verb, resource, name, before, after } = write
  const writer = by.startsWith('kubelet') ? 'kubelet' : by === 'kube-scheduler' ? 'scheduler' : 'controller'
  const message = (text: string) => ({
    who: writer === 'kubelet' ? NODES : BRAIN,
    to: SERVER,
    text: `${writer}: ${text}`,
  })
  const becomes = <T>(holds: (object: T) => unknown) => holds(after as T) && !(before && holds(before as T))
  const address = followed.status?.podIP
  const listsPod = ({ endpoints }: EndpointSlice) =>
    endpoints?.some(({ addresses, conditions }) => conditions?.ready && addresses[0] === address)

  if (by === 'user') return { who: SERVER, text: `stores your ${after?.kind}` }
  if (resource === 'replicasets' && verb === 'create') return message('create a ReplicaSet')
  if (resource === 'endpointslices' && becomes(listsPod)) return message(`add ${address} to the EndpointSlice`)
  if (resource !== 'pods' || name !== followed.metadata?.name) return undefined
  if (verb === 'create') return message('create a pod')
  if (becomes<Pod>(({ spec }) => spec?.nodeName)) return message(`put the pod on ${followed.spec?.nodeName}`)
  return becomes(isReady) ? message(`the pod is ready, at ${address}`) : undefined
}
