/**
 * The conditions of the runtime. If the engine answers, the runtime and its network are ready. But the node may be off:
 * it is a container here.
 *
 * Source: cri-api `runtime/v1/api.proto` (RuntimeStatus); MachineRunning is our own.
 */
import type { RuntimeCondition } from '#kit/contracts/cri.ts'
import type { DockerEngine } from './docker-engine.ts'

export async function runtimeConditions(
  docker: DockerEngine,
  nodeContainer: string | undefined,
): Promise<RuntimeCondition[]> {
  return [well('RuntimeReady'), well('NetworkReady'), await machineCondition(docker, nodeContainer)]
}

/** If the node's container is stopped or paused, the node is off, and its kubelet sends nothing. */
export async function machineCondition(
  docker: DockerEngine,
  nodeContainer: string | undefined,
): Promise<RuntimeCondition> {
  if (!nodeContainer) return well('MachineRunning')
  const machine = await docker.inspectContainer(nodeContainer)
  if (machine?.State.Running && !machine.State.Paused) return well('MachineRunning')
  const message = `container ${nodeContainer} is ${machine?.State.Status ?? 'gone'}`
  return { type: 'MachineRunning', status: false, reason: 'NodeContainerNotRunning', message }
}

function well(type: RuntimeCondition['type']): RuntimeCondition {
  return { type, status: true, reason: '', message: '' }
}
