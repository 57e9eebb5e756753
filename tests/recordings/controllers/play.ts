/** Sends the requests of a scenario to a cluster: to ours in the tests, and to upstream's in the recorder. */
import type { ApiCall } from '#kit/client/rest-client.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { factsOf } from './outcome.ts'
import type { RecordedScenario } from './scenario-files.ts'

export interface ScenarioCluster {
  readonly client: ApiClient
  /** Resolves with the answer, also if that is a refusal. */
  send(request: ApiCall): Promise<unknown>
  /** Waits until this time, which counts from the start of the group. */
  advanceTo(atMs: number): Promise<void>
  /** Waits until a slow cluster has caught up. */
  settle?(): Promise<void>
}

/** The settings of both clusters. */
export const NODE_MONITOR_PERIOD_MS = 1_000
export const CLUSTER_CIDR = '10.244.0.0/16'

/** @returns the facts of the scenario's outcome */
export async function play({ requests, endMs }: RecordedScenario, cluster: ScenarioCluster): Promise<string[]> {
  for (const { atMs, ...request } of requests) {
    await cluster.advanceTo(atMs)
    await cluster.send(request)
  }
  await cluster.advanceTo(endMs)
  await cluster.settle?.()
  return factsOf(cluster.client)
}
