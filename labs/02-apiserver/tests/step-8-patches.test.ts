/** Step 2.8: patches. */
import { describe, expect } from 'vitest'
import { patchSchemaOf } from '#apiserver/given/patch/patch-schema.ts'
import type { JsonMap } from '#apiserver/patch/merge-patch.ts'
import * as mergePatchModule from '#apiserver/patch/merge-patch.ts'
import * as strategicMergeModule from '#apiserver/patch/strategic-merge.ts'
import { expectSameItems, inAnyOrder, withoutEmpty } from '#testing/by-meaning.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'
import { expectRows } from './fixtures.ts'

const { applyMergePatch } = withFrozenInputs(mergePatchModule)
const { mergeList, strategicMerge } = withFrozenInputs(strategicMergeModule)

const STRATEGIC = 'apimachinery pkg/util/strategicpatch/patch.go'
const pod = patchSchemaOf('Pod')
const byName = { mergeKey: 'name' }

type Patching = { target: JsonMap; patch: JsonMap }
const patchPod = ({ target, patch }: Patching) => strategicMerge(target, patch, pod)

describe('a merge patch', () => {
  labTest(
    'works as in the examples of its RFC',
    {
      scenario: 'A target and a patch. The first fifteen are the examples of RFC 7386, appendix A.',
      rule: 'Maps are merged, null deletes a field, and all other values replace it.',
      source: 'RFC 7386 appendix A',
    },
    () => {
      const examples: readonly (readonly [target: unknown, patch: unknown, result: unknown])[] = [
        [{ a: 'b' }, { a: 'c' }, { a: 'c' }],
        [{ a: 'b' }, { b: 'c' }, { a: 'b', b: 'c' }],
        [{ a: 'b' }, { a: null }, {}],
        [{ a: 'b', b: 'c' }, { a: null }, { b: 'c' }],
        [{ a: ['b'] }, { a: 'c' }, { a: 'c' }],
        [{ a: 'c' }, { a: ['b'] }, { a: ['b'] }],
        [{ a: { b: 'c' } }, { a: { b: 'd', c: null } }, { a: { b: 'd' } }],
        [{ a: [{ b: 'c' }] }, { a: [1] }, { a: [1] }],
        [
          ['a', 'b'],
          ['c', 'd'],
          ['c', 'd'],
        ],
        [{ a: 'b' }, ['c'], ['c']],
        [{ a: 'foo' }, null, null],
        [{ a: 'foo' }, 'bar', 'bar'],
        [{ e: null }, { a: 1 }, { e: null, a: 1 }],
        [[1, 2], { a: 'b', c: null }, { a: 'b' }],
        [{}, { a: { bb: { ccc: null } } }, { a: { bb: {} } }],
      ]
      for (const [target, patch, result] of examples) {
        noteInput({ target, patch })
        expect(applyMergePatch(target, patch)).toEqual(result)
      }
      noteRule('Every field of the patch counts, at every depth. Only null deletes: 0, false and "" are values.')
      expectRows(
        ({ target, patch }: Patching) => applyMergePatch(target, patch),
        [
          [
            { target: { a: 1, b: 2, c: 3 }, patch: { a: null, b: 4, d: 5 } },
            { b: 4, c: 3, d: 5 },
          ],
          [
            { target: { a: 1, b: true, c: 'x' }, patch: { a: 0, b: false, c: '' } },
            { a: 0, b: false, c: '' },
          ],
          [{ target: { a: { b: { c: 1, d: 2 } } }, patch: { a: { b: { c: 3 } } } }, { a: { b: { c: 3, d: 2 } } }],
          [
            { target: { a: { b: 1 }, c: [1] }, patch: { a: {}, c: [] } },
            { a: { b: 1 }, c: [] },
          ],
          [{ target: { a: 'text' }, patch: { a: { b: 1, c: null } } }, { a: { b: 1 } }],
        ],
      )
    },
  )

  labTest(
    'does not change its arguments',
    {
      scenario: 'A patch deep inside an object that others are reading.',
      rule: 'Objects from the cache are shared: a patch makes a new object.',
      source: 'apiserver pkg/endpoints/handlers/patch.go',
    },
    () => {
      const target = { spec: { replicas: 1, list: [1] } }
      const patch = { spec: { replicas: 2 } }
      expect(applyMergePatch(target, patch)).toEqual({ spec: { replicas: 2, list: [1] } })
      expect([target, patch]).toEqual([{ spec: { replicas: 1, list: [1] } }, { spec: { replicas: 2 } }])
    },
  )
})

