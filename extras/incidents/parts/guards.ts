/**
 * A guard is a probe, a limit, a quota, a taint or a policy. A check never asks whether a guard exists, because one
 * that does nothing exists, too. It causes the trouble that the guard is meant for, and watches what happens.
 */
import type { Pod, PodSpec } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { StatusError } from '#kit/api/status-error.ts'
import { PORT } from '#shop/app.ts'
import type { PretendContainer, PretendImage, Reply } from '#simulation/images/pretend-image.ts'
import { demand, type IncidentStage } from '../incident.ts'
import { isReady, podsOf, waitUntil } from './demands.ts'

const NO_ANSWER: Reply = { status: 504, body: 'no answer', ms: Number.POSITIVE_INFINITY }
const RESTART_TIMEOUT_MS = 120_000
const LEAKED_BYTES = 4 * 2 ** 30

/** The running containers of some images, so that a check can make one of them fail. */
export class Servers {
  /** The newest container of each pod, by the pod's uid. */
  readonly #containers = new Map<string, PretendContainer>()

  /** Returns an image that behaves in the same way, and whose containers are known here. */
  track(image: PretendImage): PretendImage {
    return (container) => {
      this.#containers.set(container.pod.metadata.uid, container)
      image(container)
    }
  }

  /** A server keeps its port open and answers nothing. It must be restarted within two minutes. */
  async demandRestartAfterHang(stage: IncidentStage, workload: string): Promise<void> {
    const container = this.#oneOf(stage, workload)
    container.listen(PORT, () => NO_ANSWER)
    const isRestarted = () => this.#containers.get(container.pod.metadata.uid) !== container
    demand(
      await waitUntil(stage, isRestarted, RESTART_TIMEOUT_MS),
      `A server of ${workload} that hangs is not restarted within two minutes.`,
    )
  }

  /** A server takes 4 GiB of memory. It must be killed. */
  async demandKillAfterLeak(stage: IncidentStage, workload: string): Promise<void> {
    const container = this.#oneOf(stage, workload)
    container.use({ memoryBytes: LEAKED_BYTES })
    const { name, namespace } = container.pod.metadata
    const isKilled = () =>
      stage.cluster
        .get<Pod>(resources.pods, name, namespace)
        ?.status?.containerStatuses?.some(({ state, lastState }) =>
          [state, lastState].some((each) => each?.terminated?.reason === 'OOMKilled'),
        )
    demand(await waitUntil(stage, isKilled, 5_000), `A server of ${workload} that leaks memory can take 4 GiB.`)
  }

  #oneOf(stage: IncidentStage, workload: string): PretendContainer {
    const pod = podsOf(stage, workload).findLast(isReady)
    const container = pod && this.#containers.get(pod.metadata.uid)
    demand(container, `No ready pod of ${workload} runs its program.`)
    return container
  }
}

/** A pod of somebody else, which a check sends against a guard. */
export interface Stranger {
  readonly namespace: string
  readonly name: string
  readonly labels?: Readonly<Record<string, string>>
  /** Default: one container that does nothing. */
  readonly spec?: Partial<PodSpec>
}

/** Returns the API server's message if it refuses the pod. */
export async function tryToCreate(stage: IncidentStage, stranger: Stranger): Promise<string | undefined> {
  const { namespace, name, labels = {}, spec } = stranger
  const pod = { metadata: { namespace, name, labels }, spec: { containers: [{ name, image: 'busybox' }], ...spec } }
  try {
    await stage.cluster.client.create(resources.pods, pod)
    return undefined
  } catch (error) {
    if (error instanceof StatusError) return error.message
    throw error
  }
}

/** Creates the pods, and gives them the time to start. Returns them as they are then, in the same order. */
export async function startStrangers(
  stage: IncidentStage,
  strangers: readonly Stranger[],
): Promise<(Pod | undefined)[]> {
  for (const stranger of strangers) {
    const refusal = await tryToCreate(stage, stranger)
    demand(!refusal, `A new pod cannot be created in the namespace ${stranger.namespace}: ${refusal}`)
  }
  await stage.cluster.run(4_000)
  return strangers.map(({ name, namespace }) => stage.cluster.get<Pod>(resources.pods, name, namespace))
}
