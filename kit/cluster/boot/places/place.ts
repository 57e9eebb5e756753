/**
 * A place where a cluster can run. All that differs between the places is behind this interface, so `runBoot` goes
 * through the same phases for each of them. `find-place.ts` lists the places.
 *
 * Each method registers with the boot's steps how its work is undone.
 */
import type { PodCheck } from '../../data/last-start.ts'
import type { ClusterLayout } from '../../network/layout.ts'
import type { HostContainer } from '../host-container.ts'

export interface Place {
  /** Whether the components run in a container, and so keep their data in a Docker volume. */
  readonly inContainer: boolean
  /** Throws if the cluster cannot start here. Removes what an earlier start has left, as far as it is in the way. */
  prepare(): Promise<void>
  /** Chooses addresses and ports, and creates the network for them. */
  createNetwork(): Promise<ClusterLayout>
  /**
   * Resolves when the control plane can be started. The nodes may need longer.
   *
   * @param files resolves when the certificates and the bundled programs are there
   */
  startMachines(layout: ClusterLayout, files: Promise<unknown>): Promise<Machines>
}

export interface Machines {
  /** Absent if the components run on this machine. */
  readonly host?: HostContainer
  /** Resolves with their names when they run. */
  readonly nodeContainers: Promise<readonly string[]>
  /** Resolves when the engine has all images for pods. */
  readonly images?: Promise<void>
  /** Gets the nodes' own runtimes ready for their kubelets. It is called when their processes have been started. */
  prepareRuntimes?(): Promise<void>
  /** Absent if the pods are simulated. Never rejects. */
  tryPods?(): Promise<PodCheck>
}
