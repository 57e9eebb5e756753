/**
 * What a component has been told: the objects of the lists and watch events that have reached it.
 *
 * This is the best cache that the component could have. Its own variables are never looked at.
 */
import { objectKey, type Stored } from '#kit/api/objects.ts'
import type { Resource } from '#kit/api/resources.ts'

type AnyObject = Stored<object>

export class ToldObjects {
  readonly #byResource = new Map<Resource, Map<string, AnyObject>>()
  /** By uid: the answer to the last `get`. Such an answer is not part of a cache. */
  readonly #lastGets = new Map<string, AnyObject>()

  list<T>(resource: Resource): Stored<T>[] {
    return [...this.#of(resource).values()] as Stored<T>[]
  }

  /** @param isCovered whether the list would have this object if it still existed */
  hearList(resource: Resource, items: readonly AnyObject[], isCovered: (object: AnyObject) => boolean): void {
    const objects = this.#of(resource)
    const listed = new Set(items.map(objectKey))
    for (const [key, object] of objects) if (!listed.has(key) && isCovered(object)) objects.delete(key)
    for (const item of items) objects.set(objectKey(item), item)
  }

  hearEvent(resource: Resource, type: string, object: AnyObject): void {
    if (type === 'DELETED') this.#of(resource).delete(objectKey(object))
    else this.#of(resource).set(objectKey(object), object)
  }

  hearGet(object: AnyObject): void {
    this.#lastGets.set(object.metadata.uid, object)
  }

  /** Each object that the component has read with `get`, as it was in the last answer. */
  lastGets(): AnyObject[] {
    return [...this.#lastGets.values()]
  }

  /** A component that has crashed knows nothing. */
  clear(): void {
    this.#byResource.clear()
    this.#lastGets.clear()
  }

  #of(resource: Resource): Map<string, AnyObject> {
    const objects = this.#byResource.get(resource) ?? new Map()
    this.#byResource.set(resource, objects)
    return objects
  }
}
