/**
 * Carries out the actions of a decision through the API. Given. No other code of the controllers writes.
 *
 * Actions run in order; the writes of a `together` run at the same time. The first failure ends the run and is thrown,
 * so that the control loop tries again. Some answers of the server are no failures, because nothing is left to do: the
 * object to delete or change is gone, or the namespace of an object to create is being deleted.
 */
import { type ApiObject, controllerOf, type OwnerReference, type Stored } from '#kit/api/objects.ts'
import { apiVersionOf, type Resource, resources } from '#kit/api/resources.ts'
import { hasReason, StatusError } from '#kit/api/status-error.ts'
import { type EventRecorder, eventSubjectOf } from '#kit/client/event-recorder.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Action, AnyObject, EventNote, ResourceName, Write } from '#kit/contracts/controllers.ts'
import { describeError } from '#kit/contracts/log.ts'

/** Gets the result of each write, for example to count expectations down. */
export type Observer = (write: Write, outcome: { stored?: Stored<AnyObject> } | { error: unknown }) => void

export type ResourceOf = (name: ResourceName) => Resource

export type Executor = ReturnType<typeof createExecutor>

export function createExecutor(client: ApiClient, events: EventRecorder, resourceOf: ResourceOf) {
  const say = ({ about, type, reason, message }: EventNote) =>
    events.record(eventSubjectOf(about), type, reason, message)

  async function write(action: Write, observe: Observer): Promise<void> {
    try {
      const stored = await send(client, resourceOf(action.resource), action)
      observe(action, stored ? { stored } : {})
      if (action.onSuccess) say(fill(action.onSuccess, { name: stored?.metadata.name ?? '' }))
    } catch (error) {
      observe(action, { error })
      if (isAlreadySo(action, error)) return
      const note = 'onFailure' in action ? action.onFailure : undefined
      if (note) say(fill(note, { error: describeError(error) }))
      throw error
    }
  }

  return {
    /** Rejects with the first failure. */
    async perform(actions: readonly Action[], observe: Observer = () => {}): Promise<void> {
      const confirmed = new Set<string>()
      for (const action of actions) {
        const adopter = adopterIn(action)
        if (adopter && !confirmed.has(adopter.uid)) {
          await confirmExistence(client, adopter)
          confirmed.add(adopter.uid)
        }
        if (action.do === 'note') say(action.note)
        else if (action.do === 'together') await all(action.writes.map((one) => write(one, observe)))
        else await write(action, observe)
      }
    },
  }
}

type Adopter = OwnerReference & { readonly namespace: string | undefined }

/** The controller that the action gives to an object, if it is an adoption. */
function adopterIn(action: Action): Adopter | undefined {
  if (action.do !== 'patch' || action.type !== 'application/strategic-merge-patch+json') return undefined
  const owner = controllerOf(action.patch as ApiObject)
  return owner && { ...owner, namespace: action.namespace }
}

/**
 * The cache may show the orphans of an owner before it shows the owner's deletion. If that owner adopted them again, the
 * garbage collector would delete them. So the server is asked. Source: kubernetes `controller_ref_manager.go`
 * (CanAdopt).
 */
async function confirmExistence(client: ApiClient, { apiVersion, kind, namespace, name, uid }: Adopter): Promise<void> {
  const resource = Object.values(resources).find((one) => one.kind === kind && apiVersionOf(one) === apiVersion)
  if (!resource) return
  const owner = await client.get(resource, { namespace, name }).catch((error: unknown) => {
    if (!hasReason(error, 'NotFound')) throw error
  })
  if (owner?.metadata.uid !== uid || owner.metadata.deletionTimestamp) {
    throw new StatusError(409, 'Conflict', `${kind} ${name} is deleted, and cannot adopt anything`)
  }
}

function send(client: ApiClient, resource: Resource, action: Write): Promise<Stored<AnyObject> | undefined> {
  switch (action.do) {
    case 'create':
      return client.create<AnyObject>(resource, action.object)
    case 'update':
      return client.update<AnyObject>(resource, action.object, action.subresource)
    case 'patch':
      return client.patch<AnyObject>(resource, action, action.type, action.patch)
    case 'delete':
      return client.delete(resource, action, action.options).then(() => undefined)
  }
}

function isAlreadySo(action: Write, error: unknown): boolean {
  switch (action.do) {
    case 'delete':
      // Conflict: the precondition failed, so the object with that name is another one now.
      return (
        hasReason(error, 'NotFound') || (hasReason(error, 'Conflict') && action.options?.preconditions !== undefined)
      )
    case 'patch':
    case 'update':
      return hasReason(error, 'NotFound')
    case 'create':
      return hasReason(error, 'Forbidden') && error.message.includes('because it is being terminated')
  }
}

/** Waits for all writes, also after one has failed: their observers must have been called before the next reconcile. */
async function all(writes: readonly Promise<void>[]): Promise<void> {
  const outcomes = await Promise.allSettled(writes)
  const failed = outcomes.find((outcome) => outcome.status === 'rejected')
  if (failed) throw failed.reason
}

function fill(note: EventNote, words: Record<string, string>): EventNote {
  return { ...note, message: note.message.replace(/\{(\w+)\}/g, (placeholder, word) => words[word] ?? placeholder) }
}
