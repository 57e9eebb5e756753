/** Step 3.4: taints, tolerations and cordons. */
import { describe, expect } from 'vitest'
import type { Taint, Toleration } from '#kit/api/objects.ts'
import * as taintsModule from '#scheduler/filters/taints.ts'
import * as unschedulableModule from '#scheduler/filters/unschedulable.ts'
import * as tolerationsModule from '#scheduler/tolerations.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteRule } from '#testing/lab-test.ts'
import { expectFor } from './checks.ts'
import { nodeInfo, pod, reasonsOf, UNTOLERATED, withoutNameOf } from './fixtures.ts'

const { toleratesTaints } = withFrozenInputs(taintsModule)
const { isOpenFor } = withFrozenInputs(unschedulableModule)
const { tolerationCovers } = withFrozenInputs(tolerationsModule)

const DOCUMENTATION = 'kubernetes.io: Taints and Tolerations'
const PLUGIN = 'kube-scheduler plugins/tainttoleration'
const forDatabases: Taint = { key: 'dedicated', value: 'db', effect: 'NoSchedule' }

describe('a toleration', () => {
  /** Which of these tolerations match the taint, by name. */
  const covering = (tolerations: Record<string, Toleration>, taint: Taint = forDatabases) =>
    Object.fromEntries(Object.entries(tolerations).map(([name, one]) => [name, tolerationCovers(one, taint)]))

  labTest(
    'a toleration matches a taint with the same key, value and effect',
    {
      scenario: 'The taint is dedicated=db:NoSchedule. Each toleration differs from it in one field.',
      rule: 'With operator Equal, which is the default, key, value and effect must all be equal.',
      source: DOCUMENTATION,
    },
    () => {
      const equal: Toleration = { key: 'dedicated', operator: 'Equal', value: 'db', effect: 'NoSchedule' }
      const { operator: _, ...byDefault } = equal
      expect(
        covering({
          'all alike': equal,
          'without operator': byDefault,
          'another value': { ...equal, value: 'web' },
          'another key': { ...equal, key: 'special' },
          'another effect': { ...equal, effect: 'NoExecute' },
        }),
      ).toEqual({
        'all alike': true,
        'without operator': true,
        'another value': false,
        'another key': false,
        'another effect': false,
      })
    },
  )

  labTest(
    'a toleration with operator Exists matches every value',
    {
      scenario:
        'The taint is dedicated=db:NoSchedule. One toleration has its key, the other has another key; both have operator Exists.',
      rule: 'Exists matches every value of the key, and no other key.',
      source: DOCUMENTATION,
    },
    () => {
      expect(
        covering({
          'dedicated Exists': { key: 'dedicated', operator: 'Exists', effect: 'NoSchedule' },
          'special Exists': { key: 'special', operator: 'Exists', effect: 'NoSchedule' },
        }),
      ).toEqual({ 'dedicated Exists': true, 'special Exists': false })
      noteRule(
        'The operator decides only about the value. An effect that the toleration names must be that of the taint.',
      )
      expectFor('{ key: dedicated, operator: Exists, effect: NoExecute }', () =>
        tolerationCovers({ key: 'dedicated', operator: 'Exists', effect: 'NoExecute' }, forDatabases),
      ).toBe(false)
    },
  )

  labTest(
    'a missing value is the same as an empty one',
    {
      scenario:
        'Tolerations with operator Equal have no value, or the value "". Taints have the value db, the value "", or none.',
      rule: 'In tolerations and in taints, a missing value is "".',
      source: DOCUMENTATION,
    },
    () => {
      const withoutValue: Toleration = { key: 'dedicated', operator: 'Equal', effect: 'NoSchedule' }
      const taint: Taint = { key: 'dedicated', effect: 'NoSchedule' }
      expect({
        'no value with db': tolerationCovers(withoutValue, { ...taint, value: 'db' }),
        'no value with ""': tolerationCovers(withoutValue, { ...taint, value: '' }),
        'no value with no value': tolerationCovers(withoutValue, taint),
        '"" with no value': tolerationCovers({ ...withoutValue, value: '' }, taint),
      }).toEqual({
        'no value with db': false,
        'no value with ""': true,
        'no value with no value': true,
        '"" with no value': true,
      })
      expectFor('The toleration has the value db, and the taint has none.', () =>
        tolerationCovers({ ...withoutValue, value: 'db' }, taint),
      ).toBe(false)
      noteRule('Without an operator, a toleration has the operator Equal. So it matches only its own value.')
      expectFor('{ key: dedicated } and the taint dedicated=db:NoSchedule', () =>
        tolerationCovers({ key: 'dedicated' }, forDatabases),
      ).toBe(false)
    },
  )

  labTest(
    'a toleration without an effect matches all effects, and one without a key all keys',
    {
      scenario:
        'The taint is dedicated=db:NoSchedule, or dedicated=db:NoExecute. Tolerations have no effect or no key; in some, these fields are "".',
      rule: 'A missing or empty effect matches every effect. A missing or empty key with operator Exists matches every key.',
      source: DOCUMENTATION,
    },
    () => {
      const evicting: Taint = { ...forDatabases, effect: 'NoExecute' }
      expect({
        ...covering({
          'key, no effect': { key: 'dedicated', operator: 'Exists' },
          'no key, no effect': { operator: 'Exists' },
          'no key, another effect': { operator: 'Exists', effect: 'NoExecute' },
          'key "", effect ""': { key: '', operator: 'Exists', effect: '' },
        }),
        ...covering({ 'key, no effect, NoExecute': { key: 'dedicated', operator: 'Exists' } }, evicting),
      }).toEqual({
        'key, no effect': true,
        'no key, no effect': true,
        'no key, another effect': false,
        'key "", effect ""': true,
        'key, no effect, NoExecute': true,
      })
    },
  )
})

