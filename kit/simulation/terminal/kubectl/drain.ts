/** `kubectl cordon`, `uncordon` and `drain`. A drain asks for evictions, so disruption budgets can refuse it. */
import type { ApiObject, Node, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { StatusError, unlessMissing } from '#kit/api/status-error.ts'
import { fail, waitUntil } from '../program.ts'
import { change } from './change.ts'
import { isGone } from './delete.ts'
import { command, type Kubectl } from './kubectl.ts'
import { select } from './select.ts'
import type { Target } from './types.ts'

const RETRY_MS = 5_000

export const cordon = command({
  usage: 'NODE',
  flags: 'l|selector=',
  run: (kubectl) => setUnschedulable(kubectl, true),
})
export const uncordon = command({
  usage: 'NODE',
  flags: 'l|selector=',
  run: (kubectl) => setUnschedulable(kubectl, false),
})

export const drain = command({
  usage: 'NODE',
  flags:
    'l|selector= ignore-daemonsets force delete-emptydir-data disable-eviction grace-period= timeout= pod-selector=',
  async run(kubectl) {
    for (const { object } of await setUnschedulable(kubectl, true)) {
      const name = object.metadata!.name!
      const query = { fieldSelector: `spec.nodeName=${name}`, labelSelector: kubectl.args.get('pod-selector') }
      await evict(kubectl, podsToEvict(kubectl, name, await kubectl.list<Pod>(resources.pods, '', query)))
      kubectl.io.out(`node/${name} drained\n`)
    }
  },
})

async function setUnschedulable(kubectl: Kubectl, isOn: boolean): Promise<Target<Node>[]> {
  const nodes = await select<Node>(kubectl, ['nodes', ...kubectl.args.words.map((word) => word.replace(/^\w+\//, ''))])
  const verb = isOn ? 'cordoned' : 'uncordoned'
  const edit = (node: Node) => Object.assign(node, { spec: { ...node.spec, unschedulable: isOn || undefined } })
  for (const node of nodes) await change(kubectl, node, edit, verb, `already ${verb}`)
  return nodes
}

function podsToEvict({ args, io }: Kubectl, node: string, all: readonly Pod[]): Pod[] {
  const ownerOf = ({ metadata }: Pod) => metadata?.ownerReferences?.find(({ controller }) => controller)?.kind
  const names = (pods: Pod[]) => pods.map(({ metadata }) => `${metadata?.namespace}/${metadata?.name}`).join(', ')
  const running = all.filter(({ status }) => status?.phase !== 'Succeeded' && status?.phase !== 'Failed')
  const daemons = running.filter((pod) => ownerOf(pod) === 'DaemonSet')
  const others = running.filter((pod) => !daemons.includes(pod))
  const obstacles = [
    { pods: daemons, what: 'DaemonSet-managed Pods', flag: 'ignore-daemonsets', hint: 'ignore', action: 'ignoring' },
    {
      pods: others.filter(({ spec }) => spec?.volumes?.some(({ emptyDir }) => emptyDir)),
      what: 'Pods with local storage',
      flag: 'delete-emptydir-data',
    },
    { pods: others.filter((pod) => !ownerOf(pod)), what: 'Pods that declare no controller', flag: 'force' },
  ].filter(({ pods }) => pods.length > 0)
  const errors = obstacles
    .filter(({ flag }) => !args.has(flag))
    .map(
      ({ pods, what, flag, hint = 'override' }) => `\ncannot delete ${what} (use --${flag} to ${hint}): ${names(pods)}`,
    )
  if (errors.length > 0) fail(`unable to drain node "${node}":${errors.join('')}`)
  if (obstacles.length > 0)
    io.err(
      'Warning: ' +
        `${obstacles.map(({ pods, what, action = 'deleting' }) => `${action} ${what}: ${names(pods)}`).join('; ')}\n`,
    )
  return all.filter((pod) => !daemons.includes(pod) && ownerOf(pod) !== 'Node')
}

async function evict(kubectl: Kubectl, pods: readonly Pod[]): Promise<void> {
  const { args, io } = kubectl
  const endMs = io.cluster.elapsedMs + (args.durationMs('timeout') || Number.POSITIVE_INFINITY)
  const left = new Set(pods.map((pod): Target => ({ resource: resources.pods, object: pod as ApiObject })))
  const accepted = new Set<Target>()
  const allAreGone = () => {
    for (const pod of accepted)
      if (isGone(kubectl, pod) && left.delete(pod))
        io.out(`pod/${pod.object.metadata?.name} ${args.has('disable-eviction') ? 'deleted' : 'evicted'}\n`)
    return left.size === 0
  }
  do {
    if (io.cluster.elapsedMs >= endMs) fail(`drain did not complete within ${args.get('timeout')}`)
    for (const pod of left) if (!accepted.has(pod) && (await askToLeave(kubectl, pod))) accepted.add(pod)
  } while (!(await waitUntil(io, allAreGone, Math.min(RETRY_MS, endMs - io.cluster.elapsedMs))))
}

/** Returns false if a disruption budget refuses. */
async function askToLeave(kubectl: Kubectl, pod: Target): Promise<boolean> {
  const { args, io } = kubectl
  const { name, namespace } = pod.object.metadata!
  const seconds = args.integer('grace-period') ?? -1
  const deleteOptions = { gracePeriodSeconds: seconds < 0 ? undefined : seconds }
  try {
    if (args.has('disable-eviction'))
      await unlessMissing(kubectl.request('DELETE', kubectl.pathOf(pod), { body: deleteOptions }))
    else {
      io.out(`evicting pod ${namespace}/${name}\n`)
      const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace }, deleteOptions }
      await unlessMissing(kubectl.request('POST', kubectl.pathOf(pod, 'eviction'), { body }))
    }
    return true
  } catch (error) {
    if (!(error instanceof StatusError && error.code === 429)) throw error
    io.err(`error when evicting pods/"${name}" -n "${namespace}" (will retry after 5s): ${error.message}\n`)
    return false
  }
}
