/** Step 3.8 ★: inter-pod affinity and anti-affinity. */
import type { PodAffinityTerm } from 'kubernetes-types/core/v1.js'
import { describe, expect } from 'vitest'
import type { Affinity, Pod } from '#kit/api/objects.ts'
import type { NodeInfo } from '#kit/contracts/scheduling.ts'
import * as podAffinityModule from '#scheduler/filters/pod-affinity.ts'
import type { DomainCounts } from '#scheduler/pod-affinity-terms.ts'
import * as podAffinityTermsModule from '#scheduler/pod-affinity-terms.ts'
import * as scoresPodAffinityModule from '#scheduler/scores/pod-affinity.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteRule } from '#testing/lab-test.ts'
import { expectFor } from './checks.ts'
import { inNamespace, nodeInfo, pod, reasonsOf } from './fixtures.ts'

const { countAffinity, fitsPodAffinity } = withFrozenInputs(podAffinityModule)
const { termSelects } = withFrozenInputs(podAffinityTermsModule)
const { podAffinityScores } = withFrozenInputs(scoresPodAffinityModule)

const FILTER = 'kube-scheduler plugins/interpodaffinity/filtering.go'
const SCORE = 'kube-scheduler plugins/interpodaffinity/scoring.go'
const HOST = 'kubernetes.io/hostname'
const NOT_NEAR = "node(s) didn't match pod affinity rules"
const SHUNNED = "node(s) didn't match pod anti-affinity rules"
const CLOSED = "node(s) didn't satisfy existing pods anti-affinity rules"

const near = (app: string, topologyKey = 'zone'): PodAffinityTerm => ({
  labelSelector: { matchLabels: { app } },
  topologyKey,
})
const app = (name: string, labels: Record<string, string>, affinity?: Affinity): Pod =>
  pod(name, affinity ? { affinity } : {}, labels)
const requires = (...terms: PodAffinityTerm[]): Affinity => ({
  podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: terms },
})
const shuns = (...terms: PodAffinityTerm[]): Affinity => ({
  podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: terms },
})
const likes = (weight: number, podAffinityTerm: PodAffinityTerm): Affinity => ({
  podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight, podAffinityTerm }] },
})
const dislikes = (weight: number, podAffinityTerm: PodAffinityTerm): Affinity => ({
  podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight, podAffinityTerm }] },
})
const elsewhere = (one: Pod) => inNamespace('other', one)
const inZone = (name: string, zone: string, ...pods: Pod[]) => nodeInfo(name, { labels: { zone } }, { pods })
const answers = (one: Pod, nodes: readonly NodeInfo[]) => {
  const counts = countAffinity(one, nodes)
  return Object.fromEntries(nodes.map((node) => [node.name, reasonsOf(fitsPodAffinity(one, node, counts))]))
}
/** `{ 'zone=z1': 2 }`. A count of 0 means the same as none. */
const inDomains = (counts: DomainCounts) =>
  Object.fromEntries(
    [...counts].flatMap(([key, domains]) =>
      [...domains].filter(([, count]) => count !== 0).map(([domain, count]) => [`${key}=${domain}`, count]),
    ),
  )
/** Counts by zone, as `countAffinity` returns them: one pod in each of these. */
const oneIn = (...zones: string[]): DomainCounts => new Map([['zone', new Map(zones.map((zone) => [zone, 1]))]])

