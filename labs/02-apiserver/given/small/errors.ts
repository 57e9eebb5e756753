/** How the small API server refuses a request. Clients act on the reason, and people read the message. */
import { SMALL_RESOURCES } from '#kit/api/small-resources.ts'
import { StatusError } from '#kit/api/status-error.ts'
import type { Ref } from './api.ts'

export function notFound({ plural, name }: Ref): StatusError {
  return new StatusError(404, 'NotFound', `${withGroup(plural)} "${name}" not found`, { kind: plural, name })
}

export function alreadyExists({ plural, name }: Ref): StatusError {
  return new StatusError(409, 'AlreadyExists', `${withGroup(plural)} "${name}" already exists`, { kind: plural, name })
}

/** The client has decided on something that is no longer true. It should read the object again. */
export function conflict({ plural, name }: Ref, why: string): StatusError {
  const message = `Operation cannot be fulfilled on ${withGroup(plural)} "${name}": ${why}`
  return new StatusError(409, 'Conflict', message, { kind: plural, name })
}

/** @param field "spec.clusterIP" */
export function invalid({ kind, name }: Ref, field: string, why: string): StatusError {
  const causes = [{ reason: 'FieldValueInvalid', field, message: why }]
  return new StatusError(422, 'Invalid', `${kind} "${name}" is invalid: ${field}: ${why}`, { kind, name, causes })
}

/** "pods", "deployments.apps" */
function withGroup(plural: string): string {
  const group = SMALL_RESOURCES.find((resource) => resource.plural === plural)?.group
  return group ? `${plural}.${group}` : plural
}
