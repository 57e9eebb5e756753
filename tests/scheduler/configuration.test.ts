/** KubeSchedulerConfiguration: all accepted settings have an effect, and others are refused with an error that names them. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { DEFAULT_PROFILE, type Profile } from '#scheduler/given/configuration/profile.ts'
import { readSchedulerConfiguration } from '#scheduler/given/configuration/scheduler-configuration.ts'
import { createNodeInfo, withPod } from '#scheduler/given/node-info.ts'
import { FILTERS, SCORES } from '#scheduler/given/registry.ts'

const HEAD = { apiVersion: 'kubescheduler.config.k8s.io/v1', kind: 'KubeSchedulerConfiguration' }
/** JSON is YAML, too. */
const read = (settings: object) => readSchedulerConfiguration(JSON.stringify({ ...HEAD, ...settings }))
const profileWith = (plugins: object): Profile => read({ profiles: [{ plugins }] }).profiles[0]!
const weights = ({ scores }: Profile) => Object.fromEntries(scores.map(({ plugin, weight }) => [plugin.name, weight]))
const filters = (profile: Profile) => profile.filters.map(({ name }) => name)
const off = { disabled: [{ name: '*' }] }

describe('profiles', () => {
  it('without a file, and with an empty one, all plugins run as in kube-scheduler', () => {
    for (const profile of [DEFAULT_PROFILE, read({}).profiles[0]!]) {
      expect(profile.filters).toEqual(FILTERS)
      expect(profile.scores).toEqual(SCORES)
      expect(profile).toMatchObject({ schedulerName: 'default-scheduler', preempts: true, bindsVolumes: true })
    }
  })

  it('the examples of the Kubernetes documentation work', () => {
    const { profiles } = read({
      profiles: [
        { schedulerName: 'default-scheduler' },
        { schedulerName: 'no-scoring-scheduler', plugins: { preScore: off, score: off } },
      ],
    })
    expect(profiles.map((profile) => [profile.schedulerName, profile.scores.length])).toEqual([
      ['default-scheduler', 7],
      ['no-scoring-scheduler', 0],
    ])
  })

  it('scores are disabled, and enabled with another weight', () => {
    const score = {
      disabled: [{ name: 'ImageLocality' }, { name: 'NodeAffinity' }],
      enabled: [{ name: 'NodeAffinity', weight: 50 }, { name: 'OwnPlugin' }],
    }
    const { ImageLocality, ...others } = weights(DEFAULT_PROFILE)
    expect(ImageLocality).toBe(1)
    expect(weights(profileWith({ score }))).toEqual({ ...others, NodeAffinity: 50, OwnPlugin: 1 })
  })

  it('multiPoint is for all extension points, and the sets of a point count more', () => {
    const needed = ['SchedulingGates', 'PrioritySort', 'DefaultBinder'].map((name) => ({ name }))
    const profile = profileWith({
      multiPoint: { ...off, enabled: [...needed, { name: 'NodeAffinity', weight: 7 }, { name: 'TaintToleration' }] },
      score: { disabled: [{ name: 'TaintToleration' }] },
    })
    expect(filters(profile)).toEqual(['NodeAffinity', 'TaintToleration'])
    expect(weights(profile)).toEqual({ NodeAffinity: 7 })
    expect(profile).toMatchObject({ preempts: false, bindsVolumes: false })
  })

  it('filters that an extension point names run first', () => {
    const [first, second] = filters(profileWith({ filter: { enabled: [{ name: 'NodePorts' }] } }))
    expect([first, second]).toEqual(['NodePorts', 'NodeUnschedulable'])
  })

  it('arguments of plugins', () => {
    const pluginConfig = [
      { name: 'DefaultPreemption', args: { minCandidateNodesAbsolute: 5 } },
      { name: 'NodeResourcesFit', args: { scoringStrategy: { type: 'MostAllocated' } } },
    ]
    const [profile] = read({ profiles: [{ pluginConfig }] }).profiles
    expect(profile?.args).toEqual({
      DefaultPreemption: { minCandidateNodesPercentage: 10, minCandidateNodesAbsolute: 5 },
      NodeResourcesFit: { scoringStrategy: { type: 'MostAllocated' } },
      PodTopologySpread: { defaultingType: 'System' },
      VolumeBinding: { bindTimeoutSeconds: 600 },
    })
  })
})

it('the file of step 3.12 enables the own plugin for one of two profiles', () => {
  const file = `${repositoryRoot}/labs/03-scheduler/given/configuration/own-plugin.yaml`
  const { profiles } = readSchedulerConfiguration(readFileSync(file, 'utf8'))
  expect(profiles.map((profile) => weights(profile).OwnPlugin)).toEqual([undefined, 5])
})

