/**
 * `npm run finale [-- --name NAME]`: runs your finished chapters with real containers, and serves you a page.
 *
 * A component is yours if its chapter's step passes. Ours stand in for the others. Letters that you type then kill a
 * pod, etcd's leader or a node, or roll out a new version. Ctrl-C stops everything. It needs Docker.
 *
 * `--name NAME`: the name of its cluster. The default is "finale". Each finale begins with an empty cluster.
 */
import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import chalk from 'chalk'
import Dockerode from 'dockerode'
import { type Cluster, createCluster } from '#cluster/boot.ts'
import { type ClusterDirectory, clusterDirectory, nameFlag, readJsonFile } from '#cluster/cluster-directory.ts'
import { obstacleToInstalling, refusalOf } from '#cluster/ensure-docker-engine.ts'
import { createApp, REPLICAS } from '#cluster/finale/app.ts'
import { type AskService, enterNode, startRelay } from '#cluster/finale/relay.ts'
import type { ClusterLayout } from '#cluster/layout.ts'
import { runningState } from '#cluster/running-state.ts'
import { claimDirectory } from '#cluster/small/small-cluster.ts'
import { tearDown } from '#cluster/teardown.ts'
import { UsageError } from '#course/terminal/usage-error.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import { describeError } from '#kit/contracts/log.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { readUpFlags, type UpFlags } from './cluster-options.ts'
import { EXPERIMENTS, type Finale } from './finale/experiments.ts'
import { judgeParts } from './finale/finished-parts.ts'
import { howToPlay, whoseParts } from './finale/messages.ts'
import { stopOnSignal, surviveClosedTerminal } from './up/interruption.ts'
import { explainThrown, failureOf } from './up/messages.ts'
import { bootWithProgress } from './up/progress.ts'

const PODS_TIMEOUT_MS = 120_000
const LOOK_EVERY_MS = 250

export async function main(args: string[]): Promise<number> {
  const { name } = parseArgs({ args, options: { name: { type: 'string', default: 'finale' } } }).values
  const docker = new Dockerode()
  await demandDocker(docker)
  await emptyDirectory(clusterDirectory(name))
  const parts = await judgeParts(repositoryRoot)
  console.log(whoseParts(parts))
  const own = parts.filter(({ state }) => state === 'finished')
  const mine = [...new Set(own.map(({ lab }) => lab))].join()
  const flags = { ...readUpFlags(['--small', '--name', name, '--mine', mine]), ownFiles: own.map(({ file }) => file) }

  surviveClosedTerminal()
  const cluster = createCluster(flags)
  const interruption = stopOnSignal(cluster, 'Stopping the cluster …')
  const failure = await Promise.race([
    present(cluster, flags, docker).catch(explainThrown),
    interruption.exitCode.then(() => undefined),
  ])
  if (failure !== undefined && !interruption.requested()) {
    console.error(`\n${failure}`)
    await cluster.stop()
    process.exit(1)
  }
  // The relay and the terminal would keep this process alive.
  process.exit(await interruption.exitCode)
}

/** The boot installs or starts an engine where it can. */
async function demandDocker(docker: Dockerode): Promise<void> {
  const refusal = await refusalOf(docker)
  const remedy = refusal && (await obstacleToInstalling(refusal))
  if (!remedy) return
  const simulated = 'Without Docker, your components can run with simulated pods, but serve no page:'
  throw new UsageError(
    `The finale runs real containers, and cannot use a Docker engine. ${remedy}\n` +
      `${simulated} npm start -- --small --mine all --runtime fake`,
  )
}

/** The learner's etcd may not be able to read what ours has written. Only the data of an earlier finale is deleted. */
async function emptyDirectory(directory: ClusterDirectory): Promise<void> {
  const { name, root } = directory
  const marker = join(root, 'finale')
  if (runningState(directory)) {
    throw new UsageError(`The cluster "${name}" is running already. Stop it: npm run cluster -- down${nameFlag(name)}`)
  }
  if (existsSync(root) && !existsSync(marker)) {
    throw new UsageError(`You have another cluster named "${name}". Choose a new name: npm run finale -- --name show`)
  }
  await tearDown(directory)
  rmSync(root, { recursive: true, force: true })
  claimDirectory(directory, true)
  writeFileSync(marker, 'The next "npm run finale" deletes the data of this cluster.\n')
}

/** Returns why there is no page, or undefined if there is one. */
async function present(cluster: Cluster, flags: UpFlags, docker: Dockerode): Promise<string | undefined> {
  const { directory } = cluster
  const result = await bootWithProgress(cluster, flags)
  if (!result.ready) return failureOf(directory, result.diagnosis)
  for (const limit of result.limits) console.log(chalk.yellow(limit))
  const layout = readJsonFile<ClusterLayout>(directory.layoutFile)!
  const client = createApiClient(loadKubeconfig(directory.kubeconfig), 'finale')
  const ask = await enterNode(docker, layout.dockerName ?? directory.name, await createApp(client))
  console.log(await waitForPods(ask))
  const { url } = await startRelay(ask)
  console.log(howToPlay(url, directory))
  void takeLetters({ directory, layout, client, docker })
  return undefined
}

/** Returns a line that says how it went. If pods do not answer, the cluster stays, so that one can look into it. */
async function waitForPods(ask: AskService): Promise<string> {
  const deadlineMs = performance.now() + PODS_TIMEOUT_MS
  const answers = new Set<string>()
  while (performance.now() < deadlineMs) {
    const { status, body } = await ask('/who')
    if (status === 200) answers.add(body)
    if (answers.size >= REPLICAS) return `${chalk.green('✔')} ${REPLICAS} pods answer at the address of their Service`
    await sleep(LOOK_EVERY_MS)
  }
  return chalk.yellow(`Only ${answers.size} of ${REPLICAS} pods have answered. "kubectl get pods" shows their state.`)
}

async function takeLetters(finale: Finale): Promise<void> {
  for await (const line of createInterface({ input: process.stdin })) {
    const experiment = EXPERIMENTS.get(line.trim().toLowerCase())
    try {
      if (experiment) console.log(`Done, as with: ${await experiment.run(finale)}`)
      else console.log(`Type one of these letters, and press Enter: ${[...EXPERIMENTS.keys()].join(', ')}`)
    } catch (error) {
      console.log(`That has not worked: ${describeError(error)}`)
    }
  }
}
