/** Step 3.5: node selector and node affinity. */
import { describe, expect } from 'vitest'
import type { NodeSelectorRequirement, NodeSelectorTerm } from '#kit/api/objects.ts'
import * as nodeSelectorModule from '#scheduler/node-selector.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteRule } from '#testing/lab-test.ts'
import { expectAnswers, expectFor } from './checks.ts'
import { node, pod } from './fixtures.ts'

const { matchesNodeRequirements, requirementHolds, termMatches } = withFrozenInputs(nodeSelectorModule)

const AFFINITY = 'component-helpers scheduling/corev1/nodeaffinity'
const DOCUMENTATION = 'kubernetes.io: Assigning Pods to Nodes'

const needs = (key: string, operator: string, ...values: string[]): NodeSelectorRequirement =>
  ({ key, operator, ...(values.length > 0 && { values }) }) as NodeSelectorRequirement
const requiring = (...nodeSelectorTerms: NodeSelectorTerm[]) =>
  pod('p', { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } } })

describe('a requirement', () => {
  /** Whether "z1 In z1,z2" holds: the label's value (or "empty", or "missing"), the operator, and its list. */
  const holds = (question: string) => {
    const [label = '', operator = '', list] = question.split(' ')
    const textOf = (word: string) => (word === 'empty' ? '' : word)
    const values = list?.split(',').map(textOf) ?? []
    return requirementHolds(needs('label', operator, ...values), label === 'missing' ? undefined : textOf(label))
  }

  labTest(
    'In and NotIn compare the label with a list',
    {
      scenario:
        'A node has the label zone with a value such as z1, with an empty value, or no such label. Read "z1 In z1,z2" as: value of the label, operator, list of values. "empty" stands for the empty string.',
      rule: 'In holds if the node has the label, and its value is in the list. NotIn is the opposite. An empty value is not a missing label.',
      source: DOCUMENTATION,
    },
    () => {
      const expected = {
        'z1 In z1,z2': true,
        'z1 In z2,z3': false,
        'missing In z1': false,
        'z1 NotIn z2': true,
        'z1 NotIn z1': false,
        'missing NotIn z1': true,
        'z2 In z1,z2': true,
        'z2 NotIn z1,z2': false,
        'z1 In z10': false,
        'empty In empty': true,
        'empty NotIn empty': false,
        'missing In empty': false,
        'missing NotIn empty': true,
      }
      expectAnswers(expected, holds)
    },
  )

  labTest(
    'Exists and DoesNotExist look only at the key of the label',
    {
      scenario: 'A node has the label gpu with the value yes or an empty value, or no label gpu.',
      rule: 'The value does not matter.',
      source: DOCUMENTATION,
    },
    () => {
      const expected = {
        'yes Exists': true,
        'yes DoesNotExist': false,
        'empty Exists': true,
        'missing Exists': false,
        'missing DoesNotExist': true,
        'empty DoesNotExist': false,
      }
      expectAnswers(expected, holds)
    },
  )

  labTest(
    'Gt and Lt compare whole numbers, not texts',
    {
      scenario: 'The label size is "10". As text, "10" comes before "9"; as a number, it does not.',
      rule: 'Both values are read as whole numbers. Gt holds if the value of the label is greater, and Lt if it is less.',
      source: DOCUMENTATION,
    },
    () => {
      const expected = {
        '10 Gt 9': true,
        '10 Lt 9': false,
        '10 Gt 10': false,
        '10 Lt 10': false,
        '9 Gt 10': false,
        '9 Lt 10': true,
        '0 Lt 1': true,
        '1 Gt 0': true,
      }
      expectAnswers(expected, holds)
      noteRule('If one of the two values is not a whole number, or the label is missing, neither Gt nor Lt holds.')
      for (const word of ['large', 'empty', '1.5', '1e3', '8Gi']) {
        for (const question of [`${word} Gt -1`, `${word} Lt 5000`, `5000 Gt ${word}`, `-1 Lt ${word}`]) {
          expectFor(question, () => holds(question)).toBe(false)
        }
      }
      expectAnswers({ 'missing Gt -1': false, 'missing Lt 5': false }, holds)
    },
  )
})

