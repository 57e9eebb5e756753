/** Step 2.15: server-side apply. */

import { describe, expect } from 'vitest'
import { applyConflict, pathsOf } from '#apiserver/given/managed-fields/conflicts.ts'
import type { FieldsEntry } from '#apiserver/given/managed-fields/entries.ts'
import { withLastApplied, withoutLastApplied } from '#apiserver/given/managed-fields/last-applied.ts'
import { fieldsOfKind } from '#apiserver/given/schemas/field-types.ts'
import * as applyModule from '#apiserver/managed-fields/apply.ts'
import type { FieldSet } from '#apiserver/managed-fields/field-set.ts'
import * as fieldSetModule from '#apiserver/managed-fields/field-set.ts'
import * as fieldsOfModule from '#apiserver/managed-fields/fields-of.ts'
import * as mergeModule from '#apiserver/managed-fields/merge.ts'
import type { FieldType } from '#kit/contracts/field-types.ts'
import { expectSameItems } from '#testing/by-meaning.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteRule } from '#testing/lab-test.ts'
import { expectRows, NOW } from './fixtures.ts'

const { appliedObject, conflictsOf, entriesAfterApply } = withFrozenInputs(applyModule)
const { union } = withFrozenInputs(fieldSetModule)
const { fieldsOf } = withFrozenInputs(fieldsOfModule)
const { mergeApplied, mergeItems } = withFrozenInputs(mergeModule)

const FIELDS = 'structured-merge-diff typed/tofieldset.go'
const MERGE = 'structured-merge-diff typed/merge.go'
const APPLY = 'structured-merge-diff merge/update.go; KEP-555'

const { type } = fieldsOfKind({ group: '', version: 'v1', kind: 'Pod' })!

const container = (name: string, more: object = {}) => ({ name, image: `${name}:1`, ...more })
const pod = (...containers: object[]) => ({ spec: { containers } })

describe('a configuration', () => {
  labTest(
    'owns its simple values, list items and map entries',
    {
      scenario: 'A pod with a label, a container with a port, and a volume.',
      rule: 'It owns simple values and list items. It owns a struct only if the struct is empty. It does not own names and the kind.',
      source: FIELDS,
    },
    () => {
      const config = {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name: 'web', labels: { app: 'web' }, finalizers: ['a/b'] },
        spec: {
          nodeSelector: { disk: 'ssd' },
          containers: [container('web', { ports: [{ containerPort: 80 }], env: [] })],
          volumes: [{ name: 'tmp', emptyDir: {} }],
        },
      }
      expect(fieldsOf(type, config)).toEqual({
        'f:metadata': { 'f:labels': { 'f:app': {} }, 'f:finalizers': { 'v:"a/b"': {} } },
        'f:spec': {
          'f:nodeSelector': {},
          'f:containers': {
            'k:{"name":"web"}': {
              '.': {},
              'f:name': {},
              'f:image': {},
              'f:ports': { 'k:{"containerPort":80,"protocol":"TCP"}': { '.': {}, 'f:containerPort': {} } },
            },
          },
          'f:volumes': { 'k:{"name":"tmp"}': { '.': {}, 'f:name': {}, 'f:emptyDir': {} } },
        },
      })
      noteRule('0, false and "" are simple values like any other.')
      expectRows(
        (spec: object) => fieldsOf(type, { spec }),
        [
          [
            { priority: 0, hostNetwork: false, hostname: '' },
            { 'f:spec': { 'f:priority': {}, 'f:hostNetwork': {}, 'f:hostname': {} } },
          ],
        ],
      )
      noteRule('An entry of a map that is divided is a member itself, and so are its fields.')
      const port: FieldType = { shape: 'struct', field: () => ({ shape: 'leaf' }) }
      const ports: FieldType = { shape: 'map', field: () => port }
      expectRows(
        (value: object) => fieldsOf(ports, value),
        [[{ http: { number: 80 } }, { 'f:http': { '.': {}, 'f:number': {} } }]],
      )
    },
  )
})

