/** Step 3.7: the scheduling cycle, and what the scheduler writes about its decisions. */
import { describe, expect, vi } from 'vitest'
import type { PodSpec, Taint } from '#kit/api/objects.ts'
import type { NodeRejection, ScoreCard } from '#kit/contracts/scheduling.ts'
import * as announcementsModule from '#scheduler/announcements.ts'
import * as fitErrorModule from '#scheduler/fit-error.ts'
import { FILTERS } from '#scheduler/given/registry.ts'
import * as schedulingCycleModule from '#scheduler/scheduling-cycle.ts'
import { balancedAllocationScore } from '#scheduler/scores/balanced-allocation.ts'
import { createRandom } from '#simulators/random.ts'
import { listsOf } from '#testing/all-inputs.ts'
import { expectEqual, expectSameItems } from '#testing/by-meaning.ts'
import { deepFreeze, withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'
import { expectAnswers, expectFor } from './checks.ts'
import { container, GIB, inNamespace, MIB, nodeInfo, pod, UNTOLERATED, withoutNameOf } from './fixtures.ts'

const { bindingOf, failedAnnouncement, notScheduled, scheduledAnnouncement } = withFrozenInputs(announcementsModule)
const { fitErrorMessage, summarize } = withFrozenInputs(fitErrorModule)
const { findFeasibleNodes, pickNode, schedulePod, scoreNodes } = withFrozenInputs(schedulingCycleModule)

const CYCLE = 'kube-scheduler schedule_one.go'
const FIT_ERROR = 'kube-scheduler framework/types.go (FitError)'
const keepOut: Taint = { key: 'dedicated', value: 'x', effect: 'NoSchedule' }
/** The order of rejections is open. */
const byNode = (rejections: readonly NodeRejection[]) => rejections.toSorted((a, b) => a.node.localeCompare(b.node))

describe('the filters', () => {
  labTest(
    'the filters divide the nodes into feasible ones and rejected ones',
    {
      scenario: 'There are four nodes. One is cordoned, one is tainted, one is full, and one fits.',
      rule: 'A rejection contains the node, the plugin, its reasons, and whether eviction may help.',
      source: CYCLE,
    },
    () => {
      const nodes = [
        nodeInfo('cordoned', { unschedulable: true }),
        nodeInfo('tainted', { taints: [keepOut] }),
        nodeInfo('full', {}, { requested: { cpu: 4000 } }),
        nodeInfo('fine'),
      ]
      const web = pod('web', { containers: [container({ cpu: '1' })] })
      const { feasible, rejections } = findFeasibleNodes(web, nodes)
      expect({ feasible: feasible.map(({ name }) => name) }).toEqual({ feasible: ['fine'] })
      expect(withoutNameOf(keepOut, byNode(rejections))).toMatchObject([
        {
          node: 'cordoned',
          plugin: 'NodeUnschedulable',
          reasons: ['node(s) were unschedulable'],
          evictionMayHelp: false,
        },
        { node: 'full', plugin: 'NodeResourcesFit', reasons: ['Insufficient cpu'], evictionMayHelp: true },
        {
          node: 'tainted',
          plugin: 'TaintToleration',
          reasons: [UNTOLERATED],
          evictionMayHelp: false,
        },
      ])
      noteRule('A rejection has all reasons of its filter.')
      noteScenario('The pod requests 5 CPUs and 9 GiB, and the node has 4 CPUs and 8 GiB.')
      const huge = pod('huge', { containers: [container({ cpu: '5', memory: '9Gi' })] })
      expectSameItems(
        findFeasibleNodes(huge, [nodeInfo('n1')]).rejections.flatMap(({ reasons }) => reasons),
        ['Insufficient cpu', 'Insufficient memory'],
      )
    },
  )

  labTest(
    'the first filter that rejects a node is the last one to run on it',
    {
      scenario: 'A node is tainted, has the wrong labels, and is full: three filters would reject it.',
      rule: 'Filters run in the order of the registry. Only the first rejection is reported.',
      source: CYCLE,
    },
    () => {
      const hopeless = nodeInfo('n1', { taints: [keepOut] }, { requested: { cpu: 4000 } })
      const choosy = pod('p', { nodeSelector: { disk: 'ssd' }, containers: [container({ cpu: '1' })] })
      expect(findFeasibleNodes(choosy, [hopeless]).rejections).toMatchObject([{ plugin: 'TaintToleration' }])
    },
  )

  labTest(
    'each plugin sees the whole cluster, and no filter plugin does needless work',
    {
      scenario:
        'A pod is scheduled in a cluster of three nodes. The first filter rejects n1, which is cordoned. The test watches the last filter.',
      rule: 'A plugin must see all nodes, and is not asked for a result that is known already.',
      source: 'kube-scheduler framework/interface.go (PreFilterPlugin)',
      watchesGivenCode: true,
    },
    () => {
      const prepared: string[] = []
      const asked: string[] = []
      const forPod = vi.spyOn(FILTERS.at(-1)!, 'forPod').mockImplementation((_, all) => {
        prepared.push(`with ${all.length} nodes`)
        return ({ name }) => {
          asked.push(name)
          return { fits: true }
        }
      })
      try {
        findFeasibleNodes(pod('web'), [nodeInfo('n1', { unschedulable: true }), nodeInfo('n2'), nodeInfo('n3')])
      } finally {
        forPod.mockRestore()
      }
      expect({ 'calls of forPod': prepared }).toEqual({ 'calls of forPod': ['with 3 nodes'] })
      noteRule('A plugin is not asked about a node whose rejection is known already.')
      expect({ 'the last filter ran on': [...new Set(asked)].sort() }).toEqual({
        'the last filter ran on': ['n2', 'n3'],
      })
    },
  )
})

describe('the scores', () => {
  labTest(
    'scores are multiplied by the weights of their plugins and added up',
    {
      scenario: 'One node is empty but has a PreferNoSchedule taint. The other one is half full.',
      rule: 'TaintToleration has the weight 3, NodeResourcesFit, BalancedAllocation and ImageLocality have the weight 1. Every plugin that returns scores appears, even if they are all 0. One that returns undefined does not.',
      source: 'kube-scheduler default_plugins.go',
    },
    () => {
      const half = { cpu: 2000, memory: 4 * GIB }
      const nodes = [
        nodeInfo('discouraged', { taints: [{ ...keepOut, effect: 'PreferNoSchedule' }] }),
        nodeInfo('half-full', {}, { requested: half, requestedForScoring: half }),
      ]
      const web = pod('web', { containers: [container({ cpu: '400m', memory: '0' })] })
      // The test takes this plugin's scores as they are, because its formula depends on the version of Kubernetes.
      const [first = 0, second = 0] = balancedAllocationScore.score(web, nodes, nodes) ?? []
      expect(scoreNodes(web, nodes, nodes)).toEqual({
        nodes: ['discouraged', 'half-full'],
        byPlugin: {
          TaintToleration: [0, 300],
          NodeResourcesFit: [95, 45],
          NodeResourcesBalancedAllocation: [first, second],
          ImageLocality: [0, 0],
        },
        totals: [95 + first, 345 + second],
      })
    },
  )

  labTest(
    'pickNode chooses one of the nodes with the highest total',
    {
      scenario: 'There are four nodes. Three of them, a, c and d, have the highest total.',
      rule: 'tieBreak chooses among the best nodes only, and each has an equal part of the range from 0 to 1.',
      source: 'kube-scheduler 1.32, schedule_one.go (selectHost)',
    },
    () => {
      const card: ScoreCard = { nodes: ['a', 'b', 'c', 'd'], byPlugin: {}, totals: [500, 499, 500, 500] }
      const expected = { 'at 0': 'a', 'at 0.33': 'a', 'at 0.34': 'c', 'at 0.66': 'c', 'at 0.67': 'd', 'at 0.999': 'd' }
      expectAnswers(expected, (at) => pickNode(card, Number(at.slice(3))))
      noteScenario('There are two nodes, a and b.')
      const pick = (totals: number[], tieBreak: number) =>
        expectFor(`a and b have the totals ${totals.join(' and ')}; tieBreak is ${tieBreak}`, () =>
          pickNode({ nodes: ['a', 'b'], byPlugin: {}, totals }, tieBreak),
        )
      pick([0, 1], 0).toBe('b')
      pick([900, 1000], 0).toBe('b')
      pick([1000, 900], 0.9).toBe('a')
      pick([0, 0], 0.49).toBe('a')
      pick([0, 0], 0.5).toBe('b')
    },
  )
})

describe('the decision', () => {
  labTest(
    'a single feasible node is chosen without scores',
    {
      scenario: 'There are two nodes. One of them is cordoned.',
      rule: 'If only one node is feasible, the decision has no scores.',
      source: CYCLE,
    },
    () => {
      const nodes = [nodeInfo('n1', { unschedulable: true }), nodeInfo('n2')]
      expect(schedulePod(pod('web'), nodes, 0.5)).toEqual({ scheduled: true, nodeName: 'n2' })
    },
  )

  labTest(
    'the decision names the node with the highest total, and contains the scores',
    {
      scenario: 'One node is empty, one is half full.',
      rule: 'If several nodes are feasible, the one with the highest total is chosen, and the decision contains the ScoreCard.',
      source: CYCLE,
    },
    () => {
      const half = { cpu: 2000, memory: 4 * GIB }
      const nodes = [nodeInfo('busy', {}, { requested: half, requestedForScoring: half }), nodeInfo('idle')]
      const decision = schedulePod(pod('web'), nodes, 0)
      expect(decision).toMatchObject({ scheduled: true, nodeName: 'idle', scores: { nodes: ['busy', 'idle'] } })
      noteRule('Among equally good nodes, the tieBreak that schedulePod was given decides.')
      const equal = [nodeInfo('n1'), nodeInfo('n2')]
      for (const [tieBreak, nodeName] of [
        [0.1, 'n1'],
        [0.9, 'n2'],
      ] as const) {
        expectFor(`n1 and n2 are both empty; tieBreak is ${tieBreak}`, () =>
          schedulePod(pod('web'), equal, tieBreak),
        ).toMatchObject({ nodeName })
      }
    },
  )

  labTest(
    'score plugins see all nodes, not only the feasible ones',
    {
      scenario: 'Two nodes are feasible, and one of them has the image of the pod (900 MiB). A third node is cordoned.',
      rule: 'A node that is not feasible still matters to the scores. Here, the plugin ImageLocality divides by the number of all nodes: 900 MiB / 3.',
      source: `${CYCLE} (prioritizeNodes)`,
    },
    () => {
      const withImage = nodeInfo('with-image')
      const images = [{ names: ['img:1'], sizeBytes: 900 * MIB }]
      const nodes = [
        { ...withImage, node: { ...withImage.node, status: { ...withImage.node.status, images } } },
        nodeInfo('without'),
        nodeInfo('cordoned', { unschedulable: true }),
      ]
      const decision = schedulePod(pod('web'), nodes, 0)
      expect(decision).toMatchObject({ scheduled: true, scores: { byPlugin: { ImageLocality: [28, 0] } } })
    },
  )

  labTest(
    'the decision explains why no node fits',
    {
      scenario: 'One node has not enough CPU left, one is tainted.',
      rule: 'Without a feasible node, the decision carries the message and all rejections.',
      source: CYCLE,
    },
    () => {
      const nodes = [nodeInfo('full', {}, { requested: { cpu: 3500 } }), nodeInfo('tainted', { taints: [keepOut] })]
      const decision = schedulePod(pod('web', { containers: [container({ cpu: '1' })] }), nodes, 0)
      expect(withoutNameOf(keepOut, decision)).toMatchObject({
        scheduled: false,
        message:
          '0/2 nodes are available: 1 Insufficient cpu, 1 node(s) had untolerated taint(s). ' +
          'preemption: 0/2 nodes are available: 1 No preemption victims found for incoming pod, ' +
          '1 Preemption is not helpful for scheduling.',
      })
      expect(decision.scheduled ? [] : byNode(decision.rejections)).toMatchObject([
        { node: 'full' },
        { node: 'tainted' },
      ])
      expectFor('The cluster has no nodes.', () => schedulePod(pod('web'), [], 0)).toMatchObject({
        scheduled: false,
        message: 'no nodes available to schedule pods',
        rejections: [],
      })
    },
  )

  labTest(
    'the same input gives the same decision, and is not changed',
    {
      scenario: 'In a hundred random clusters, each decision is made twice, with frozen input.',
      rule: 'schedulePod depends only on its arguments, changes none of them, and never chooses a node without enough resources.',
      source: CYCLE,
    },
    (context) => {
      const seed = 3701
      context.seed(seed)
      const random = createRandom(seed)
      for (let round = 0; round < 100; round++) {
        const nodes = Array.from({ length: 1 + random.below(6) }, (_, n) => {
          const requested = { cpu: random.below(4500), memory: random.below(9) * GIB }
          return deepFreeze(nodeInfo(`n${n}`, {}, { requested, requestedForScoring: requested }))
        })
        const web = deepFreeze(
          pod('web', {
            containers: [container({ cpu: `${1 + random.below(2000)}m`, memory: `${1 + random.below(4096)}Mi` })],
          }),
        )
        const tieBreak = random.next()
        const decision = schedulePod(web, nodes, tieBreak)
        expectEqual(schedulePod(web, nodes, tieBreak), decision)
        const { cpu = '', memory = '' } = web.spec!.containers[0]!.resources!.requests!
        const fitting = nodes
          .filter(({ requested }) => requested.cpu! + Number.parseInt(cpu, 10) <= 4000)
          .filter(({ requested }) => requested.memory! + Number.parseInt(memory, 10) * MIB <= 8 * GIB)
          .map(({ name }) => name)
        const chosen = decision.scheduled ? decision.nodeName : 'none'
        expect({ round, chosen }).toEqual({ round, chosen: expect.toBeOneOf(fitting.length > 0 ? fitting : ['none']) })
      }
    },
  )
})

describe('the message', () => {
  const rejected = (node: string, evictionMayHelp: boolean, ...reasons: string[]): NodeRejection => ({
    node,
    plugin: 'any',
    reasons,
    evictionMayHelp,
  })

  labTest(
    'the message counts the reasons, and sorts the finished parts as text',
    {
      scenario:
        'Of 14 nodes, 12 have a taint and 2 have not enough CPU; one of these 2 has not enough memory either. In another cluster, one node has too many pods, and one is cordoned.',
      rule: 'The parts "<count> <reason>" are sorted by character codes: "12 …" comes before "2 …", and "T" before "n". A node may have several reasons.',
      source: FIT_ERROR,
    },
    () => {
      const taint = ['node(s) had untolerated taint(s)']
      const reasons = [['Insufficient cpu'], ...Array.from({ length: 12 }, () => taint)]
      reasons.push(['Insufficient memory', 'Insufficient cpu'])
      expect(summarize(reasons)).toBe(
        '0/14 nodes are available: 1 Insufficient memory, 12 node(s) had untolerated taint(s), 2 Insufficient cpu.',
      )
      expect(summarize([['node(s) were unschedulable'], ['Too many pods']])).toBe(
        '0/2 nodes are available: 1 Too many pods, 1 node(s) were unschedulable.',
      )
    },
  )

  labTest(
    'the message ends with a summary about preemption',
    {
      scenario:
        'Of six nodes, three have not enough CPU, one is closed by the anti-affinity of another pod, and two have untolerated taints.',
      rule: 'Each node counts once: as "No preemption victims found for incoming pod" if eviction may help, else as "Preemption is not helpful for scheduling".',
      source: 'what kube-scheduler 1.32 did in the same situation',
    },
    () => {
      const rejections = [
        rejected('n0', true, "node(s) didn't satisfy existing pods anti-affinity rules"),
        rejected('n1', true, 'Insufficient cpu'),
        rejected('n2', false, 'node(s) had untolerated taint {dedicated: x}'),
        rejected('n3', true, 'Insufficient cpu'),
        rejected('n4', false, 'node(s) had untolerated taint {dedicated: y}'),
        rejected('n5', true, 'Insufficient cpu'),
      ]
      expect(fitErrorMessage(pod('p'), rejections)).toBe(
        "0/6 nodes are available: 1 node(s) didn't satisfy existing pods anti-affinity rules, " +
          '1 node(s) had untolerated taint {dedicated: x}, 1 node(s) had untolerated taint {dedicated: y}, ' +
          '3 Insufficient cpu. preemption: 0/6 nodes are available: ' +
          '2 Preemption is not helpful for scheduling, 4 No preemption victims found for incoming pod.',
      )
      noteRule(
        'A node counts for each of its reasons in the first half of the message, but only once in the second half.',
      )
      const short = rejected('n0', true, 'Insufficient cpu', 'Insufficient memory')
      expectFor('One node is short of cpu and of memory. The pod has preemptionPolicy: PreemptLowerPriority.', () =>
        fitErrorMessage(pod('p', { preemptionPolicy: 'PreemptLowerPriority' }), [short]),
      ).toBe(
        '0/1 nodes are available: 1 Insufficient cpu, 1 Insufficient memory. ' +
          'preemption: 0/1 nodes are available: 1 No preemption victims found for incoming pod.',
      )
    },
  )

  labTest(
    'the message is different without nodes, and with preemptionPolicy Never',
    {
      scenario: 'One cluster has no nodes yet. In another one, a pod has preemptionPolicy: Never.',
      rule: 'The texts are "no nodes available to schedule pods", and "preemption: not eligible due to preemptionPolicy=Never.".',
      source: 'kube-scheduler schedule_one.go (ErrNoNodesAvailable), framework/preemption',
    },
    () => {
      expect(fitErrorMessage(pod('p'), [])).toBe('no nodes available to schedule pods')
      expect(fitErrorMessage(pod('p', { preemptionPolicy: 'Never' }), [rejected('n0', true, 'Insufficient cpu')])).toBe(
        '0/1 nodes are available: 1 Insufficient cpu. preemption: not eligible due to preemptionPolicy=Never.',
      )
      noteRule('Without nodes, the whole message is "no nodes available to schedule pods", for every pod.')
      expectFor('no nodes, and preemptionPolicy: Never', () =>
        fitErrorMessage(pod('p', { preemptionPolicy: 'Never' }), []),
      ).toBe('no nodes available to schedule pods')
    },
  )
})

describe('what the scheduler writes', () => {
  labTest(
    'a binding names the pod, its uid and the node',
    {
      scenario: 'The pod shop/web is bound to node-1.',
      rule: 'A Binding has the apiVersion v1 and the kind Binding. Its target has the kind Node, and the name of the node.',
      source: 'kube-scheduler plugins/defaultbinder',
    },
    () => {
      const { apiVersion, kind, target, metadata } = bindingOf(inNamespace('shop', pod('web')), 'node-1')
      expect({ apiVersion, kind, target }).toMatchObject({
        apiVersion: 'v1',
        kind: 'Binding',
        target: { kind: 'Node', name: 'node-1' },
      })
      noteRule('The metadata of a Binding has the namespace and the name of the pod.')
      expect({ namespace: metadata?.namespace, name: metadata?.name }).toEqual({ namespace: 'shop', name: 'web' })
      noteRule('The uid makes sure that a newer pod with the same name is not bound by mistake.')
      expect({ uid: metadata?.uid }).toEqual({ uid: 'uid-of-web' })
    },
  )

  labTest(
    'a condition tells programs that a pod was not scheduled',
    {
      scenario: 'A pod fits on no node. An autoscaler watches for this condition, and starts a new machine.',
      rule: 'The condition has type PodScheduled, status False, the reason and the message.',
      source: 'kube-scheduler schedule_one.go (handleSchedulingFailure)',
    },
    () => {
      expect(notScheduled('Unschedulable', '0/1 nodes are available: 1 Too many pods.')).toMatchObject({
        type: 'PodScheduled',
        status: 'False',
        reason: 'Unschedulable',
        message: '0/1 nodes are available: 1 Too many pods.',
      })
      expectFor('the reason SchedulerError', () => notScheduled('SchedulerError', 'refused')).toMatchObject({
        status: 'False',
        reason: 'SchedulerError',
        message: 'refused',
      })
    },
  )

  labTest(
    'an Event tells people that a pod was bound',
    {
      scenario: 'The pod shop/web was bound to node-1.',
      rule: 'Type Normal, reason Scheduled, action Binding, note "Successfully assigned <namespace>/<name> to <node>".',
      source: 'kube-scheduler schedule_one.go (bind)',
    },
    () => {
      expect(scheduledAnnouncement(inNamespace('shop', pod('web')), 'node-1')).toEqual({
        type: 'Normal',
        reason: 'Scheduled',
        action: 'Binding',
        note: 'Successfully assigned shop/web to node-1',
      })
    },
  )

  labTest(
    'an Event tells people that a pod was not scheduled',
    {
      scenario: 'No node is feasible, because the only one has too many pods.',
      rule: 'Type Warning, reason FailedScheduling, action Scheduling, and the message as note.',
      source: 'kube-scheduler schedule_one.go (handleSchedulingFailure)',
    },
    () => {
      expect(failedAnnouncement('0/1 nodes are available: 1 Too many pods.')).toEqual({
        type: 'Warning',
        reason: 'FailedScheduling',
        action: 'Scheduling',
        note: '0/1 nodes are available: 1 Too many pods.',
      })
    },
  )
})

labTest(
  'pickNode gives the best nodes equal shares, wherever they stand',
  {
    scenario: 'Up to four nodes have any of three totals. The test tries a low and a high tieBreak in each share.',
    rule: 'Each node with the highest total gets an equal share of the range of tieBreak, in the order of the nodes.',
    source: 'kube-scheduler 1.32, schedule_one.go (selectHost)',
  },
  () => {
    for (const totals of listsOf([0, 99, 100], 4)) {
      const nodes = ['c', 'a', 'd', 'b'].slice(0, totals.length)
      const unbeaten = nodes.filter((_, index) => totals.every((other) => other <= totals[index]!))
      for (const [share, name] of unbeaten.entries()) {
        for (const tieBreak of [0.003, 0.999].map((within) => (share + within) / unbeaten.length)) {
          noteInput({ nodes, totals, tieBreak })
          expectEqual(pickNode({ nodes, byPlugin: {}, totals }, tieBreak), name)
        }
      }
    }
    noteScenario('The 500 nodes n0 to n499 have the same total.')
    const nodes = Array.from({ length: 500 }, (_, index) => `n${index}`)
    const card = { nodes, byPlugin: {}, totals: nodes.map(() => 100) }
    for (const share of [0, 1, 251, 499]) {
      const tieBreak = (share + 0.5) / nodes.length
      noteInput({ tieBreak })
      expectEqual(pickNode(card, tieBreak), nodes[share])
    }
  },
)

labTest(
  'the decision is right for each cluster of up to three nodes, and for a large one',
  {
    scenario: 'A pod requests 1 CPU. The nodes n0, n1, … are idle, busy or full, or both cordoned and full.',
    rule: 'Each node is feasible, or is rejected by its first filter. The best feasible node wins, with scores only if there was a choice.',
    source: CYCLE,
  },
  () => {
    const web = pod('web', { containers: [container({ cpu: '1' })] })
    const kinds = {
      idle: { cpu: 0, rejectedBy: undefined },
      busy: { cpu: 2000, rejectedBy: undefined },
      full: { cpu: 4000, rejectedBy: 'NodeResourcesFit' },
      cordoned: { cpu: 4000, rejectedBy: 'NodeUnschedulable' },
    }
    function expectDecision(cluster: readonly (keyof typeof kinds)[]): void {
      const nodes = cluster.map((kind, index) => {
        const requested = { cpu: kinds[kind].cpu }
        return nodeInfo(
          `n${index}`,
          { unschedulable: kind === 'cordoned' },
          { requested, requestedForScoring: requested },
        )
      })
      const { feasible, rejections } = findFeasibleNodes(web, nodes)
      const verdicts = [
        ...feasible.map(({ name }) => `${name}: feasible`),
        ...rejections.map(({ node, plugin }) => `${node}: ${plugin}`),
      ]
      expectEqual(
        verdicts.sort(),
        cluster.map((kind, index) => `n${index}: ${kinds[kind].rejectedBy ?? 'feasible'}`).sort(),
        'findFeasibleNodes',
      )
      const decision = schedulePod(web, nodes, 0.5)
      const chosen = decision.scheduled ? cluster[Number(decision.nodeName.slice(1))] : 'none'
      expectEqual(
        chosen,
        (['idle', 'busy'] as const).find((kind) => cluster.includes(kind)) ?? 'none',
        'the chosen node',
      )
      if (decision.scheduled) expectEqual(decision.scores !== undefined, feasible.length > 1, 'whether it has scores')
      else expectEqual(byNode(decision.rejections), byNode(rejections), 'the rejections of the decision')
    }
    for (const cluster of listsOf(['idle', 'busy', 'full', 'cordoned'], 3)) {
      noteInput(cluster.join(', '))
      expectDecision(cluster)
    }
    noteInput('101 busy nodes, and then an idle one')
    expectDecision([...Array<'busy'>(101).fill('busy'), 'idle'])
  },
)

labTest(
  'no pod gets a node that a filter rejects, whatever the pod asks for',
  {
    scenario:
      'n1 and n2 are in one zone. n1 is full, and runs a pod with the label app=db. Port 80 of n2 is in use. A new pod requests 1 CPU, and must not preempt. The input shows the rest of its spec.',
    rule: 'All FILTERS apply to every pod, and each plugin sees all nodes, also the rejected ones. The message is the fitErrorMessage for this pod.',
    source: CYCLE,
  },
  () => {
    const labels = { zone: 'z1' }
    const port = { hostIP: '0.0.0.0', protocol: 'TCP', hostPort: 80 }
    const nodes = [
      nodeInfo('n1', { labels }, { requested: { cpu: 4000 }, pods: [pod('db', { nodeName: 'n1' }, { app: 'db' })] }),
      nodeInfo('n2', { labels }, { usedPorts: [port] }),
    ]
    const app = container({ cpu: '1' })
    const nearDb = { topologyKey: 'zone', labelSelector: { matchLabels: { app: 'db' } } }
    const specRejectedBy: Record<string, Partial<PodSpec>> = {
      NodeName: { nodeName: 'n1' },
      NodeAffinity: { nodeSelector: { zone: 'z2' } },
      NodePorts: { containers: [{ ...app, ports: [{ containerPort: 80, ...port }] }] },
      InterPodAffinity: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [nearDb] } } },
    }
    for (const [plugin, spec] of Object.entries(specRejectedBy)) {
      noteInput(spec)
      const web = pod('web', { containers: [app], preemptionPolicy: 'Never', ...spec })
      const { rejections } = findFeasibleNodes(web, nodes)
      expect(byNode(rejections), 'the rejections').toMatchObject([{ node: 'n1' }, { node: 'n2', plugin }])
      expect(schedulePod(web, nodes, 0), 'the decision').toMatchObject({
        scheduled: false,
        message: fitErrorMessage(web, rejections),
      })
    }
  },
)