describe('taints', () => {
  labTest(
    'a taint keeps away pods that do not tolerate it',
    {
      scenario: 'A node has the taint dedicated=db:NoSchedule. One pod tolerates it, one does not.',
      rule: 'The pod must tolerate each NoSchedule and NoExecute taint. Evicting other pods cannot change that.',
      source: PLUGIN,
    },
    () => {
      const node = nodeInfo('n1', { taints: [forDatabases] })
      const tolerant = pod('db', { tolerations: [{ key: 'dedicated', operator: 'Equal', value: 'db' }] })
      expectFor('the pod with the toleration', () => toleratesTaints(tolerant, node)).toEqual({ fits: true })
      expectFor('the pod without it', () => withoutNameOf(forDatabases, toleratesTaints(pod('web'), node))).toEqual({
        fits: false,
        reasons: [UNTOLERATED],
        evictionMayHelp: false,
      })
      noteRule('A node without taints keeps no pod away.')
      expectFor('a node without spec.taints', () => toleratesTaints(pod('web'), nodeInfo('n1'))).toEqual({ fits: true })
    },
  )

  labTest(
    'NoExecute keeps pods away too, PreferNoSchedule does not',
    {
      scenario: 'A node has taints with different effects. The pod has no tolerations.',
      rule: 'The filter treats NoExecute like NoSchedule. PreferNoSchedule is a preference: only scores use it.',
      source: DOCUMENTATION,
    },
    () => {
      const unreachable: Taint = { key: 'unreachable', effect: 'NoExecute' }
      const reluctant: Taint = { key: 'flaky', value: 'x', effect: 'PreferNoSchedule' }
      const on = (...taints: Taint[]) => toleratesTaints(pod('web'), nodeInfo('n1', { taints }))
      expectFor('unreachable:NoExecute', () => on(unreachable)).toMatchObject({ fits: false, evictionMayHelp: false })
      expectFor('flaky=x:PreferNoSchedule', () => on(reluctant)).toEqual({ fits: true })
      expectFor('flaky=x:PreferNoSchedule and dedicated=db:NoSchedule', () =>
        withoutNameOf(forDatabases, reasonsOf(on(reluctant, forDatabases))),
      ).toBe(UNTOLERATED)
      noteRule('A taint without a value gives the same reason.')
      expectFor('unreachable:NoExecute', () => withoutNameOf(unreachable, reasonsOf(on(unreachable)))).toBe(UNTOLERATED)
    },
  )

  labTest(
    'all taints must be tolerated',
    {
      scenario: 'A node has three taints. The pod tolerates only the first.',
      rule: 'One untolerated taint is enough to reject the node.',
      source: PLUGIN,
    },
    () => {
      const taints: Taint[] = [
        forDatabases,
        { key: 'evict', value: '1', effect: 'NoExecute' },
        { key: 'gpu', value: 'yes', effect: 'NoSchedule' },
      ]
      const halfTolerant = pod('p', { tolerations: [{ key: 'dedicated', operator: 'Exists' }] })
      const result = toleratesTaints(halfTolerant, nodeInfo('n1', { taints }))
      expect(withoutNameOf(taints[1]!, result)).toMatchObject({ reasons: [UNTOLERATED] })
      noteRule('Each taint may be tolerated by another toleration of the pod.')
      const tolerant = pod('p', { tolerations: taints.map(({ key }) => ({ key, operator: 'Exists' })) })
      expectFor('The pod has one toleration for each of the three taints.', () =>
        toleratesTaints(tolerant, nodeInfo('n1', { taints })),
      ).toEqual({ fits: true })
    },
  )
})

