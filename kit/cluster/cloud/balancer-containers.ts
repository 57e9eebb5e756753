/** The containers that are a cluster's load balancers. Their labels are the provider's only record. */
import type Dockerode from 'dockerode'
import { BALANCER_LABEL, CLUSTER_LABEL } from '../network/network.ts'

export const ADDRESS_LABEL = 'brain-and-muscle.address'

export interface BalancerContainer {
  readonly id: string
  /** Of its Service. */
  readonly uid: string
  readonly address: string
  readonly isRunning: boolean
}

export async function listBalancers(docker: Dockerode, clusterName: string): Promise<BalancerContainer[]> {
  const filters = { label: [`${CLUSTER_LABEL}=${clusterName}`, BALANCER_LABEL] }
  const containers = await docker.listContainers({ all: true, filters })
  return containers.map(({ Id, Labels, State }) => ({
    id: Id,
    uid: Labels[BALANCER_LABEL]!,
    address: Labels[ADDRESS_LABEL]!,
    isRunning: State === 'running',
  }))
}
