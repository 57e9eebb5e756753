/** A whole kubelet for tests with real sockets and files, between a simulated API server and a fake container runtime. */
import { mkdtempSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { type Log, silentLog } from '#kit/contracts/log.ts'
import { isNotImplemented } from '#kit/contracts/not-implemented.ts'
import { createFakeRuntime, type FakeRuntime } from '#kubelet/given/fake-runtime/fake-runtime.ts'
import { type KubeletOptions, type RunningKubelet, startKubelet } from '#kubelet/given/kubelet.ts'
import { type SimApiServer, startSimApiServer } from '#simulators/api-server.ts'
import { podWithScript } from './fixtures.ts'

export interface Rig {
  readonly api: SimApiServer
  readonly runtime: FakeRuntime
  kubelet: RunningKubelet
  /** Stops the kubelet as a crash would. */
  stopKubelet(): Promise<void>
  startKubelet(): Promise<void>
  create(name: string, script: string, spec?: Partial<NonNullable<Pod['spec']>>): Promise<Stored<Pod>>
  delete(name: string, gracePeriodSeconds?: number): Promise<void>
  /** Resolves when the pod satisfies the condition. */
  until(name: string, satisfies: (pod: Pod) => boolean): Promise<Pod>
  untilGone(name: string): Promise<unknown>
  /** Rejects when the kubelet meets a part that is not written yet. */
  readonly missingPart: Promise<never>
  /** All warnings in the kubelet's log. */
  readonly warnings: readonly string[]
  stop(): Promise<void>
}

/** @param images the only ones that there are; all, when not given */
export async function startRig(options: Partial<KubeletOptions> = {}, images?: readonly string[]): Promise<Rig> {
  const api = await startSimApiServer()
  const runtime = createFakeRuntime(images && { images })
  const rootDir = mkdtempSync(join(tmpdir(), 'kubelet-'))
  const client = api.client()
  // If a part is not written yet, the kubelet logs an error and continues. The test must fail then, and not wait for ever.
  const warnings: string[] = []
  let log: Log = silentLog
  const missingPart = new Promise<never>((_, reject) => {
    log = {
      ...silentLog,
      warn: (message) => void warnings.push(message),
      error: (_what, cause) => isNotImplemented(cause) && reject(cause),
    }
  })
  missingPart.catch(() => {})
  const start = () =>
    startKubelet({
      client: api.client(),
      runtime,
      nodeName: 'node-1',
      nodeIp: '10.244.0.11',
      podCidr: '10.244.1.0/24',
      rootDir,
      log,
      ...options,
    })
  const rig: Rig = {
    api,
    runtime,
    kubelet: await start(),
    stopKubelet: () => rig.kubelet.stop(),
    async startKubelet() {
      rig.kubelet = await start()
    },
    create: (name, script, spec) => client.create(resources.pods, podWithScript(name, script, spec)),
    delete: (name, gracePeriodSeconds) =>
      client.delete(
        resources.pods,
        { namespace: 'default', name },
        gracePeriodSeconds === undefined ? {} : { gracePeriodSeconds },
      ),
    until: (name, satisfies) =>
      Promise.race([api.until<Pod>(resources.pods, `default/${name}`, satisfies), missingPart]),
    untilGone(name) {
      const isGone = (pods: readonly Pod[]) => pods.every(({ metadata }) => metadata?.name !== name)
      return Promise.race([api.untilList<Pod>(resources.pods, isGone), missingPart])
    },
    missingPart,
    warnings,
    async stop() {
      await rig.kubelet.stop()
      client.close()
      await api.stop()
      // A file that is still being read may keep its folder for a moment.
      await rm(rootDir, { recursive: true, force: true, maxRetries: 10 })
    },
  }
  return rig
}
