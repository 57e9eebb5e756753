/**
 * A range whose bitmap is stored in etcd. Each allocation is an update that succeeds only if the bitmap has not changed
 * in the meantime. So two API servers never allocate the same number.
 *
 * Source: kubernetes `pkg/registry/core/service/allocator/storage/storage.go`; kind RangeAllocation.
 */

import { type Bitmap, freeOffset, isTaken, withOffset } from '#apiserver/services/free-offset.ts'
import type { ObjectStore } from '#apiserver/storage/object-store.ts'
import type { ApiObject, Stored } from '#kit/api/objects.ts'

interface RangeAllocation extends ApiObject {
  /** "10.96.0.0/16" or "30000-32767". */
  readonly range: string
  /** The bitmap in base64. */
  readonly data: string
}

/** The store of the bitmaps. */
export type Bitmaps = Pick<ObjectStore, 'get' | 'guaranteedUpdate'>

/** Bitmaps for a dry run: it sees all allocations, and its own are discarded. */
export function unsavedBitmaps(objects: Bitmaps): Bitmaps {
  const changed = new Map<string, Stored<ApiObject>>()
  const get: Bitmaps['get'] = async (key) => changed.get(key) ?? objects.get(key)
  return {
    get,
    async guaranteedUpdate(key, update) {
      const outcome = await update(await get(key))
      const bitmap = ('put' in outcome ? outcome.put : {}) as Stored<ApiObject>
      changed.set(key, bitmap)
      return bitmap
    },
  }
}

export class RangeAllocator {
  readonly #objects: Bitmaps
  readonly #key: string
  readonly #range: string
  readonly #size: number
  readonly #random: () => number

  constructor(objects: Bitmaps, options: { key: string; range: string; size: number; random: () => number }) {
    this.#objects = objects
    this.#key = options.key
    this.#range = options.range
    this.#size = options.size
    this.#random = options.random
  }

  /** Allocates this number. False if it is allocated already. */
  async take(offset: number): Promise<boolean> {
    let won = false
    await this.#update((bitmap) => {
      won = !isTaken(bitmap, offset)
      return won ? withOffset(bitmap, offset, true) : bitmap
    })
    return won
  }

  /** Allocates any free number. Undefined if the range is full. */
  async takeAny(): Promise<number | undefined> {
    let offset: number | undefined
    await this.#update((bitmap) => {
      offset = freeOffset(bitmap, this.#size, this.#random())
      return offset === undefined ? bitmap : withOffset(bitmap, offset, true)
    })
    return offset
  }

  async release(offset: number): Promise<void> {
    await this.#update((bitmap) => withOffset(bitmap, offset, false))
  }

  /** Replaces the bitmap: after a crash, it may contain numbers that no Service has. */
  async repair(offsets: readonly number[]): Promise<void> {
    await this.#update(() => {
      const bitmap = this.#empty()
      for (const offset of offsets) bitmap[offset >> 3] = (bitmap[offset >> 3] ?? 0) | (1 << (offset & 7))
      return bitmap
    })
  }

  async #update(change: (bitmap: Bitmap) => Bitmap): Promise<void> {
    await this.#objects.guaranteedUpdate(this.#key, async (current) => {
      const data = (current as Partial<RangeAllocation> | undefined)?.data
      // A bitmap must be a plain Uint8Array, because a Buffer may share its memory with others.
      const bitmap = data === undefined ? this.#empty() : new Uint8Array(Buffer.from(data, 'base64'))
      const put: RangeAllocation = {
        kind: 'RangeAllocation',
        apiVersion: 'v1',
        metadata: {},
        range: this.#range,
        data: Buffer.from(change(bitmap)).toString('base64'),
      }
      return { put }
    })
  }

  #empty(): Bitmap {
    return new Uint8Array(Math.ceil(this.#size / 8))
  }
}