describe('an empty value', () => {
  const sent = { metadata: { finalizers: [] }, spec: { containers: [container('web', { env: [], args: [] })] } }

  labTest(
    'of a list with keys owns nothing; of an atomic list, it owns the list',
    {
      scenario: 'Finalizers, variables and arguments are sent as empty lists.',
      rule: 'In a list with keys, each item has owners, and there are no items. An atomic list is one field, which is owned even if it is empty.',
      source: FIELDS,
    },
    () => {
      const web = { '.': {}, 'f:name': {}, 'f:image': {}, 'f:args': {} }
      expect(fieldsOf(type, sent)).toEqual({ 'f:spec': { 'f:containers': { 'k:{"name":"web"}': web } } })
      noteRule('An entry of a map is a member, even if it is an empty list.')
      const sets: FieldType = { shape: 'map', field: () => ({ shape: 'set' }) }
      expect(fieldsOf(sets, { zones: [] }), 'a map of sets').toEqual({ 'f:zones': {} })
      noteRule('A field without a schema has the shape map. A list in it is not divided, so it is a member.')
      const untyped: FieldType = { shape: 'map', field: () => untyped }
      const open: FieldType = { shape: 'struct', field: () => untyped }
      expect(fieldsOf(open, { zones: [] }), 'a field without a schema').toEqual({ 'f:zones': {} })
    },
  )

  labTest(
    'removes nothing from others',
    {
      scenario:
        'The same empty lists and empty labels, applied to a pod that has some; and arguments, which are one field.',
      rule: 'An empty list does not remove the items of others. A manager can only remove items that it has applied before.',
      source: MERGE,
    },
    () => {
      const live = {
        metadata: { finalizers: ['a/b'], labels: { app: 'web' } },
        spec: { containers: [container('web', { env: [{ name: 'A', value: '1' }], args: ['x'] })] },
      }
      expect(mergeApplied(type, live, { ...sent, metadata: { finalizers: [], labels: {} } })).toEqual({
        metadata: { finalizers: ['a/b'], labels: { app: 'web' } },
        spec: { containers: [container('web', { env: [{ name: 'A', value: '1' }], args: [] })] },
      })
      noteRule('In a custom resource, null may be applied to a map or a list. It removes nothing from them either.')
      const nulls = { metadata: { finalizers: null, labels: null } }
      expect(mergeApplied(type, live, nulls), 'null applied to finalizers and labels').toEqual(live)
    },
  )
})

