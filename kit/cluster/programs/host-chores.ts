/**
 * Process entry: what only a program inside the host container can do (see host-container.ts).
 *
 * `prepare` checks the engine, and makes the kit's images of this container's programs. `clean-up CLUSTER HOST DATA`
 * removes the cluster when its starter is gone. `remove-secrets DATA` removes only the files of pods' Secrets and tokens.
 * `check-pods PLACE` runs the test pod. Its argument and its result are JSON.
 * `copy-etcd DATA`, `restore-etcd DATA COPY`, `replace-etcd DATA FOLDER` and `finish-restore DATA` call the functions in
 * ../data/etcd-copies.ts, and print their results.
 */

import { describeError } from '#kit/contracts/log.ts'
import { copyEtcdData, finishRestore, replaceEtcdData, restoreEtcdData } from '../data/etcd-copies.ts'
import { removeSecretsInFolder } from '../data/pod-secrets.ts'
import { createEngineClient } from '../engine/engine-client.ts'
import { switchToLegacyIptables } from '../engine/iptables-backend.ts'
import { ensureImages } from '../images/ensure-images.ts'
import { runProgram } from '../images/host-program.ts'
import { asStuckNetwork, removeCluster } from '../network/remove-cluster.ts'
import { checkPods } from '../readiness/pod-check.ts'

/** It needs the parts of the kernel that the rule of a Service needs. No chain leads to it. */
const TEST_RULE =
  'iptables -t nat -N TEST && iptables -t nat -A TEST -p tcp -m statistic --mode random --probability 0.5 ' +
  '-j DNAT --to-destination 127.0.0.1'

const docker = createEngineClient()
const [chore, ...args] = process.argv.slice(2) as [string, string, string, string]
try {
  if (chore === 'prepare') await prepare()
  else if (chore === 'check-pods') console.log(JSON.stringify(await checkPods(docker, JSON.parse(args[0]))))
  else if (chore === 'remove-secrets') await removeSecretsInFolder(args[0])
  else if (chore === 'copy-etcd') console.log(copyEtcdData(args[0]) ?? '')
  else if (chore === 'restore-etcd') console.log(JSON.stringify(restoreEtcdData(args[0], args[1] || undefined)))
  else if (chore === 'replace-etcd') console.log(replaceEtcdData(args[0], args[1]) ?? '')
  else if (chore === 'finish-restore') console.log(finishRestore(args[0]))
  else await cleanUp(...args)
} catch (error) {
  console.error(describeError(error))
  process.exitCode = 1
}

async function prepare(): Promise<void> {
  await docker.ping().catch((error: unknown) => {
    throw new Error(`A container may not use the socket of this Docker engine: ${describeError(error)}`)
  })
  await chooseIptables()
  await ensureImages(docker, ({ reference, step }) => console.log(`progress: ${step} ${reference}`))
}

/** iptables has two backends, and a kernel may have only one. The node image gets the one that is chosen here. */
async function chooseIptables(): Promise<void> {
  const tryRule = () => runProgram('sh', ['-c', TEST_RULE])
  const usual = await tryRule()
  if (usual.ok) return
  if ((await switchToLegacyIptables()) && (await tryRule()).ok) return
  throw new Error(`The kernel of this Docker engine takes no iptables rule for a Service: ${usual.stderr.trim()}`)
}

/** The engine removes the host container itself, when this program has ended. */
async function cleanUp(dockerName: string, host: string, data: string): Promise<void> {
  await removeCluster(docker, dockerName, host).catch(asStuckNetwork)
  await removeSecretsInFolder(data)
}
