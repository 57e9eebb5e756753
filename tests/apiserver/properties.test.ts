/**
 * What holds for every input of the parsers and patches. A failure prints its seed and the smallest input; SEED=… tries
 * others.
 */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { patchSchemaOf } from '#apiserver/given/patch/patch-schema.ts'
import { applyMergePatch, type JsonMap } from '#apiserver/patch/merge-patch.ts'
import { strategicMerge } from '#apiserver/patch/strategic-merge.ts'
import { parseLabelSelector } from '#apiserver/selectors/label-selector.ts'
import { formatIp, parseCidr, parseIp } from '#kit/api/ip-address.ts'
import { canonicalQuantity, parseQuantity } from '#kit/api/quantity.ts'
import { StatusError } from '#kit/api/status-error.ts'
import { parseDuration } from '#kit/go-duration.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'

function forAll<T>(inputs: fc.Arbitrary<T>, check: (input: T) => void): void {
  fc.assert(fc.property(inputs, check), { seed: Number(process.env.SEED ?? 1), numRuns: 200 })
}

const name = fc.constantFrom('a', 'b', 'c', 'd')

describe('parsers', () => {
  it('the canonical form of a quantity has the same value, and is its own canonical form', () => {
    forAll(fc.stringMatching(/^-?\d{1,6}(\.\d{1,4})?(|n|u|m|k|M|G|T|Ki|Mi|Gi|Ti|e-?\d)$/), (text) => {
      const canonical = canonicalQuantity(text)
      expect(parseQuantity(canonical).nanos).toBe(parseQuantity(text).nanos)
      expect(parseQuantity(canonicalQuantity(canonical))).toEqual(parseQuantity(canonical))
    })
  })

  it('an address is read as it was written, and lies in its own ranges', () => {
    forAll(fc.tuple(fc.oneof(fc.ipV4(), fc.ipV6()), fc.nat(32)), ([text, length]) => {
      const address = parseIp(text)!
      expect(parseIp(formatIp(address))).toEqual(address)
      const { first, last } = parseCidr(`${formatIp(address)}/${length}`)!
      expect(first <= address.number && address.number <= last).toBe(true)
    })
  })

  it('a duration is the sum of its parts', () => {
    forAll(fc.tuple(fc.nat(1000), fc.nat(1000), fc.nat(1000)), ([hours, minutes, ms]) => {
      expect(parseDuration(`${hours}h${minutes}m${ms}ms`)).toEqual({ ms: (hours * 60 + minutes) * 60_000 + ms })
    })
  })

  it('any text is a label selector or a bad request', () => {
    const token = fc.oneof(name, fc.constantFrom('=', '==', '!=', '!', ' in ', ' notin ', '(', ')', ',', '>', '1', ' '))
    forAll(fc.string({ unit: token }), (text) => {
      try {
        for (const { key } of parseLabelSelector(text)) expect(text).toContain(key)
      } catch (error) {
        expect(error).toBeInstanceOf(StatusError)
        expect(error).toMatchObject({ code: 400 })
      }
    })
  })
})

describe('patches', () => {
  const { map } = fc.letrec<{ map: JsonMap; value: unknown }>((tie) => ({
    map: fc.dictionary(name, tie('value'), { noNullPrototype: true }),
    value: fc.oneof({ maxDepth: 3 }, fc.nat(3), fc.constant(null), fc.array(fc.nat(3)), tie('map')),
  }))

  it('a merge patch stores no null, changes nothing the second time, and leaves its arguments alone', () => {
    forAll(fc.tuple(map, map), ([first, patch]) => {
      const once = applyMergePatch(deepFreeze(applyMergePatch({}, first)), deepFreeze(patch))
      expect(JSON.stringify(once)).not.toContain('null')
      expect(applyMergePatch(once, patch)).toEqual(once)
    })
  })

  it('without merge keys, a strategic merge patch is a merge patch', () => {
    forAll(fc.tuple(map, map), ([target, patch]) => {
      expect(strategicMerge(target, patch, { fields: {} })).toEqual(applyMergePatch(target, patch))
    })
  })

  it('a strategic merge patch keeps every container once, and the image of the patch wins', () => {
    const containers = fc.uniqueArray(fc.record({ name, image: name }), { selector: ({ name }) => name })
    forAll(fc.tuple(containers, containers), ([before, changes]) => {
      const pod = strategicMerge(
        { spec: { containers: before } },
        { spec: { containers: changes } },
        patchSchemaOf('Pod'),
      )
      const images = (list: typeof before) => list.map(({ name, image }) => [name, image] as const)
      const merged = (pod.spec as { containers: typeof before }).containers
      expect(images(merged).sort()).toEqual([...new Map(images([...before, ...changes]))].sort())
    })
  })
})