describe('a merge', () => {
  labTest(
    'adds and changes fields, and removes none',
    {
      scenario: 'A configuration names one label and one field of one container.',
      rule: 'Sent values replace the current ones. Other fields stay. Atomic values are replaced as a whole.',
      source: MERGE,
    },
    () => {
      const live = {
        metadata: { name: 'web', labels: { app: 'web', tier: 'front' } },
        spec: {
          restartPolicy: 'Always',
          nodeSelector: { disk: 'ssd' },
          containers: [container('web'), container('side')],
        },
      }
      const config = {
        metadata: { labels: { tier: 'back' }, resourceVersion: '7' },
        spec: { nodeSelector: { cpu: 'fast' }, containers: [{ name: 'side', image: 'side:2' }] },
      }
      const before = structuredClone(live)
      expect(mergeApplied(type, live, config)).toEqual({
        metadata: { name: 'web', labels: { app: 'web', tier: 'back' }, resourceVersion: '7' },
        spec: {
          restartPolicy: 'Always',
          nodeSelector: { cpu: 'fast' },
          containers: [container('web'), container('side', { image: 'side:2' })],
        },
      })
      expect(live, 'the live object is as it was').toEqual(before)
    },
  )

  labTest(
    'also sets false, 0 and empty values',
    {
      scenario: 'A configuration says false, 0 and the empty text.',
      rule: 'Every sent value counts, except undefined.',
      source: MERGE,
    },
    () => {
      const live = { metadata: { labels: { app: 'web' } }, spec: { hostNetwork: true, priority: 7 } }
      const config = { metadata: { labels: { app: '' } }, spec: { hostNetwork: false, priority: 0 } }
      expect(mergeApplied(type, live, config)).toEqual(config)
      noteRule('If neither value is divided, the applied one wins. In a custom resource, that may be null.')
      expect(mergeApplied({ shape: 'leaf' }, 7, null), 'null applied to 7').toBe(null)
      noteRule('If one value is undefined, the result is the other one. If there is no type, the applied value wins.')
      const merge = (values: { live?: object; applied?: object }) => mergeApplied(type, values.live, values.applied)
      expectRows(merge, [
        [{ live: { spec: { priority: 7 } } }, { spec: { priority: 7 } }],
        [{ applied: { spec: { priority: 7 } } }, { spec: { priority: 7 } }],
        [{ live: { metadata: { name: 'a' } }, applied: { metadata: { name: 'b' } } }, { metadata: { name: 'b' } }],
        [{ live: { unknown: { a: 1 } }, applied: { unknown: { b: 2 } } }, { unknown: { b: 2 } }],
      ])
    },
  )

  labTest(
    'merges items, and does not change its arguments',
    {
      scenario:
        'Of a container with an image, a directory and a variable, only the name and another variable are sent.',
      rule: 'An item that is in both lists is merged like a struct. The arguments must not be changed.',
      source: MERGE,
    },
    () => {
      const variable = (name: string) => ({ name, value: '1' })
      const live = pod(container('web', { workingDir: '/srv', env: [variable('A')] }))
      const config = pod({ name: 'web', env: [variable('B')] })
      const before = structuredClone([live, config])
      expect(mergeApplied(type, live, config)).toEqual(
        pod(container('web', { workingDir: '/srv', env: [variable('A'), variable('B')] })),
      )
      expect([live, config], 'what was passed in').toEqual(before)
      noteRule('Items are merged wherever they are in the two lists. So are the values of a set, such as finalizers.')
      const swapped = pod({ name: 'side' }, { name: 'web' })
      expect(mergeApplied(type, pod(container('web'), container('side')), swapped)).toEqual(
        pod(container('side'), container('web')),
      )
      const finalizers = (...names: string[]) => ({ metadata: { finalizers: names } })
      expect(mergeApplied(type, finalizers('a'), finalizers('b'))).toEqual(finalizers('a', 'b'))
    },
  )

  labTest(
    'puts the items into the right order',
    {
      scenario: 'The live list and the applied list have some items in common. Each letter is an item.',
      rule: 'Applied items keep their order, and the other live items their place. A new item comes directly before the next applied item that is live, or else at the end.',
      source: MERGE,
    },
    () => {
      const merge = ({ live, applied }: { live: string; applied: string }) =>
        mergeItems({ shape: 'set' }, [...live], [...applied]).join('')
      expectRows(merge, [
        [{ live: '', applied: 'x' }, 'x'],
        [{ live: 'a', applied: '' }, 'a'],
        [{ live: 'ab', applied: 'yx' }, 'abyx'],
        [{ live: 'ab', applied: 'bx' }, 'abx'],
        [{ live: 'ab', applied: 'xb' }, 'axb'],
        [{ live: 'ab', applied: 'xa' }, 'xab'],
        [{ live: 'ab', applied: 'ax' }, 'abx'],
        [{ live: 'abc', applied: 'ca' }, 'bca'],
        [{ live: 'abc', applied: 'ba' }, 'bca'],
        [{ live: 'abcd', applied: 'dxb' }, 'acdxb'],
        [{ live: 'abcd', applied: 'xdb' }, 'acxdb'],
      ])
    },
  )
})

