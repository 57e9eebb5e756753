/** The Docker engine: whether it answers, where the components will run, and what is in their way. */

import { existsSync } from 'node:fs'
import type Dockerode from 'dockerode'
import { clusterDirectories, clusterDirectory } from '#cluster/data/cluster-directory.ts'
import { createEngineClient } from '#cluster/engine/engine-client.ts'
import { isEngineHere } from '#cluster/engine/engine-place.ts'
import { obstacleToInstalling, refusalOf, WINDOWS_CONTAINERS } from '#cluster/engine/ensure-docker-engine.ts'
import { accessToEngine, problemWithSocket, REFUSAL } from '#cluster/host/engine-socket.ts'
import { baseImage, hasHostImage } from '#cluster/host/host-image.ts'
import { problemAtEngine } from '#cluster/operations/engine-problems.ts'
import { describeLeftover, findLeftovers } from '#cluster/operations/leftovers.ts'
import { startCommand } from '#cluster/processes/start-command.ts'
import { describeError } from '#kit/contracts/log.ts'
import { isPodman } from '#kubelet/given/docker/docker-client.ts'
import { type EngineInfo, engineMemory, productOf } from './engine-facts.ts'
import { disk, type Finding, rights } from './machine.ts'
import { pods } from './pods.ts'

const WHAT = 'Docker engine'
const WITHOUT_ENGINE = `You can also start a cluster without Docker: ${startCommand(clusterDirectory('default'), ['--runtime fake'])}`

export async function engine(): Promise<Finding[]> {
  const docker = createEngineClient()
  const refusal = await refusalOf(docker)
  if (refusal) {
    const obstacle = await obstacleToInstalling(refusal)
    const found = refusal === 'forbidden' ? 'permission denied for your user' : 'does not answer'
    if (!obstacle)
      return [
        {
          what: WHAT,
          verdict: 'limited',
          found,
          remedy: 'You need not do anything: npm start installs and starts it.',
        },
      ]
    return [{ what: WHAT, verdict: 'missing', found, remedy: `${obstacle} ${WITHOUT_ENGINE}` }]
  }
  const findings: Finding[] = []
  try {
    for await (const finding of examine(docker)) findings.push(finding)
  } catch (error) {
    // What has been found so far still belongs in a bug report.
    findings.push({
      what: WHAT,
      verdict: 'missing',
      found: 'has failed',
      remedy: `${describeError(error)} ${WITHOUT_ENGINE}`,
    })
  }
  return findings
}

async function* examine(docker: Dockerode): AsyncGenerator<Finding> {
  const info: EngineInfo = await docker.info()
  if (info.OSType === 'windows') {
    yield { what: WHAT, verdict: 'missing', found: info.ServerVersion, remedy: WINDOWS_CONTAINERS }
    return
  }
  yield {
    what: WHAT,
    verdict: 'fine',
    found: `${productOf(info, await isPodman(docker))}, version ${info.ServerVersion}`,
  }
  yield { what: 'Its system', verdict: 'fine', found: `${info.OperatingSystem}, ${info.Architecture}` }
  yield { what: 'Its kernel', verdict: 'fine', found: `${info.KernelVersion}, cgroup v${info.CgroupVersion ?? 1}` }
  yield engineMemory(info)
  if (await isEngineHere(docker)) {
    yield { what: 'Components', verdict: 'fine', found: 'will run on this machine' }
    // An ordinary user may not look into the engine's folder, but at the disk that it is on.
    if (existsSync(info.DockerRootDir)) yield disk("Docker's disk", info.DockerRootDir)
  } else {
    yield { what: 'Components', verdict: 'fine', found: 'will run in a container' }
    yield await hostContainer(docker)
  }
  yield* await clusters(docker)
}

/** The clusters of this folder, and what those of deleted folders have left. */
async function clusters(docker: Dockerode): Promise<Finding[]> {
  // Another finding says if the data belongs to another user.
  if (rights().verdict !== 'fine') return []
  const own = clusterDirectories()
  const findings = [await pods(own)]
  for (const directory of own) {
    const remedy = await problemAtEngine(docker, directory)
    if (remedy) findings.push({ what: 'Cluster', verdict: 'limited', found: directory.name, remedy })
  }
  for (const leftover of await findLeftovers(docker, own)) {
    findings.push({ what: 'Left behind', verdict: 'limited', found: leftover.name, remedy: describeLeftover(leftover) })
  }
  return findings
}

/** Tries whether a container may use the engine's socket. It downloads nothing. */
async function hostContainer(docker: Dockerode): Promise<Finding> {
  const what = 'Their container'
  if (!(await hasHostImage(docker))) {
    const remedy = `The first npm start needs a network: it downloads ${baseImage()} and a few Debian packages. It also finds out whether this engine allows such a container.`
    return { what, verdict: 'limited', found: 'not tried yet', remedy }
  }
  const problem = await problemWithSocket(docker, await accessToEngine(docker))
  if (!problem) return { what, verdict: 'fine', found: 'may use the engine' }
  return { what, verdict: 'missing', found: 'may not use the engine', remedy: `${problem} ${REFUSAL}` }
}
