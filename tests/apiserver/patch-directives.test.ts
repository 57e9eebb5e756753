/** Invalid directives of a strategic merge patch are refused with upstream's messages, and those of kubectl are accepted. */
import { describe, expect, it } from 'vitest'
import { applyPatch } from '#apiserver/given/patch/apply-patch.ts'

const deployment = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web', finalizers: ['a/b', 'c/d'] },
  spec: {
    strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1 } },
    template: { spec: { containers: [{ name: 'web' }, { name: 'side' }], volumes: [{ name: 'v', emptyDir: {} }] } },
  },
}

const STRATEGIC = 'application/strategic-merge-patch+json'
const patched = (patch: unknown) => applyPatch(deployment, STRATEGIC, patch)
const inPod = (spec: object) => ({ spec: { template: { spec } } })

const noList = [1, 'type', null, {}, true]
const [RETAIN, ORDER, VALUES] = ['retainKeys', 'setElementOrder list', 'primitive list'].map(
  (what) => `invalid patch format of ${what}`,
) as [string, string, string]

describe('invalid directives', () => {
  it.each<[string, string, object]>([
    ...noList.map((value): [string, string, object] => [
      `$retainKeys: ${JSON.stringify(value)}`,
      RETAIN,
      { spec: { strategy: { $retainKeys: value } } },
    ]),
    ...noList.map((value): [string, string, object] => [
      `$setElementOrder/containers: ${JSON.stringify(value)}`,
      ORDER,
      inPod({ '$setElementOrder/containers': value }),
    ]),
    ...noList.map((value): [string, string, object] => [
      `$deleteFromPrimitiveList/finalizers: ${JSON.stringify(value)}`,
      VALUES,
      { metadata: { '$deleteFromPrimitiveList/finalizers': value } },
    ]),
    ...[1, 'merge', 'Delete', null, ['delete'], {}].flatMap((value): [string, string, object][] => [
      [`$patch: ${JSON.stringify(value)} in a map`, 'unknown patch type', { spec: { strategy: { $patch: value } } }],
      [
        `$patch: ${JSON.stringify(value)} in a list`,
        'unknown patch type',
        inPod({ containers: [{ name: 'web', $patch: value }] }),
      ],
    ]),
    ['an order of no field', ORDER, inPod({ $setElementOrder: [] })],
    ['values of no field', VALUES, { metadata: { $deleteFromPrimitiveList: [] } }],
    ['an order of what is no list', ORDER, inPod({ '$setElementOrder/containers': [], containers: {} })],
    ['a field that is set, not retained', RETAIN, { spec: { strategy: { $retainKeys: ['type'], rollingUpdate: {} } } }],
    [
      'an item that the order lacks',
      "doesn't match $setElementOrder list",
      inPod({ '$setElementOrder/containers': [{ name: 'web' }], containers: [{ name: 'other' }] }),
    ],
    [
      'items in another order',
      "doesn't match $setElementOrder list",
      inPod({
        '$setElementOrder/containers': [{ name: 'web' }, { name: 'side' }],
        containers: [{ name: 'side' }, { name: 'web' }],
      }),
    ],
    ['whom to delete is not said', 'declared merge key: name', inPod({ containers: [{ $patch: 'delete' }] })],
  ])('%s', (_what, told, patch) => {
    expect(() => patched(patch)).toThrow(expect.objectContaining({ code: 400, message: expect.stringContaining(told) }))
  })
})

it('valid directives are applied', () => {
  const patch = {
    metadata: { '$deleteFromPrimitiveList/finalizers': ['a/b'], '$setElementOrder/finalizers': ['c/d'] },
    spec: {
      strategy: { $retainKeys: ['type'], type: 'Recreate', rollingUpdate: null },
      template: {
        spec: {
          '$setElementOrder/containers': [{ name: 'new' }, { name: 'web' }],
          containers: [{ name: 'new' }, { $patch: 'delete', name: 'side' }],
          volumes: [{ $patch: 'replace' }, { name: 'w' }],
          securityContext: { $patch: 'replace', runAsUser: 1 },
        },
      },
    },
  }
  expect(patched(patch)).toMatchObject({
    metadata: { finalizers: ['c/d'] },
    spec: {
      strategy: { type: 'Recreate' },
      template: {
        spec: {
          containers: [{ name: 'new' }, { name: 'web' }],
          volumes: [{ name: 'w' }],
          securityContext: { runAsUser: 1 },
        },
      },
    },
  })
})

