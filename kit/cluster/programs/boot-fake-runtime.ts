/**
 * The runtime of a kubelet with `--runtime fake`.
 *
 * After a loss of power, a real runtime still has the containers that were killed, and the kubelet needs them to follow
 * each pod's `restartPolicy`. The fake runtime has lost its memory with the kubelet's process. So it gets these
 * containers back from the statuses of the node's pods.
 */
import type { Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { criLabels } from '#kit/contracts/cri.ts'
import { createFakeRuntime, type FakeRuntime } from '#kubelet/given/fake-runtime/fake-runtime.ts'
import { asStaticPod } from '#kubelet/given/static-pods/mirror-pods.ts'

const KILLED = 137
const NO_SETTINGS = { envs: [], mounts: [], annotations: {}, resources: {}, stdin: false, stdinOnce: false, tty: false }

export async function bootFakeRuntime(client: ApiClient, nodeName: string): Promise<FakeRuntime> {
  const runtime = createFakeRuntime()
  // Set by the supervisor.
  if (!process.env.CLUSTER_AFTER_POWER_LOSS) return runtime
  const pods = startListWatch<Pod>({ client, resource: resources.pods, fieldSelector: `spec.nodeName=${nodeName}` })
  await pods.synced
  for (const pod of pods.list()) await restoreAsEnded(runtime, asStaticPod(pod))
  pods.stop()
  return runtime
}

async function restoreAsEnded(runtime: FakeRuntime, pod: Stored<Pod>): Promise<void> {
  const { name, namespace = 'default', uid } = pod.metadata
  const { initContainerStatuses = [], containerStatuses = [], podIP } = pod.status ?? {}
  const started = [...initContainerStatuses, ...containerStatuses].filter(
    ({ state, containerID }) => containerID || state?.running || state?.terminated,
  )
  if (started.length === 0) return
  const sandbox = {
    metadata: { name, namespace, uid, attempt: 0 },
    hostname: name,
    ip: pod.spec?.hostNetwork ? undefined : podIP,
    labels: { [criLabels.podName]: name, [criLabels.podNamespace]: namespace, [criLabels.podUid]: uid },
    annotations: {},
  }
  const sandboxId = await runtime.runPodSandbox(sandbox)
  for (const { name: container, image, restartCount, state } of started) {
    const metadata = { name: container, attempt: restartCount }
    const labels = { ...sandbox.labels, [criLabels.containerName]: container }
    const id = await runtime.createContainer(sandboxId, { ...NO_SETTINGS, metadata, image, labels }, sandbox)
    await runtime.startContainer(id)
    runtime.exit(id, state?.terminated?.exitCode ?? KILLED)
  }
  await runtime.stopPodSandbox(sandboxId)
}
