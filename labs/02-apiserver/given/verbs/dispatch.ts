/**
 * The handler of each verb, for all stored kinds.
 *
 * Source: apiserver `pkg/endpoints/installer.go` (registerResourceHandlers).
 */
import { hasReason } from '#kit/api/status-error.ts'
import type { ApiResponse } from '#kit/contracts/apiserver.ts'
import { definedOnly } from '#kit/defined-only.ts'
import { methodNotAllowed } from '../errors.ts'
import { answer, type Call, writtenAnswer } from './context.ts'
import { createObject } from './create.ts'
import { type DeletionOptions, deleteObject, deleteOptionsOf, deletionAnswer } from './delete.ts'
import { patchObject } from './patch.ts'
import { getObject, listObjects } from './read.ts'
import { putObject } from './update.ts'
import { watchObjects } from './watch.ts'

const handlers: Readonly<Record<string, (call: Call) => Promise<ApiResponse>>> = {
  get: async ({ context, target, request }) => answer(target, await getObject(context, target, request.query)),
  list: async ({ context, target, request }) => answer(target, await listObjects(context, target, request.query)),
  watch: async ({ context, target, request }) => ({
    kind: 'watch',
    row: target.row,
    ...(await watchObjects(context, target, request.query)),
  }),
  create: async ({ context, target, request, options }) =>
    writtenAnswer(target, await createObject(context, target, request.body, options)),
  update: async ({ context, target, request, options }) =>
    writtenAnswer(target, await putObject(context, target, request.body, options)),
  patch: async ({ context, target, request, options }) =>
    writtenAnswer(target, await patchObject(context, target, request.contentType, request.body, options)),
  delete: handleDelete,
  deletecollection: handleDeleteCollection,
}

export function handleVerb(call: Call): Promise<ApiResponse> {
  const { info, target } = call
  const handler = handlers[info.verb]
  const needsName = info.verb === 'update' || info.verb === 'patch'
  const isRightPath = info.verb === 'create' ? !target.name : !needsName || target.name
  if (!handler || !isRightPath || !target.row.verbs.some((verb) => verb === info.verb)) throw methodNotAllowed()
  return handler(call)
}

const JOB_KEEPS_PODS =
  'child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning'

async function handleDelete(call: Call): Promise<ApiResponse> {
  const { context, target } = call
  const options = deletionOptions(call)
  const keepsPods = target.row.resource.kind === 'Job' && options.propagationPolicy === undefined
  if (keepsPods) options.warn?.(JOB_KEEPS_PODS)
  const deletion = await deleteObject(context, target, options)
  return answer(target, deletionAnswer(target.row, deletion), options.saysAccepted && !deletion.removed ? 202 : 200)
}

function deletionOptions({ request, user, options: { warn, annotate } }: Call): DeletionOptions {
  return definedOnly({ ...deleteOptionsOf(request), user, warn, annotate })
}

/**
 * Deletes the objects that a list with the same query finds (with a `limit`, its first page), one by one, and answers
 * with that list.
 */
async function handleDeleteCollection(call: Call): Promise<ApiResponse> {
  const { context, target, request } = call
  const options = deletionOptions(call)
  const list = await listObjects(context, target, request.query)
  for (const { metadata } of list.items) {
    try {
      await deleteObject(context, { ...target, name: metadata?.name ?? '' }, options)
    } catch (error) {
      // Another client has deleted the object already.
      if (!hasReason(error, 'NotFound')) throw error
    }
  }
  return answer(target, list)
}
