/**
 * Records the outcomes of kube-controller-manager anew, for the scenarios in `scenarios/`.
 *
 * Each group of scenarios gets a new controller manager and an empty cluster, with the same stand-in nodes as in the tests. The scenarios take
 * real time, half an hour in all, so several groups run side by side. On a busy machine, a controller may not have
 * finished when its scenario ends. Then the comparing test shows a difference that a second run does not have.
 */
import { request as httpsRequest } from 'node:https'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { unlessMissing } from '#kit/api/status-error.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { ApiCall } from '#kit/client/rest-client.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { systemClock } from '#kit/contracts/clock.ts'
import { startStandInNodes } from '../../controllers/testing/stand-in-nodes.ts'
import { writeRecordedLines } from '../files.ts'
import { type RealApiServer, type RealProgram, startRealApiServer } from '../real-programs.ts'
import { cleanUp } from './clean-up.ts'
import { GeneratedNames } from './generated-names.ts'
import { OUTCOMES, type Outcome } from './outcome.ts'
import { CLUSTER_CIDR, NODE_MONITOR_PERIOD_MS, play } from './play.ts'
import { type Group, readGroups } from './scenario-files.ts'

const GROUPS_AT_ONCE = 5
const MINUTE_MS = 60_000
/** The garbage collector and the quota controller ask for all kinds first, so they begin after the others. */
const LAST_CONTROLLERS_MS = 3_000
/** Longer than a stand-in node needs to start or stop a pod, and than the Job controller collects changes. */
const QUIET_MS = 1_300
/** A controller may never come to rest. */
const LONGEST_SETTLING_MS = 3_000
const CHECK_EVERY_MS = 50

/** @param programs the folder with kube-apiserver and kube-controller-manager */
export async function recordControllers(programs: string): Promise<void> {
  const waiting = readGroups().sort((a, b) => durationMs(b) - durationMs(a))
  const outcomes: Outcome[] = []
  const workers = Array.from({ length: GROUPS_AT_ONCE }, async () => {
    const admission = '--disable-admission-plugins=ServiceAccount,TaintNodesByCondition'
    await using server = await startRealApiServer(programs, [admission])
    for (let group = waiting.shift(); group; group = waiting.shift()) {
      outcomes.push(...(await recordGroup(server, group)))
      await cleanUp(server.client)
    }
  })
  // After a failure, the other clusters must still end before the caller does.
  await Promise.allSettled(workers)
  await Promise.all(workers)
  writeRecordedLines(
    OUTCOMES,
    outcomes.toSorted((a, b) => a.scenario.localeCompare(b.scenario)),
  )
}

async function recordGroup(server: RealApiServer, group: Group): Promise<Outcome[]> {
  const { client } = server
  await using manager = server.start('kube-controller-manager', flagsOf(server, group))
  await untilControllersRun(manager, client)

  const names = new GeneratedNames()
  let lastUpdateMs = 0
  const updated = () => {
    lastUpdateMs = Date.now()
  }
  const watches = [resources.pods, resources.replicaSets, resources.endpointSlices].map((resource) =>
    startListWatch({ client, clock: systemClock, resource, handlers: { ...names.handlers, updated } }),
  )
  using stack = new DisposableStack()
  for (const watch of [...watches, startStandInNodes(client, systemClock)]) stack.defer(() => watch.stop())

  const startMs = startOf(group)
  const cluster = {
    client,
    async send(request: ApiCall) {
      const call = translated(request, names, startMs - group.startMs)
      if (/\/pods\/.*\/status$/.test(call.path)) await untilStarted(client, call.path)
      return send(server, call)
    },
    advanceTo: (atMs: number) => sleep(Math.max(0, startMs + atMs - Date.now())),
    async settle() {
      const limitMs = Date.now() + LONGEST_SETTLING_MS
      const remainingMs = () => Math.min(lastUpdateMs + QUIET_MS, limitMs) - Date.now()
      while (remainingMs() > 0) await sleep(remainingMs())
    },
  }
  const outcomes: Outcome[] = []
  for (const scenario of group.scenarios) {
    outcomes.push({ scenario: scenario.name, facts: await play(scenario, cluster) })
  }
  return outcomes
}

