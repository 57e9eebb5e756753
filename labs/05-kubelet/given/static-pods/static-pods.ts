/**
 * Static pods: pods that the kubelet runs because of a file on the node, without the API server. Clusters start their own
 * control plane so.
 *
 * Every second, the kubelet compares the files with the pods that it runs for them, and with their mirror pods.
 *
 * Source: kubernetes `pkg/kubelet/config/file.go`, `pkg/kubelet/kubelet.go` (HandlePodCleanups).
 */
import { join } from 'node:path'
import type { Pod, Stored } from '#kit/api/objects.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Clock, Timer } from '#kit/contracts/clock.ts'
import { describeError, type Log } from '#kit/contracts/log.ts'
import type { PodWorkers } from '../sync/pod-workers.ts'
import { type CheckPod, readManifests } from './manifests.ts'
import { mirroredUid } from './marks.ts'
import { syncMirrorPods } from './mirror-pods.ts'

const PERIOD_MS = 1000

export interface StaticPodsOptions {
  /** Without a directory there are no static pods. Mirror pods of earlier ones are deleted. */
  readonly directory: string | undefined
  readonly nodeName: string
  readonly checkPod?: CheckPod | undefined
  readonly client: ApiClient
  readonly workers: PodWorkers
  readonly clock: Clock
  readonly log: Log
  /** Whether the pod may have containers of an earlier kubelet. */
  isKnownToRuntime(podUid: string): boolean
  /** The pods that the API server has for this node; undefined until the first list. */
  podsInApi(): readonly Stored<Pod>[] | undefined
}

/** Resolves when all static pods have been handed to their workers. */
export async function startStaticPods(options: StaticPodsOptions): Promise<{ stop(): void }> {
  const { directory, nodeName, checkPod, client, workers, clock, log } = options
  let running: readonly Stored<Pod>[] = []
  let timer: Timer | undefined
  let stopped = false
  let lastProblems = ''

  async function syncFiles(problems: string[]): Promise<void> {
    if (directory === undefined) return
    const complain = (file: string, problem: string) => problems.push(`${join(directory, file)}: ${problem}`)
    const wanted = await readManifests(directory, { nodeName, checkPod, complain })
    const isWanted = ({ metadata }: Stored<Pod>) => wanted.some((pod) => pod.metadata.uid === metadata.uid)
    for (const pod of running) if (!isWanted(pod)) workers.remove(pod)
    // The pod of an old manifest has to end first: it may use the same port.
    const ending = running.filter((pod) => !isWanted(pod) && workers.has(pod.metadata.uid))
    const isFree = ({ metadata }: Stored<Pod>) =>
      !ending.some((old) => old.metadata.name === metadata.name && old.metadata.namespace === metadata.namespace)
    const started = wanted.filter(isFree)
    for (const pod of started) {
      const { uid } = pod.metadata
      if (!workers.has(uid)) workers.update(pod, options.isKnownToRuntime(uid))
    }
    running = [...ending, ...started]
  }

  async function sync(): Promise<void> {
    const problems: string[] = []
    try {
      await syncFiles(problems)
      const mirrors = options.podsInApi()?.filter((pod) => mirroredUid(pod) !== undefined)
      if (mirrors) problems.push(...(await syncMirrorPods(client, nodeName, running, mirrors)))
    } catch (error) {
      problems.push(describeError(error))
    }
    const text = problems.join('; ')
    if (text && text !== lastProblems) log.warn(`static pods: ${text}`)
    lastProblems = text
    if (!stopped) timer = clock.setTimer(PERIOD_MS, () => void sync())
  }

  await sync()
  return {
    stop() {
      stopped = true
      timer?.cancel()
    },
  }
}
