/** Finds objects, containers, networks and processes that a cluster did not remove. */
import { execFileSync } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import type Dockerode from 'dockerode'
import { CLUSTER_LABEL } from '#cluster/network/network.ts'
import { nodeContainerName } from '#cluster/network/node-container.ts'
import { resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { PREFIX } from './churn.ts'

export interface Engine {
  readonly docker: Dockerode
  /** The name that the Docker engine knows the cluster by. */
  readonly dockerName: string
}

const { configMaps, services, endpoints, endpointSlices, deployments, replicaSets, pods } = resources
const LOOK_AGAIN_MS = 500
const TIMEOUT_MS = 120_000

/** Controllers and kubelets need some time to clean up. @returns everything that is left after two minutes */
export async function untilNothingIsLeft(look: () => Promise<string[]>, timeoutMs = TIMEOUT_MS): Promise<string[]> {
  const deadlineMs = performance.now() + timeoutMs
  for (;;) {
    const left = await look().catch((error: Error) => [`unknown: ${error.message}`])
    if (left.length === 0 || performance.now() > deadlineMs) return left
    await sleep(LOOK_AGAIN_MS)
  }
}

/** Objects of clients, and those that controllers created for them. */
export async function objectsOf(client: ApiClient): Promise<string[]> {
  const kinds = [configMaps, services, endpoints, endpointSlices, deployments, replicaSets, pods]
  const lists = await Promise.all(kinds.map((kind) => client.list(kind, { namespace: 'default' })))
  return lists.flatMap(({ items }, at) =>
    items.flatMap(({ metadata: { name } }) => (name.startsWith(PREFIX) ? `${kinds[at]!.singular}/${name}` : [])),
  )
}

/** All containers of the cluster, except those of the given nodes. */
export async function containersOf({ docker, dockerName }: Engine, nodes: readonly string[] = []): Promise<string[]> {
  const filters = { label: [`${CLUSTER_LABEL}=${dockerName}`] }
  const containers = await docker.listContainers({ all: true, filters })
  const expected = nodes.map((node) => `/${nodeContainerName(dockerName, node)}`)
  const names = containers.map(({ Names, Id }) => Names[0] ?? Id)
  return names.filter((name) => !expected.includes(name)).map((name) => `container ${name}`)
}

export async function networksOf({ docker, dockerName }: Engine): Promise<string[]> {
  const networks = await docker.listNetworks({ filters: { label: [`${CLUSTER_LABEL}=${dockerName}`] } })
  return networks.map(({ Name }) => `network ${Name}`)
}

/** A component's command line names the folder of its cluster. */
export function leftProcesses(folder: string): string[] {
  const lines = execFileSync('ps', ['-eo', 'pid=,args='], { encoding: 'utf8' }).split('\n')
  return lines.filter((line) => line.includes(folder)).map((line) => `process ${line.trim()}`)
}
