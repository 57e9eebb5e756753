/** `kubectl run`. With `-i`, it waits for the pod, and runs the command in it as `kubectl exec` does. */

import { applyPatch, STRATEGIC_PATCH } from '#apiserver/given/patch/apply-patch.ts'
import type { ApiObject, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { fail, waitUntil } from '../program.ts'
import { MERGE_PATCH } from './change.ts'
import { deletionLine } from './delete.ts'
import { checkPodCommand, runInPod } from './exec.ts'
import { command, type Kubectl, WRITE_FLAGS } from './kubectl.ts'
import { pairsOf } from './label.ts'

const START_TIMEOUT_MS = 60_000

export const run = command({
  usage: 'NAME --image=IMAGE [-- COMMAND…]',
  flags: `image= image-pull-policy= l|labels= env= port= restart= command overrides=
    override-type= i|stdin t|tty rm ${WRITE_FLAGS}`,
  manager: 'kubectl-run',
  check(args) {
    if (args.has('stdin')) checkPodCommand([...args.words.slice(1), ...args.rest])
    else if (args.has('rm')) fail('error: --rm should only be used for attached containers')
  },
  async run(kubectl) {
    const { args } = kubectl
    const [name = fail('NAME is required for run'), ...words] = [...args.words, ...args.rest]
    const isAttached = args.has('stdin') && !kubectl.dryRun
    const container = {
      name,
      image: args.required('image'),
      ...(args.has('image-pull-policy') && { imagePullPolicy: args.get('image-pull-policy') }),
      ...(words.length > 0 && !isAttached && { [args.has('command') ? 'command' : 'args']: words }),
      ...(args.has('env') && {
        env: Object.entries(pairsOf(args.all('env'))).map(([name, value]) => ({ name, value })),
      }),
      ...(args.has('port') && { ports: [{ containerPort: args.integer('port') }] }),
    }
    let pod: ApiObject = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, labels: args.has('labels') ? pairsOf(args.list('labels')) : { run: name } },
      spec: { containers: [container], dnsPolicy: 'ClusterFirst', restartPolicy: args.get('restart') ?? 'Always' },
    }
    if (args.has('overrides'))
      pod = applyPatch(
        pod,
        args.get('override-type') === 'strategic' ? STRATEGIC_PATCH : MERGE_PATCH,
        JSON.parse(args.required('overrides')),
      )
    if (isAttached) return runAttached(kubectl, pod, words)
    return kubectl.create(resources.pods, pod)
  },
})

async function runAttached(kubectl: Kubectl, body: ApiObject, words: readonly string[]): Promise<number> {
  const target = {
    resource: resources.pods,
    object: await kubectl.request('POST', kubectl.path(resources.pods), { body }),
  }
  const name = body.metadata!.name!
  try {
    const isRunning = () => kubectl.peek<Pod>(target)?.status?.phase === 'Running'
    const failedPull = () => failedPullOf(kubectl.peek<Pod>(target))
    if (!(await waitUntil(kubectl.io, () => isRunning() || failedPull() !== undefined, START_TIMEOUT_MS)))
      fail(`timed out waiting for the pod ${name} to run`)
    if (!isRunning()) fail(`the pod ${name} cannot start: ${failedPull()}`)
    return await runInPod(kubectl, kubectl.peek<Pod>(target)!, name, words)
  } finally {
    if (kubectl.args.has('rm')) {
      await kubectl.request('DELETE', kubectl.pathOf(target))
      kubectl.io.out(deletionLine(target))
    }
  }
}

/** Undefined unless the kubelet has failed to pull the pod's image. The real kubectl would wait for a minute. */
function failedPullOf(pod: Pod | undefined): string | undefined {
  const { reason = '', message } = pod?.status?.containerStatuses?.[0]?.state?.waiting ?? {}
  return /ImagePull/.test(reason) ? `${reason}: ${message}` : undefined
}
