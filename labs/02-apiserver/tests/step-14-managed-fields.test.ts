/** Step 2.14: who set which field. */
import { describe, expect } from 'vitest'
import type { FieldsEntry } from '#apiserver/given/managed-fields/entries.ts'
import { fieldsOfKind } from '#apiserver/given/schemas/field-types.ts'
import { managerOf, validateManager } from '#apiserver/given/verbs/write-options.ts'
import * as compareModule from '#apiserver/managed-fields/compare.ts'
import type { FieldSet } from '#apiserver/managed-fields/field-set.ts'
import * as fieldSetModule from '#apiserver/managed-fields/field-set.ts'
import * as updateModule from '#apiserver/managed-fields/update.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { expectRows, NOW, randomFor, texts } from './fixtures.ts'

const { compareFields } = withFrozenInputs(compareModule)
const { combine, difference, intersection, union } = withFrozenInputs(fieldSetModule)
const { entriesAfterUpdate } = withFrozenInputs(updateModule)

const SETS = 'structured-merge-diff fieldpath/set.go'
const COMPARE = 'structured-merge-diff typed/compare.go'
const UPDATE = 'structured-merge-diff merge/update.go; apimachinery managedfields/internal/managedfieldsupdater.go'

const deployment = fieldsOfKind({ group: 'apps', version: 'v1', kind: 'Deployment' })!
const pod = fieldsOfKind({ group: '', version: 'v1', kind: 'Pod' })!

const labels: FieldSet = { 'f:metadata': { 'f:labels': { '.': {}, 'f:app': {}, 'f:tier': {} } } }
const replicas: FieldSet = { 'f:spec': { 'f:replicas': {} } }

describe('sets of fields', () => {
  labTest(
    'have a union, an intersection and a difference',
    {
      scenario: 'Two managers, who share one label.',
      rule: 'A node is a member if it has a ".", or no children. A node without members is removed.',
      source: SETS,
    },
    () => {
      const app: FieldSet = { 'f:metadata': { 'f:labels': { 'f:app': {} } }, ...replicas }
      expect(union(labels, app), 'either').toEqual({ ...labels, ...replicas })
      expect(intersection(labels, app), 'both').toEqual({ 'f:metadata': { 'f:labels': { 'f:app': {} } } })
      expect(difference(labels, app), 'the first without the second').toEqual({
        'f:metadata': { 'f:labels': { '.': {}, 'f:tier': {} } },
      })
      expect(difference(app, labels), 'the second without the first').toEqual(replicas)
      expect(difference(app, app), 'one without itself').toEqual({})
    },
  )

  labTest(
    'distinguish a field from the fields in it',
    {
      scenario: 'One manager owns the map of labels, and another one owns a label in it.',
      rule: 'The owner of a field does not automatically own the fields in it, and the other way round.',
      source: SETS,
    },
    () => {
      const map: FieldSet = { 'f:labels': {} }
      const entry: FieldSet = { 'f:labels': { 'f:app': {} } }
      expect(union(map, entry), 'the map or the label').toEqual({ 'f:labels': { '.': {}, 'f:app': {} } })
      expect(intersection(map, entry), 'the map and the label').toEqual({})
      expect(difference({ 'f:labels': { '.': {}, 'f:app': {} } }, map)).toEqual(entry)
      expect(difference({ 'f:labels': { '.': {}, 'f:app': {} } }, entry)).toEqual(map)
      expect(combine(map, entry, (inLeft, inRight) => inLeft !== inRight)).toEqual({
        'f:labels': { '.': {}, 'f:app': {} },
      })
    },
  )

  labTest(
    'are returned unchanged if nothing differs',
    {
      scenario:
        'An operation changes nothing: fields are removed that are not in the set, or added that are in it already.',
      rule: 'If the result is equal to the left set, return this set itself, at every level. So callers can compare with === to see whether it has changed.',
      source: SETS,
    },
    () => {
      const set: FieldSet = { ...labels, ...replicas }
      const isSame = {
        'a difference that removes nothing': difference(set, { 'f:data': {} }) === set,
        'a union that adds nothing': union(set, replicas) === set,
        'an intersection with an equal set': intersection(set, structuredClone(set)) === set,
        'the metadata, when only the spec changes': difference(set, replicas)['f:metadata'] === set['f:metadata'],
      }
      expect(isSame, 'the same object (===), not only an equal one').toEqual({
        'a difference that removes nothing': true,
        'a union that adds nothing': true,
        'an intersection with an equal set': true,
        'the metadata, when only the spec changes': true,
      })
    },
  )

  labTest(
    'obey the laws of sets',
    {
      scenario: 'Random sets of fields, up to four levels deep.',
      rule: 'The intersection and the two differences together are the union, and do not overlap.',
      source: SETS,
    },
    (context) => {
      const random = randomFor(context)
      const randomSet = (depth: number): FieldSet => {
        const set: Record<string, FieldSet> = {}
        for (const name of ['a', 'b', 'c']) {
          if (random.next() < 0.5) set[`f:${name}`] = depth > 0 && random.next() < 0.7 ? randomNode(depth - 1) : {}
        }
        return set
      }
      const randomNode = (depth: number): FieldSet => {
        const below = randomSet(depth)
        return Object.keys(below).length > 0 && random.next() < 0.5 ? { '.': {}, ...below } : below
      }
      // Small sets first: what goes wrong with these is easier to see.
      for (let round = 0; round < 500; round++) {
        const depth = Math.floor(round / 125)
        const a = randomSet(depth)
        const b = randomSet(depth)
        const onlyA = difference(a, b)
        const onlyB = difference(b, a)
        const both = intersection(a, b)
        const sets = `for a = ${JSON.stringify(a)} and b = ${JSON.stringify(b)}`
        expect(union(onlyA, both), `a − b and what they share, ${sets}`).toEqual(a)
        expect(intersection(onlyA, b), `what a − b and b share, ${sets}`).toEqual({})
        expect(intersection(b, a), `what b and a share, as a and b, ${sets}`).toEqual(both)
        expect(union(union(onlyA, both), onlyB), `all three parts, as b and a, ${sets}`).toEqual(union(b, a))
      }
    },
  )
})