function flagsOf(server: RealApiServer, { options }: Group): string[] {
  return [
    `--kubeconfig=${server.kubeconfig}`,
    '--leader-elect=false',
    '--secure-port=0',
    '--kube-api-qps=200',
    '--kube-api-burst=400',
    // A waiting claim finds a new volume only in the next round. Ours finds it at once.
    '--pvclaimbinder-sync-period=1s',
    '--allocate-node-cidrs',
    `--cluster-cidr=${CLUSTER_CIDR}`,
    `--node-monitor-period=${NODE_MONITOR_PERIOD_MS}ms`,
    `--node-monitor-grace-period=${options.nodeMonitorGracePeriodMs}ms`,
    `--node-startup-grace-period=${options.nodeMonitorGracePeriodMs}ms`,
    `--service-account-private-key-file=${join(server.folder, 'service-account.key')}`,
    `--flex-volume-plugin-dir=${join(server.folder, 'volume-plugins')}`,
    ...(options.terminatedPodThreshold ? [`--terminated-pod-gc-threshold=${options.terminatedPodThreshold}`] : []),
  ]
}

/** The controllers have begun when they have replaced a deleted default service account. */
async function untilControllersRun(manager: RealProgram, client: ApiClient): Promise<void> {
  await unlessMissing(client.delete(resources.serviceAccounts, { namespace: 'default', name: 'default' }))
  await manager.until('it created a service account', async () => {
    const { items } = await client.list(resources.serviceAccounts, { namespace: 'default' })
    return items.length > 0
  })
  await sleep(LAST_CONTROLLERS_MS)
}

/** A group with CronJobs must begin at the same second of a minute as in our cluster. */
function startOf({ startMs, scenarios }: Group): number {
  const hasCronJobs = scenarios.some(({ requests }) => requests.some(({ path }) => path.endsWith('/cronjobs')))
  return hasCronJobs ? startMs + Math.ceil((Date.now() - startMs) / MINUTE_MS) * MINUTE_MS : Date.now()
}

/** The request with upstream's name of its object, and with times that are `laterMs` later. */
function translated(request: ApiCall, names: GeneratedNames, laterMs: number): ApiCall {
  const ourName = /\/(?:pods|replicasets|endpointslices)\/([^/]+)/.exec(request.path)?.[1]
  let text = JSON.stringify(request)
  if (ourName) text = text.replaceAll(ourName, names.translate(ourName, laterMs / MINUTE_MS))
  // The fraction of a second stays as it is, because some fields must have one, and the others must not.
  const later = (time: string) => new Date(Date.parse(`${time}Z`) + laterMs).toISOString().slice(0, time.length)
  return JSON.parse(text.replace(/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d/g, later))
}

/** A real cluster is slower than ours, so a stand-in node could start a pod just after a request has ended it. */
async function untilStarted(client: ApiClient, path: string): Promise<void> {
  const limitMs = Date.now() + QUIET_MS
  while (Date.now() < limitMs) {
    const pod = (await unlessMissing(client.raw('GET', path))) as Pod | undefined
    if (pod?.status?.phase !== 'Pending') return
    await sleep(CHECK_EVERY_MS)
  }
}

function send({ url, token, connection }: RealApiServer, call: ApiCall): Promise<unknown> {
  const { method, path, contentType = 'application/json' } = call
  const body = JSON.stringify(call.body) ?? ''
  const headers = {
    authorization: `Bearer ${token}`,
    'content-type': contentType,
    'content-length': Buffer.byteLength(body),
  }
  return new Promise((resolve, reject) => {
    const options = { method, headers, ca: connection.certificateAuthority }
    httpsRequest(url + path, options, (response) => response.resume().on('end', resolve))
      .on('error', reject)
      .end(body)
  })
}

function durationMs({ scenarios }: Group): number {
  return scenarios.at(-1)!.endMs
}
