/**
 * Our API server and upstream's with the same etcd and KMS plugin: each can read the other one's objects.
 *
 * @module-tag slow
 */
import { spawn } from 'node:child_process'
import { generateKeyPairSync } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { readEncryptionConfiguration } from '#apiserver/given/extensions/encryption/configuration.ts'
import type { Secret } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { freePort, startRealEtcd } from '#kit/etcd-api/real-etcd.ts'
import { eventually } from '#testing/eventually.ts'
import { missingTools, skipWithout } from '#testing/tools.ts'
import { startKmsPlugin } from './testing/kms-plugin.ts'
import { startTestApiServer, type TestApiServer } from './testing/test-api-server.ts'

it(
  'values that are encrypted with a KMS plugin are the same for kube-apiserver',
  skipWithout(missingTools(['etcd', 'kube-apiserver'])),
  async () => {
    const directory = mkdtempSync(join(tmpdir(), 'kms-upstream-'))
    onTestFinished(() => rmSync(directory, { recursive: true }))
    const plugin = await startKmsPlugin(join(directory, 'kms.sock'))
    onTestFinished(() => plugin.stop())
    const configuration = `
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets]
    providers: [{ kms: { apiVersion: v2, name: my-kms, endpoint: "${plugin.endpoint}", timeout: 60s } }]`
    const etcd = await startRealEtcd()
    onTestFinished(() => etcd.stop())
    const ours = await startTestApiServer(
      { endpoints: [etcd.endpoint] },
      { encryption: readEncryptionConfiguration(configuration) },
    )
    onTestFinished(() => ours.stop())
    const upstream = await startUpstream(ours, { directory, configuration, etcd: etcd.endpoint })

    const at = (name: string) => ({ namespace: 'default', name })
    const data = { password: 'c2VzYW1l' }
    await ours.client.create<Secret>(resources.secrets, { metadata: at('ours'), data })
    await upstream.create<Secret>(resources.secrets, { metadata: at('theirs'), data })
    expect(await upstream.get(resources.secrets, at('ours'))).toMatchObject({ data })
    expect(await ours.client.get(resources.secrets, at('theirs'))).toMatchObject({ data })
  },
)

async function startUpstream(
  { authority }: TestApiServer,
  { directory, configuration, etcd }: { directory: string; configuration: string; etcd: string },
) {
  const file = (name: string, text: string | Buffer) => {
    writeFileSync(join(directory, name), text)
    return join(directory, name)
  }
  const serving = await authority.issue({ commonName: 'kube-apiserver', usages: ['server'], ips: ['127.0.0.1'] })
  const admin = await authority.issue({ commonName: 'admin', organizations: ['system:masters'], usages: ['client'] })
  const account = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const publicKey = account.publicKey.export({ type: 'spki', format: 'pem' })
  const privateKey = account.privateKey.export({ type: 'sec1', format: 'pem' })
  const port = await freePort()
  const flags = {
    'etcd-servers': etcd,
    // Ours has only JSON.
    'storage-media-type': 'application/json',
    'bind-address': '127.0.0.1',
    'secure-port': port,
    'tls-cert-file': file('serving.crt', serving.cert),
    'tls-private-key-file': file('serving.key', serving.key),
    'client-ca-file': file('ca.crt', authority.cert),
    'service-cluster-ip-range': '10.96.0.0/16',
    'service-account-issuer': 'https://kubernetes.default.svc',
    'service-account-key-file': file('account.pub', publicKey),
    'service-account-signing-key-file': file('account.key', privateKey),
    'encryption-provider-config': file('encryption.yaml', configuration),
  }
  const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`)
  const child = spawn('kube-apiserver', args, { stdio: 'ignore' })
  const client = createApiClient({
    server: `https://127.0.0.1:${port}`,
    certificateAuthority: authority.cert,
    clientCertificate: admin.cert,
    clientKey: admin.key,
  })
  onTestFinished(async () => {
    client.close()
    const ended = once(child, 'exit')
    if (child.exitCode === null && child.kill()) await ended
  })
  await eventually(() => client.list(resources.secrets))
  return client
}
