/**
 * Where the components of a cluster run. They must be on the bridge of its nodes and pods. If the engine makes its bridges
 * on this machine, they run here. Otherwise, as with Docker Desktop, they run in a container: see ../boot/host-container.ts.
 */
import { randomInt } from 'node:crypto'
import { realpath } from 'node:fs/promises'
import type Dockerode from 'dockerode'
import { isPodman } from '#kubelet/given/docker/docker-client.ts'
import { isAddressHere } from '../network/host-access.ts'

const USUAL_ADDRESS = process.platform === 'win32' ? 'npipe:////./pipe/docker_engine' : 'unix:///var/run/docker.sock'
/** All distributions of WSL see this folder. */
const SHARED_IN_WSL = '/mnt/wsl/'

/** The address of the engine that this process uses, as `docker context ls` shows it. */
export function engineAddress(): string {
  return process.env.DOCKER_HOST || USUAL_ADDRESS
}

/** Whether this is the address of the engine that root runs on a Linux machine. */
export function isSystemSocket(address: string): boolean {
  return /^unix:\/\/(\/var)?\/run\/docker\.sock$/.test(address)
}

/** Whether the engine's bridges are on this machine. */
export async function isEngineHere(docker: Dockerode): Promise<boolean> {
  if (process.platform !== 'linux') return false
  if (await isPodman(docker)) return isPodmanHere(docker)
  // Most engines have the same default gateway. So it proves nothing about another engine than this machine's usual one.
  // In WSL, the usual socket may lead to Docker Desktop, while a second engine has that address here.
  const mayBeAnother = process.env.DOCKER_HOST || /microsoft/i.test((await docker.info()).KernelVersion)
  const gateway = mayBeAnother ? undefined : await defaultGateway(docker)
  if (gateway && (await isAddressHere(gateway))) return true
  return isNewBridgeHere(docker)
}

/** Podman makes the bridge of a network when its first container starts. Until then, nobody has the gateway's address. */
async function isPodmanHere(docker: Dockerode): Promise<boolean> {
  return engineAddress().startsWith('unix:') && !(await socketOfOtherDistribution()) && !(await isRootless(docker))
}

/** The path of the engine's socket, if it comes from another distribution of WSL. That shares our network, but not our files. */
export async function socketOfOtherDistribution(): Promise<string | undefined> {
  const [, socket] = /^unix:\/\/(.+)/.exec(engineAddress()) ?? []
  const path = socket && (await realpath(socket).catch(() => socket))
  return path?.startsWith(SHARED_IN_WSL) ? path : undefined
}

export async function isRootless(docker: Dockerode): Promise<boolean> {
  const { SecurityOptions } = await docker.info()
  return SecurityOptions?.includes('name=rootless') ?? false
}

/** The engine's address on its default network. */
async function defaultGateway(docker: Dockerode): Promise<string | undefined> {
  const network = (await docker.listNetworks()).find(({ Name }) => Name === 'bridge')
  const { Subnet: subnet = '', Gateway: gateway = firstAddressOf(subnet) } = network?.IPAM?.Config?.[0] ?? {}
  return gateway
}

/** The engine takes it for itself unless told otherwise: "172.17.0.0/16" → "172.17.0.1". */
function firstAddressOf(subnet: string): string | undefined {
  return /^\d+\.\d+\.\d+\.0\//.test(subnet) ? subnet.replace(/\.0\/\d+$/, '.1') : undefined
}

/** Creates a network for a moment. Its addresses are random, and of a range that is reserved for tests (RFC 2544). */
async function isNewBridgeHere(docker: Dockerode): Promise<boolean> {
  const prefix = `198.19.${randomInt(256)}`
  const first = 4 * randomInt(64)
  const gateway = `${prefix}.${first + 1}`
  const network = await docker.createNetwork({
    Name: `bm-probe-${gateway}`,
    IPAM: { Config: [{ Subnet: `${prefix}.${first}/30`, Gateway: gateway }] },
  })
  try {
    return await isAddressHere(gateway)
  } finally {
    await network.remove()
  }
}