describe('a comparison', () => {
  const compare = (before: object | undefined, after: object, { type, empty } = deployment) =>
    compareFields(type, before ?? empty, after)

  labTest(
    'finds written and removed fields',
    {
      scenario: 'A Deployment gets another number of replicas and another label, and loses its annotations.',
      rule: 'Values are compared field by field. Unchanged fields are not in the result.',
      source: COMPARE,
    },
    () => {
      const before = {
        metadata: { labels: { app: 'web' }, annotations: { note: 'x' } },
        spec: { replicas: 1, paused: true },
      }
      const after = { metadata: { labels: { app: 'web', tier: 'front' } }, spec: { replicas: 2, paused: true } }
      expect(compare(before, after)).toEqual({
        written: { 'f:metadata': { 'f:labels': { 'f:tier': {} } }, 'f:spec': { 'f:replicas': {} } },
        removed: { 'f:metadata': { 'f:annotations': { '.': {}, 'f:note': {} } } },
      })
      expect(compare(after, structuredClone(after))).toEqual({ written: {}, removed: {} })
      const selector = { spec: { selector: { matchLabels: { app: 'web' } } } }
      expect(compare(selector, structuredClone(selector)), 'an equal value is no change').toEqual({
        written: {},
        removed: {},
      })
    },
  )

  labTest(
    'identifies the items of a list by their keys',
    {
      scenario:
        'The containers are in another order. One has another image, one has a new port, and one has lost a variable.',
      rule: 'If a list has keys, each item is a field of its own. Its position does not matter.',
      source: COMPARE,
    },
    () => {
      const side = { name: 'side', image: 'side:1', env: [{ name: 'A', value: '1' }] }
      const web = { name: 'web', image: 'web:1' }
      const before = { spec: { containers: [web, side] } }
      const after = {
        spec: {
          containers: [
            { name: 'side', image: 'side:1' },
            { name: 'web', image: 'web:2', ports: [{ containerPort: 80 }] },
          ],
        },
      }
      const port = { '.': {}, 'f:containerPort': {} }
      expect(compare(before, after, pod)).toEqual({
        written: {
          'f:spec': {
            'f:containers': {
              'k:{"name":"web"}': {
                'f:image': {},
                'f:ports': { '.': {}, 'k:{"containerPort":80,"protocol":"TCP"}': port },
              },
            },
          },
        },
        removed: {
          'f:spec': {
            'f:containers': {
              'k:{"name":"side"}': {
                'f:env': { '.': {}, 'k:{"name":"A"}': { '.': {}, 'f:name': {}, 'f:value': {} } },
              },
            },
          },
        },
      })
    },
  )

  labTest(
    'takes some lists and structs as a whole, and sets value by value',
    {
      scenario: 'Arguments, a selector and finalizers change.',
      rule: 'Atomic values are one field. In a set each value is a field.',
      source: COMPARE,
    },
    () => {
      const before = { metadata: { finalizers: ['a', 'b'] }, spec: { selector: { matchLabels: { a: '1' } } } }
      const after = { metadata: { finalizers: ['b', 'c'] }, spec: { selector: { matchLabels: { a: '1', b: '2' } } } }
      expect(compare(before, after)).toEqual({
        written: { 'f:metadata': { 'f:finalizers': { 'v:"c"': {} } }, 'f:spec': { 'f:selector': {} } },
        removed: { 'f:metadata': { 'f:finalizers': { 'v:"a"': {} } } },
      })
      const args = (...words: string[]) => ({ spec: { containers: [{ name: 'web', args: words }] } })
      expect(compare(args('a', 'b'), args('b', 'a'), pod).written).toEqual({
        'f:spec': { 'f:containers': { 'k:{"name":"web"}': { 'f:args': {} } } },
      })
    },
  )

  labTest(
    'distinguishes false, 0 and empty values from missing ones',
    {
      scenario: 'Replicas become 0, paused becomes false, a label becomes empty.',
      rule: 'Only undefined means missing. Replicas of 0 are a written value.',
      source: COMPARE,
    },
    () => {
      const before = { metadata: { labels: { app: 'web' } }, spec: { replicas: 2, paused: true } }
      const after = { metadata: { labels: { app: '' } }, spec: { replicas: 0, paused: false } }
      const all = { 'f:metadata': { 'f:labels': { 'f:app': {} } }, 'f:spec': { 'f:replicas': {}, 'f:paused': {} } }
      expect(compare(before, after), 'from yes to no').toEqual({ written: all, removed: {} })
      expect(compare(after, before), 'from no to yes').toEqual({ written: all, removed: {} })
      const zero = { spec: { replicas: 0 } }
      expect(compare({ spec: { paused: true } }, zero), 'from paused to replicas: 0').toEqual({
        written: replicas,
        removed: { 'f:spec': { 'f:paused': {} } },
      })
      expect(compare(zero, { spec: {} }), 'from replicas: 0 to none').toEqual({ written: {}, removed: replicas })
      noteRule('Only undefined means that there is no value. A custom resource may store null.')
      expect(compare(zero, { spec: { replicas: null } }), 'from 0 to null').toEqual({ written: replicas, removed: {} })
      noteRule('A value that was only sent again is not written, even if it contains null.')
      const withNull = () => ({ spec: { selector: { matchLabels: null } } })
      expect(compare(withNull(), withNull()), 'the same selector again').toEqual({ written: {}, removed: {} })
      noteRule('A map that is empty still exists. It is written or removed itself only if it is new or gone.')
      const app = { 'f:metadata': { 'f:labels': { 'f:app': {} } } }
      const map = { 'f:metadata': { 'f:labels': {} } }
      const changesOf = (sides: { before: object; after: object }) =>
        compare({ metadata: sides.before }, { metadata: sides.after })
      expectRows(changesOf, [
        [
          { before: { labels: { app: 'web' } }, after: { labels: {} } },
          { written: {}, removed: app },
        ],
        [
          { before: { labels: {} }, after: { labels: { app: 'web' } } },
          { written: app, removed: {} },
        ],
        [
          { before: {}, after: { labels: {} } },
          { written: map, removed: {} },
        ],
        [
          { before: { labels: {} }, after: {} },
          { written: {}, removed: map },
        ],
      ])
    },
  )

  labTest(
    'ignores the order of the keys in a map',
    {
      scenario: 'A selector, which is one field, is sent back with its labels in another order.',
      rule: 'Equal values are no change, and maps have no order: Go programs sort their keys, others do not.',
      source: COMPARE,
    },
    () => {
      const selector = (matchLabels: object) => ({ spec: { selector: { matchLabels } } })
      expect(compare(selector({ tier: 'front', app: 'web' }), selector({ app: 'web', tier: 'front' }))).toEqual({
        written: {},
        removed: {},
      })
    },
  )

  labTest(
    'makes the creator the owner of the sent fields only',
    {
      scenario: 'A new Deployment, compared with what every Deployment has.',
      rule: 'A new map is owned itself. spec and template exist in every object, so they are not. Names have no owner.',
      source: `${COMPARE}; apimachinery managedfields/internal/stripmeta.go`,
    },
    () => {
      const created = {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata: { name: 'web', namespace: 'default', uid: 'uid-1', labels: { app: 'web' } },
        spec: {
          replicas: 1,
          template: { spec: { securityContext: {}, containers: [{ name: 'web', resources: {} }] } },
        },
      }
      expect(compare(undefined, created).written).toEqual({
        'f:metadata': { 'f:labels': { '.': {}, 'f:app': {} } },
        'f:spec': {
          'f:replicas': {},
          'f:template': {
            'f:spec': {
              'f:securityContext': {},
              'f:containers': { 'k:{"name":"web"}': { '.': {}, 'f:name': {}, 'f:resources': {} } },
            },
          },
        },
      })
    },
  )

  labTest(
    'works with fields whose names exist in every JavaScript object',
    {
      scenario: 'Labels "constructor" and "toString" are added.',
      rule: 'A field is there if the object itself has it.',
      source: COMPARE,
    },
    () => {
      expect(
        compare({ metadata: { labels: {} } }, { metadata: { labels: { constructor: 'x', toString: 'y' } } }),
      ).toEqual({
        written: { 'f:metadata': { 'f:labels': { 'f:constructor': {}, 'f:toString': {} } } },
        removed: {},
      })
    },
  )
})

