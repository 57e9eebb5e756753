/**
 * Switches a node of a running cluster off, as a loss of power does, and on again. Each function returns what has
 * happened, and throws if there is no such node.
 *
 * The supervisor takes care of the node's components, and this process of its containers. Each step can be repeated, so
 * a command that has failed halfway can simply be typed again.
 */
import type Dockerode from 'dockerode'
import { unmountBelow } from '#kubelet/given/volumes/run-as-root.ts'
import { type ClusterDirectory, nameFlag } from '../data/cluster-directory.ts'
import type { ClusterState } from '../data/cluster-state.ts'
import { isCriRuntime } from '../data/runtime-names.ts'
import { createEngineClient } from '../engine/engine-client.ts'
import { readLayout } from '../network/layout.ts'
import { killContainersOfNode, nodeContainerName, startNodeContainer } from '../network/node-container.ts'
import { sendPowerRequest } from '../processes/control-socket.ts'
import { componentsOfNode, switchedOffNote } from '../processes/running-state.ts'
import { startCommand } from '../processes/start-command.ts'
import { bundleAgain, demandRunning, waitForSupervisor } from './control-component.ts'
import { otherEngine } from './engine-problems.ts'

interface FoundNode {
  readonly state: ClusterState
  readonly components: readonly string[]
  /** Undefined if the pods are simulated. */
  readonly docker: Dockerode | undefined
  readonly dockerName: string
}

/** Resolves when nothing runs on the node any more. */
export async function switchNodeOff(directory: ClusterDirectory, node: string): Promise<string> {
  const { state, components, docker, dockerName } = await findNode(directory, node)
  // The kubelet ends first. Otherwise, it would report that its containers have ended, and start them again.
  const isHeard = await sendPowerRequest(state.controlSocket, 'off', node)
  const haveEnded = (now: ClusterState) => components.every((name) => now.components[name]?.stopped)
  await waitForSupervisor(directory, isHeard, `switch ${node} off`, (now) => isOff(now, node) && haveEnded(now))
  if (docker) await killContainersOfNode(docker, dockerName, node)
  // With these runtimes, the kubelet has mounted the volumes in memory on this machine, where they would survive.
  if (isCriRuntime(state.runtime)) await unmountBelow(directory.kubeletFolder(node))
  return switchedOffNote(directory.name, node)
}

/** Resolves when the node's network is ready, and the supervisor has started its components. */
export async function switchNodeOn(directory: ClusterDirectory, node: string): Promise<string> {
  const { state, components, docker, dockerName } = await findNode(directory, node)
  const wasOff = isOff(state, node)
  for (const name of wasOff ? components : []) await bundleAgain(directory, state, name, `${node} stays switched off.`)
  // A node that has power needs this after "docker stop".
  const container = nodeContainerName(dockerName, node)
  if (docker && !(await startNodeContainer(docker, container))) {
    throw new Error(
      `The container ${container} has been removed, as by "docker container prune". To make it again, type ` +
        `"npm run cluster -- down${nameFlag(directory.name)}", and then "${startCommand(directory)}".`,
    )
  }
  if (!wasOff) return `${node} is switched on.`
  const isHeard = await sendPowerRequest(state.controlSocket, 'on', node)
  await waitForSupervisor(directory, isHeard, `switch ${node} on`, (now) => !isOff(now, node))
  return `Switched ${node} on. It needs a moment to boot.`
}

function isOff({ nodesOff = [] }: ClusterState, node: string): boolean {
  return nodesOff.includes(node)
}

async function findNode(directory: ClusterDirectory, node: string): Promise<FoundNode> {
  const state = await demandRunning(directory)
  const { nodes = [], dockerName = directory.name } = readLayout(directory.layoutFile) ?? {}
  const names = nodes.map(({ name }) => name)
  if (!names.includes(node)) throw new Error(`The cluster has no node "${node}". It has ${names.join(', ')}.`)
  const components = componentsOfNode(node).filter((name) => name in state.components)
  if (components.length === 0) {
    throw new Error(
      `${node} has no processes of its own that could be stopped or started. The cluster is still starting, or it was ` +
        'started with --in-process, or without kubelet and kube-proxy.',
    )
  }
  const docker = state.runtime !== 'fake' ? createEngineClient() : undefined
  const problem = docker && (await otherEngine(docker, directory))
  if (problem) throw new Error(problem)
  return { state, components, docker, dockerName }
}