describe('a term', () => {
  const n1 = node('n1', { labels: { zone: 'z1', disk: 'ssd' } })

  labTest(
    'a term needs all of its requirements',
    {
      scenario:
        'A node is in zone z1 and has an SSD. One term requires zone z1 and an SSD, another one zone z1 and an HDD.',
      rule: 'Within a term, requirements are joined by AND.',
      source: AFFINITY,
    },
    () => {
      const matches = (zone: string, disk: string) =>
        termMatches({ matchExpressions: [needs('zone', 'In', zone), needs('disk', 'In', disk)] }, n1)
      expect({ 'zone z1 and ssd': matches('z1', 'ssd'), 'zone z1 and hdd': matches('z1', 'hdd') }).toEqual({
        'zone z1 and ssd': true,
        'zone z1 and hdd': false,
      })
      expectFor('zone z2 and ssd', () => matches('z2', 'ssd')).toBe(false)
      noteRule('requirementHolds decides about every requirement, also if the label is missing or empty.')
      const bare = { metadata: { name: 'n1' } }
      expectFor('gpu DoesNotExist, on a node without any labels', () =>
        termMatches({ matchExpressions: [needs('gpu', 'DoesNotExist')] }, bare),
      ).toBe(true)
      expectFor('gpu Exists, on a node with gpu=""', () =>
        termMatches({ matchExpressions: [needs('gpu', 'Exists')] }, node('n1', { labels: { gpu: '' } })),
      ).toBe(true)
    },
  )

  labTest(
    'a term may require the name of the node',
    {
      scenario:
        'The node is n1, with the label disk=ssd. A DaemonSet binds each of its pods to one node with the field metadata.name.',
      rule: 'matchFields are requirements too, and all must hold. The field metadata.name is not a label.',
      source: AFFINITY,
    },
    () => {
      const named = (name: string) => ({ matchFields: [needs('metadata.name', 'In', name)] })
      expect({
        'the field metadata.name is n1': termMatches(named('n1'), n1),
        'the field metadata.name is n2': termMatches(named('n2'), n1),
        'the field is n1 and the disk is ssd': termMatches(
          { matchExpressions: [needs('disk', 'In', 'ssd')], ...named('n1') },
          n1,
        ),
        'the field is n1 and the disk is hdd': termMatches(
          { matchExpressions: [needs('disk', 'In', 'hdd')], ...named('n1') },
          n1,
        ),
      }).toEqual({
        'the field metadata.name is n1': true,
        'the field metadata.name is n2': false,
        'the field is n1 and the disk is ssd': true,
        'the field is n1 and the disk is hdd': false,
      })
      expectFor('the field is n2 and the disk is ssd', () =>
        termMatches({ matchExpressions: [needs('disk', 'In', 'ssd')], ...named('n2') }, n1),
      ).toBe(false)
      const noneOf = (...names: string[]) =>
        termMatches({ matchFields: names.map((name) => needs('metadata.name', 'NotIn', name)) }, n1)
      expectFor('two matchFields: not n2, and not n3', () => noneOf('n2', 'n3')).toBe(true)
      expectFor('two matchFields: not n2, and not n1', () => noneOf('n2', 'n1')).toBe(false)
      noteRule('A term requires nothing only if both of its lists are empty.')
      expectFor('the field is n1, and matchExpressions is []', () =>
        termMatches({ matchExpressions: [], ...named('n1') }, n1),
      ).toBe(true)
      expectFor('the disk is ssd, and matchFields is []', () =>
        termMatches({ matchExpressions: [needs('disk', 'In', 'ssd')], matchFields: [] }, n1),
      ).toBe(true)
    },
  )

  labTest(
    'a term without requirements matches no node',
    {
      scenario: 'A term has no requirements.',
      rule: 'An empty term matches no node, although [].every(…) is true.',
      source: AFFINITY,
    },
    () => {
      expect({
        'no lists': termMatches({}, n1),
        'empty lists': termMatches({ matchExpressions: [], matchFields: [] }, n1),
      }).toEqual({ 'no lists': false, 'empty lists': false })
    },
  )
})