describe('a cordon', () => {
  labTest(
    'a cordon keeps new pods away',
    {
      scenario: 'Someone ran kubectl cordon on a node.',
      rule: 'A node with spec.unschedulable fits no pod that does not tolerate the cordon. Evicting other pods cannot change that.',
      source: 'kube-scheduler plugins/nodeunschedulable',
    },
    () => {
      expectFor('spec.unschedulable: true', () =>
        isOpenFor(pod('web'), nodeInfo('n1', { unschedulable: true })),
      ).toEqual({
        fits: false,
        reasons: ['node(s) were unschedulable'],
        evictionMayHelp: false,
      })
      noteRule('A node without a cordon takes every pod, as far as this filter is concerned.')
      const open = nodeInfo('n1')
      const reopened = { ...open, node: { ...open.node, spec: { unschedulable: false } } }
      const tolerant = pod('p', { tolerations: [{ operator: 'Exists' }] })
      expectFor('no spec.unschedulable', () => isOpenFor(pod('web'), open)).toEqual({ fits: true })
      expectFor('spec.unschedulable: false', () => isOpenFor(pod('web'), reopened)).toEqual({ fits: true })
      expectFor('no spec.unschedulable; the pod tolerates everything', () => isOpenFor(tolerant, open)).toEqual({
        fits: true,
      })
    },
  )

  labTest(
    'a pod that tolerates the cordon may run on the node',
    {
      scenario:
        'A node is cordoned. A log collector tolerates the taint that stands for a cordon. A network plugin tolerates everything, with { operator: Exists }. A database tolerates another taint.',
      rule: 'A cordon is the taint node.kubernetes.io/unschedulable:NoSchedule, and is tolerated as any other taint.',
      source: 'kube-scheduler plugins/nodeunschedulable',
    },
    () => {
      const answer = (toleration: Toleration) =>
        reasonsOf(isOpenFor(pod('p', { tolerations: [toleration] }), nodeInfo('n1', { unschedulable: true })))
      expect({
        collector: answer({ key: 'node.kubernetes.io/unschedulable', operator: 'Exists', effect: 'NoSchedule' }),
        'network plugin': answer({ operator: 'Exists' }),
        database: answer({ key: 'dedicated', operator: 'Exists' }),
      }).toEqual({ collector: 'fits', 'network plugin': 'fits', database: 'node(s) were unschedulable' })
      expectFor('The toleration has the key of the cordon, but the effect NoExecute.', () =>
        answer({ key: 'node.kubernetes.io/unschedulable', operator: 'Exists', effect: 'NoExecute' }),
      ).toBe('node(s) were unschedulable')
    },
  )
})
