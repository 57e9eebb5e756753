/** Serves a small API server in a cluster, simulated or real, with the given code around it. */
import type { RequestHandler } from '#kit/contracts/apiserver.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { Log } from '#kit/contracts/log.ts'
import type { Api } from './api.ts'
import { createSmallHandler } from './handle-request.ts'
import { withPodLogs } from './pod-logs.ts'
import { withValidation } from './with-validation.ts'

/** @param apiOf the server that gets the requests for a kind */
export function apiServerInCluster(apiOf: (kind: string) => Api, clock: Clock, log: Log): RequestHandler {
  const handle = createSmallHandler((target) => withValidation(apiOf(target.row.resource.kind), target), clock, log)
  return withPodLogs(handle, log)
}
