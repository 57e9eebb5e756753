/** The shop in the scheduler's chapter: a manifest, requests, and replicas on several nodes. */
import { requestedBy } from '#scheduler/given/small/amounts.ts'
import { isOpen, podsOf } from '../demands.ts'
import { APPLY, BEGIN, type Exercise, type World } from '../exercise.ts'
import { manifest } from '../manifest.ts'
import { deadNodeWithoutOutage } from '../troubles.ts'

const NEEDED_MILLICORES = 500
const CPUS_OF_NODE = 4

export const open: Exercise = {
  manifest: manifest({ replicas: 1 }),
  setUp: [],
  goals: [
    {
      text: 'Open the shop. In the terminal, type `kubectl apply -f shop.yaml`.',
      missing: (world) => isOpen(world, 1),
    },
    {
      text: 'Ask for three pods: change `replicas` in the file, and apply it again.',
      missing: (world) =>
        isOpen(world, 3) ?? (podsOf(world).length > 3 ? 'The shop has more than three pods.' : undefined),
    },
  ],
  answer: [APPLY, 'kubectl get pods', { manifest: manifest() }, APPLY, 'kubectl get pods -o wide'],
  wrongAnswer: [APPLY, { manifest: manifest() }],
}

export const pending: Exercise = {
  manifest: manifest({ replicas: 4, requests: { cpu: '3' } }),
  goals: [
    {
      text: 'Get all four pods running. Each must request at least the half CPU that it needs.',
      missing: (world) => requestsTooMuch(world) ?? isOpen(world, 4) ?? requestsEnough(world),
    },
  ],
  answer: [
    'kubectl get pods',
    'kubectl describe pods',
    { manifest: manifest({ replicas: 4, requests: { cpu: '500m' } }) },
    APPLY,
  ],
  wrongAnswer: [{ manifest: manifest({ replicas: 4 }) }, APPLY],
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
  wrongAnswer: [BEGIN],
}

/** People forget the m of 500m. */
function requestsTooMuch(world: World): string | undefined {
  const cpus = Math.max(...podsOf(world).map((pod) => requestedBy([pod]).cpuMillicores / 1000))
  return cpus > CPUS_OF_NODE ? `A pod requests ${cpus} whole CPUs, and a node has ${CPUS_OF_NODE}.` : undefined
}

function requestsEnough(world: World): string | undefined {
  const isModest = podsOf(world).some((pod) => requestedBy([pod]).cpuMillicores < NEEDED_MILLICORES)
  return isModest
    ? 'The pods run, but they request less than half a CPU. A busy neighbour could starve them.'
    : undefined
}