describe('a list of which the merge key repeats', () => {
  const udp = { name: 'dns', port: 53, protocol: 'UDP' }
  const tcp = { name: 'dns-tcp', port: 53, protocol: 'TCP' }
  const metrics = { name: 'metrics', port: 9153 }
  const ports = (before: object[] | undefined, patch: object) => {
    const service = { apiVersion: 'v1', kind: 'Service', spec: before ? { ports: before } : {} }
    return (applyPatch(service, STRATEGIC, { spec: patch }).spec as { ports?: object[] }).ports
  }
  const order = (...numbers: number[]) => ({ '$setElementOrder/ports': numbers.map((port) => ({ port })) })

  it('takes what kubectl apply sends for a third port of a name server', () => {
    expect(ports([udp, tcp], { ...order(53, 53, 9153), ports: [metrics] })).toEqual([udp, tcp, metrics])
    expect(ports([udp, tcp, metrics], { ...order(53, 53), ports: [{ $patch: 'delete', port: 9153 }] })).toEqual([
      udp,
      tcp,
    ])
  })

  it('is taken as it is when it is new, also inside a new item of another list', () => {
    expect(ports(undefined, { ports: [udp, tcp] })).toEqual([udp, tcp])
    const container = { name: 'dns', ports: [{ containerPort: 53, protocol: 'UDP' }, { containerPort: 53 }] }
    expect(patched(inPod({ containers: [container] }))).toMatchObject(
      inPod({ containers: [container, { name: 'web' }, { name: 'side' }] }),
    )
  })

  it('has its first item changed, and all of them deleted', () => {
    expect(ports([udp, tcp], { ports: [{ port: 53, name: 'x' }] })).toEqual([{ ...udp, name: 'x' }, tcp])
    expect(ports([udp, metrics, tcp], { ports: [{ port: 53, $patch: 'delete' }] })).toEqual([metrics])
    expect(ports([metrics], { ports: [udp, tcp] }), 'both changes meet in one item').toEqual([tcp, metrics])
  })
})

/** Lists are written as the names of their items. A minus deletes the item, and `!` replaces the list. */
describe('the order of a merged list', () => {
  it.each([
    ['new items come first', 'a b', 'c', undefined, 'c a b'],
    ['an order alone moves items', 'a b c d', undefined, 'd c b a', 'd c b a'],
    [
      'items that the order does not name stay before those that they were before',
      'a b c d',
      undefined,
      'd b',
      'a c d b',
    ],
    ['and behind those that they were behind', 'a x b', undefined, 'a b', 'a x b'],
    ['a new item comes where the order has it', 'a b c', 'x', 'a x b c', 'a x b c'],
    ['an order may name items that do not exist', 'a b', undefined, 'b x a', 'b a'],
    ['a new item takes the place of a deleted one', 'a b c', 'd -a', 'b d', 'b c d'],
    ['repeated items stay together', 'a b c b d', undefined, 'b a d c b', 'b b a d c'],
    ['also in a new list with an order', undefined, 'a b a', 'a b a', 'a a b'],
    ['a new list is not merged with itself', undefined, 'a b a', undefined, 'a b a'],
    ['an item that is deleted and added is new', 'a b', 'a -a', undefined, 'a b'],
    ['a replaced list has nothing else', 'a b', '! c -b', undefined, 'c'],
  ])('%s', (_what, before, changes, order, after) => {
    const items = (names: string | undefined) =>
      names?.split(' ').map((name) => {
        if (name === '!') return { $patch: 'replace' }
        return name.startsWith('-') ? { $patch: 'delete', name: name.slice(1) } : { name }
      })
    const account = { apiVersion: 'v1', kind: 'ServiceAccount', ...(before && { secrets: items(before) }) }
    const patch = {
      ...(changes && { secrets: items(changes) }),
      ...(order && { '$setElementOrder/secrets': items(order) }),
    }
    const { secrets } = applyPatch(account, STRATEGIC, patch) as { secrets?: { name: string }[] }
    expect(secrets?.map(({ name }) => name).join(' ')).toBe(after)
  })

  it.each([
    [
      'values are added and removed',
      ['a', 'b', 'c'],
      { finalizers: ['d'], '$deleteFromPrimitiveList/finalizers': ['b'] },
      'd a c',
    ],
    ['all equal values are removed', ['a', 'b', 'b'], { '$deleteFromPrimitiveList/finalizers': ['b'] }, 'a'],
    [
      'also with an order',
      ['a', 'b', 'b'],
      { '$deleteFromPrimitiveList/finalizers': ['b'], '$setElementOrder/finalizers': ['a'] },
      'a',
    ],
  ])('of plain values: %s', (_what, finalizers, metadata, after) => {
    const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', finalizers } }
    expect(applyPatch(object, STRATEGIC, { metadata }).metadata?.finalizers?.join(' ')).toBe(after)
  })
})

it('the selector of a disruption budget is replaced as a whole', () => {
  const budget = {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    spec: { selector: { matchLabels: { a: '1' } } },
  }
  const patch = { spec: { selector: { matchLabels: { b: '2' } } } }
  expect(applyPatch(budget, STRATEGIC, patch)).toMatchObject({ spec: { selector: { matchLabels: { b: '2' } } } })
  expect(applyPatch(budget, STRATEGIC, patch).spec).not.toHaveProperty('selector.matchLabels.a')
})