describe('a field that was applied before and is missing now', () => {
  const applied = (live: object, config: object, before: object, others: FieldSet = {}) =>
    appliedObject(type, live, config, fieldsOf(type, before), union(others, fieldsOf(type, config)))

  labTest(
    'is removed if it has no other owner',
    {
      scenario: 'A label, a container and a variable are no longer in the configuration, and an image has changed.',
      rule: 'Fields that the manager owned before, and no longer sends, are removed if nobody else owns them. Structs that become empty are removed, too.',
      source: APPLY,
    },
    () => {
      const before = {
        metadata: { labels: { app: 'web' } },
        ...pod(container('web', { env: [{ name: 'A', value: '1' }] }), container('side')),
      }
      const live = { ...before, status: { phase: 'Running' } }
      const config = pod(container('web', { image: 'web:2' }))
      expect(applied(live, config, before)).toEqual({
        ...config,
        status: { phase: 'Running' },
      })
    },
  )

  labTest(
    'stays if somebody else owns it, or a field in it',
    {
      scenario:
        'Another manager owns one of the two labels, and has set a field of the container that Ann no longer applies.',
      rule: 'Fields with another owner stay, and so do the items and structs that contain them.',
      source: APPLY,
    },
    () => {
      const before = {
        metadata: { labels: { app: 'web', tier: 'front' } },
        ...pod(container('web'), container('side')),
      }
      const live = {
        metadata: { labels: { app: 'web', tier: 'front' } },
        ...pod(container('web'), container('side', { workingDir: '/srv' })),
      }
      const others: FieldSet = {
        'f:metadata': { 'f:labels': { 'f:tier': {} } },
        'f:spec': { 'f:containers': { 'k:{"name":"side"}': { '.': {}, 'f:name': {}, 'f:workingDir': {} } } },
      }
      expect(applied(live, pod(container('web')), before, others)).toEqual({
        metadata: { labels: { tier: 'front' } },
        ...pod(container('web'), { name: 'side', workingDir: '/srv' }),
      })
    },
  )

  labTest(
    'does not remove fields that the manager has never owned',
    {
      scenario:
        'Ann applied a container and a node; only the container remains. Nobody owns the restart policy beside it.',
      rule: 'A struct stays as long as one of its fields has an owner. Then its other fields stay, too.',
      source: 'structured-merge-diff merge/update.go (addBackDanglingItems)',
    },
    () => {
      const spec = pod(container('web')).spec
      const live = { spec: { ...spec, nodeName: 'node-1', restartPolicy: 'Always' } }
      const before = { spec: { ...spec, nodeName: 'node-1' } }
      expect(applied(live, { spec }, before)).toEqual({ spec: { ...spec, restartPolicy: 'Always' } })
    },
  )

  labTest(
    'is removed as a struct if no field in it has an owner',
    {
      scenario:
        'Ann applied a security context, and no longer does. In one case nobody else owns a field in it, in the other case Bob does.',
      rule: 'A struct is removed together with its last owned field.',
      source:
        'structured-merge-diff merge/update.go (addBackOwnedItems), fieldpath/set.go (EnsureNamedFieldsAreMembers)',
    },
    () => {
      const pods = (securityContext: object) => ({ spec: { ...pod(container('web')).spec, securityContext } })
      const config = pod(container('web'))
      const bob: FieldSet = { 'f:spec': { 'f:securityContext': { 'f:fsGroup': {} } } }
      const live = pods({ runAsUser: 1, fsGroup: 2 })
      expect(applied(live, config, pods({ runAsUser: 1 })), 'nobody owns a field in it').toEqual(config)
      expect(applied(live, config, pods({ runAsUser: 1 }), bob), 'Bob does').toEqual(pods({ fsGroup: 2 }))
      expect(applied(pods({ fsGroup: 2 }), config, pods({}), bob), 'Bob does, Ann had sent it empty').toEqual(
        pods({ fsGroup: 2 }),
      )
    },
  )

  labTest(
    'does not exist at the first apply',
    {
      scenario: 'Somebody applies one label to a pod that others have made.',
      rule: 'An apply only removes fields that the same manager has applied before.',
      source: APPLY,
    },
    () => {
      const live = { metadata: { labels: { app: 'web' } }, ...pod(container('web')) }
      const config = { metadata: { labels: { mine: 'yes' } } }
      expect(appliedObject(type, live, config, {}, { 'f:metadata': { 'f:labels': { 'f:mine': {} } } })).toEqual({
        metadata: { labels: { app: 'web', mine: 'yes' } },
        ...pod(container('web')),
      })
    },
  )
})