describe('a term', () => {
  labTest(
    'a term selects pods in the namespace of its owner, unless it names others',
    {
      scenario:
        'A pod in the namespace default has an affinity term for app=db. Pods with this label are in the namespaces default and other.',
      rule: "With neither namespaces nor namespaceSelector, only the owner's namespace counts. With namespaces, those count. With an empty namespaceSelector, all count.",
      source: 'kube-scheduler framework/types.go (AffinityTerm.Matches)',
    },
    () => {
      const owner = pod('web')
      const here = app('db', { app: 'db' })
      const there = elsewhere(here)
      const others = { ...near('db'), namespaces: ['other'] }
      expect({
        'no namespaces, pod in default': termSelects(near('db'), owner, here),
        'no namespaces, pod in other': termSelects(near('db'), owner, there),
        'namespaces [other], pod in other': termSelects(others, owner, there),
        'namespaces [other], pod in default': termSelects(others, owner, here),
        'empty namespaceSelector, pod in other': termSelects({ ...near('db'), namespaceSelector: {} }, owner, there),
      }).toEqual({
        'no namespaces, pod in default': true,
        'no namespaces, pod in other': false,
        'namespaces [other], pod in other': true,
        'namespaces [other], pod in default': false,
        'empty namespaceSelector, pod in other': true,
      })
      const selects = (given: Partial<PodAffinityTerm>, candidate: Pod) =>
        termSelects({ ...near('db'), ...given }, owner, candidate)
      expectFor('no namespaces; owner and pod in other', () => termSelects(near('db'), elsewhere(owner), there)).toBe(
        true,
      )
      expectFor('no namespaces; owner in other, pod in default', () =>
        termSelects(near('db'), elsewhere(owner), here),
      ).toBe(false)
      expectFor('namespaces [shop, other], pod in other', () => selects({ namespaces: ['shop', 'other'] }, there)).toBe(
        true,
      )
      noteRule('An empty list of namespaces does not select other namespaces.')
      expectFor('namespaces [], pod in other', () => selects({ namespaces: [] }, there)).toBe(false)
      noteRule('A namespaceSelector with requirements selects only what the scheduler has added to namespaces.')
      const namespaceSelector = { matchLabels: { team: 'a' } }
      expectFor('namespaceSelector team=a, pod in other', () => selects({ namespaceSelector }, there)).toBe(false)
      expectFor('namespaceSelector team=a, pod in default', () => selects({ namespaceSelector }, here)).toBe(false)
      noteRule('If a term has namespaces and a namespaceSelector, one of them is enough.')
      expectFor('namespaces [other], namespaceSelector team=a, pod in other', () =>
        selects({ namespaces: ['other'], namespaceSelector }, there),
      ).toBe(true)
      expectFor('namespaces [shop], empty namespaceSelector, pod in other', () =>
        selects({ namespaces: ['shop'], namespaceSelector: {} }, there),
      ).toBe(true)
    },
  )

  labTest(
    'a term without labelSelector selects no pod',
    {
      scenario: 'A pod has the label app=cache. One term selects app=db, one has an empty labelSelector, one has none.',
      rule: 'An empty labelSelector selects every pod, a missing one selects none.',
      source: 'Kubernetes API: PodAffinityTerm.labelSelector',
    },
    () => {
      const cache = app('cache', { app: 'cache' })
      expect({
        'app=db': termSelects(near('db'), pod('web'), cache),
        'empty selector': termSelects({ labelSelector: {}, topologyKey: 'zone' }, pod('web'), cache),
        'no selector': termSelects({ topologyKey: 'zone' }, pod('web'), cache),
      }).toEqual({ 'app=db': false, 'empty selector': true, 'no selector': false })
      noteRule('The whole labelSelector must match, in every namespace that the term selects.')
      const matchExpressions = [{ key: 'app', operator: 'NotIn', values: ['cache'] }]
      expectFor('matchExpressions: app NotIn [cache]', () =>
        termSelects({ labelSelector: { matchExpressions }, topologyKey: 'zone' }, pod('web'), cache),
      ).toBe(false)
      expectFor('app=db, empty namespaceSelector', () =>
        termSelects({ ...near('db'), namespaceSelector: {} }, pod('web'), cache),
      ).toBe(false)
      expectFor('app=db, namespaces [default]', () =>
        termSelects({ ...near('db'), namespaces: ['default'] }, pod('web'), cache),
      ).toBe(false)
    },
  )
})