describe('the requirements of a pod', () => {
  const n1 = node('n1', { labels: { zone: 'z1', disk: 'ssd' } })

  labTest(
    'a pod requires all labels of its node selector, and nothing without one',
    {
      scenario:
        'The node has the labels zone=z1 and disk=ssd. The pods select no label, one label, or two labels of which the node has one.',
      rule: 'The node must have all labels of nodeSelector.',
      source: DOCUMENTATION,
    },
    () => {
      const selecting = (nodeSelector: Record<string, string>) =>
        matchesNodeRequirements(pod('p', { nodeSelector }), n1)
      expect({
        'no selector': matchesNodeRequirements(pod('p'), n1),
        'disk=ssd': selecting({ disk: 'ssd' }),
        'disk=ssd, zone=z2': selecting({ disk: 'ssd', zone: 'z2' }),
        'gpu=yes': selecting({ gpu: 'yes' }),
      }).toEqual({ 'no selector': true, 'disk=ssd': true, 'disk=ssd, zone=z2': false, 'gpu=yes': false })
    },
  )

  labTest(
    'one matching term of the node affinity is enough',
    {
      scenario:
        'The node is in zone z1 and has an SSD. One pod accepts zone z9, or any node with an SSD. Another pod has an empty list of terms.',
      rule: 'Terms are joined by OR. An empty list of terms matches no node.',
      source: AFFINITY,
    },
    () => {
      const zone9 = { matchExpressions: [needs('zone', 'In', 'z9')] }
      const ssd = { matchExpressions: [needs('disk', 'In', 'ssd')] }
      expect({
        'zone z9, or ssd': matchesNodeRequirements(requiring(zone9, ssd), n1),
        'zone z9': matchesNodeRequirements(requiring(zone9), n1),
        'no terms': matchesNodeRequirements(requiring(), n1),
      }).toEqual({ 'zone z9, or ssd': true, 'zone z9': false, 'no terms': false })
      expectFor('a term without requirements, or ssd', () => matchesNodeRequirements(requiring({}, ssd), n1)).toBe(true)
      expectFor('ssd, or zone z9', () => matchesNodeRequirements(requiring(ssd, zone9), n1)).toBe(true)
    },
  )

  labTest(
    'node selector and required affinity must both match; preferences do not exclude nodes',
    {
      scenario:
        'The node selector of a pod matches, but its required affinity does not. Another pod only prefers zone z9.',
      rule: 'Both must match. preferredDuringSchedulingIgnoredDuringExecution never excludes a node.',
      source: AFFINITY,
    },
    () => {
      const zone9 = { matchExpressions: [needs('zone', 'In', 'z9')] }
      const both = pod('p', { ...requiring(zone9).spec, nodeSelector: { disk: 'ssd' } })
      const wishful = pod('p', {
        affinity: {
          nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference: zone9 }] },
        },
      })
      expect({
        'selector holds, affinity does not': matchesNodeRequirements(both, n1),
        'only prefers': matchesNodeRequirements(wishful, n1),
      }).toEqual({ 'selector holds, affinity does not': false, 'only prefers': true })
      const zone1 = { matchExpressions: [needs('zone', 'In', 'z1')] }
      const inZone1 = (disk: string) =>
        matchesNodeRequirements(pod('p', { ...requiring(zone1).spec, nodeSelector: { disk } }), n1)
      expectFor('affinity holds, selector does not', () => inZone1('hdd')).toBe(false)
      expectFor('both hold', () => inZone1('ssd')).toBe(true)
      noteRule('A pod without required node affinity is decided by its node selector alone.')
      expectFor('spec.affinity has no nodeAffinity', () =>
        matchesNodeRequirements(pod('p', { affinity: {} }), n1),
      ).toBe(true)
    },
  )

  labTest(
    'the node selector also applies to a pod whose affinity has only preferences',
    {
      scenario:
        'The node is in zone z1 and has an SSD. Two pods prefer zone z1. One selects disk=ssd, the other disk=hdd.',
      rule: 'A pod without required node affinity is decided by its node selector alone.',
      source: AFFINITY,
    },
    () => {
      const preference = { matchExpressions: [needs('zone', 'In', 'z1')] }
      const affinity = {
        nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference }] },
      }
      const selecting = (disk: string) => matchesNodeRequirements(pod('p', { affinity, nodeSelector: { disk } }), n1)
      expectFor('prefers zone z1, selects disk=ssd', () => selecting('ssd')).toBe(true)
      expectFor('prefers zone z1, selects disk=hdd', () => selecting('hdd')).toBe(false)
    },
  )
})
