/**
 * Process entry: the container runtime of one node. It waits until the node is on, and runs containerd or CRI-O there.
 * This process and the runtime end together, so the supervisor and its log treat them as one component.
 */
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import type Dockerode from 'dockerode'
import { createLog, type Log } from '#kit/contracts/log.ts'
import { createDockerClient } from '#kubelet/given/docker/docker-client.ts'
import { CRI_RUNTIMES } from '../data/runtime-names.ts'
import { createNodeIptables } from '../network/node-iptables.ts'
import { createNamespaces, holderOf, spawnInNamespaces } from '../runtimes/node-namespaces.ts'
import { directConnectionRules, PLUGIN_CACHE, releaseAddresses, writePodNetwork } from '../runtimes/pod-network.ts'
import { RUNTIME_RECIPES } from '../runtimes/recipes.ts'
import { runtimeFiles } from '../runtimes/runtime-recipe.ts'
import { parseFlags, REQUIRED, runAsProgram, type StartProgram } from './program.ts'

const LOOK_EVERY_MS = 500

export const start: StartProgram = async (argv) => {
  const flags = readFlags(argv)
  // The runtime makes the root folders of containers, which pods of any user must be able to read.
  process.umask(0o022)
  const log = createLog(`${flags.runtime} ${flags.node}`)
  const docker = createDockerClient()
  const recipe = RUNTIME_RECIPES[flags.runtime]
  const files = runtimeFiles({ data: flags.dataDir }, flags.clusterName, flags.node, flags.runtime)

  const nodePid = await untilNodeIsOn(docker, files.nodeContainer, log)
  if (!holderOf(files)) {
    releaseAddresses(files)
    await createNodeIptables(docker, files.nodeContainer).restore(directConnectionRules(flags))
    await createNamespaces(files, nodePid, flags.kubeletDir, [PLUGIN_CACHE, ...recipe.fixedFolders])
  }
  mkdirSync(files.dataFolder, { recursive: true, mode: 0o700 })
  const mtu = Number(readFileSync(`/proc/${nodePid}/root/sys/class/net/eth0/mtu`, 'utf8'))
  const command = recipe.configure(files, writePodNetwork(files, flags, mtu))
  return endTogetherWith(spawnInNamespaces(files, command))
}

/** Resolves with the id of the container's first process, when the node's network stack is ready. */
async function untilNodeIsOn(docker: Dockerode, container: string, log: Log): Promise<number> {
  for (let looks = 0; ; looks++) {
    const found = await docker
      .getContainer(container)
      .inspect()
      .catch(() => undefined)
    const pid = found?.State.Pid
    if (pid && existsSync(`/proc/${pid}/root/run/node-ready`)) return pid
    if (looks === 0) log.warn(`the node is off: waiting for the container ${container}`)
    await sleep(LOOK_EVERY_MS)
  }
}

function endTogetherWith(runtime: ChildProcess): { stop(): Promise<void> } {
  const ended = once(runtime, 'exit').then(([exitCode]) => process.exit(exitCode ?? 1))
  return {
    stop() {
      runtime.stdin?.write('TERM\n')
      return ended
    },
  }
}

function readFlags(argv: readonly string[]) {
  return parseFlags(argv, 'container-runtime', "Runs containerd or CRI-O in the namespaces of a node's container.", {
    'runtime <name>': ['container runtime', 'containerd', CRI_RUNTIMES],
    'cluster-name <name>': ['the name that the Docker engine knows the cluster by', REQUIRED],
    'node <name>': ["the node's name", REQUIRED],
    'node-ip <ip>': ["the node's address", REQUIRED],
    'pod-cidr <cidr>': ["CIDR of this node's pods", REQUIRED],
    'gateway <ip>': ["this machine's address in the cluster's network", REQUIRED],
    'data-dir <path>': ["the cluster's data, where the runtime gets a folder", REQUIRED],
    'kubelet-dir <path>': ["the kubelet's directory of volumes", REQUIRED],
  })
}

runAsProgram(import.meta.url, 'container-runtime', start)
