/** Step 3.9 ★: pod topology spread constraints. */
import type { TopologySpreadConstraint } from 'kubernetes-types/core/v1.js'
import { describe, expect } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import type { NodeInfo } from '#kit/contracts/scheduling.ts'
import * as filterModule from '#scheduler/filters/topology-spread.ts'
import * as scoreModule from '#scheduler/scores/topology-spread.ts'
import * as constraintsModule from '#scheduler/topology-spread.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { nodeInfo, pod, reasonsOf } from './fixtures.ts'

const { countDomains, fitsSpread } = withFrozenInputs(filterModule)
const { spreadScores } = withFrozenInputs(scoreModule)
const { countSelected } = withFrozenInputs(constraintsModule)

const COMMON = 'kube-scheduler plugins/podtopologyspread/common.go'
const FILTER = 'kube-scheduler plugins/podtopologyspread/filtering.go'
const SCORE = 'kube-scheduler plugins/podtopologyspread/scoring.go'
const UNEVEN = "node(s) didn't match pod topology spread constraints"
const HOST = 'kubernetes.io/hostname'

const over = (topologyKey: string, given: Partial<TopologySpreadConstraint> = {}): TopologySpreadConstraint => ({
  maxSkew: 1,
  topologyKey,
  whenUnsatisfiable: 'DoNotSchedule',
  labelSelector: { matchLabels: { app: 'web' } },
  ...given,
})
const spreading = (...topologySpreadConstraints: TopologySpreadConstraint[]) =>
  pod('new', { topologySpreadConstraints }, { app: 'web' })
const webs = (prefix: string, count: number): Pod[] =>
  Array.from({ length: count }, (_, n) => pod(`${prefix}-${n}`, {}, { app: 'web' }))
const inZone = (name: string, zone: string, count: number) =>
  nodeInfo(name, { labels: { zone } }, { pods: webs(name, count) })
const answers = (one: Pod, nodes: readonly NodeInfo[]) => {
  const counted = countDomains(one, nodes)
  return nodes.map((node) => reasonsOf(fitsSpread(one, node, counted)))
}

describe('which pods count', () => {
  labTest(
    'pods of other namespaces and pods that are being deleted do not count',
    {
      scenario:
        'On a node there are two web pods, one web pod in another namespace, one that is being deleted, and a database.',
      rule: 'A pod counts if its labels match, it is in the namespace of the new pod, and it has no deletionTimestamp.',
      source: COMMON,
    },
    () => {
      const [a, b, foreign, leaving] = webs('w', 4) as [Pod, Pod, Pod, Pod]
      const pods = [
        a,
        b,
        { ...foreign, metadata: { ...foreign.metadata, namespace: 'other' } },
        { ...leaving, metadata: { ...leaving.metadata, deletionTimestamp: '2026-01-01T00:00:00Z' } },
        pod('db', {}, { app: 'db' }),
      ]
      const selected = countSelected(over('zone'), spreading(), nodeInfo('n1', {}, { pods }))
      expect({ 'selected pods on n1': selected }).toEqual({ 'selected pods on n1': 2 })
    },
  )
})

