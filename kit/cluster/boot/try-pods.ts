/** Runs the check of pods on the first node, in the place where the kubelets run, and records its result. */
import { once } from 'node:events'
import { nameFlag } from '../data/cluster-directory.ts'
import { type PodCheck, recordPodCheck } from '../data/last-start.ts'
import { withinLimit } from '../images/time-limit.ts'
import type { ClusterLayout } from '../network/layout.ts'
import { nodeContainerName } from '../network/node-container.ts'
import { checkPods, notChecked, POD_CHECK_TIMEOUT_MS } from '../readiness/pod-check.ts'
import type { TestPodPlace } from '../readiness/test-pod.ts'
import type { Boot } from './boot-context.ts'
import type { HostContainer } from './host-container.ts'

/** The check in the host container keeps its own time limit, but it must first be started. */
const HOST_DELAY_MS = 15_000

/**
 * The node containers must run. Never rejects.
 *
 * @param ofRuntime what a test pod on the node's own runtime has shown, if it has one
 */
export async function tryPods(
  { docker, directory, steps }: Boot,
  layout: ClusterLayout,
  host: HostContainer | undefined,
  ofRuntime: PodCheck = { result: 'passed' },
): Promise<PodCheck> {
  const node = layout.nodes[0]!
  const place: TestPodPlace = {
    dockerName: layout.dockerName!,
    subnet: layout.network.subnet,
    gateway: layout.network.gateway,
    inContainer: host !== undefined,
    nodeContainer: nodeContainerName(layout.dockerName!, node.name),
    nodeIp: node.ip,
    podCidr: node.podCidr,
    kubeletFolder: directory.kubeletFolder(node.name),
  }
  const { signal } = steps
  const ofEngine = await (host
    ? checkInHost(host, place, signal).catch(notChecked)
    : checkPods(docker, place, { signal }))
  const found = ofEngine.result === 'failed' || ofRuntime.result === 'passed' ? ofEngine : ofRuntime
  const again = `To check again, type "npm run cluster -- down${nameFlag(directory.name)}", and start the cluster once more.`
  const check = found.result === 'failed' ? { ...found, message: `${found.message}\n${again}` } : found
  if (!steps.stopped) recordPodCheck(directory, check)
  return check
}

/** The check ends together with the host container, so a stop need not wait for it. */
function checkInHost(host: HostContainer, place: TestPodPlace, signal: AbortSignal): Promise<PodCheck> {
  const stopped = once(signal, 'abort').then(() => notChecked(signal.reason))
  const result = Promise.race([host.checkPods(place), stopped])
  return withinLimit(result, POD_CHECK_TIMEOUT_MS + HOST_DELAY_MS, `The container ${host.name} gave no result`)
}
