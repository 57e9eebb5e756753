/** Applies a patch. The content type says which format it has. Source: apiserver `pkg/endpoints/handlers/patch.go`. */

import { applyMergePatch, isMap, type JsonMap } from '#apiserver/patch/merge-patch.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { StatusError } from '#kit/api/status-error.ts'
import { badRequest } from '../errors.ts'
import { checkDirectives } from './check-directives.ts'
import { applyJsonPatch } from './json-patch.ts'
import { patchSchemaOf } from './patch-schema.ts'
import { mergeWithRepeatedKeys } from './repeated-keys.ts'

export const STRATEGIC_PATCH = 'application/strategic-merge-patch+json'

/** The object after the patch: parts of the old one and of the patch, neither of which is changed. */
export function applyPatch(object: ApiObject, contentType: string | undefined, patch: unknown): ApiObject {
  const patched = patchOf(object, contentType, patch)
  if (!isMap(patched)) throw badRequest('the result of the patch is not an object')
  return patched as ApiObject
}

function patchOf(object: ApiObject, contentType: string | undefined, patch: unknown): unknown {
  switch (contentType) {
    case 'application/json-patch+json':
      return applyJsonPatch(object, patch)
    case 'application/merge-patch+json':
      return applyMergePatch(object, asMap(patch))
    case STRATEGIC_PATCH:
      return strategically(object, asMap(patch))
    default:
      throw unsupportedPatch(['application/json-patch+json', 'application/merge-patch+json', STRATEGIC_PATCH])
  }
}

export function unsupportedPatch(accepted: readonly string[]): StatusError {
  const message = `the body of the request was in an unknown format - accepted media types include: ${accepted.join(', ')}`
  return new StatusError(415, 'UnsupportedMediaType', message)
}

function strategically(object: ApiObject, patch: JsonMap): JsonMap {
  const schema = patchSchemaOf(object.kind ?? '')
  checkDirectives(patch, schema)
  return mergeWithRepeatedKeys(object, patch, schema)
}

function asMap(patch: unknown) {
  if (!isMap(patch)) throw badRequest('the patch must be an object')
  return patch
}