describe('required affinity', () => {
  labTest(
    'required affinity is checked by topology domain',
    {
      scenario:
        'A web pod must be in a zone with a database. n1 and n2 in zone z1 have one database each. n3 in z2 and n4 in z1 have none.',
      rule: 'A pod counts in the domain of its node. If a domain has a database, all nodes of the domain fit.',
      source: FILTER,
    },
    () => {
      const web = app('web', { app: 'web' }, requires(near('db')))
      const nodes = [
        inZone('n1', 'z1', app('db1', { app: 'db' })),
        inZone('n2', 'z1', app('db2', { app: 'db' })),
        inZone('n3', 'z2'),
        inZone('n4', 'z1'),
      ]
      expect({ wanted: inDomains(countAffinity(web, nodes).wanted) }).toEqual({ wanted: { 'zone=z1': 2 } })
      expect(answers(web, nodes)).toEqual({ n1: 'fits', n2: 'fits', n3: NOT_NEAR, n4: 'fits' })
    },
  )

  labTest(
    'every pod on a node counts, once for each term',
    {
      scenario: 'A node in zone z1 has a web pod and two databases. The new pod is a batch job.',
      rule: 'wanted, shunned and closed count what AffinityCounts describes: each pod once for each term.',
      source: FILTER,
    },
    () => {
      const countsOf = (affinity: Affinity, ofDatabases?: Affinity) => {
        const pods = [
          app('web', { app: 'web' }),
          app('db1', { app: 'db' }, ofDatabases),
          app('db2', { app: 'db' }, ofDatabases),
        ]
        const { wanted, shunned, closed } = countAffinity(app('job', { app: 'batch' }, affinity), [
          inZone('n1', 'z1', ...pods),
        ])
        return { wanted: inDomains(wanted), shunned: inDomains(shunned), closed: inDomains(closed) }
      }
      const none = { wanted: {}, shunned: {}, closed: {} }
      const twice = { 'zone=z1': 2, [`${HOST}=n1`]: 2 }
      const databases = [near('db'), near('db', HOST)]
      expectFor('It requires app=db in its zone, and on its host.', () => countsOf(requires(...databases))).toEqual({
        ...none,
        wanted: twice,
      })
      expectFor('It has two affinity terms for app=db in its zone.', () =>
        countsOf(requires(near('db'), near('db'))),
      ).toEqual({ ...none, wanted: { 'zone=z1': expect.toBeOneOf([2, 4]) } })
      expectFor('It avoids app=db in its zone, and on its host.', () => countsOf(shuns(...databases))).toEqual({
        ...none,
        shunned: twice,
      })
      expectFor('The databases avoid app=batch in their zone, and on their host.', () =>
        countsOf({}, shuns(near('batch'), near('batch', HOST))),
      ).toEqual({ ...none, closed: twice })
      noteRule('Preferences, and the required affinity of existing pods, do not matter to the filter.')
      expectFor('It prefers to avoid app=db. The databases require app=batch.', () =>
        countsOf(dislikes(5, near('db')), requires(near('batch'))),
      ).toEqual(none)
    },
  )

  labTest(
    'with several affinity terms, only pods that match all of them count',
    {
      scenario:
        'A pod requires app=db in its zone and tier=fast on its host. On n1 runs a pod with both labels, on n2 one with app=db only. In another cluster, n1 runs one pod with app=db and one with tier=fast.',
      rule: 'Every term needs a wanted pod in its domain. A pod that matches only some of the terms does not count.',
      source: FILTER,
    },
    () => {
      const web = app(
        'web',
        {},
        requires(near('db'), {
          labelSelector: { matchLabels: { tier: 'fast' } },
          topologyKey: 'kubernetes.io/hostname',
        }),
      )
      const nodes = [
        inZone('n1', 'z1', app('db1', { app: 'db', tier: 'fast' })),
        inZone('n2', 'z1', app('db2', { app: 'db' })),
      ]
      expect(answers(web, nodes)).toEqual({ n1: 'fits', n2: NOT_NEAR })
      const halves = inZone('n1', 'z1', app('db', { app: 'db' }), app('fast', { tier: 'fast' }))
      expectFor('the other cluster', () => answers(web, [halves])).toEqual({ n1: NOT_NEAR })
    },
  )

  labTest(
    'the first pod of a group may run on any node',
    {
      scenario:
        'Pods with app=group must run in one zone, and the first one comes. n1 is in zone z1. One node has no label zone, and one has zone="".',
      rule: 'If no pod in the cluster matches, but the new pod matches all of its own terms, every node with the topology labels fits.',
      source: FILTER,
    },
    () => {
      const nodes = [inZone('n1', 'z1'), nodeInfo('no-zone'), inZone('empty-zone', '')]
      const member = (affinity: Affinity) => app('new', { app: 'group' }, affinity)
      const replica = member(requires(near('group')))
      expect(answers(replica, nodes)).toEqual({ n1: 'fits', 'no-zone': NOT_NEAR, 'empty-zone': 'fits' })
      expectFor('It has one term for the host, and one for the zone.', () =>
        answers(member(requires(near('group', HOST), near('group'))), nodes),
      ).toMatchObject({ n1: 'fits', 'no-zone': NOT_NEAR })
      noteRule('A pod is the first of its group only if all of its own terms select it.')
      expectFor('It requires app=other.', () => answers(member(requires(near('other'))), nodes)).toMatchObject({
        n1: NOT_NEAR,
      })
      expectFor('It requires app=group, and app=other.', () =>
        answers(member(requires(near('group'), near('other'))), nodes),
      ).toMatchObject({ n1: NOT_NEAR })
      noteRule('A pod is the first of its group only if no pod in the whole cluster matches its terms.')
      const second = [inZone('n1', 'z1'), inZone('n2', 'z2', app('first', { app: 'group' }))]
      expectFor('A pod of the group runs on n2, in zone z2.', () => answers(replica, second)).toEqual({
        n1: NOT_NEAR,
        n2: 'fits',
      })
      noteRule('The rules of anti-affinity hold for the first pod of a group, too.')
      const wary = member({ ...requires(near('group')), ...shuns(near('db')) })
      expectFor('It also avoids app=db, which runs on n1.', () =>
        answers(wary, [inZone('n1', 'z1', app('db', { app: 'db' }))]),
      ).toEqual({ n1: SHUNNED })
    },
  )
})