describe('an update', () => {
  const ann = { manager: 'ann', operation: 'Update', apiVersion: 'apps/v1' } as const
  const entry = (manager: string, fieldsV1: FieldSet, more: Partial<FieldsEntry> = {}): FieldsEntry => ({
    manager,
    operation: 'Update',
    apiVersion: 'apps/v1',
    time: '2025-06-01T00:00:00Z',
    fieldsType: 'FieldsV1',
    fieldsV1,
    ...more,
  })
  const changed =
    (written: FieldSet, removed: FieldSet = {}) =>
    () => ({ written, removed })

  labTest(
    'makes the writer the owner, and nobody else',
    {
      scenario: 'Bob has set replicas and labels. Ann sets other replicas.',
      rule: 'The last writer of a field owns it. An entry without fields is removed.',
      source: UPDATE,
    },
    () => {
      const bob = entry('bob', { ...labels, ...replicas })
      const after = entriesAfterUpdate([bob], changed(replicas), ann, NOW)
      expect(after).toEqual([{ ...bob, fieldsV1: labels }, entry('ann', replicas, { time: NOW })])
      expect(entriesAfterUpdate([entry('bob', replicas)], changed(replicas), ann, NOW)).toEqual([
        entry('ann', replicas, { time: NOW }),
      ])
    },
  )

  labTest(
    'adds to what the writer owns already',
    {
      scenario: 'Ann, who owns labels, writes the replicas; then she writes a label again.',
      rule: 'A writer has one entry for each version, operation and subresource; its time is that of the last field it got.',
      source: UPDATE,
    },
    () => {
      noteInput('bob owns the data, and ann, whose entry comes second, the labels')
      const bob = entry('bob', { 'f:data': {} })
      expect(entriesAfterUpdate([bob, entry('ann', labels)], changed(replicas), ann, NOW)).toEqual([
        bob,
        entry('ann', { ...labels, ...replicas }, { time: NOW }),
      ])
      noteInput('ann writes through the subresource status')
      const status = entriesAfterUpdate(
        [entry('ann', labels)],
        changed(replicas),
        { ...ann, subresource: 'status' },
        NOW,
      )
      expect(status.map(({ subresource }) => subresource)).toEqual([undefined, 'status'])
      noteInput('the entry of ann has the operation Apply')
      const applied = entry('ann', labels, { operation: 'Apply' })
      expect(entriesAfterUpdate([applied], changed(replicas), ann, NOW)).toHaveLength(2)
      noteInput('the entry of ann has another API version')
      const older = entry('ann', labels, { apiVersion: 'apps/v1beta1' })
      expect(
        entriesAfterUpdate([older], changed(replicas), ann, NOW),
        'paths of two versions do not fit into one entry',
      ).toEqual([older, entry('ann', replicas, { time: NOW })])
      noteRule('The result is sorted by inOrder.')
      const applier = entry('zoe', labels, { operation: 'Apply' })
      const managers = entriesAfterUpdate([bob, applier], changed(replicas), ann, NOW).map(({ manager }) => manager)
      expect(managers, 'the managers, of whom zoe applies').toEqual(['zoe', 'bob', 'ann'])
    },
  )

  labTest(
    'removes fields that the writer has deleted in the same write',
    {
      scenario: 'Ann, who owns labels and replicas, removes the labels and writes other replicas.',
      rule: 'A removed field has no owner. The writer’s entry loses it, too.',
      source: UPDATE,
    },
    () => {
      const own = entry('ann', { ...labels, ...replicas })
      expect(entriesAfterUpdate([own], changed(replicas, labels), ann, NOW)).toEqual([
        entry('ann', replicas, { time: NOW }),
      ])
    },
  )

  labTest(
    'changes no entry if nothing has changed, and no time if fields were only removed',
    {
      scenario: 'Ann writes the values that are there already. Then she removes all labels, her own and those of Bob.',
      rule: 'The time changes only if a field got a value. Otherwise, every update without changes would be a write.',
      source: UPDATE,
    },
    () => {
      const entries = [entry('ann', replicas), entry('bob', labels)]
      const after = entriesAfterUpdate(entries, changed({}), ann, NOW)
      expect(after).toEqual(entries)
      expect(
        after.every((one, index) => one === entries[index]),
        'the entries are the same objects',
      ).toBe(true)
      expect(entriesAfterUpdate(entries, changed({}, labels), ann, NOW)).toEqual([entry('ann', replicas)])
      noteRule('The result is sorted by inOrder, also if nothing was written.')
      expect(entriesAfterUpdate([...entries].reverse(), changed({}), ann, NOW)).toEqual(entries)
      noteRule('A removed field belongs to nobody, not to the writer that has removed it.')
      expect(entriesAfterUpdate([entry('bob', labels)], changed(replicas, labels), ann, NOW)).toEqual([
        entry('ann', replicas, { time: NOW }),
      ])
    },
  )

  labTest(
    'is seen by each entry in its own version',
    {
      scenario: 'An object of two versions, in which a field has two names; and an entry of a version that is gone.',
      rule: 'The paths of an entry belong to its API version. Entries of unknown versions are removed.',
      source: 'structured-merge-diff merge/update.go; apimachinery managedfields/internal/versionconverter.go',
    },
    () => {
      const old = entry('bob', { 'f:count': {}, 'f:other': {} }, { apiVersion: 'apps/v1beta1' })
      const lost = entry('eve', { 'f:count': {} }, { apiVersion: 'apps/v0' })
      const changesIn = (version: string) =>
        version === 'apps/v1'
          ? { written: replicas, removed: {} }
          : version === 'apps/v1beta1'
            ? { written: { 'f:count': {} }, removed: {} }
            : undefined
      expect(entriesAfterUpdate([old, lost], changesIn, ann, NOW)).toEqual([
        { ...old, fieldsV1: { 'f:other': {} } },
        entry('ann', replicas, { time: NOW }),
      ])
      noteRule('The writer owns the written fields by their names in its own API version.')
      expect(entriesAfterUpdate([], changesIn, { ...ann, apiVersion: 'apps/v1beta1' }, NOW)).toEqual([
        entry('ann', { 'f:count': {} }, { apiVersion: 'apps/v1beta1', time: NOW }),
      ])
    },
  )

  labTest(
    'limits the number of entries',
    {
      scenario: 'Ten managers with different names have written, one a minute. Then Ann writes.',
      rule: 'There are at most ten entries for updates. The oldest ones are merged into one, called "ancient-changes".',
      source: 'apimachinery managedfields/internal/capmanagers.go',
    },
    () => {
      const others = [...'abcdefghij'].map((name, minute) =>
        entry(name, { [`f:${name}`]: {} }, { time: `2025-06-01T00:0${minute}:00Z` }),
      )
      const after = entriesAfterUpdate(others, changed(replicas), ann, NOW)
      expect(after).toHaveLength(10)
      expect(after[0]).toEqual(entry('ancient-changes', { 'f:a': {}, 'f:b': {} }, { time: '2025-06-01T00:01:00Z' }))
      expect(after.at(-1)).toEqual(entry('ann', replicas, { time: NOW }))
    },
  )

  labTest(
    'has the name of its manager',
    {
      scenario: 'Requests with and without ?fieldManager=, with the User-Agent of kubectl, and without any.',
      rule: 'The name is ?fieldManager=…, or the first part of the User-Agent. It has at most 128 bytes, and all characters are printable.',
      source: 'apiserver pkg/endpoints/handlers/create.go (managerOrUserAgent)',
    },
    () => {
      const userAgent = 'kubectl/v1.32.0 (linux/amd64) kubernetes/70d3cc9'
      expect(managerOf({ query: {}, userAgent })).toBe('kubectl')
      expect(managerOf({ query: { fieldManager: ['deployer'] }, userAgent })).toBe('deployer')
      expect(managerOf({ query: {}, userAgent: `${'x'.repeat(200)}/1` })).toHaveLength(128)
      expect(texts(validateManager('a\nb'))).toEqual([
        'fieldManager: Invalid value: "a\\nb": invalid character U+000A (at position 1)',
      ])
      expect(texts(validateManager('x'.repeat(129)))).toEqual([
        'fieldManager: Too long: may not be more than 128 bytes',
      ])
    },
  )
})
