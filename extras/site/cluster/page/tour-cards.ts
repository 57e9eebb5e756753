/** What the tour says and does. Each card acts on the real cluster, and takes names from its overview. */
import { componentTitle, type Overview, type OverviewComponent, type OverviewPod } from '#pages/picture/overview.ts'
import type { Action } from '../messages.ts'

export interface Card {
  readonly title: string
  readonly text: string
  /** The button of the card. */
  readonly task?: {
    readonly label: string
    /** Returns a sentence if the task cannot be done in this cluster. */
    whyNot?(overview: Overview): string | undefined
    actions(overview: Overview): Action[]
    /** How fast time runs until it is done. */
    readonly speed?: number
    isDone(overview: Overview, before: Overview): boolean
    /** Shown while it is not done. */
    readonly meanwhile?: string
    readonly result: string
  }
  /** The id of something whose chain of causes or scheduler's reasons is shown, once the task is done. */
  about?(overview: Overview): string | undefined
  readonly shows?: 'chain' | 'verdicts'
  /** These actions run when the reader leaves the card after its task has begun. */
  readonly cleanUp?: readonly Action[]
}

const command = (text: string): Action => ({ label: '', command: text })
const member = (type: 'stop' | 'start', component: string): Action => ({
  label: '',
  request: { do: 'play', move: { type, component } },
})
/**
 * A controller that still works on the last card would answer both changes at once, and the chain of causes would name
 * the older one.
 */
const SHORT_WAIT: Action = { label: '', request: { do: 'play', move: { type: 'wait', ms: 2_000 } } }
/** These programs take part in the start of a pod. */
const NEEDED = ['kube-apiserver', 'kube-scheduler', 'kube-controller-manager', 'kubelet']
const helloIn = ({ objects }: Overview) => objects.find(({ id }) => id === 'deployments/default/hello')
const podsOf = ({ pods }: Overview): OverviewPod[] => pods.filter(({ id }) => id.startsWith('pods/default/hello-'))
const readyPods = (overview: Overview) => podsOf(overview).filter(({ health }) => health === 'ready')
const newestPod = (overview: Overview) => podsOf(overview).at(-1)?.id
/** The reader's own workloads do not count: they may never become ready. */
const isSettled = (overview: Overview) => helloIn(overview)?.health === 'ready' && readyPods(overview).length > 0
const hasNewPod = (overview: Overview, before: Overview) =>
  readyPods(overview).some(({ id }) => !before.pods.some((pod) => pod.id === id))
/** Picks a node with a pod of the Deployment, and if possible without the client. Another node must be left. */
function nodeToFail(overview: Overview): string | undefined {
  const working = overview.nodes.filter(({ machine }) => machine === 'on').map(({ name }) => name)
  if (working.length < 2) return undefined
  const client = overview.pods.find(({ name }) => name === 'client')?.node
  const places = readyPods(overview).flatMap(({ node = '' }) => (working.includes(node) ? [node] : []))
  return places.findLast((node) => node !== client) ?? places.at(-1)
}

export interface Wait {
  readonly text: string
  readonly speed?: number
  /** Whether time alone will not end it. */
  readonly isStuck?: boolean
}

/** What a card must wait for before it can say or do anything: the reader may press Next at any time. */
export function unfinishedWork(overview: Overview, card: Card): Wait | undefined {
  const failed = overview.nodes.filter(({ machine }) => machine !== 'on').map(({ name }) => name)
  const obstacle = obstacleIn(overview)
  if (podsOf(overview).some(({ node = '', health }) => failed.includes(node) && health !== 'leaving')) {
    const text = 'This card waits until the pods of the failed node are replaced.'
    return obstacle ? { text: `${text} ${obstacle}`, isStuck: true } : { text: `${text} Time runs faster.`, speed: 60 }
  }
  if (!isSettled(overview)) {
    const text = `This card waits until all pods of hello are ready. ${obstacle ?? unreadyPodIn(overview)}`
    return { text, isStuck: obstacle !== undefined }
  }
  const refusal = card.task?.whyNot?.(overview)
  return refusal ? { text: refusal, isStuck: true } : undefined
}

/** Returns a sentence about what keeps the Deployment from getting its pods. */
export function obstacleIn(overview: Overview): string | undefined {
  const { components, nodes } = overview
  const working = nodes.filter(({ machine }) => machine === 'on')
  const members = components.filter(({ program }) => program === 'etcd')
  const hasQuorum = members.filter(({ state }) => state === 'running').length > members.length / 2
  const isNeeded = ({ program, node }: OverviewComponent) =>
    program === 'etcd' ? !hasQuorum : NEEDED.includes(program) && (!node || working.some(({ name }) => name === node))
  const down = components.find((component) => component.state === 'down' && isNeeded(component))
  if (down)
    return `It needs ${componentTitle(down.name).replace(/^(?!etcd|kubelet)/, 'the ')}, which is down. Click it in the picture, and start it.`
  const hello = helloIn(overview)
  if (!hello) return 'The Deployment hello is gone.'
  if (hello.status.startsWith('0 of 0')) return 'The Deployment hello asks for no pods.'
  if (!working.some(({ status }) => !status.endsWith('cordoned'))) return 'No node takes new pods.'
  return podsOf(overview).some(({ health }) => health === 'failing') ? unreadyPodIn(overview) : undefined
}