describe('after an apply', () => {
  const entry = (manager: string, fieldsV1: FieldSet, more: Partial<FieldsEntry> = {}): FieldsEntry => ({
    manager,
    operation: 'Apply',
    apiVersion: 'v1',
    time: '2025-06-01T00:00:00Z',
    fieldsType: 'FieldsV1',
    fieldsV1,
    ...more,
  })
  const ann = { manager: 'ann', operation: 'Apply', apiVersion: 'v1' } as const
  const image: FieldSet = { 'f:spec': { 'f:containers': { 'k:{"name":"web"}': { 'f:image': {} } } } }
  const app: FieldSet = { 'f:metadata': { 'f:labels': { 'f:app': {} } } }
  const changed = (written: FieldSet) => () => ({ written, removed: {} })

  labTest(
    'equal values have several owners, and a changed value has one',
    {
      scenario: 'Bob owns a label and the image. Ann applies the same label, and, by force, another image.',
      rule: 'Other managers lose only the changed fields. The manager owns all fields that it has sent.',
      source: APPLY,
    },
    () => {
      const bob = entry('bob', { ...app, ...image })
      const after = entriesAfterApply([bob], changed(image), ann, { ...app, ...image }, NOW)
      expect(after).toEqual([{ ...bob, fieldsV1: app }, entry('ann', { ...app, ...image }, { time: NOW })])
      noteRule('Other managers also lose the fields that were removed. An entry without fields is removed.')
      expect(entriesAfterApply([entry('bob', app)], () => ({ written: {}, removed: app }), ann, image, NOW)).toEqual([
        entry('ann', image, { time: NOW }),
      ])
    },
  )

  labTest(
    'the applier owns what it sent this time, not what it sent before',
    {
      scenario: 'Ann applied a label and an image, in an older version; now only the image, then nothing.',
      rule: 'A manager has one entry for applies, in any API version, and it is replaced each time. An empty entry is removed.',
      source: APPLY,
    },
    () => {
      const before = [entry('ann', { ...app, ...image }, { apiVersion: 'v1beta1' })]
      const bob = entry('bob', app)
      expect(entriesAfterApply([bob, ...before], changed({}), ann, image, NOW)).toEqual([
        bob,
        entry('ann', image, { time: NOW }),
      ])
      expect(entriesAfterApply(before, changed({}), ann, {}, NOW)).toEqual([])
    },
  )

  labTest(
    'entries with the same name, but another operation or subresource, are separate',
    {
      scenario:
        'Ann has also updated a label, and applied one through a subresource. A third entry has another API version.',
      rule: 'An entry is identified by manager, operation and subresource. Each loses the changes in its own API version.',
      source: APPLY,
    },
    () => {
      const updated = entry('ann', app, { operation: 'Update' })
      const byStatus = entry('ann', app, { subresource: 'status' })
      const old = entry('zoe', { 'f:old': {}, 'f:kept': {} }, { operation: 'Update', apiVersion: 'v1beta1' })
      const lost = entry('eve', app, { operation: 'Update', apiVersion: 'v0' })
      const changesIn = (version: string) => {
        if (version === 'v1') return { written: image, removed: {} }
        return version === 'v1beta1' ? { written: { 'f:old': {} }, removed: {} } : undefined
      }
      const after = entriesAfterApply([old, updated, lost, byStatus], changesIn, ann, image, NOW)
      const expected = [byStatus, entry('ann', image, { time: NOW }), updated, { ...old, fieldsV1: { 'f:kept': {} } }]
      expectSameItems(after, expected)
      noteRule('The result is sorted by inOrder, also if the manager has no entry.')
      expect(after).toEqual(expected)
      expect(entriesAfterApply([updated, byStatus], changesIn, ann, {}, NOW)).toEqual([byStatus, updated])
    },
  )

  labTest(
    'the time is that of the last change',
    {
      scenario: 'Ann applies the current values: once after an earlier apply, and once for the first time.',
      rule: 'Without a change, the time stays. An entry that has never changed anything has no time.',
      source: 'apimachinery managedfields/internal/managedfieldsupdater.go',
    },
    () => {
      expect(entriesAfterApply([entry('ann', app)], changed({}), ann, app, undefined)).toEqual([entry('ann', app)])
      const { time: _, ...timeless } = entry('ann', app)
      expect(entriesAfterApply([], changed({}), ann, app, undefined)).toEqual([timeless])
      noteRule('Also without a change, the entry gets the fields that were sent now. It keeps its own time.')
      const bob = entry('bob', app, { time: '2025-01-01T00:00:00Z' })
      expect(entriesAfterApply([bob, entry('ann', app)], changed({}), ann, image, undefined)).toEqual([
        bob,
        entry('ann', image),
      ])
    },
  )

  labTest(
    'conflicts name the manager and the fields',
    {
      scenario: 'Ann would change the image that Bob applied, and a label that a controller set by update.',
      rule: 'To change fields of other managers is a conflict, with a cause for each field.',
      source: 'apimachinery managedfields/internal/conflict.go',
    },
    () => {
      const robot = entry('robot', app, { operation: 'Update', subresource: 'status' })
      const conflicts = conflictsOf([entry('bob', image), robot], changed({ ...app, ...image }), ann)
      expect(applyConflict(conflicts).toStatus()).toMatchObject({
        code: 409,
        reason: 'Conflict',
        message:
          'Apply failed with 2 conflicts: conflicts with "bob":\n- .spec.containers[name="web"].image\n' +
          'conflicts with "robot" with subresource "status" using v1:\n- .metadata.labels.app',
        details: {
          causes: [
            {
              reason: 'FieldManagerConflict',
              message: 'conflict with "bob"',
              field: '.spec.containers[name="web"].image',
            },
            { field: '.metadata.labels.app' },
          ],
        },
      })
      expect(conflictsOf([entry('ann', image)], changed(image), ann)).toEqual([])
      expect(pathsOf({ 'f:ports': { 'k:{"port":80,"protocol":"TCP"}': {} }, 'f:finalizers': { 'v:"x"': {} } })).toEqual(
        ['.finalizers[="x"]', '.ports[port=80,protocol="TCP"]'],
      )
    },
  )

  labTest(
    'kubectl has no conflict with its own client-side apply',
    {
      scenario: 'An image, set by `kubectl apply`, is changed by `kubectl apply --server-side`.',
      rule: 'Fields that are in the annotation and have not changed since then are no conflict. The annotation is updated.',
      source: 'apimachinery managedfields/internal/{lastappliedmanager,lastappliedupdater}.go',
    },
    () => {
      const annotated = (config: object) => ({
        metadata: { annotations: { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(config) } },
      })
      const live = {
        apiVersion: 'v1',
        ...annotated({ apiVersion: 'v1', ...pod(container('web')) }),
        ...pod(container('web')),
      }
      const old = { entry: entry('kubectl-client-side-apply', image, { operation: 'Update' }), fields: image }
      expect(withoutLastApplied([old], type, live)).toEqual([])
      expect(withoutLastApplied([old], type, { ...live, ...pod(container('web', { image: 'web:0' })) })).toEqual([old])
      const config = { metadata: { name: 'web' }, ...pod(container('web', { image: 'web:2' })) }
      expect(withLastApplied(live, config).metadata?.annotations).toEqual({
        'kubectl.kubernetes.io/last-applied-configuration':
          '{"metadata":{"name":"web"},"spec":{"containers":[{"image":"web:2","name":"web"}]}}\n',
      })
    },
  )
})
