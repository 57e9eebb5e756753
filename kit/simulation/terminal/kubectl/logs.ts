/** `kubectl logs`. The API server asks the pod's kubelet. `-f` asks again each second. */
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { waitUntil } from '../program.ts'
import { command, type Kubectl } from './kubectl.ts'
import { selectContainer, selectPod } from './select.ts'

const FOLLOW_MS = 1_000
/** For each pod of a selector. */
const TAIL_LINES = 10

interface Source {
  readonly pod: Pod
  readonly container: string
  /** How many lines of the log were handled. */
  read?: number
}

export const logs = command({
  usage: 'POD [-c CONTAINER]',
  flags: 'c|container= f|follow p|previous tail= since= timestamps l|selector= all-containers prefix',
  async run(kubectl) {
    const { args, io } = kubectl
    let sources = (await podsOf(kubectl)).flatMap((pod): Source[] => {
      const all = [...(pod.spec?.initContainers ?? []), ...pod.spec!.containers].map(({ name }) => name)
      return (args.has('all-containers') ? all : [args.words[1] ?? selectContainer(kubectl, pod)]).map((container) => ({
        pod,
        container,
      }))
    })
    for (const source of sources) await kubectl.attempt(() => printNewLines(kubectl, source))
    while (args.has('follow') && !args.has('previous') && !kubectl.hasFailed && sources.length > 0) {
      await waitUntil(io, () => false, FOLLOW_MS)
      sources = sources.filter((source) => isSameContainer(kubectl, source))
      for (const source of sources) await printNewLines(kubectl, source)
      sources = sources.filter(
        (source) => statusOf(kubectl.peek({ resource: resources.pods, object: source.pod }), source)?.state?.running,
      )
    }
  },
})

async function podsOf(kubectl: Kubectl): Promise<Pod[]> {
  const { args, io } = kubectl
  if (args.has('selector')) {
    const pods = await kubectl.list<Pod>(resources.pods, undefined, { labelSelector: args.get('selector') })
    if (pods.length === 0) io.err(`No resources found in ${kubectl.namespace} namespace.\n`)
    return pods
  }
  const { pod, among } = await selectPod(kubectl, args.words[0])
  if (among > 1) io.err(`Found ${among} pods, using pod/${pod.metadata?.name}\n`)
  return [pod]
}

async function printNewLines(kubectl: Kubectl, source: Source): Promise<void> {
  const { args, io } = kubectl
  const { pod, container } = source
  const path = kubectl.pathOf({ resource: resources.pods, object: pod }, 'log')
  const query = { container, timestamps: 'true', previous: args.has('previous') ? 'true' : undefined }
  const log = await kubectl.request<unknown>('GET', path, { query })
  // A pod without a node has no log.
  const lines = (typeof log === 'string' && log.match(/.*\n|.+/g)) || []
  const tail = args.integer('tail') ?? (args.has('selector') ? TAIL_LINES : -1)
  const sinceMs = io.cluster.clock.now() - (args.durationMs('since') ?? Number.POSITIVE_INFINITY)
  const prefix = args.has('prefix') ? `[pod/${pod.metadata?.name}/${container}] ` : ''
  for (const line of lines.slice(source.read ?? (tail < 0 ? 0 : Math.max(0, lines.length - tail)))) {
    const space = line.indexOf(' ')
    if (Date.parse(line.slice(0, space)) >= sinceMs)
      io.out(prefix + (args.has('timestamps') ? line : line.slice(space + 1)))
  }
  source.read = lines.length
}

function isSameContainer(kubectl: Kubectl, source: Source): boolean {
  const now = statusOf(kubectl.peek({ resource: resources.pods, object: source.pod }), source)
  return now !== undefined && now.containerID === statusOf(source.pod, source)?.containerID
}

function statusOf(pod: Pod | undefined, { container }: Source) {
  const { initContainerStatuses = [], containerStatuses = [], ephemeralContainerStatuses = [] } = pod?.status ?? {}
  const statuses = [...initContainerStatuses, ...containerStatuses, ...ephemeralContainerStatuses]
  return statuses.find(({ name }) => name === container)
}
