/**
 * The gate: code that a simulated cluster loads takes time, randomness and files from what it is handed, and waits for
 * `import()` with `whenLoaded`. Otherwise, the same seed would not give the same run.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createImportGraph } from '#cli/edition/import-graph.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'

const FORBIDDEN =
  /\bMath\.random\b|\bDate\.now\b|new Date\(\)|\bperformance\.now\b|\bset(Immediate|Timeout|Interval)\(|\brandom(UUID|Bytes|Int)\b|'node:(fs|os|timers|child_process)\b|(?<!whenLoaded\((clock, )?)\bimport\(/

/** Files that a simulated cluster loads all the same, by the reason why they do no harm. */
const ALLOWED: Readonly<Record<string, readonly string[]>> = {
  'the real side of a seam, which the simulation replaces': [
    'kit/core/contracts/clock.ts',
    'kit/core/contracts/entropy.ts',
    'kit/core/contracts/log.ts',
    'kit/core/client/retry.ts',
    'kit/core/system/files.mjs',
    'labs/01-etcd-raft/given/wal/disk.ts',
    'labs/01-etcd-raft/given/snapshot/snapshot-file.ts',
    'labs/04-controllers/given/leader-election/elector.ts',
    'labs/04-controllers/given/volumes/remove-folder.ts',
  ],
  "behind the kubelet's `Host`": [
    'labs/05-kubelet/given/containers/container-security.ts',
    'labs/05-kubelet/given/containers/env-files.ts',
    'labs/05-kubelet/given/containers/termination-message.ts',
    'labs/05-kubelet/given/node/host.ts',
    'labs/05-kubelet/given/node/machine.ts',
    'labs/05-kubelet/given/volumes/atomic-files.ts',
    'labs/05-kubelet/given/volumes/empty-dir.ts',
    'labs/05-kubelet/given/volumes/filled-volumes.ts',
    'labs/05-kubelet/given/volumes/image-volumes.ts',
    'labs/05-kubelet/given/volumes/network-files.ts',
    'labs/05-kubelet/given/volumes/node-files.ts',
    'labs/05-kubelet/given/volumes/open-inside.ts',
    'labs/05-kubelet/given/volumes/run-as-root.ts',
    'labs/05-kubelet/given/volumes/sub-path.ts',
    'labs/05-kubelet/given/volumes/volumes.ts',
  ],
  'for sockets, which the simulation does not open': [
    'kit/core/http2/client-connection.ts',
    'kit/core/http2/grpc-call.ts',
    'kit/core/http2/grpc-channel.ts',
    'labs/01-etcd-raft/given/transport/member-list.ts',
    'labs/01-etcd-raft/given/transport/peer-link.ts',
    'labs/01-etcd-raft/given/transport/snapshot-transfer.ts',
    'labs/02-apiserver/given/extensions/custom-resources/conversion-webhook.ts',
    'labs/02-apiserver/given/extensions/dynamic-admission/webhooks/questions.ts',
    'labs/02-apiserver/given/extensions/forwarding/connect.ts',
    'labs/05-kubelet/given/probes/grpc-health.ts',
    'labs/05-kubelet/given/probes/probe-questions.ts',
  ],
  'for options and calls that the simulation does not use': [
    'kit/core/config-file.ts',
    'kit/core/etcd-api/bolt-file.ts',
    'kit/core/etcd-api/key-bucket.ts',
    'kit/core/etcd-api/snapshot-file.ts',
    'kit/core/tracing/trace.ts',
    'kit/core/tracing/tracer.ts',
    'labs/05-kubelet/given/docker/docker-config.ts',
    'labs/05-kubelet/given/eviction/image-collection.ts',
    'labs/05-kubelet/given/eviction/thresholds.ts',
    'labs/05-kubelet/given/static-pods/manifests.ts',
  ],
  'with the same result on every machine': [
    'kit/core/api/schemas/read-descriptions.ts',
    'kit/core/etcd-api/codec.ts',
    'kit/core/real-time.ts',
  ],
}

const read = (path: string) => readFileSync(join(root, path), 'utf8')
const withoutComments = (text: string) => text.replace(/^\s*(\/\/|\/?\*).*$/gm, '')
const loaded = [...createImportGraph(read).loadedBy(['kit/simulation/cluster.ts'])]
const direct = loaded.filter((path) => FORBIDDEN.test(withoutComments(read(path))))
const allowed = Object.values(ALLOWED).flat()

it('a simulated cluster reaches the real time, randomness and files only through seams', () => {
  expect(direct.filter((path) => !allowed.includes(path))).toEqual([])
})

it('each exception is still needed', () => {
  expect(allowed.filter((path) => !direct.includes(path))).toEqual([])
})
