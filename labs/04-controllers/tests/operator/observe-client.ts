/** The journal has only the writes that have changed something. This client also sees the other requests to write. */
import type { ApiObject, ObjectMeta } from '#kit/api/objects.ts'
import type { Resource } from '#kit/api/resources.ts'
import { hasReason } from '#kit/api/status-error.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { describeError } from '#kit/contracts/log.ts'
import type { Judge } from '#simulation/judge/judge.ts'
import type { WriteTarget } from '#simulation/judge/last-write.ts'

/** The same client. It tells `onWrite` of each request to write, and puts refusals into the timeline. */
export function observeClient(
  client: ApiClient,
  judge: Judge,
  onWrite: (description: string, body: unknown, target?: WriteTarget) => void,
): ApiClient {
  const counted = async <T>(
    description: string,
    body: unknown,
    answer: Promise<T>,
    target?: WriteTarget,
  ): Promise<T> => {
    onWrite(description, body, target)
    try {
      return await answer
    } catch (error) {
      const why = hasReason(error, 'Conflict', 'AlreadyExists', 'NotFound') ? error.reason : describeError(error)
      judge.record(`the operator fails to ${description}: ${why}`)
      throw error
    }
  }
  function write<T>(verb: string, { kind }: Resource, ref: ObjectMeta | undefined, body: unknown, answer: Promise<T>) {
    const target = { kind, namespace: ref?.namespace, name: String(ref?.name) }
    return counted(`${verb} ${kind} ${target.name}`, body, answer, target)
  }
  const metadataOf = (object: unknown) => (object as ApiObject | undefined)?.metadata
  return {
    ...client,
    create: (resource, object, ref) =>
      write('create', resource, { ...ref, ...metadataOf(object) }, object, client.create(resource, object, ref)),
    update: (resource, object, part) =>
      write('update', resource, metadataOf(object), object, client.update(resource, object, part)),
    patch: (resource, ref, type, patch, options) =>
      write('patch', resource, ref, patch, client.patch(resource, ref, type, patch, options)),
    delete: (resource, ref, options) => write('delete', resource, ref, options, client.delete(resource, ref, options)),
    raw: (method, path, ...rest) =>
      method === 'GET'
        ? client.raw(method, path, ...rest)
        : counted(`${method} ${path}`, rest[0], client.raw(method, path, ...rest)),
  }
}