describe('the three rules', () => {
  labTest(
    'the three rules are checked in order, each for the domain of the node',
    {
      scenario: 'The counts are given. wanted has z1, z2 and z3. shunned has z2 and z4. closed has z2, z3 and z4.',
      rule: 'First affinity (UnschedulableAndUnresolvable), then anti-affinity, then the anti-affinity of existing pods (both Unschedulable).',
      source: FILTER,
    },
    () => {
      const web = app('web', { app: 'web' }, { ...requires(near('db')), ...shuns(near('batch')) })
      const counts = { wanted: oneIn('z1', 'z2', 'z3'), shunned: oneIn('z2', 'z4'), closed: oneIn('z2', 'z3', 'z4') }
      const answerIn = (zone: string) =>
        expectFor(`a node in ${zone}`, () => fitsPodAffinity(web, inZone('n', zone), counts))
      answerIn('z1').toEqual({ fits: true })
      answerIn('z2').toMatchObject({ reasons: [SHUNNED], evictionMayHelp: true })
      answerIn('z3').toMatchObject({ reasons: [CLOSED], evictionMayHelp: true })
      answerIn('z4').toMatchObject({ reasons: [NOT_NEAR], evictionMayHelp: false })
    },
  )
})

describe('required anti-affinity', () => {
  labTest(
    'required anti-affinity excludes domains that have a matching pod',
    {
      scenario: 'A database must not run on the same host as another one. n1 has one, and n2 has none.',
      rule: 'No pod in the domain of the node may match an anti-affinity term of the new pod.',
      source: FILTER,
    },
    () => {
      const db = app('db2', { app: 'db' }, shuns(near('db', HOST)))
      const nodes = [inZone('n1', 'z1', app('db1', { app: 'db' })), inZone('n2', 'z1')]
      expect(answers(db, nodes)).toEqual({ n1: SHUNNED, n2: 'fits' })
      noteRule('A node without the topology label is in no domain, so it cannot violate anti-affinity.')
      const outside = nodeInfo('no-zone', {}, { pods: [app('db1', { app: 'db' })] })
      expectFor('The term is about zones, and the node of the other database has no zone.', () =>
        answers(app('db2', { app: 'db' }, shuns(near('db'))), [outside]),
      ).toEqual({ 'no-zone': 'fits' })
    },
  )

  labTest(
    'one anti-affinity term that selects a pod is enough',
    {
      scenario:
        'A new pod must not share a zone with app=db, nor with app=batch. z1 has a database, z2 a batch job, z3 neither. A pod that runs in z4 has the same two terms, and the new pod is a database.',
      rule: 'Affinity needs all terms, anti-affinity forbids with each of them. That holds for the terms of running pods, too.',
      source: FILTER,
    },
    () => {
      const apart = shuns(near('db'), near('batch'))
      const nodes = [
        inZone('n1', 'z1', app('a', { app: 'db' })),
        inZone('n2', 'z2', app('b', { app: 'batch' })),
        inZone('n3', 'z3'),
        inZone('n4', 'z4', app('c', {}, apart)),
      ]
      expect(answers(app('new', { app: 'db' }, apart), nodes)).toEqual({
        n1: SHUNNED,
        n2: SHUNNED,
        n3: 'fits',
        n4: CLOSED,
      })
      noteRule('Each term has its own topology key, and one closed domain of the node is enough.')
      const mixed = app('new', {}, shuns(near('db'), near('batch', HOST)))
      expectFor('The new pod avoids app=db in its zone, and app=batch on its host.', () =>
        answers(mixed, nodes),
      ).toMatchObject({ n1: SHUNNED, n2: SHUNNED, n3: 'fits' })
      const wary = [
        inZone('n1', 'z1', app('a', {}, shuns(near('db')))),
        inZone('n2', 'z2', app('b', {}, shuns(near('db', HOST)))),
      ]
      expectFor('A pod on n1 avoids app=db in its zone, and a pod on n2 on its host.', () =>
        answers(app('new', { app: 'db' }), wary),
      ).toEqual({ n1: CLOSED, n2: CLOSED })
    },
  )

  labTest(
    'the required anti-affinity of existing pods excludes their domains',
    {
      scenario:
        'n1 and n2 are in zone z1, and n3 is in z2. A pod on n1 has required anti-affinity to app=batch. A new batch pod has no affinity itself.',
      rule: 'If an anti-affinity term of an existing pod matches the new pod, the new pod may not run in that domain.',
      source: FILTER,
    },
    () => {
      const sensitive = app('quiet', { app: 'quiet' }, shuns(near('batch')))
      const nodes = [inZone('n1', 'z1', sensitive), inZone('n2', 'z1'), inZone('n3', 'z2')]
      expect(answers(app('job', { app: 'batch' }), nodes)).toEqual({ n1: CLOSED, n2: CLOSED, n3: 'fits' })
      expectFor('The new pod has app=web instead.', () => answers(app('web', { app: 'web' }), nodes)).toEqual({
        n1: 'fits',
        n2: 'fits',
        n3: 'fits',
      })
    },
  )

  labTest(
    'a term is about the namespace of the pod that has it',
    {
      scenario:
        'A pod in the namespace other has anti-affinity to app=batch, and names no namespaces. A new batch pod is in default, then in other.',
      rule: 'The owner of a term is the pod whose spec has it. Here this is the pod that runs already, so its namespace counts.',
      source: FILTER,
    },
    () => {
      const nodes = [inZone('n1', 'z1', elsewhere(app('quiet', {}, shuns(near('batch')))))]
      const job = app('job', { app: 'batch' })
      expect({ 'job in default': answers(job, nodes), 'job in other': answers(elsewhere(job), nodes) }).toEqual({
        'job in default': { n1: 'fits' },
        'job in other': { n1: CLOSED },
      })
      noteRule('The terms of the new pod are about the namespace of the new pod.')
      const foreign = [inZone('n1', 'z1', elsewhere(app('db', { app: 'db' })))]
      expectFor('A new pod in default requires app=db, which runs only in other.', () =>
        answers(app('web', {}, requires(near('db'))), foreign),
      ).toEqual({ n1: NOT_NEAR })
      expectFor('A new pod in default avoids app=db, which runs only in other.', () =>
        answers(app('web', {}, shuns(near('db'))), foreign),
      ).toEqual({ n1: 'fits' })
    },
  )
})

