/**
 * `npm run finale -- [--exam [--seed N | --seeds N]] [--labs] [--name NAME]`: runs the shop on the components that you
 * have built.
 *
 * The cluster uses each of your components from the lessons that passes all tests of its chapter, and our versions of
 * the others. If your Raft of step 1.15 passes, etcd runs on it. The manifest is your labs/shop.yaml, or ours if you have none. While the shop runs, a menu lets you kill a
 * pod, a container, etcd's leader or a node, stop the API server, or roll out a new version. Ctrl-C stops everything.
 * It runs real containers, so it needs Docker.
 *
 * `--exam`: examine the same components together, in a simulated cluster under random faults. It needs no Docker, takes
 * about a minute, and gives no points. A failure shows who wrote what.
 *
 * `--seeds N`: with --exam, play N runs with new seeds. `--seed N` repeats one run.
 *
 * `--labs`: run the big cluster instead, with your code of each lab that fails no test. It names your functions as they
 * do their work, and leaves a page that shows a pod's way through them.
 *
 * `--name NAME`: the name of its cluster. The default is "finale". Each finale begins with an empty cluster.
 */
import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { parseArgs } from 'node:util'
import type Dockerode from 'dockerode'
import { type Cluster, createCluster } from '#cluster/boot/boot.ts'
import { type ClusterDirectory, clusterDirectory, nameFlag, readJsonFile } from '#cluster/data/cluster-directory.ts'
import { createEngineClient } from '#cluster/engine/engine-client.ts'
import { obstacleToInstalling, refusalOf } from '#cluster/engine/ensure-docker-engine.ts'
import { hasCluster, removeOwnVolume } from '#cluster/host/host-volume.ts'
import type { ClusterLayout } from '#cluster/network/layout.ts'
import { cleanUp } from '#cluster/operations/teardown.ts'
import { contentsOf, describeHolder, type HeldLock, lockCluster } from '#cluster/processes/cluster-lock.ts'
import { demandRightsFor } from '#cluster/processes/rights.ts'
import { startCommand } from '#cluster/processes/start-command.ts'
import { claimDirectory, SMALL_CLUSTER } from '#cluster/small/small-cluster.ts'
import { enterNode, startRelay } from '#cluster/tunnel/service-relay.ts'
import { EXAM } from '#course/runner/reports/what-next.ts'
import type { Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import { describeError } from '#kit/contracts/log.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { paint } from '#terminal/stdout-paint.ts'
import { isUsageError, UsageError } from '#terminal/usage-error.ts'
import { SHOP } from '../kit/examples/shop/releases.ts'
import { addressOf, showInBrowser } from './cluster/open.ts'
import { ALL_CALLS } from './finale/call-record.ts'
import type { Cast } from './finale/cast.ts'
import { takeExam } from './finale/exam/take-exam.ts'
import { EXPERIMENTS, type Finale, FUNCTIONS_OF_NEW_POD } from './finale/experiments.ts'
import { castOfLabs } from './finale/labs-cast.ts'
import { castOfLessons } from './finale/lessons-cast.ts'
import { howToPlay, whoseComponents } from './finale/messages.ts'
import { createShop, readShopManifest } from './finale/shop-manifest.ts'
import { waitForShop } from './finale/wait-for-shop.ts'
import { stopOnSignal, surviveClosedTerminal } from './up/interruption.ts'
import { explainThrown, failureOf, findingsOf, paintFault } from './up/messages.ts'
import { bootWithProgress } from './up/progress.ts'

const OPTIONS = {
  name: { type: 'string' },
  labs: { type: 'boolean' },
  exam: { type: 'boolean' },
  seed: { type: 'string' },
  seeds: { type: 'string' },
} as const

export async function main(args: string[]): Promise<number> {
  const { values } = parseArgs({ args, options: OPTIONS })
  const { name = 'finale', labs = false, exam, seed, seeds } = values
  if (exam && (labs || values.name !== undefined)) {
    throw new UsageError(
      '--exam runs the small components in a simulated cluster, so it takes neither --labs nor --name.',
    )
  }
  if (exam) return takeExam(repositoryRoot, { seed, seeds })
  if ((seed ?? seeds) !== undefined) throw new UsageError(`Only the examination has seeds: ${EXAM} --seeds 20`)
  const manifest = readShopManifest(repositoryRoot)
  await demandDocker(createEngineClient(), labs)
  const lock = await emptyDirectory(clusterDirectory(name), !labs)
  const cast = await (labs ? castOfLabs : castOfLessons)(repositoryRoot, name, manifest)
  console.log(whoseComponents(cast))

  surviveClosedTerminal()
  const cluster = createCluster({ ...cast.flags, lock })
  const interruption = stopOnSignal(cluster, 'Stopping the cluster …')
  const failure = await Promise.race([
    present(cluster, cast).catch((error) => (isUsageError(error) ? error.message : explainThrown(error))),
    interruption.exitCode.then(() => undefined),
  ])
  if (failure !== undefined && !interruption.requested()) {
    console.error(`\n${failure}`)
    await cluster.stop()
    process.exit(1)
  }
  const exitCode = await interruption.exitCode
  await cast.sayFarewell()
  // The relay and the terminal would keep this process alive.
  process.exit(exitCode)
}

/** The boot installs or starts an engine where it can. */
async function demandDocker(docker: Dockerode, isForLabs: boolean): Promise<void> {
  const refusal = await refusalOf(docker)
  const remedy = refusal && (await obstacleToInstalling(refusal))
  if (!remedy) return
  const simulated = 'Without Docker, your components can run with simulated pods, but serve no page:'
  const start = isForLabs
    ? startCommand(clusterDirectory('default'), ['--mine all', '--watch', '--runtime fake'])
    : startCommand(clusterDirectory(SMALL_CLUSTER), ['--small', '--mine all', '--runtime fake'])
  const exam = isForLabs ? '' : `\nThe examination needs no Docker either: ${EXAM}`
  throw new UsageError(
    `The finale runs real containers, and cannot use a Docker engine. ${remedy}\n${simulated} ${start}${exam}`,
  )
}

/** The learner's etcd may not be able to read what ours has written. Only the data of an earlier finale is deleted. */
async function emptyDirectory(directory: ClusterDirectory, isSmall: boolean): Promise<HeldLock> {
  const { name, root } = directory
  const marker = join(root, 'finale')
  await demandRightsFor(directory)
  // This process keeps the lock until it exits.
  const lock = await lockCluster(directory, 'supervisor')
  if ('holder' in lock) {
    const { role, elsewhere } = lock.holder
    if (role === 'command' || elsewhere !== undefined) throw new UsageError(describeHolder(directory, lock.holder))
    throw new UsageError(`The cluster "${name}" is running already. Stop it: npm run cluster -- down${nameFlag(name)}`)
  }
  if (hasCluster(directory) && !existsSync(marker)) {
    throw new UsageError(`You have another cluster named "${name}". Choose a new name: npm run finale -- --name show`)
  }
  await cleanUp(directory)
  const volumeNote = await removeOwnVolume(createEngineClient(), directory)
  if (volumeNote) console.log(volumeNote)
  for (const path of contentsOf(directory)) rmSync(path, { recursive: true, force: true })
  claimDirectory(directory, isSmall)
  writeFileSync(marker, 'The next "npm run finale" deletes the data of this cluster.\n')
  return lock
}

/** Returns why there is no page, or undefined if there is one. */
async function present(cluster: Cluster, cast: Cast): Promise<string | undefined> {
  const { directory } = cluster
  const docker = createEngineClient()
  const result = await bootWithProgress(cluster, cast.flags)
  if (!result.ready) return failureOf(directory, result)
  const { limits, faults } = findingsOf(result)
  for (const limit of limits) console.log(paint.open(limit))
  for (const fault of faults) console.log(paintFault(fault))
  const layout = readJsonFile<ClusterLayout>(directory.layoutFile)!
  const client = createApiClient(loadKubeconfig(directory.kubeconfig), 'finale')
  cast.beforeAct?.()
  await createShop(client, cast.manifest)
  const { ip, port } = addressOf(await client.get<Service>(resources.services, SHOP))
  const tunnel = await enterNode(docker, layout)
  const { url } = await startRelay(() => tunnel.connect(ip, port))
  console.log(await waitForShop(client, url))
  console.log(howToPlay(url, directory, cast))
  showInBrowser(url)
  void takeLetters({ directory, layout, client }, cast)
  return undefined
}

async function takeLetters(finale: Finale, cast: Cast): Promise<void> {
  const untried = new Set(EXPERIMENTS.keys())
  let endAct = followAct(finale, cast, FUNCTIONS_OF_NEW_POD)
  for await (const line of createInterface({ input: process.stdin })) {
    const letter = line.trim().toLowerCase()
    const experiment = EXPERIMENTS.get(letter)
    if (!experiment) {
      const calls = letter === ALL_CALLS ? cast.listCalls?.() : undefined
      console.log(calls ?? `Type one of these letters, and press Enter: ${[...EXPERIMENTS.keys()].join(', ')}`)
      continue
    }
    await endAct()
    cast.beforeAct?.()
    try {
      console.log(`Done, as with: ${await experiment.run(finale)}`)
      const wasLast = untried.delete(letter) && untried.size === 0
      const closing = wasLast ? `You have tried all the letters. ${cast.howToEnd}` : undefined
      endAct = followAct(finale, cast, experiment.functions, closing)
    } catch (error) {
      console.log(`That has not worked: ${describeError(error)}`)
    }
  }
}

/**
 * Returns a function that ends the act early, so that the next letter need not wait.
 *
 * @param closing is said after the act
 */
function followAct(finale: Finale, cast: Cast, functions: readonly string[], closing?: string): () => Promise<void> {
  const nextAct = new AbortController()
  const tell = async () => {
    await cast.afterAct?.(finale, functions, nextAct.signal)
    if (closing) console.log(closing)
  }
  const told = tell().catch((error: unknown) => console.log(describeError(error)))
  return async () => {
    nextAct.abort()
    await told
  }
}
