/**
 * Create: sets the metadata and defaults, then admission, validation and addresses, and then one transaction that
 * succeeds only if the name is free.
 *
 * Source: apiserver `pkg/registry/generic/registry/store.go` (Create), `pkg/registry/rest/create.go`.
 */

import { toRfc3339 } from '#apiserver/deletion.ts'
import { newMetadata } from '#apiserver/metadata.ts'
import type { ApiObject, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { admit, approve, charge } from '../admission/chain.ts'
import { alreadyExists, invalid } from '../errors.ts'
import { applyDefaults } from '../kinds/defaults.ts'
import { completePodResources } from '../kinds/pod-resources.ts'
import type { FieldsEntry } from '../managed-fields/entries.ts'
import { chooseServiceFamilies, showAddresses, storeNewService, takesAddresses } from '../services/service-writes.ts'
import { warningsAbout } from '../validation/warnings.ts'
import { type ApiContext, keyOf, present, type Target, type Written } from './context.ts'
import { decodeBody, toStorage } from './decode-body.ts'
import { randomSuffix } from './random-suffix.ts'
import { creationErrors } from './strategy.ts'
import { matchNamespace } from './target.ts'
import { admissionOptions, type WriteOptions } from './write-options.ts'

/** Generated names can collide; this many collisions mean a bug. */
const MAX_ATTEMPTS = 8

/** The path of a POST has no name. That of a PUT or an apply has one. */
type CreationTarget = Omit<Target, 'name'> & { readonly name?: string }

export async function createObject(
  context: ApiContext,
  target: CreationTarget,
  body: unknown,
  options: WriteOptions,
): Promise<Written> {
  const { row } = target
  const { draft: decoded, warnings } = decodeBody(context, row.resource, body, options)
  const isGenerated = !decoded.metadata?.name && Boolean(decoded.metadata?.generateName)
  for (let attempt = 1; ; attempt++) {
    const draft = toStorage(row, isGenerated ? structuredClone(decoded) : decoded)
    const stored = await createDraft(context, target, draft, options)
    if (stored) return { object: present(row, stored), created: true, warnings }
    if (!isGenerated || attempt >= MAX_ATTEMPTS) throw alreadyExists(row.resource, draft.metadata?.name ?? '')
  }
}

/**
 * Prepares and stores a draft, which it changes; undefined when the name is taken.
 *
 * @param entries the managed fields, if they are known already (apply)
 */
export async function createDraft(
  context: ApiContext,
  { row, namespace, name: nameInPath = '' }: CreationTarget,
  draft: ApiObject,
  options: WriteOptions,
  entries?: readonly FieldsEntry[],
): Promise<Stored<ApiObject> | undefined> {
  const nameOrPrefix = draft.metadata?.name || draft.metadata?.generateName
  const entropy = context.entropyFor(`${row.resource.plural}/${namespace}/${nameOrPrefix}`)
  const facts = {
    now: toRfc3339(context.clock.now()),
    uid: entropy.uuid(),
    suffix: randomSuffix(entropy.random),
  }
  const sent = draft.metadata?.managedFields
  matchNamespace(draft, { namespace })
  draft.metadata = newMetadata(draft.metadata ?? {}, row, namespace, facts)
  // The client owns the defaults of the fields in its request, but not fields that the kind and admission add later.
  applyDefaults(row, draft)
  if (entries) context.fields.settle(draft, entries)
  else await context.fields.record({ row, subresource: '', manager: options.manager, live: undefined, draft, sent })
  prepareForCreate(row, draft, options)
  const sentName = draft.metadata?.name ?? ''
  const place = { operation: 'CREATE', row, subresource: '', namespace, name: sentName } as const
  const review = { draft, nameInPath, ...place, ...admissionOptions(options) }
  // A webhook may have added fields that no client may set, or parts without their defaults.
  if (await admit(review, context.cluster)) prepareForCreate(row, draft, options)
  chooseServiceFamilies(context, row, draft)
  if (row.resource === resources.pods) completePodResources(draft as Pod)
  const name = draft.metadata?.name ?? ''
  const errors = creationErrors(row, draft)
  if (errors.length > 0) throw invalid(row.resource, name, errors)
  for (const warning of warningsAbout(draft)) options.warn?.(warning)
  await approve(review, context.cluster)
  await charge(review, context.cluster, options.dryRun)

  const target = { row, namespace, name }
  if (options.dryRun) return dryRunCreate(context, target, draft)
  const store = async () => {
    const lease = row.ttlSeconds ? await context.leases.leaseFor(row.ttlSeconds) : undefined
    return context.objects.create(keyOf(target), draft, lease)
  }
  return takesAddresses(row) ? storeNewService(context, target, draft, store) : store()
}

/** Preparing removes the status that was sent. The new one has defaults, too, such as the phase of a claim. */
function prepareForCreate(row: KindRow, draft: ApiObject, { user }: WriteOptions): void {
  row.prepareForCreate?.(draft, user)
  applyDefaults(row, draft)
}

async function dryRunCreate(context: ApiContext, target: Target, draft: ApiObject) {
  if (await context.objects.get(keyOf(target))) return undefined
  await showAddresses(context, target, draft)
  return draft as Stored<ApiObject>
}