it('settings of the whole scheduler', () => {
  const settings = {
    percentageOfNodesToScore: 70,
    leaderElection: { leaderElect: true, leaseDuration: '15s' },
    clientConnection: { kubeconfig: '/etc/kubernetes/scheduler.conf' },
    parallelism: 16,
  }
  expect(read(settings)).toMatchObject({
    percentageOfNodesToScore: 70,
    leaderElect: true,
    kubeconfig: '/etc/kubernetes/scheduler.conf',
  })
})

it('MostAllocated fills one node after the other (Kubernetes documentation "Resource Bin Packing")', () => {
  const pluginConfig = [{ name: 'NodeResourcesFit', args: { scoringStrategy: { type: 'MostAllocated' } } }]
  const [profile] = read({ profiles: [{ pluginConfig }] }).profiles
  const pod = (cpu: string, memory: string): Pod => ({
    metadata: { name: `with-${cpu}` },
    spec: { containers: [{ name: 'c', resources: { requests: { cpu, memory } } }] },
  })
  const empty = createNodeInfo({ metadata: { name: 'n1' }, status: { allocatable: { cpu: '4', memory: '8Gi' } } })
  const nodes = [empty, withPod(empty, pod('2', '5Gi')), withPod(empty, pod('4', '8Gi'))]
  const score = profile?.scores.find(({ plugin }) => plugin.name === 'NodeResourcesFit')?.plugin
  // With the new pod: 25 % and 12 %, 75 % and 75 %; more than the node has counts as 100 %.
  expect(score?.score(pod('1', '1Gi'), nodes, nodes)).toEqual([18, 75, 100])
})

describe('refuses', () => {
  const score = (enabled: object) => ({ profiles: [{ plugins: { score: { enabled: [enabled] } } }] })
  it.each<[string, object]>([
    ['parallelism: must be 16; this scheduler supports nothing else', { parallelism: 4 }],
    ['percentage: unknown setting.', { percentage: 4 }],
    ['percentageOfNodesToScore: must be a whole number from 0 to 100', { percentageOfNodesToScore: '70' }],
    ['profiles: must be a list', { profiles: {} }],
    ['profiles[0]: must be an object', { profiles: ['default-scheduler'] }],
    ['profiles[1].schedulerName: must be set', { profiles: [{ schedulerName: 'a' }, {}] }],
    ['two of them have the schedulerName "a"', { profiles: [{ schedulerName: 'a' }, { schedulerName: 'a' }] }],
    [
      'profiles[0].plugins.score.enabled[0]: there is no plugin "Cheapest" for this extension point',
      score({ name: 'Cheapest' }),
    ],
    [
      'profiles[0].plugins.score.enabled[0]: there is no plugin "NodePorts" for this extension point',
      score({ name: 'NodePorts' }),
    ],
    ['profiles[0].plugins.score.enabled[0].weight: must be', score({ name: 'OwnPlugin', weight: -1 })],
    [
      'for this extension point. Plugins are none',
      { profiles: [{ plugins: { permit: { enabled: [{ name: 'Coscheduling' }] } } }] },
    ],
    ['no plugin "NodePort" for', { profiles: [{ plugins: { filter: { disabled: [{ name: 'NodePort' }] } } }] }],
    ['profiles[0].plugins.bind: DefaultBinder must be enabled', { profiles: [{ plugins: { bind: off } }] }],
    ['profiles[0].plugins.preScore: TaintToleration is disabled here', { profiles: [{ plugins: { preScore: off } }] }],
    [
      'profiles[0].pluginConfig[0].args.hardPodAffinityWeight: must be 1',
      { profiles: [{ pluginConfig: [{ name: 'InterPodAffinity', args: { hardPodAffinityWeight: 9 } }] }] },
    ],
  ])('%s', (message, settings) => {
    expect(() => read(settings)).toThrow(message)
  })

  it.each(['', 'kind: Pod', 'hello', '[]', 'apiVersion: kubescheduler.config.k8s.io/v1beta3'])(
    'the file "%s"',
    (file) => {
      expect(() => readSchedulerConfiguration(file)).toThrow(/^(kind|apiVersion|the file): must be/)
    },
  )
})

it('a key without a value keeps its default, and "no" is false', () => {
  const yaml = `apiVersion: ${HEAD.apiVersion}
kind: ${HEAD.kind}
leaderElection: {leaderElect: no}
parallelism:
profiles:
- plugins: {score: {enabled: }, filter: }
  pluginConfig:
  - name: NodeResourcesFit
    args:
      scoringStrategy:
      # type: MostAllocated
---
`
  const { leaderElect, profiles } = readSchedulerConfiguration(yaml)
  expect(leaderElect).toBe(false)
  expect(profiles[0]?.scores).toEqual(SCORES)
})