describe('a strategic patch of a map', () => {
  labTest(
    'merges maps and deletes fields like a merge patch',
    {
      scenario:
        'A patch changes fields that have no rule: labels, the restart policy, a list of arguments, or those of the input.',
      rule: 'Without a rule for a field, a strategic patch works like RFC 7386.',
      source: STRATEGIC,
    },
    () => {
      const target = { metadata: { labels: { a: '1', b: '2' } }, spec: { restartPolicy: 'Always', args: ['x', 'y'] } }
      const patch = { metadata: { labels: { a: null, c: '3' } }, spec: { restartPolicy: 'Never', args: ['z'] } }
      expect(strategicMerge(target, patch, pod)).toEqual({
        metadata: { labels: { b: '2', c: '3' } },
        spec: { restartPolicy: 'Never', args: ['z'] },
      })
      expect(target.metadata.labels).toEqual({ a: '1', b: '2' })
      noteRule('Only null deletes a field. 0, false, "" and an empty list without a merge key are values.')
      expectRows(patchPod, [
        [
          { target: { a: 1, b: true, c: 'x', d: [1] }, patch: { a: 0, b: false, c: '', d: [] } },
          { a: 0, b: false, c: '', d: [] },
        ],
      ])
    },
  )

  labTest(
    'merges containers by name',
    {
      scenario:
        'A patch names some items of a list with a merge key, as kubectl set image does with one of two containers.',
      rule: 'A list with a merge key is merged item by item: nothing else of the container changes, nor the other container.',
      source: `${STRATEGIC}; patchMergeKey of k8s.io/api`,
    },
    () => {
      const side = { name: 'side', image: 'side:1' }
      const target = {
        spec: { containers: [{ name: 'web', image: 'web:1', args: ['-v'], env: [{ name: 'A', value: '1' }] }, side] },
      }
      const patch = {
        spec: {
          '$setElementOrder/containers': [{ name: 'web' }, { name: 'side' }],
          containers: [{ name: 'web', image: 'web:2', env: [{ name: 'B', value: '2' }] }],
        },
      }
      expect(strategicMerge(target, patch, pod)).toEqual({
        spec: {
          containers: [
            {
              name: 'web',
              image: 'web:2',
              args: ['-v'],
              env: [
                { name: 'B', value: '2' },
                { name: 'A', value: '1' },
              ],
            },
            side,
          ],
        },
      })
      noteRule('A list with a merge key is merged also if the old list is missing, or the new one is empty.')
      const volumes = (...items: object[]) => ({ spec: { volumes: items } })
      expectRows(patchPod, [
        [
          { target: { spec: {} }, patch: volumes({ name: 'a' }, { name: 'b', $patch: 'delete' }) },
          volumes({ name: 'a' }),
        ],
        [{ target: volumes({ name: 'a' }), patch: volumes() }, volumes({ name: 'a' })],
      ])
    },
  )

  labTest(
    'follows the rules of nested fields',
    {
      scenario: 'Deployments have a pod template; taints of a node share keys, so upstream gives them no merge key.',
      rule: 'A rule belongs to the path of a field in its kind, not to the name of the field.',
      source: STRATEGIC,
    },
    () => {
      const containersIn = (...containers: object[]) => ({ spec: { template: { spec: { containers } } } })
      expect(
        strategicMerge(
          containersIn({ name: 'web', image: 'web:1' }),
          containersIn({ name: 'side', image: 'side:1' }),
          patchSchemaOf('Deployment'),
        ),
      ).toEqual(containersIn({ name: 'side', image: 'side:1' }, { name: 'web', image: 'web:1' }))
      noteRule('A list without a merge key is replaced as a whole.')
      const taints = { spec: { taints: [{ key: 'a', effect: 'NoSchedule' }] } }
      const other = { spec: { taints: [{ key: 'b', effect: 'NoExecute' }] } }
      expect(strategicMerge(taints, other, patchSchemaOf('Node'))).toEqual(other)
    },
  )

  labTest(
    'follows $patch, and removes all directives',
    {
      scenario: 'A security context is replaced, another one emptied, a new map comes with directives and nulls in it.',
      rule: 'replace: the new map replaces the old one. delete: the map becomes empty. Directives and nulls must not be in the result.',
      source: STRATEGIC,
    },
    () => {
      const target = { a: { x: 1, y: 2 }, b: { x: 1 } }
      const patch = {
        a: { $patch: 'replace', y: 3 },
        b: { $patch: 'delete' },
        c: { $retainKeys: ['x', 'z'], x: 1, y: null, z: { v: 1, w: null } },
      }
      expect(strategicMerge(target, patch, pod)).toEqual({ a: { y: 3 }, b: {}, c: { x: 1, z: { v: 1 } } })
      noteScenario('A map with $patch is new.')
      // Kubernetes drops this map.
      expect(strategicMerge({}, { a: { $patch: 'replace', y: 3 } }, pod)).toBeOneOf([{ a: { y: 3 } }, {}])
      noteRule('What the patch does not name stays as it is, even if it looks like a directive.')
      noteScenario('A ControllerRevision stores a patch in its data, and gets a new revision.')
      const data = { spec: { $patch: 'replace', paused: null } }
      expect(strategicMerge({ data, revision: 1 }, { revision: 2 }, pod)).toEqual({ data, revision: 2 })
    },
  )

  labTest(
    'removes directives and nulls at every depth',
    {
      scenario:
        'A container is new, a list without a merge key is replaced, and so is a whole map; all come with directives and nulls inside.',
      rule: 'New values are stored, so they must not contain directives.',
      source: STRATEGIC,
    },
    () => {
      const target = { spec: { containers: [{ name: 'web' }], args: ['x'] }, a: { x: 1 } }
      const patch = {
        spec: {
          containers: [{ name: 'side', image: null, resources: { limits: null } }],
          args: [{ v: 1, w: null, $retainKeys: ['v'] }],
        },
        a: { $patch: 'replace', inner: { $retainKeys: ['y'], y: 2, z: null } },
      }
      expect(strategicMerge(target, patch, pod)).toEqual({
        spec: { containers: [{ name: 'side', resources: {} }, { name: 'web' }], args: [{ v: 1 }] },
        a: { inner: { y: 2 } },
      })
    },
  )

  labTest(
    'can delete a whole list, and replace a text by a map',
    {
      scenario: 'The volumes become null, although they have a merge key; the text "none" becomes a map.',
      rule: 'null deletes any field. A value that is no map is replaced.',
      source: STRATEGIC,
    },
    () => {
      const target = { spec: { volumes: [{ name: 'data' }], affinity: 'none' } }
      const patch = { spec: { volumes: null, affinity: { nodeAffinity: {} } } }
      expect(strategicMerge(target, patch, pod)).toEqual({ spec: { affinity: { nodeAffinity: {} } } })
    },
  )

  labTest(
    'does not change its arguments, including items of lists',
    {
      scenario: 'A container of a pod that others are reading gets another image and loses a variable.',
      rule: 'Objects from the cache are shared: a patch makes a new object.',
      source: 'apiserver pkg/endpoints/handlers/patch.go',
    },
    () => {
      const target = { spec: { containers: [{ name: 'web', image: 'web:1', env: [{ name: 'A' }, { name: 'B' }] }] } }
      const patch = {
        spec: { containers: [{ name: 'web', image: 'web:2', env: [{ $patch: 'delete', name: 'A' }] }] },
      }
      const before = structuredClone({ target, patch })
      expect(strategicMerge(target, patch, pod)).toEqual({
        spec: { containers: [{ name: 'web', image: 'web:2', env: [{ name: 'B' }] }] },
      })
      expect({ target, patch }, 'what was given').toEqual(before)
    },
  )

  labTest(
    'keeps only what $retainKeys names',
    {
      scenario:
        'Patches with $retainKeys. kubectl apply sends one when the strategy of a Deployment changes from RollingUpdate to Recreate.',
      rule: 'Fields that $retainKeys does not name are removed. Named fields stay, also if the patch does not change them.',
      source: `${STRATEGIC} ($retainKeys)`,
    },
    () => {
      const target = { spec: { strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1 } }, replicas: 2 } }
      const patch = { spec: { strategy: { $retainKeys: ['type'], type: 'Recreate' } } }
      expect(strategicMerge(target, patch, patchSchemaOf('Deployment'))).toEqual({
        spec: { strategy: { type: 'Recreate' }, replicas: 2 },
      })
      const faster = { spec: { strategy: { $retainKeys: ['rollingUpdate', 'type'], rollingUpdate: { maxSurge: 3 } } } }
      expect(strategicMerge(target, faster, patchSchemaOf('Deployment')), 'named, but not changed').toEqual({
        spec: { strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 3 } }, replicas: 2 },
      })
      const volume = (fields: object) => ({ spec: { volumes: [{ name: 'a', ...fields }] } })
      expectRows(patchPod, [
        [
          { target: volume({ emptyDir: {} }), patch: volume({ $retainKeys: ['name', 'secret'], secret: {} }) },
          volume({ secret: {} }),
        ],
        [{ target: { a: { x: 1, y: 2, z: 3 } }, patch: { a: { $retainKeys: ['y'] } } }, { a: { y: 2 } }],
      ])
    },
  )

  labTest(
    'adds and removes simple values in lists',
    {
      scenario: 'Patches add and delete values in lists of plain values, such as the finalizers.',
      rule: 'Finalizers are merged as a set; $deleteFromPrimitiveList removes values, also when nothing is added.',
      source: STRATEGIC,
    },
    () => {
      const DELETE = '$deleteFromPrimitiveList/finalizers'
      const finalizersAfter = ({ target, patch }: Patching) => {
        const { metadata } = patchPod({ target: { metadata: target }, patch: { metadata: patch } })
        return inAnyOrder((metadata as { finalizers?: string[] }).finalizers ?? [])
      }
      expectRows(finalizersAfter, [
        [{ target: { finalizers: ['a'] }, patch: { finalizers: ['b'] } }, ['a', 'b']],
        [{ target: { finalizers: ['a'] }, patch: { finalizers: ['b', 'a'] } }, ['a', 'b']],
        [{ target: { finalizers: ['a', 'b', 'c'] }, patch: { [DELETE]: ['a', 'c'] } }, ['b']],
        [{ target: { finalizers: ['a', 'b'] }, patch: { finalizers: ['c'], [DELETE]: ['a'] } }, ['b', 'c']],
        [{ target: {}, patch: { [DELETE]: ['a'] } }, []],
      ])
      noteRule('Each $deleteFromPrimitiveList counts, and none is stored.')
      const both = { '$deleteFromPrimitiveList/a': [1], '$deleteFromPrimitiveList/b': [2] }
      expectRows(patchPod, [
        [
          { target: { a: [1, 2], b: [1, 2] }, patch: both },
          { a: [2], b: [1] },
        ],
      ])
    },
  )

  labTest(
    'can change only the order',
    {
      scenario: 'A patch has only a $setElementOrder, which puts the container b before a.',
      rule: 'An order is a change; the field itself need not be in the patch.',
      source: `${STRATEGIC} ($setElementOrder)`,
    },
    () => {
      const target = { spec: { containers: [{ name: 'a' }, { name: 'b' }] } }
      const patch = { spec: { '$setElementOrder/containers': [{ name: 'b' }, { name: 'a' }] } }
      expect(strategicMerge(target, patch, pod)).toEqual({ spec: { containers: [{ name: 'b' }, { name: 'a' }] } })
      noteRule('An order for a list that does not exist adds no items.')
      expectRows((sent: Patching) => withoutEmpty(patchPod(sent)), [[{ target: { spec: {} }, patch }, {}]])
    },
  )
})

