/**
 * The manifests of static pods: YAML or JSON files in a directory of the node.
 *
 * Source: kubernetes `pkg/kubelet/config/{file,common}.go`.
 */

import { createHash } from 'node:crypto'
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Pod, Stored } from '#kit/api/objects.ts'
import { parseConfig } from '#kit/config-file.ts'
import { describeError } from '#kit/contracts/log.ts'
import { decodeValidText } from '#kit/valid-text.ts'
import { NOT_IN_API } from './marks.ts'

const CONFIG = 'kubernetes.io/config'

/**
 * Returns the pod with its defaults, or rejects with what is wrong. These rules are the API server's, so the kubelet is
 * given them.
 */
export type CheckPod = (manifest: Pod) => Promise<{ readonly pod: Pod; readonly warnings: readonly string[] }>

export interface ManifestOptions {
  readonly nodeName: string
  /** Absent: a manifest only needs a name and containers. */
  readonly checkPod?: CheckPod | undefined
  /** Gets each file that holds no valid pod, and each warning. */
  complain(file: string, problem: string): void
}

/** The valid pods in the directory. A wrong file has no effect on the others. */
export async function readManifests(directory: string, options: ManifestOptions): Promise<Stored<Pod>[]> {
  // Editors keep hidden files beside the real ones.
  const files = (await readdir(directory)).filter((name) => !name.startsWith('.')).sort()
  const pods = new Map<string, Stored<Pod>>()
  for (const file of files) {
    try {
      const text = decodeValidText(await readFile(join(directory, file)), 'The file')
      const pod = await staticPod(parseConfig(text, { lastKeyCounts: true }), file, options)
      const key = `${pod.metadata.namespace}/${pod.metadata.name}`
      if (pods.has(key)) throw new Error(`an earlier file has the pod ${key} already`)
      pods.set(key, pod)
    } catch (error) {
      options.complain(file, describeError(error))
    }
  }
  return [...pods.values()]
}

const acceptPod: CheckPod = async (pod) => ({ pod, warnings: [] })

/**
 * A changed manifest is another pod: the uid is a hash of the content. The same manifest has the same uid after a restart of
 * the kubelet, which so finds the containers again.
 */
async function staticPod(content: unknown, file: string, options: ManifestOptions): Promise<Stored<Pod>> {
  const { nodeName, checkPod = acceptPod, complain } = options
  const manifest = (content ?? {}) as Pod
  if (manifest.kind !== 'Pod' || !manifest.metadata?.name || !manifest.spec?.containers?.length) {
    throw new Error('it is not a Pod with a name and containers')
  }
  const uid = createHash('sha256')
    .update(JSON.stringify([{ file, nodeName }, manifest], (_, value) => value ?? null))
    .digest('hex')
    .slice(0, 32)
  const identity = {
    name: `${manifest.metadata.name}-${nodeName}`,
    namespace: manifest.metadata.namespace || 'default',
  }
  const { pod, warnings } = await checkPod({
    ...manifest,
    apiVersion: 'v1',
    metadata: { ...manifest.metadata, ...identity },
  })
  for (const warning of warnings) complain(file, warning)
  const { metadata = {}, spec = manifest.spec } = pod
  const { annotations } = metadata
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...metadata,
      ...identity,
      uid,
      annotations: { ...annotations, [`${CONFIG}.hash`]: uid, [`${CONFIG}.source`]: 'file' },
      resourceVersion: NOT_IN_API,
      creationTimestamp: '',
    },
    // It stays when its node is not ready: no other node could start it again.
    spec: {
      ...spec,
      nodeName,
      tolerations: [...(spec.tolerations ?? []), { operator: 'Exists', effect: 'NoExecute' }],
    },
  }
}
