/** Serves a small API server in a cluster, simulated or real, with the given code around it. */
import type { RequestHandler } from '#kit/contracts/apiserver.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { Log } from '#kit/contracts/log.ts'
import type { Api } from './api.ts'
import { createSmallHandler } from './handle-request.ts'
import { withPodLogs } from './pod-logs.ts'
import { withValidation } from './with-validation.ts'

/** @param advice says how to get the full cluster. Default: in the playground */
export function apiServerInCluster(api: Api, clock: Clock, log: Log, advice?: string): RequestHandler {
  return withPodLogs(createSmallHandler(api, clock, log, advice, withValidation), log)
}
