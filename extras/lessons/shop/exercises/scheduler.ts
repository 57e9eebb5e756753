/** The shop in the scheduler's chapter: a manifest, requests, and replicas on several nodes. */
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { requestedBy } from '#scheduler/given/small/amounts.ts'
import { SHOP } from '../../../../kit/examples/shop/releases.ts'
import { hasAtMost, isOpen, podsOf, requestsEnough } from '../conditions.ts'
import { APPLY, BEGIN, type Exercise, type World } from '../exercise.ts'
import { deadNodeWithoutOutage } from '../faults.ts'
import { manifest, withExplanations } from '../manifest.ts'

const CPUS_OF_NODE = 4
const ASKS_FOR_THREE = /^[^#\n]*\breplicas"?: *3\b/m
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration'

export const open: Exercise = {
  manifest: withExplanations(manifest({ replicas: 1 })),
  setUp: [],
  goals: [
    {
      text: 'Open the shop. In the terminal, type `kubectl apply -f shop.yaml`.',
      missing: (world) => isOpen(world, 1),
    },
    {
      text: 'Ask for three pods: change `replicas` in the file, and apply it again.',
      missing: (world) => isOpen(world, 3) ?? hasAtMost(world, 3) ?? comesFromFile(world),
    },
  ],
  answer: [APPLY, 'kubectl get pods', { manifest: withExplanations(manifest()) }, APPLY, 'kubectl get pods -o wide'],
}

export const pending: Exercise = {
  manifest: manifest({ replicas: 4, requests: { cpu: '3' } }),
  goals: [
    {
      text: 'Get all four pods running. Each must request at least the half CPU that it needs.',
      missing: (world) => lacksRoom(world) ?? isOpen(world, 4) ?? requestsEnough(world),
    },
  ],
  answer: [
    'kubectl get pods',
    'kubectl describe pods --show-events',
    { manifest: manifest({ replicas: 4, requests: { cpu: '500m' } }) },
    APPLY,
  ],
}

export const night: Exercise = {
  manifest: manifest({ replicas: 1, requests: { cpu: '500m' } }),
  goals: [
    {
      text: 'Switch a node off. The shop must never be down for everybody, and must recover without your help.',
      label: 'Switch a node off',
      play: deadNodeWithoutOutage,
    },
  ],
  answer: ['kubectl scale deployment shop --replicas=3', 'kubectl get pods -o wide', BEGIN],
}

/** The file asks for three pods, and the cluster has got that from an apply, or from a `kubectl replace`. */
function comesFromFile({ manifest, cluster, history }: World): string | undefined {
  if (!ASKS_FOR_THREE.test(manifest)) {
    return 'The cluster has three pods, but the file does not ask for three. Change it, or the next apply undoes this.'
  }
  const applied = cluster.get(resources.deployments, SHOP.name)?.metadata.annotations?.[LAST_APPLIED] ?? ''
  const last = history.userWrites.findLast(({ resource }) => resource === resources.deployments.plural)?.request
  const wasReplaced = last?.method === 'PUT' && !last.path.endsWith('/scale')
  if (ASKS_FOR_THREE.test(applied) || wasReplaced) return undefined
  return `The file asks for three pods, but you have not applied it since. Type: ${APPLY}`
}

/** People forget the m of 500m. And a rollout needs room for a new pod beside an old one. */
function lacksRoom(world: World): string | undefined {
  const cpusOf = (pod: Pod) => requestedBy([pod]).cpuMillicores / 1000
  const waiting = podsOf(world).filter(({ spec }) => !spec?.nodeName)
  const placed = podsOf(world).filter(({ spec }) => spec?.nodeName)
  const wanted = Math.max(...waiting.map(cpusOf))
  const held = Math.min(...placed.map(cpusOf))
  if (wanted > CPUS_OF_NODE) return `A pod requests ${wanted} whole CPUs, and a node has ${CPUS_OF_NODE}.`
  const isStalled = placed.length > 0 && wanted !== held && wanted + held > CPUS_OF_NODE
  if (!isStalled) return undefined
  return (
    `The old pods still hold ${held} of the ${CPUS_OF_NODE} CPUs of each node, so a new pod with ${wanted} has no room. ` +
    'An old pod goes only when a new one is ready. Request less.'
  )
}