describe('preferred affinity', () => {
  labTest(
    'preferred affinity gives the highest sum 100 and the lowest 0',
    {
      scenario:
        'A pod prefers zones with app=cache (weight 10). z1 has two such pods, z2 has one, z3 none. Another pod prefers to avoid them.',
      rule: 'Each matching pod adds the weight to its domain, or subtracts it for anti-affinity. The lowest sum becomes 0, the highest 100.',
      source: SCORE,
    },
    () => {
      const cache = (name: string) => app(name, { app: 'cache' })
      const nodes = [inZone('n1', 'z1', cache('a'), cache('b')), inZone('n2', 'z2', cache('c')), inZone('n3', 'z3')]
      expect(podAffinityScores(app('web', {}, likes(10, near('cache'))), nodes, nodes)).toEqual([100, 50, 0])
      expectFor('the pod that prefers to avoid them', () =>
        podAffinityScores(app('web', {}, dislikes(10, near('cache'))), nodes, nodes),
      ).toEqual([0, 50, 100])
    },
  )

  labTest(
    'all preferred terms add up, whatever their topology keys are',
    {
      scenario: 'n1 and n2 are in zone z1, and n3 is in z2. The only other pod is a cache on n1.',
      rule: 'The sum of a node has the weights of all terms, in all of its domains. The scores are rounded down.',
      source: SCORE,
    },
    () => {
      const withCache = (affinity?: Affinity) => [
        inZone('n1', 'z1', app('cache', { app: 'cache' }, affinity)),
        inZone('n2', 'z1'),
        inZone('n3', 'z2'),
      ]
      const scoresOf = (affinity: Affinity, nodes = withCache()) =>
        podAffinityScores(app('web', { app: 'web' }, affinity), nodes, nodes)
      const both = {
        preferredDuringSchedulingIgnoredDuringExecution: [
          { weight: 20, podAffinityTerm: near('cache') },
          { weight: 10, podAffinityTerm: near('cache', HOST) },
        ],
      }
      expectFor('The pod prefers the zone of the cache (20), and its host (10).', () =>
        scoresOf({ podAffinity: both }),
      ).toEqual([100, 66, 0])
      expectFor('It prefers to avoid the zone of the cache (20), and its host (10).', () =>
        scoresOf({ podAntiAffinity: both }),
      ).toEqual([0, 33, 100])
      expectFor('It prefers the zone of the cache (20), and to avoid its host (10).', () =>
        scoresOf({ ...likes(20, near('cache')), ...dislikes(10, near('cache', HOST)) }),
      ).toEqual([50, 100, 0])
      const ofCache = {
        preferredDuringSchedulingIgnoredDuringExecution: [
          { weight: 20, podAffinityTerm: near('web') },
          { weight: 10, podAffinityTerm: near('web', HOST) },
        ],
      }
      expectFor('The cache prefers app=web in its zone (20), and on its host (10).', () =>
        scoresOf({}, withCache({ podAffinity: ofCache })),
      ).toEqual([100, 66, 0])
      expectFor('The cache prefers to avoid app=web in its zone (20), and on its host (10).', () =>
        scoresOf({}, withCache({ podAntiAffinity: ofCache })),
      ).toEqual([0, 33, 100])
      expectFor('The cache requires app=web in its zone, and on its host.', () =>
        scoresOf({}, withCache(requires(near('web'), near('web', HOST)))),
      ).toEqual([100, 50, 0])
      noteRule('The required anti-affinity of an existing pod is a matter for the filter. It does not count here.')
      expectFor('The pod prefers the zone of the cache (1). The cache forbids app=web on its host.', () =>
        scoresOf(likes(1, near('cache')), withCache(shuns(near('web', HOST)))),
      ).toEqual([100, 100, 0])
      noteRule('If terms select pods, there are scores, even if the weights add up to 0.')
      expectFor('The pod prefers the zone of the cache (5), and to avoid it (5).', () =>
        scoresOf({ ...likes(5, near('cache')), ...dislikes(5, near('cache')) }),
      ).toEqual([0, 0, 0])
    },
  )

  labTest(
    'preferences of existing pods count, too',
    {
      scenario:
        'The new pod has no affinity. In z1 runs a pod that prefers to be near it (weight 5), in z2 one that requires pods like it, in z3 one that prefers to avoid it (weight 5).',
      rule: 'The preferred affinity of an existing pod adds its weight, and its preferred anti-affinity subtracts it. Its required affinity adds 1. The sums are 5, 1 and −5.',
      source: SCORE,
    },
    () => {
      const nodes = [
        inZone('n1', 'z1', app('a', {}, likes(5, near('web')))),
        inZone('n2', 'z2', app('b', {}, requires(near('web')))),
        inZone('n3', 'z3', app('c', {}, dislikes(5, near('web')))),
      ]
      expect(podAffinityScores(app('web', { app: 'web' }), nodes, nodes)).toEqual([100, 60, 0])
    },
  )

  labTest(
    'a preference is about the namespace of the pod that has it, too',
    {
      scenario:
        'In z1 runs a pod of the namespace other that likes app=web near it, in z2 one of default. The new web pod is in default.',
      rule: 'The owner of a term is the pod whose spec has it. So only the pod in z2 means the new one.',
      source: SCORE,
    },
    () => {
      const fan = (name: string) => app(name, {}, likes(5, near('web')))
      const nodes = [inZone('n1', 'z1', elsewhere(fan('a'))), inZone('n2', 'z2', fan('b'))]
      expect(podAffinityScores(app('web', { app: 'web' }), nodes, nodes)).toEqual([0, 100])
      const scoresBeside = (affinity: Affinity) => {
        const both = [inZone('n1', 'z1', elsewhere(app('a', {}, affinity))), inZone('n2', 'z2', app('b', {}, affinity))]
        return podAffinityScores(app('web', { app: 'web' }), both, both)
      }
      expectFor('The two pods prefer to avoid app=web instead.', () => scoresBeside(dislikes(5, near('web')))).toEqual([
        100, 0,
      ])
      expectFor('The two pods require app=web instead.', () => scoresBeside(requires(near('web')))).toEqual([0, 100])
    },
  )

  labTest(
    'preferred affinity counts the pods on all nodes, feasible or not',
    {
      scenario: 'The only cache of zone z1 runs on a full node. Another node of z1 has room.',
      rule: 'Pods on all nodes count, but only feasible nodes get a score.',
      source: SCORE,
    },
    () => {
      const full = inZone('full', 'z1', app('a', { app: 'cache' }))
      const feasible = [inZone('n2', 'z1'), inZone('n3', 'z2')]
      expect(podAffinityScores(app('web', {}, likes(10, near('cache'))), feasible, [full, ...feasible])).toEqual([
        100, 0,
      ])
      noteRule('The lowest and the highest sum are those of the feasible nodes.')
      const caches = (count: number) =>
        Array.from({ length: count }, (_, n) => app(`cache-${count}-${n}`, { app: 'cache' }))
      const all = [0, 1, 2, 3].map((count) => inZone(`n${count}`, `z${count}`, ...caches(count)))
      expectFor('Four zones have 0, 1, 2 and 3 caches. Only the second and the third have a feasible node.', () =>
        podAffinityScores(app('web', {}, likes(10, near('cache'))), all.slice(1, 3), all),
      ).toEqual([0, 100])
    },
  )

  labTest(
    'preferred affinity has no opinion if no term matches a pod',
    {
      scenario:
        'A pod prefers to be near app=cache, but there is none. Later both zones have one. Another pod requires a cache near it.',
      rule: 'If no term matches a pod, the result is undefined.',
      source: SCORE,
    },
    () => {
      const web = app('web', {}, likes(10, near('cache')))
      const empty = [inZone('n1', 'z1'), inZone('n2', 'z2')]
      expect({ 'scores without a cache': podAffinityScores(web, empty, empty) }).toEqual({
        'scores without a cache': undefined,
      })
      const even = [inZone('n1', 'z1', app('a', { app: 'cache' })), inZone('n2', 'z2', app('b', { app: 'cache' }))]
      noteRule('If all sums are equal, all scores are 0.')
      expectFor('Both zones have a cache.', () => podAffinityScores(web, even, even)).toEqual([0, 0])
      noteRule('Required terms of the new pod do not count here.')
      const strict = app('web', {}, requires(near('cache')))
      expect({ 'scores of required terms': podAffinityScores(strict, even, even) }).toEqual({
        'scores of required terms': undefined,
      })
    },
  )
})
