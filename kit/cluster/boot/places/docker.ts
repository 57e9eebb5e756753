/**
 * The two places in which the nodes are containers of a Docker engine. The components must be on the nodes' bridge. So
 * they run on this machine if the bridge is here, and otherwise in a container: see ../host-container.ts.
 */
import { lastStartOf, recordStart } from '../../data/last-start.ts'
import { engineAddress } from '../../engine/engine-place.ts'
import { ensureHostImage } from '../../host/host-image.ts'
import { claimVolume, volumeOf } from '../../host/host-volume.ts'
import { ensureShopImages } from '../../images/shop-images.ts'
import { clusterCidrV6 } from '../../network/dual-stack.ts'
import { isAddressHere } from '../../network/host-access.ts'
import { rangesOfThisMachine } from '../../network/host-routes.ts'
import type { ClusterLayout, LayoutOptions } from '../../network/layout.ts'
import { hostContainerIpOf, nodeIpOf, podCidrOf } from '../../network/network.ts'
import { claimClusterNetwork, formerFolder, refuseSecondCopy } from '../../network/ownership.ts'
import { asStuckNetwork } from '../../network/remove-cluster.ts'
import { describeLeftover, findLeftovers } from '../../operations/leftovers.ts'
import { killLeftoverProcesses, removeNodes, removePodSecrets } from '../../operations/teardown.ts'
import type { Boot } from '../boot-context.ts'
import { chooseLayout } from '../choose-layout.ts'
import { type HostContainer, startHostContainer } from '../host-container.ts'
import { prepareImages, startNodeContainers } from '../node-containers.ts'
import { tryPods } from '../try-pods.ts'
import type { Machines, Place } from './place.ts'

export function onThisMachine(boot: Boot): Place {
  const { options, directory, docker, steps, report } = boot
  return {
    inContainer: false,
    async prepare() {
      await steps.run(() => refuseSecondCopy(docker, directory))
      await steps.run(() => killLeftoverProcesses(directory))
      // After a crash, the pods go on. But those of a renamed folder have the old paths, and a kubelet does not see
      // those of another runtime.
      const hadOtherRuntime = (lastStartOf(directory)?.runtime ?? 'docker') !== options.runtime
      if (formerFolder(directory) || hadOtherRuntime) await removeOldNodes(boot)
    },
    createNetwork() {
      steps.onStop(() => removePodSecrets(docker, directory, false))
      return createBridge(boot, false)
    },
    async startMachines(layout, files) {
      await steps.run(() => prepareImages(boot))
      report('runtime', 'node containers')
      const machines = startNodes(boot, layout)
      // The control plane listens on the bridge, which Podman makes only for the first container.
      if (!(await isAddressHere(layout.network.gateway))) await machines.nodeContainers
      report('files')
      await files
      return machines
    },
  }
}

export function inHostContainer(boot: Boot): Place {
  const { directory, docker, steps, report } = boot
  let host: HostContainer | undefined
  return {
    inContainer: true,
    async prepare() {
      await steps.run(() => killLeftoverProcesses(directory))
      // The last host container may still be cleaning up, and would remove what this boot makes.
      await removeOldNodes(boot)
      await steps.run(() => claimData(boot))
      // Not a step: Ctrl-C must not wait for a download. The engine ends a build whose client is gone.
      await ensureHostImage(docker, (detail) => report('runtime', detail, true))
    },
    createNetwork() {
      steps.onStop(() => removePodSecrets(docker, directory, host !== undefined))
      return createBridge(boot, true)
    },
    async startMachines(layout, files) {
      report('files')
      await files
      report('host')
      host = await steps.run(() => startHostContainer(boot, layout))
      return startNodes(boot, layout, host)
    },
  }
}

/** If the engine keeps their network, this start uses it again. */
async function removeOldNodes({ docker, directory, steps }: Boot): Promise<void> {
  await steps.run(() => removeNodes(docker, directory)).catch(asStuckNetwork)
}

async function createBridge(boot: Boot, inContainer: boolean): Promise<ClusterLayout> {
  const { options, directory, docker, steps, report } = boot
  const subnetV6 = options.ipFamily === 'dual' ? clusterCidrV6 : undefined
  const claimNetwork: LayoutOptions['claimNetwork'] = async (lastTime) => {
    // If the bridge is not on this machine, it cannot collide with this machine's networks.
    const avoid = inContainer ? [] : await rangesOfThisMachine()
    const network = await claimClusterNetwork(docker, directory, { lastTime, avoid, subnetV6 })
    return inContainer ? { ...network, gateway: hostContainerIpOf(network) } : network
  }
  report('runtime', 'network')
  steps.onStop(() => removeNodes(docker, directory))
  const layout = await steps.run(() =>
    chooseLayout(boot, inContainer, {
      claimNetwork,
      nodeAddresses: (network, ordinal) => ({ ip: nodeIpOf(network, ordinal), podCidr: podCidrOf(network, ordinal) }),
    }),
  )
  recordStart(directory, engineAddress(), options.runtime)
  return layout
}

/** This goes on beside the next steps. */
function startNodes(boot: Boot, layout: ClusterLayout, host?: HostContainer): Machines {
  const { docker, steps } = boot
  return {
    ...(host && { host }),
    nodeContainers: steps.run(() => startNodeContainers(boot, layout, host !== undefined)),
    images: steps.run(() => ensureShopImages(docker)),
    tryPods: () => tryPods(boot, layout, host),
  }
}

/** A new cluster may have a predecessor in the same place, whose folder was deleted without its volume. */
async function claimData({ docker, directory, warn }: Boot): Promise<void> {
  await claimVolume(docker, directory, warn)
  if (volumeOf(directory)) return
  for (const leftover of await findLeftovers(docker, [])) {
    if (leftover.folder === directory.root) warn(`This cluster starts empty. ${describeLeftover(leftover)}`)
  }
}
