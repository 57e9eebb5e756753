/** Waits until the pods of the shop answer, and says what is wrong if they do not. */

import { setTimeout as sleep } from 'node:timers/promises'
import { readState } from '#cluster/processes/running-state.ts'
import type { Deployment, Node, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { pause, systemClock } from '#kit/contracts/clock.ts'
import { waitUntil } from '#kit/system/wait-until.ts'
import { paint } from '#terminal/stdout-paint.ts'
import { SHOP, SHOP_PORT } from '../../kit/examples/shop/releases.ts'
import { API_SERVER, type Finale } from './experiments.ts'

const TIMEOUT_MS = 120_000
/** For the other pods, once one of them has failed or has answered. */
const TIMEOUT_AFTER_NEWS_MS = 30_000
const ANSWER_TIMEOUT_MS = 3_000
const LOOK_EVERY_MS = 250
/** Directly after an act, the objects still show a healthy shop. */
const UNTIL_NOTICED_MS = 5_000
/** The rules of the nodes follow the pods. */
const UNTIL_RULES_MS = 2_000

/** Returns the lines that say how it went. If pods do not answer, the cluster stays, so that one can look into it. */
export async function waitForShop(client: ApiClient, url: string): Promise<string> {
  const { spec } = await client.get<Deployment>(resources.deployments, SHOP)
  const replicas = spec?.replicas ?? 1
  if (replicas === 0) return paint.open('The Deployment asks for 0 replicas, so the shop has no pod that could answer.')
  const answers = new Set<string>()
  let pods: readonly Pod[] = []
  let deadlineMs = performance.now() + TIMEOUT_MS
  while (performance.now() < deadlineMs) {
    const pod = await whoAnswers(url)
    if (pod) answers.add(pod)
    if (answers.size >= replicas) {
      return `${paint.good('✔')} ${replicas === 1 ? '1 pod answers' : `${replicas} pods answer`} at the address of the Service`
    }
    pods = (await client.list<Pod>(resources.pods, { namespace: SHOP.namespace })).items
    if (pods.some(hasNews)) deadlineMs = Math.min(deadlineMs, performance.now() + TIMEOUT_AFTER_NEWS_MS)
    await sleep(LOOK_EVERY_MS)
  }
  const silent = pods.filter(({ metadata }) => !answers.has(metadata?.name ?? ''))
  const lines = [
    `Only ${answers.size} of ${replicas} pods have answered. "kubectl describe pod NAME" and "kubectl logs" say more.`,
    ...silent.map((pod) => `    ${pod.metadata?.name}: ${troubleOf(pod)}`),
  ]
  return paint.open(lines.join('\n'))
}

/** Waits until the cluster has dealt with an act, or has had enough time for that. */
export async function waitUntilSettled(finale: Finale, signal: AbortSignal): Promise<void> {
  await pause(systemClock, UNTIL_NOTICED_MS, signal)
  // While etcd elects a leader, requests fail.
  const hasSettled = async () => signal.aborted || (await isSettled(finale).catch(() => false))
  await waitUntil(hasSettled, { timeoutMs: TIMEOUT_MS, everyMs: LOOK_EVERY_MS })
  await pause(systemClock, UNTIL_RULES_MS, signal)
}

/** Whether the control plane knows which nodes are off, and all the wanted pods are ready on the others. */
async function isSettled({ client, directory }: Finale): Promise<boolean> {
  const { nodesOff = [], components } = readState(directory) ?? {}
  // Without the API server, nothing changes.
  if (components?.[API_SERVER]?.stopped) return true
  const nodes = (await client.list<Node>(resources.nodes)).items
  const pods = (await client.list<Pod>(resources.pods, { namespace: SHOP.namespace })).items
  const { spec, status } = await client.get<Deployment>(resources.deployments, SHOP)
  const isReady = ({ status }: Node | Pod) =>
    status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ?? false
  return (
    nodes.every((node) => isReady(node) !== nodesOff.includes(node.metadata.name)) &&
    pods.every((pod) => pod.metadata.deletionTimestamp || isReady(pod)) &&
    [status?.replicas, status?.updatedReplicas, status?.readyReplicas].every((count = 0) => count === spec?.replicas)
  )
}

async function whoAnswers(url: string): Promise<string | undefined> {
  try {
    const response = await fetch(`${url}who`, { signal: AbortSignal.timeout(ANSWER_TIMEOUT_MS) })
    return ((await response.json()) as { pod?: string }).pod
  } catch {
    return undefined
  }
}

/** Whether the pod is past its start: it runs, or has failed to. */
function hasNews({ status }: Pod): boolean {
  const containers = status?.containerStatuses ?? []
  return containers.some(({ state }) => state?.waiting?.reason !== 'ContainerCreating')
}

function troubleOf({ spec, status }: Pod): string {
  if (!spec?.nodeName) return 'it has no node. Do its requests fit on one?'
  const [container] = status?.containerStatuses ?? []
  const { waiting, terminated } = container?.state ?? {}
  if (waiting) return [waiting.reason, waiting.message].filter(Boolean).join(': ')
  if (terminated) return `its program has ended with code ${terminated.exitCode}`
  if (!container) return 'its kubelet has reported no container'
  const suspect = container.ready ? 'the targetPort of the Service' : 'the port of its readinessProbe'
  return `it runs, and the shop listens on port ${SHOP_PORT}. Check ${suspect}.`
}