/** Returns "" if there is none. */
export function unreadyPodIn(overview: Overview): string {
  const unready = podsOf(overview).filter(({ health }) => health === 'failing' || health === 'waiting')
  const pod = unready.find(({ health }) => health === 'failing') ?? unready[0]
  return pod ? `The pod ${pod.name} is ${pod.status}.` : ''
}

export const CARDS: readonly Card[] = [
  {
    title: 'Desired state',
    text:
      'You never start a container yourself. You write down what you want, and the cluster makes it true. ' +
      'The Deployment hello asks for three pods. Change that one number, and watch the wires.',
    task: {
      label: 'Ask for five pods',
      actions: () => [command('kubectl scale deployment hello --replicas=5')],
      isDone: (overview) => readyPods(overview).length === 5,
      meanwhile: 'Each dot is a write. It goes through the API server into etcd.',
      result: 'Five pods run. You made one write, and the components made all the others.',
    },
  },
  {
    title: 'The way of a pod',
    text:
      'Components never call each other. ' +
      'Each one watches the API server, does one small job, and writes the result. ' +
      'That write wakes the next one. This is how the newest pod came to run:',
    about: newestPod,
    shows: 'chain',
  },
  {
    title: 'A pod is killed',
    text:
      'A controller compares what you asked for with what exists, again and again. ' +
      'It does not care why they differ.',
    task: {
      label: 'Delete a pod',
      actions: (overview) => [
        SHORT_WAIT,
        command(`kubectl delete pod ${readyPods(overview)[0]?.name ?? '-l app=hello'} --wait=false`),
      ],
      isDone: hasNewPod,
      result: 'The pod did not come back. The ReplicaSet controller counted one too few, and created a new one.',
    },
    about: newestPod,
    shows: 'chain',
  },
  {
    title: 'A machine fails',
    text:
      'A machine without power tells nobody. The cluster can only notice that its heartbeats have stopped. ' +
      'Time runs faster for this.',
    task: {
      label: 'Switch a node off',
      whyNot: (overview) =>
        nodeToFail(overview) ? undefined : 'Only one node still runs, so its pods would have no other node to go to.',
      actions: (overview) => [
        SHORT_WAIT,
        { label: '', request: { do: 'play', move: { type: 'power-off', node: nodeToFail(overview)! } } },
      ],
      speed: 60,
      isDone: (overview, before) => hasNewPod(overview, before) && isSettled(overview),
      meanwhile:
        'After 50 seconds, the node is NotReady. Its pods get five more minutes, because it may only be restarting.',
      result:
        'New pods run on the other nodes. The old ones stay Terminating: ' +
        'only their kubelet could confirm that they have ended.',
    },
    about: newestPod,
    shows: 'chain',
  },
  {
    title: 'etcd without a quorum',
    text:
      'All objects are stored in etcd. A write counts once a majority of its members has it: two of three. ' +
      'So the cluster survives the loss of one member. What if two are lost?',
    task: {
      label: 'Stop two members, and try a change',
      actions: () => [
        member('stop', 'etcd-1'),
        member('stop', 'etcd-2'),
        command('kubectl scale deployment hello --replicas=6'),
      ],
      isDone: () => true,
      result:
        'The command fails, and nothing can change. But the pods still run: the muscle works without the brain. ' +
        'Next starts the members again.',
    },
    cleanUp: [member('start', 'etcd-1'), member('start', 'etcd-2')],
  },
  {
    title: 'A request to a Service',
    text:
      'Pods come and go, and so do their addresses. A Service has one address that stays. ' +
      'On each node, kube-proxy writes packet rules that lead from this address to a ready pod.',
    task: {
      label: 'Send a request',
      actions({ nodes }) {
        const node = nodes.find(({ machine }) => machine === 'on')?.name ?? 'node-1'
        return [{ label: '', request: { do: 'request', service: 'hello', node, from: 'pod' } }]
      },
      isDone: () => true,
      result: 'The request did not pass the API server. Send more: the rules pick a pod at random.',
    },
  },
  {
    title: 'Now build it',
    text:
      'All that you saw is TypeScript, and you can write it yourself. ' +
      'You begin with the scheduler, which picks a node for each new pod. ' +
      'These were its reasons for the newest one:',
    about: newestPod,
    shows: 'verdicts',
  },
]
