/** Sends the requests of the last recording to kube-apiserver, and records their outcomes. */
import { recordedLines, writeRecordedLines } from '../../files.ts'
import { startRealApiServer } from '../../real-programs.ts'
import { prepareCluster } from './cluster.ts'
import { type RecordedRequest, replay } from './replay.ts'

const FILE = 'permissions.jsonl'

export async function recordPermissions(programs: string): Promise<void> {
  const administrator = { name: 'root', token: 'admin', groups: ['system:masters'] }
  await using real = await startRealApiServer(programs, ['--enable-admission-plugins=NodeRestriction'], [administrator])
  // The roles `view`, `edit` and `admin` get their rules from this controller.
  const flags = ['--controllers=clusterrole-aggregation', '--leader-elect=false', '--secure-port=0']
  const manager = real.start('kube-controller-manager', [`--kubeconfig=${real.kubeconfig}`, ...flags])
  const cluster = await prepareCluster(real.connection)
  await manager.until('the roles are aggregated', async () => {
    const admin = await cluster.read('/apis/rbac.authorization.k8s.io/v1/clusterroles/admin')
    return JSON.stringify(admin?.rules ?? []).includes('"pods/log"')
  })
  const recorded: RecordedRequest[] = []
  for (const request of recordedLines<RecordedRequest>(FILE)) {
    recorded.push({ ...request, ...(await replay(cluster, request)) })
  }
  writeRecordedLines(FILE, recorded)
}
