/**
 * `kubectl apply` and `kubectl replace`. Without `--server-side`, an annotation remembers the last manifest, to find
 * the fields that it has lost.
 */
import type { ApiObject } from '#kit/api/objects.ts'
import { unlessMissing } from '#kit/api/status-error.ts'
import { fail } from '../program.ts'
import { sendDifference } from './change.ts'
import { command, type Kubectl, WRITE_FLAGS } from './kubectl.ts'
import { toJson } from './output.ts'
import { readManifests } from './select.ts'
import type { Target } from './types.ts'

export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration'

export const apply = command({
  usage: '-f FILE',
  flags: `f|filename= server-side force-conflicts validate ${WRITE_FLAGS}`,
  manager: 'kubectl-client-side-apply',
  async run(kubectl) {
    const applyOne = kubectl.args.has('server-side') ? applyOnServer : applyOnClient
    for (const target of await readManifests(kubectl)) await kubectl.attempt(() => applyOne(kubectl, named(target)))
  },
})

export const replace = command({
  usage: '-f FILE',
  flags: `f|filename= validate ${WRITE_FLAGS}`,
  manager: 'kubectl-replace',
  async run(kubectl) {
    for (const target of await readManifests(kubectl)) {
      await kubectl.attempt(async () => {
        const path = kubectl.pathOf(named(target))
        const { resourceVersion } = (await kubectl.request('GET', path)).metadata!
        const body = { ...target.object, metadata: { resourceVersion, ...target.object.metadata } }
        const object =
          kubectl.dryRun === 'client' ? body : await kubectl.request('PUT', path, { body, query: kubectl.validation })
        kubectl.report({ ...target, object }, 'replaced')
      })
    }
  },
})

function named(target: Target): Target {
  return target.object.metadata?.name ? target : fail(`a ${target.resource.kind} has no metadata.name`)
}

async function applyOnServer(kubectl: Kubectl, target: Target): Promise<void> {
  if (kubectl.dryRun === 'client')
    fail("--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)")
  const query = { ...kubectl.validation, force: String(kubectl.args.has('force-conflicts')) }
  const object = await kubectl.request('PATCH', kubectl.pathOf(target), {
    body: target.object,
    contentType: 'application/apply-patch+yaml',
    query,
  })
  kubectl.report({ ...target, object }, 'serverside-applied')
}

async function applyOnClient(kubectl: Kubectl, target: Target): Promise<void> {
  const { resource, object: manifest } = target
  const { [LAST_APPLIED]: _, ...own } = manifest.metadata?.annotations ?? {}
  const annotated = (annotations: Record<string, string>): ApiObject => ({
    ...manifest,
    metadata: { ...manifest.metadata, annotations },
  })
  const wanted = annotated({ ...own, [LAST_APPLIED]: `${toJson(annotated(own))}\n` })
  const live = await unlessMissing(kubectl.request('GET', kubectl.pathOf(target)))
  if (!live) return void (await kubectl.create(resource, wanted))
  const before = JSON.parse(live.metadata?.annotations?.[LAST_APPLIED] ?? '{}')
  const changed = await sendDifference(kubectl, { resource, object: live }, before, wanted)
  kubectl.report({ resource, object: changed ?? live }, changed ? 'configured' : 'unchanged')
}
