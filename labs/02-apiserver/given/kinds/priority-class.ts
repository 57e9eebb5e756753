/**
 * PriorityClasses. Two of them belong to the system: no user can delete them, or create a class that is as high.
 *
 * Source: kubernetes `pkg/apis/scheduling/validation/validation.go`, `pkg/registry/scheduling/priorityclass/storage`.
 */
import type { PriorityClass } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { forbiddenField } from '../validation/field-errors.ts'
import { plainRow } from './row-parts.ts'

const HIGHEST_USER_PRIORITY = 1_000_000_000

/** The classes for components of the cluster. Users cannot create higher ones. */
export const SYSTEM_CLASSES: readonly PriorityClass[] = [
  {
    apiVersion: 'scheduling.k8s.io/v1',
    kind: 'PriorityClass',
    metadata: { name: 'system-node-critical' },
    value: 2_000_001_000,
    description: 'Used for system critical pods that must not be moved from their current node.',
  },
  {
    apiVersion: 'scheduling.k8s.io/v1',
    kind: 'PriorityClass',
    metadata: { name: 'system-cluster-critical' },
    value: 2_000_000_000,
    description:
      'Used for system critical pods that must run in the cluster, but can be moved to another node if necessary.',
  },
]

export function systemClassNamed(name: string): PriorityClass | undefined {
  return SYSTEM_CLASSES.find(({ metadata }) => metadata?.name === name)
}

export const priorityClassRow: KindRow = plainRow<PriorityClass>(resources.priorityClasses, {
  validateCreate({ metadata, value = 0, globalDefault }) {
    if (metadata?.name?.startsWith('system-')) {
      const isKnown = systemClassNamed(metadata.name)?.value === value && !globalDefault
      const detail = "priority class names with 'system-' prefix are reserved for system use only"
      return isKnown ? [] : [forbiddenField('metadata.name', detail)]
    }
    const detail = `maximum allowed value of a user defined priority is ${HIGHEST_USER_PRIORITY}`
    return value > HIGHEST_USER_PRIORITY ? [forbiddenField('value', detail)] : []
  },
  // Pods carry the number, not the name, so the number behind a name must stay.
  validateUpdate: ({ value }, before) =>
    value === before.value ? [] : [forbiddenField('value', 'may not be changed in an update.')],
  hasGeneration: true,
})
