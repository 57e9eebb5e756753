/**
 * Step 3.12: a plugin of your own. The idea is free; what every score plugin has to keep to is not.
 *
 * Source: Kubernetes documentation "Scheduling Framework" (Score, NormalizeScore).
 */
import { describe, expect } from 'vitest'
import type { NodeInfo } from '#kit/contracts/scheduling.ts'
import { createProfile } from '#scheduler/given/configuration/profile.ts'
import { withPlugins } from '#scheduler/given/registry.ts'
import * as ownPluginModule from '#scheduler/own-plugin.ts'
import { schedulePod } from '#scheduler/scheduling-cycle.ts'
import { deepFreeze, withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { nodeInfo, pod } from './fixtures.ts'

const { ownExample, ownScores } = withFrozenInputs(ownPluginModule)

const example = () => deepFreeze(ownExample())

/** The same node, with this text in all its labels and annotations. */
function withText(info: NodeInfo, text: string): NodeInfo {
  const { metadata } = info.node
  const spoil = (texts: Readonly<Record<string, string>> = {}) =>
    Object.fromEntries(Object.keys(texts).map((key) => [key, text]))
  const spoiled = { ...metadata, labels: spoil(metadata?.labels), annotations: spoil(metadata?.annotations) }
  return deepFreeze({ ...info, node: { ...info.node, metadata: spoiled } })
}

function expectScores(scores: readonly number[], nodes: readonly NodeInfo[]): void {
  const what = `the scores ${JSON.stringify(scores)} of ${nodes.map(({ name }) => name).join(', ')}`
  expect(scores.length, `${what}: how many there are`).toBe(nodes.length)
  const wrong = scores.filter((score) => !Number.isInteger(score) || score < 0 || score > 100)
  expect(wrong, `${what}: those that are no whole number from 0 to 100`).toEqual([])
}

describe('the contract of a score plugin', () => {
  labTest(
    'the better node of your example gets the higher score',
    {
      scenario: 'Your plugin gets the two nodes of your example, first in one order, then in the other.',
      rule: 'The better node gets the higher score, whether it comes first or last.',
      source: 'kube-scheduler framework/interface.go (ScorePlugin)',
    },
    () => {
      const { pod, better, worse } = example()
      const [first = 0, second = 0] = ownScores(pod, [better, worse])
      expect(first, 'the score of the better node, if it comes first').toBeGreaterThan(second)
      const [third = 0, fourth = 0] = ownScores(pod, [worse, better])
      expect(fourth, 'the score of the better node, if it comes last').toBeGreaterThan(third)
    },
  )

  labTest(
    'each feasible node gets one whole number from 0 to 100',
    {
      scenario: 'Your plugin gets different groups of nodes. Some have nonsense in their labels.',
      rule: 'The scores of all plugins are added, so they need the same scale, and one score for each node.',
      source: 'kube-scheduler framework/interface.go (ScorePlugin)',
    },
    () => {
      const { pod, better, worse } = example()
      const plain = nodeInfo('without-your-label')
      for (const nodes of [[better], [worse], [better, worse, plain]]) {
        expectScores(ownScores(pod, nodes), nodes)
      }
      noteRule('A node gets a whole number from 0 to 100, whatever is in your label.')
      for (const text of ['nonsense', '', '0', '-5', '1.5', '1000000', 'Infinity', '1e999']) {
        noteInput(`All labels of one node have the value "${text}".`)
        for (const nodes of [
          [withText(better, text), worse],
          [plain, withText(worse, text), better, worse],
        ]) {
          expectScores(ownScores(pod, nodes), nodes)
        }
      }
    },
  )

  labTest(
    'nodes that your plugin knows nothing about get a score, too',
    {
      scenario: 'None of the nodes has a label of yours.',
      rule: 'A score plugin cannot refuse a node. Filters do that.',
      source: 'kube-scheduler framework/interface.go (ScorePlugin)',
    },
    () => {
      const nodes = [nodeInfo('n1'), nodeInfo('n2')]
      expectScores(ownScores(pod('web'), nodes), nodes)
      expectScores(ownScores(pod('web'), nodes.slice(1)), nodes.slice(1))
      noteInput('A node has no metadata.labels at all.')
      const bare = [nodeInfo('bare', {}, { node: { ...nodes[0]!.node, metadata: { name: 'bare' } } })]
      expectScores(ownScores(pod('web'), bare), bare)
    },
  )

  labTest(
    'the same nodes get the same scores again',
    {
      scenario: 'Your plugin is asked about three nodes, then about one of them, then about the three again.',
      rule: 'A decision depends on nothing but the pod and the nodes.',
      source: 'kube-scheduler framework/interface.go (ScorePlugin)',
    },
    () => {
      const { pod, better, worse } = example()
      const nodes = [better, nodeInfo('without-your-label'), worse]
      const before = ownScores(pod, nodes)
      ownScores(pod, [worse])
      expect(ownScores(pod, nodes)).toEqual(before)
    },
  )
})

describe('a profile', () => {
  const off = { disabled: [{ name: '*' }] }
  const needed = ['SchedulingGates', 'PrioritySort', 'DefaultBinder'].map((name) => ({ name }))

  labTest(
    'turns your plugin on, and the better node wins',
    {
      scenario: 'A profile enables OwnPlugin and no other score.',
      rule: 'Plugins run only if the profile of the pod enables them.',
      source: 'Kubernetes documentation "Scheduler Configuration" (Profiles)',
      watchesGivenCode: true,
    },
    () => {
      const { pod, better, worse } = example()
      const profile = createProfile('own-scheduler', {
        multiPoint: { ...off, enabled: [...needed, { name: 'OwnPlugin', weight: 5 }] },
      })
      for (const nodes of [
        [worse, better],
        [better, worse],
      ]) {
        const decision = withPlugins(profile, () => schedulePod(pod, nodes, 0))
        expect(decision).toMatchObject({ scheduled: true, nodeName: better.name })
      }
    },
  )
})
