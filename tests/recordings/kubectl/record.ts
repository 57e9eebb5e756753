/** Runs the commands of the last recording with upstream's kubectl on upstream's control plane, with two hollow nodes. */
import { join } from 'node:path'
import { createAuthority } from '#cluster/certificates/pki.ts'
import { resources } from '#kit/api/resources.ts'
import { createLog } from '#kit/contracts/log.ts'
import { recordedLines, withoutDescriptions, writeRecordedLines } from '../files.ts'
import { startRealApiServer } from '../real-programs.ts'
import { quiet } from './cluster.ts'
import type { Transcript } from './compare.ts'
import { startHollowNode } from './hollow-node.ts'
import { startRecordingProxy } from './recording-proxy.ts'
import { give, kubectlFor } from './replay-commands.ts'

const FILE = 'kubectl-transcripts.jsonl'

export async function recordKubectl(programs: string): Promise<void> {
  const administrator = { name: 'admin', token: 'admin', groups: ['system:masters'] }
  // Otherwise, the server would ask this machine's name server for the names of the nodes.
  const byAddress = '--kubelet-preferred-address-types=InternalIP'
  await using real = await startRealApiServer(programs, [byAddress], [administrator])
  using stack = new DisposableStack()
  const { client, folder } = real
  const flags = [`--kubeconfig=${real.kubeconfig}`, '--leader-elect=false', '--secure-port=0']
  real.start('kube-scheduler', flags)
  const manager = real.start('kube-controller-manager', [
    ...flags,
    `--root-ca-file=${join(folder, 'apiserver.crt')}`,
    `--service-account-private-key-file=${join(folder, 'service-account.key')}`,
  ])
  for (const ordinal of [1, 2]) {
    stack.adopt(await startHollowNode(ordinal, client, createLog('hollow-node')), (node) => node.stop())
  }
  await manager.until('the nodes take pods', async () => {
    const { items } = await client.list<{ spec?: { taints?: unknown } }>(resources.nodes)
    return items.every(({ spec }) => !spec?.taints)
  })

  const authority = await createAuthority()
  const serving = await authority.issue({ commonName: 'kube-apiserver', usages: ['server'], ips: ['127.0.0.1'] })
  using proxy = await startRecordingProxy(real.connection, serving)
  // All kinds share etcd's revision, so any list shows whether something was written.
  const revision = async () => (await client.list(resources.namespaces)).resourceVersion
  const cluster = {
    server: proxy.url,
    certificateAuthority: authority.cert,
    certificate: serving.cert,
    privateKey: serving.key,
    quiet: () => quiet(revision),
  }
  const kubectl = stack.adopt(kubectlFor(cluster, join(programs, 'kubectl')), (one) => one.remove())
  await cluster.quiet()

  const inputs = recordedLines<Transcript>(FILE)
  const transcripts = []
  for (const [index, input] of inputs.entries()) {
    const transcript = await give(input, inputs[index + 1], kubectl, cluster)
    transcripts.push({ ...transcript, stdin: input.stdin, http: withoutDescriptions(proxy.take()) })
  }
  writeRecordedLines(FILE, transcripts)
}