describe('DoNotSchedule', () => {
  labTest(
    'the pods of each domain are counted, also where there are none',
    {
      scenario:
        'Zone z1 has two nodes with 1 and 2 web pods. Zone z2 has a node without web pods. One node has no label zone.',
      rule: 'The number of a domain is the sum over its nodes. A node without the label is ignored.',
      source: FILTER,
    },
    () => {
      const nodes = [inZone('n1', 'z1', 1), inZone('n2', 'z1', 2), inZone('n3', 'z2', 0), nodeInfo('no-zone')]
      const [counted] = countDomains(spreading(over('zone')), nodes)
      expect(counted?.podsByDomain).toEqual(
        new Map([
          ['z1', 3],
          ['z2', 0],
        ]),
      )
    },
  )

  labTest(
    'a domain is compared with the domain that has the fewest pods',
    {
      scenario: 'The counts are given: z1 has 2 pods, z2 has 1. Zone z3 was not counted.',
      rule: 'A domain that was not counted has 0 pods.',
      source: FILTER,
    },
    () => {
      const podsByDomain = new Map([
        ['z1', 2],
        ['z2', 1],
      ])
      const answer = (zone: string) =>
        reasonsOf(fitsSpread(spreading(), inZone('n', zone, 0), [{ constraint: over('zone'), podsByDomain }]))
      expect(['z1', 'z2', 'z3'].map(answer)).toEqual([UNEVEN, 'fits', 'fits'])
    },
  )

  labTest(
    'no domain may have more than maxSkew pods above the lowest',
    {
      scenario: 'Zones z1, z2 and z3 have 2, 1 and 1 web pods. maxSkew is 1, then 2.',
      rule: 'pods in the domain + the new pod − pods in the domain with the fewest ≤ maxSkew.',
      source: FILTER,
    },
    () => {
      const nodes = [inZone('n1', 'z1', 2), inZone('n2', 'z2', 1), inZone('n3', 'z3', 1)]
      expect(answers(spreading(over('zone')), nodes)).toEqual([UNEVEN, 'fits', 'fits'])
      expect(answers(spreading(over('zone', { maxSkew: 2 })), nodes)).toEqual(['fits', 'fits', 'fits'])
    },
  )

  labTest(
    'the new pod counts only if the constraint selects it',
    {
      scenario:
        'A helper pod has a constraint about web pods, but is no web pod itself. z1 has one web pod more than z2.',
      rule: 'If the new pod does not match the labelSelector, it adds nothing to the skew.',
      source: FILTER,
    },
    () => {
      const nodes = [inZone('n1', 'z1', 2), inZone('n2', 'z2', 1)]
      const helper = pod('helper', { topologySpreadConstraints: [over('zone')] }, { app: 'helper' })
      expect(answers(helper, nodes)).toEqual(['fits', 'fits'])
      expect(answers(spreading(over('zone')), nodes)).toEqual([UNEVEN, 'fits'])
    },
  )

  labTest(
    'all constraints must hold, and the node must have all topology labels',
    {
      scenario:
        'A pod must spread over zones and over hosts. No node satisfies both constraints, until an empty node joins zone z2. One node has no zone.',
      rule: 'All constraints must hold. If a node lacks a topology label, the reason says so, and eviction does not help.',
      source: FILTER,
    },
    () => {
      const nodes = [inZone('n1', 'z1', 2), inZone('n2', 'z1', 0), inZone('n3', 'z2', 1), nodeInfo('no-zone')]
      const both = spreading(over('zone'), over(HOST))
      expect(answers(both, nodes)).toEqual([UNEVEN, UNEVEN, UNEVEN, `${UNEVEN} (missing required label)`])
      const withRoom = [...nodes, inZone('n4', 'z2', 0)]
      expect(answers(both, withRoom).at(-1)).toBe('fits')
      expect(fitsSpread(both, nodes[3]!, countDomains(both, nodes))).toMatchObject({ evictionMayHelp: false })
    },
  )

  labTest(
    'a node counts only if it has the labels of all constraints',
    {
      scenario:
        'A pod must spread over zones and over hosts. Host n1 in zone z1 has 1 web pod. Another host has none, but it has no zone.',
      rule: 'A node that lacks one of the topology labels is ignored by all constraints. So n1 is the only host that counts.',
      source: `${FILTER} (calPreFilterState)`,
    },
    () => {
      const nodes = [inZone('n1', 'z1', 1), nodeInfo('no-zone')]
      expect(answers(spreading(over('zone'), over(HOST)), nodes)[0]).toBe('fits')
    },
  )

  labTest(
    'nodes that the pod cannot use do not count',
    {
      scenario: 'The node selector of the pod requires an SSD. Zone z2 is empty, but its only node has a hard disk.',
      rule: "By default (nodeAffinityPolicy: Honor), a node counts only if it matches the pod's node selector and node affinity.",
      source: 'KEP-3094',
    },
    () => {
      const ssd = nodeInfo('n1', { labels: { zone: 'z1', disk: 'ssd' } }, { pods: webs('n1', 3) })
      const nodes = [ssd, nodeInfo('n2', { labels: { zone: 'z2', disk: 'hdd' } })]
      const onSsd = (constraint: TopologySpreadConstraint) =>
        pod('new', { topologySpreadConstraints: [constraint], nodeSelector: { disk: 'ssd' } }, { app: 'web' })
      expect(answers(onSsd(over('zone')), nodes)[0]).toBe('fits')
      expect(answers(onSsd(over('zone', { nodeAffinityPolicy: 'Ignore' })), nodes)[0]).toBe(UNEVEN)
    },
  )

  labTest(
    'with fewer domains than minDomains, the lowest number is 0',
    {
      scenario: 'There is only one zone, with 1 web pod. The constraint has minDomains: 2.',
      rule: 'With fewer domains than minDomains, the lowest number is taken as 0. So the pod waits for a second zone.',
      source: 'KEP-3022',
    },
    () => {
      const nodes = [inZone('n1', 'z1', 1)]
      expect(answers(spreading(over('zone')), nodes)).toEqual(['fits'])
      expect(answers(spreading(over('zone', { minDomains: 2 })), nodes)).toEqual([UNEVEN])
    },
  )
})

