/** The faults of a scenario. Each is told as a comment between the kubectl commands. */
import type { Move } from '../moves.ts'
import { type Command, exitContainer, pickAny, pickPod, remove, type Step, type StepContext } from './step.ts'

export const FAULT_STEPS: Readonly<Record<string, Step>> = {
  crash(context) {
    const component = pickComponent(context)
    const downMs = context.random.pick([1_000, 10_000, 70_000])
    return fault(`${component} crashes, and is down for ${seconds(downMs)}`, { type: 'crash', component, downMs })
  },

  'crash after a write'(context) {
    const component = pickComponent(context)
    const afterWrites = 1 + context.random.below(8)
    return fault(`${component} will crash after ${afterWrites} more writes`, { type: 'crash', component, afterWrites })
  },

  'pause process'(context) {
    const component = pickComponent(context)
    const ms = context.random.pick([2_000, 20_000, 70_000])
    return fault(`${component} is paused for ${seconds(ms)}`, { type: 'pause', component, ms })
  },

  'late requests': network('requests of % arrive up to 2 s late', { delayMs: 2_000 }),
  'lost requests': network('3 in 10 requests of % are lost', { lostRequests: 0.3 }),
  'repeated requests': network('3 in 10 requests of % arrive twice', { repeatedRequests: 0.3 }),
  'lost answers': network('3 in 10 answers to % are lost', { lostAnswers: 0.3 }),
  'lagging watches': network('the watches of % lag by up to 5 s', { watchLagMs: 5_000 }),

  'broken watches'(context) {
    const component = pickComponent(context, true)
    const expired = context.random.chance(0.5)
    return fault(`the watches of ${component} ${expired ? 'expire' : 'break'}`, {
      type: 'break-watches',
      component,
      expired,
    })
  },

  /** The controllers learn of a deletion only from a new list. */
  'missed deletion'(context) {
    const pod = pickPod(context)
    if (!pod) return undefined
    const component = 'kube-controller-manager'
    const lag: Move = { type: 'network', component, ms: 3_000, faults: { watchLagMs: 5_000 } }
    return [
      fault(`for 3 s, the watches of ${component} lag by up to 5 s`, lag),
      remove(pod, { gracePeriodSeconds: 0 }, '--force'),
      fault(`the watches of ${component} expire`, { type: 'break-watches', component, expired: true }),
    ]
  },

  'cut off': nodeFault('cut-off', 'is cut off from the network'),
  'cut off all'({ cluster }) {
    const moves = cluster.nodes.map(({ name }): Move => ({ type: 'cut-off', node: name, ms: 70_000 }))
    return { text: '# all nodes are cut off from the network for 70 s', moves }
  },

  'power off': nodeFault('power-off', 'is switched off'),

  'exit container'(context) {
    const pod = pickPod(context)?.object
    return pod && exitContainer(pod, context.random)
  },

  'lose etcd member'({ cluster, random }) {
    const member = pickAny(
      random,
      cluster.components.filter(({ name }) => /^etcd-\d/.test(name)),
    )
    const downMs = random.pick([1_000, 10_000, 30_000])
    return (
      member &&
      fault(`${member.name} is down for ${seconds(downMs)}`, { type: 'crash', component: member.name, downMs })
    )
  },
}

/** The component comes back as a new candidate, which must wait until the Lease has expired. */
export const restartLeader: Step = ({ random }) => {
  const component = random.pick(['cloud-controller-manager', 'kube-scheduler', 'kube-controller-manager'])
  return fault(`${component} crashes, and is down for 1 s`, { type: 'crash', component })
}

const seconds = (ms: number) => `${ms / 1000} s`

function fault(sentence: string, move: Move): Command {
  return { text: `# ${sentence}`, moves: [move] }
}

/** The components that make the most decisions get the most faults. */
function pickComponent({ cluster, random }: StepContext, isClient = false): string {
  const all = cluster.components.map(({ name }) => name).filter((name) => !name.startsWith('etcd'))
  const others = all.filter((name) => !isClient || name !== 'kube-apiserver')
  const kubelet = `kubelet-${random.pick(cluster.nodes).name}`
  return random.pick([
    'kube-controller-manager',
    'kube-controller-manager',
    'kube-scheduler',
    kubelet,
    random.pick(others),
  ])
}

/** @param sentence with % for the component */
function network(sentence: string, faults: Extract<Move, { type: 'network' }>['faults']): Step {
  return (context) => {
    const component = pickComponent(context, true)
    const ms = context.random.pick([5_000, 30_000, 60_000])
    return fault(`for ${seconds(ms)}, ${sentence.replace('%', component)}`, { type: 'network', component, ms, faults })
  }
}

function nodeFault(type: 'cut-off' | 'power-off', predicate: string): Step {
  return ({ cluster, random }) => {
    const node = random.pick(cluster.nodes).name
    const ms = random.pick([20_000, 90_000, 400_000])
    return fault(`${node} ${predicate} for ${seconds(ms)}`, { type, node, ms })
  }
}
