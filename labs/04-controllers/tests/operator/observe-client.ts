/** The journal has only the writes that have changed something. This client also sees the other requests to write. */
import type { ApiObject } from '#kit/api/objects.ts'
import type { Resource } from '#kit/api/resources.ts'
import { hasReason } from '#kit/api/status-error.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { describeError } from '#kit/contracts/log.ts'
import type { Judge } from '#simulation/judge/judge.ts'

/** The same client. It tells `onWrite` of each request to write, and puts refusals into the timeline. */
export function observeClient(
  client: ApiClient,
  judge: Judge,
  onWrite: (description: string, body: unknown) => void,
): ApiClient {
  const counted = async <T>(description: string, body: unknown, answer: Promise<T>): Promise<T> => {
    onWrite(description, body)
    try {
      return await answer
    } catch (error) {
      const why = hasReason(error, 'Conflict', 'AlreadyExists', 'NotFound') ? error.reason : describeError(error)
      judge.record(`the operator fails to ${description}: ${why}`)
      throw error
    }
  }
  const about = ({ kind }: Resource, object: unknown) => `${kind} ${(object as ApiObject)?.metadata?.name}`
  return {
    ...client,
    create: (resource, object, ref) =>
      counted(`create ${about(resource, object)}`, object, client.create(resource, object, ref)),
    update: (resource, object, part) =>
      counted(`update ${about(resource, object)}`, object, client.update(resource, object, part)),
    patch: (resource, ref, type, patch, options) =>
      counted(`patch ${resource.kind} ${ref.name}`, patch, client.patch(resource, ref, type, patch, options)),
    delete: (resource, ref, options) =>
      counted(`delete ${resource.kind} ${ref.name}`, options, client.delete(resource, ref, options)),
    raw: (method, path, ...rest) =>
      method === 'GET'
        ? client.raw(method, path, ...rest)
        : counted(`${method} ${path}`, rest[0], client.raw(method, path, ...rest)),
  }
}