describe('ScheduleAnyway', () => {
  const wish = (topologyKey: string, given = {}) => over(topologyKey, { whenUnsatisfiable: 'ScheduleAnyway', ...given })

  labTest(
    'nodes in domains with fewer pods get higher scores',
    {
      scenario: 'Zones z1, z2 and z3 have 4, 2 and 0 web pods.',
      rule: 'The costs are 4·ln 5, 2·ln 5 and 0, rounded to 6, 3 and 0. The scores are 100 × (6 + 0 − cost) / 6, rounded down.',
      source: SCORE,
    },
    () => {
      const nodes = [inZone('n1', 'z1', 4), inZone('n2', 'z2', 2), inZone('n3', 'z3', 0)]
      expect(spreadScores(spreading(wish('zone')), nodes, nodes)).toEqual([0, 50, 100])
    },
  )

  labTest(
    'the score counts the pods on all nodes of a zone, but only those on the host itself',
    {
      scenario:
        'Zone z1 has a full node with 6 web pods and a feasible node with none. Zone z2 has a feasible node with 2. Zone z3 has only a full node.',
      rule: 'For a zone, the pods on all its nodes count, feasible or not. But only zones with a feasible node are domains: with ln 4, the costs are 8 and 3.',
      source: SCORE,
    },
    () => {
      const full = inZone('full', 'z1', 6)
      const feasible = [inZone('n1', 'z1', 0), inZone('n2', 'z2', 2)]
      const all = [full, ...feasible, inZone('n3', 'z3', 0)]
      expect(spreadScores(spreading(wish(HOST)), feasible, all)).toEqual([100, 0])
      expect(spreadScores(spreading(wish('zone')), feasible, all)).toEqual([37, 100])
    },
  )

  labTest(
    'nodes that the pod cannot use do not count for the score either',
    {
      scenario:
        'The node selector of the pod requires an SSD. Zone z1 has an SSD node without web pods, and a node with a hard disk and 6 web pods. Zone z2 has an SSD node with 2.',
      rule: 'By default (nodeAffinityPolicy: Honor), only the pods on the SSD nodes count.',
      source: 'KEP-3094',
    },
    () => {
      const onNode = (name: string, zone: string, disk: string, count: number) =>
        nodeInfo(name, { labels: { zone, disk } }, { pods: webs(name, count) })
      const feasible = [onNode('n1', 'z1', 'ssd', 0), onNode('n2', 'z2', 'ssd', 2)]
      const spec = { topologySpreadConstraints: [wish('zone')], nodeSelector: { disk: 'ssd' } }
      const all = [...feasible, onNode('slow', 'z1', 'hdd', 6)]
      expect(spreadScores(pod('new', spec, { app: 'web' }), feasible, all)).toEqual([100, 0])
    },
  )

  labTest(
    'a node without the topology label gets 0',
    {
      scenario: 'One node has no label zone. No web pod runs yet.',
      rule: 'A node without the topology label gets 0. If the highest cost is 0, all other nodes get 100.',
      source: SCORE,
    },
    () => {
      const nodes = [inZone('n1', 'z1', 0), nodeInfo('no-zone'), inZone('n2', 'z2', 0)]
      expect(spreadScores(spreading(wish('zone')), nodes, nodes)).toEqual([100, 0, 100])
    },
  )

  labTest(
    'maxSkew adds to the cost',
    {
      scenario: 'maxSkew is 5. Two zones have 2 and 0 web pods.',
      rule: 'The cost is count × ln(domains + 2) + maxSkew − 1: here 2·ln 4 + 4 = 7 (rounded) and 4. The scores are 57 and 100.',
      source: SCORE,
    },
    () => {
      const nodes = [inZone('n1', 'z1', 2), inZone('n2', 'z2', 0)]
      expect(spreadScores(spreading(wish('zone', { maxSkew: 5 })), nodes, nodes)).toEqual([57, 100])
    },
  )
})
