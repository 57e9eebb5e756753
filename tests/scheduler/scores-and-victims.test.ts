/** Inputs for which the tests of lab 3 accept several answers. Here, the solution keeps to that of kube-scheduler 1.37. */
import { beforeEach, expect, it } from 'vitest'
import type { Pod, PodDisruptionBudget } from '#kit/api/objects.ts'
import { fitsResources } from '#scheduler/filters/resources.ts'
import { createNodeInfo } from '#scheduler/given/node-info.ts'
import { termSelects } from '#scheduler/pod-affinity-terms.ts'
import { podRequests } from '#scheduler/pod-requests.ts'
import { selectVictims } from '#scheduler/preemption.ts'
import { leastAllocatedScore } from '#scheduler/scores/least-allocated.ts'
import { normalizeScores } from '#scheduler/scores/normalize.ts'
import { podAffinityScores } from '#scheduler/scores/pod-affinity.ts'
import { countSelected } from '#scheduler/topology-spread.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'

beforeEach(() => onlyForOurSolution(3, 'the answer of kube-scheduler for this input'))

const web = (priority: number): Pod => ({
  metadata: { name: `web-${priority}`, namespace: 'default', labels: { app: 'web' } },
  spec: { priority, containers: [] },
})
const nodeWith = (...pods: Pod[]) => createNodeInfo({ status: { allocatable: { cpu: '1', pods: '2' } } }, pods)

// framework/types.go (getNamespacesFromPodAffinityTerm)
it('takes an empty list of namespaces for the namespace of the owner', () => {
  expect(termSelects({ labelSelector: {}, namespaces: [], topologyKey: 'zone' }, web(1), web(2))).toBe(true)
})

// plugins/noderesources/fit.go (Filter)
it('calls a node unresolvable if it is too small even when it is empty', () => {
  expect(fitsResources({ cpu: 2000 }, nodeWith())).toMatchObject({ evictionMayHelp: false })
})

// component-helpers/resource/helpers.go (PodRequests)
it("lets a pod's own requests replace those of its containers, for the resources that they name", () => {
  const containers = [{ name: 'c', resources: { requests: { cpu: '1', memory: '1Ki' } } }]
  const spec = { containers, resources: { requests: { cpu: '500' } }, overhead: { cpu: '10m' } }
  expect(podRequests({ spec })).toEqual({ cpu: 500_010, memory: 1024 })
})

// util/utils.go (GetHostPorts)
it('counts the host ports of sidecars, but not those of other init containers', () => {
  const withPort = (hostPort: number) => ({ name: `c${hostPort}`, ports: [{ containerPort: 80, hostPort }] })
  const initContainers = [withPort(1), { ...withPort(2), restartPolicy: 'Always' }]
  const { usedPorts } = nodeWith({ spec: { initContainers, containers: [withPort(3)] } })
  expect(usedPorts.map(({ hostPort }) => hostPort)).toEqual([2, 3])
})

// plugins/helper/normalize_score.go, plugins/noderesources/least_allocated.go
it('computes scores as with whole numbers', () => {
  expect(normalizeScores([29, 100])).toEqual([29, 100])
  expect(leastAllocatedScore({ cpu: 710 }, nodeWith())).toBe(29)
})

// plugins/defaultpreemption/default_preemption.go (SelectVictimsOnNode)
it('lets the most important pods use up a budget first', () => {
  const budget = {
    metadata: { namespace: 'default' },
    spec: { selector: { matchLabels: { app: 'web' } } },
    status: { disruptionsAllowed: 1 },
  } as unknown as PodDisruptionBudget
  const found = selectVictims(web(10), nodeWith(web(1), web(2)), [budget], (node) => fitsResources({}, node))
  expect(found?.victims).toEqual([web(2)])
})

// plugins/podtopologyspread/common.go (countPodsMatchSelector)
it('counts no pod for a spread constraint with an empty selector', () => {
  const constraint = { maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable: 'DoNotSchedule', labelSelector: {} }
  expect(countSelected(constraint, web(1), nodeWith(web(2)))).toBe(0)
})

// plugins/interpodaffinity/scoring.go (NormalizeScore)
it('divides first when it scales the sums of pod affinity', () => {
  const podAffinityTerm = { labelSelector: {}, topologyKey: 'zone' }
  const nodes = [0, 29, 100].map((weight) => {
    const affinity = { podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight, podAffinityTerm }] } }
    const attracting = { ...web(1), spec: { containers: [], affinity } }
    return createNodeInfo({ metadata: { labels: { zone: `z${weight}` } } }, [attracting])
  })
  expect(podAffinityScores(web(2), nodes, nodes)).toEqual([0, 28, 100])
})
