/**
 * CustomResourceDefinition: a kind that defines kinds.
 *
 * Source: apiextensions-apiserver `pkg/apis/apiextensions/v1/defaults.go`, `pkg/registry/customresourcedefinition/strategy.go`.
 */
import type { ApiObject, CustomResourceDefinition } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { hasReason } from '#kit/api/status-error.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { withCondition } from '../../kinds/conditions.ts'
import { keepStatus, rowWithStatus } from '../../kinds/row-parts.ts'
import type { ApiContext } from '../../verbs/context.ts'
import { deleteObject } from '../../verbs/delete.ts'
import { listObjects } from '../../verbs/read.ts'
import { validateDefinition, validateDefinitionUpdate } from './validate-definition.ts'
import { ruleCostErrors } from './validate-rule-cost.ts'

export const apiExtensionRows: readonly KindRow[] = [
  rowWithStatus(resources.customResourceDefinitions, {
    storagePrefix: 'apiextensions.k8s.io/customresourcedefinitions',
    prepareForCreate: prepareCustomResource,
    applyDefaults: applyCustomResourceDefaults,
    prepareForUpdate: prepareDefinitionForUpdate,
    validate: validateDefinition,
    validateCreate: ruleCostErrors,
    validateUpdate: (draft, old) => [...validateDefinitionUpdate(draft, old), ...ruleCostErrors(draft, old)],
    hasGeneration: true,
    allowUnconditionalUpdate: false,
    otherFinalizers: heldUntilMarked,
    markDeleting: markDefinitionDeleting,
  }),
]

function applyCustomResourceDefaults(draft: ApiObject): void {
  const { spec } = draft as Partial<CustomResourceDefinition>
  if (!spec) return
  spec.conversion ??= { strategy: 'None' }
  if (!spec.names?.kind) return
  spec.names.singular ||= spec.names.kind.toLowerCase()
  spec.names.listKind ||= `${spec.names.kind}List`
}

/** The versions in which objects may be stored. At first, only the storage version. */
function prepareCustomResource(draft: ApiObject): void {
  const { spec } = draft as Partial<CustomResourceDefinition>
  const storedVersions = (spec?.versions ?? []).filter(({ storage }) => storage).map(({ name }) => name)
  draft.status = { conditions: [], acceptedNames: { plural: '', kind: '' }, storedVersions }
}

/** Objects may now be stored in another version. They may still be stored in the former ones, too. */
function prepareDefinitionForUpdate(draft: ApiObject, old: ApiObject): void {
  keepStatus(draft, old)
  const { spec, status } = draft as Partial<CustomResourceDefinition>
  const stored = spec?.versions?.find(({ storage }) => storage)?.name
  const { storedVersions = [] } = status ?? {}
  if (stored && !storedVersions.includes(stored))
    draft.status = { ...status, storedVersions: [...storedVersions, stored] }
}

/** A CustomResourceDefinition is deleted only after all objects of its kind. A finalizer holds it until then. */
export const CLEANUP_FINALIZER = 'customresourcecleanup.apiextensions.k8s.io'

/** Before the first DELETE, every definition counts as held. */
function heldUntilMarked({ metadata }: ApiObject): readonly string[] {
  return metadata?.deletionTimestamp ? [] : [CLEANUP_FINALIZER]
}

/** The first DELETE adds the finalizer. */
function markDefinitionDeleting(draft: ApiObject): void {
  const { metadata, status } = draft as Partial<CustomResourceDefinition>
  const { finalizers = [], deletionTimestamp = '' } = metadata!
  if (!finalizers.includes(CLEANUP_FINALIZER)) metadata!.finalizers = [...finalizers, CLEANUP_FINALIZER]
  const condition = {
    type: 'Terminating',
    status: 'True',
    reason: 'InstanceDeletionPending',
    message: 'CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon',
  } as const
  draft.status = withCondition(status, condition, deletionTimestamp)
}

const FIRST_PAUSE_MS = 20
const LONGEST_PAUSE_MS = 1_000

/**
 * Deletes all objects of a custom kind, and waits until they are gone. Objects with finalizers take their time.
 *
 * Source: apiextensions-apiserver `pkg/controller/finalizer/crd_finalizer.go` (deleteInstances).
 */
export async function deleteInstances(context: ApiContext, row: KindRow): Promise<void> {
  for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(pauseMs * 2, LONGEST_PAUSE_MS)) {
    const { items } = await listObjects(context, { row, namespace: '' }, {})
    if (items.length === 0) return
    for (const { metadata } of items) {
      if (!metadata?.deletionTimestamp) await deleteOne(context, row, metadata?.namespace ?? '', metadata?.name ?? '')
    }
    await new Promise<void>((resolve) => context.clock.setTimer(pauseMs, resolve))
  }
}

async function deleteOne(context: ApiContext, row: KindRow, namespace: string, name: string): Promise<void> {
  try {
    await deleteObject(context, { row, namespace, name }, { dryRun: false })
  } catch (error) {
    if (!hasReason(error, 'NotFound')) throw error
  }
}