describe('a strategic patch of a list', () => {
  const a = { name: 'a', v: 1 }
  const b = { name: 'b', v: 1 }
  const c = { name: 'c', v: 1 }

  labTest(
    'changes, adds and deletes items by key',
    {
      scenario: 'Of a, b and c: b is changed, c deleted, d is new.',
      rule: 'Other items stay. To delete a missing item is no error.',
      source: STRATEGIC,
    },
    () => {
      const patch = [
        { name: 'b', v: 2 },
        { name: 'd', v: 1 },
        { $patch: 'delete', name: 'c' },
        { $patch: 'delete', name: 'zzz' },
      ]
      expectSameItems(mergeList([a, b, c], patch, byName), [a, { name: 'b', v: 2 }, { name: 'd', v: 1 }])
    },
  )

  labTest(
    'is replaced by the directive $patch: replace',
    {
      scenario: '[{"$patch": "replace"}, d] on a and b; and [{"$patch": "replace"}] alone.',
      rule: 'The other items of the patch are the whole new list, without their directives and nulls.',
      source: STRATEGIC,
    },
    () => {
      const others = [{ name: 'd', v: null, $retainKeys: ['name'] }, { $patch: 'replace' }]
      expect(mergeList([a, b], others, byName), 'd alone, without its null').toEqual([{ name: 'd' }])
      expect(mergeList([a, b], [{ $patch: 'replace' }], byName), 'no other item').toEqual([])
      expect(mergeList([a, b], [c, { $patch: 'replace' }, { name: 'a' }], byName), 'c, and a new a').toEqual([
        c,
        { name: 'a' },
      ])
    },
  )

  labTest(
    'puts new items first, and keeps the order of existing ones',
    {
      scenario: 'A new item; then one that exists, behind one that the patch does not name.',
      rule: 'New items come first (as kubectl patch shows with upstream); items that exist keep their place among the others.',
      source: `${STRATEGIC} (mergeSortedSlice)`,
    },
    () => {
      const names = (items: readonly unknown[]) => items.map((item) => (item as { name: string }).name)
      expect(names(mergeList([a, b], [{ name: 'd' }], byName)), 'd is new').toEqual(['d', 'a', 'b'])
      expect(names(mergeList([a, b, c], [{ name: 'b', v: 2 }], byName)), 'b was there').toEqual(['a', 'b', 'c'])
      noteRule('Without an order, the items of the patch come in the order of the patch.')
      expect(names(mergeList([a, b, c], [c, a], byName)), 'a, b, c with the patch c, a').toEqual(['b', 'c', 'a'])
    },
  )

  labTest(
    'follows $setElementOrder',
    {
      scenario: 'a, b, c. The patch adds d, and wants the order d, c, a. It does not mention b.',
      rule: 'The items of $setElementOrder come as it says; the others keep close to where they were.',
      source: `${STRATEGIC} (normalizeElementOrder)`,
    },
    () => {
      const order = [{ name: 'd' }, { name: 'c' }, { name: 'a' }]
      const names = mergeList([a, b, c], [{ name: 'd' }], byName, order).map((item) => (item as { name: string }).name)
      expect(names).toEqual(['d', 'b', 'c', 'a'])
    },
  )

  labTest(
    'uses the key of its own field',
    {
      scenario: 'Container ports are told apart by containerPort, conditions by type, plain values by themselves.',
      rule: 'The merge key comes from the rule.',
      source: 'patchMergeKey of k8s.io/api',
    },
    () => {
      const ports = [{ containerPort: 80, name: 'http' }]
      expect(mergeList(ports, [{ containerPort: 80, protocol: 'UDP' }], { mergeKey: 'containerPort' })).toEqual([
        { containerPort: 80, name: 'http', protocol: 'UDP' },
      ])
      expectSameItems(mergeList(['x', 'y'], ['y', 'z'], { mergeKey: '' }), ['x', 'y', 'z'])
    },
  )
})
