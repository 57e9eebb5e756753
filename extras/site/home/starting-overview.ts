/** What the front page's picture shows until its cluster has started: the components and the nodes, with nothing in them. */
import type { Overview, OverviewComponent } from '#pages/picture/overview.ts'
import { componentStories } from '#pages/picture/stories.ts'

const NODES = ['node-1', 'node-2', 'node-3']

/** The small cluster of the front page has none. It is shown all the same, because it is part of the architecture. */
export const CLOUD_CONTROLLER: OverviewComponent = component('cloud-controller-manager', 'cloud-controller-manager')

export const STARTING_OVERVIEW: Overview = {
  components: [
    ...['etcd-1', 'etcd-2', 'etcd-3'].map((name) => component('etcd', name)),
    ...['kube-apiserver', 'kube-scheduler', 'kube-controller-manager'].map((name) => component(name, name)),
    CLOUD_CONTROLLER,
    ...NODES.flatMap((node) =>
      ['kubelet', 'kube-proxy'].map((program) => component(program, `${program}-${node}`, node)),
    ),
  ],
  nodes: NODES.map((name) => ({ name, status: 'starting', machine: 'on', taints: [] })),
  pods: [],
  objects: [],
}

function component(program: string, name: string, node?: string): OverviewComponent {
  return { name, program, node, says: componentStories[program]?.role ?? '' }
}
