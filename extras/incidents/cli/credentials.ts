/**
 * The certificates of an incident's cluster. Each start has an authority of its own, which signs for one server and one
 * client.
 */
import { type CertificateAndKey, createAuthority } from '#cluster/certificates/pki.ts'
import { yamlText } from '#kit/yaml.ts'

export interface Credentials {
  readonly authority: string
  readonly server: CertificateAndKey
  readonly client: CertificateAndKey
}

export async function createCredentials(): Promise<Credentials> {
  const authority = await createAuthority('brain-and-muscle-incident')
  return {
    authority: authority.cert,
    server: await authority.issue({ commonName: 'kube-apiserver', usages: ['server'], ips: ['127.0.0.1'] }),
    client: await authority.issue({ commonName: 'kubernetes-admin', usages: ['client'] }),
  }
}

export function kubeconfigText({ authority, client }: Credentials, port: number, namespace: string): string {
  const base64 = (text: string) => Buffer.from(text).toString('base64')
  const name = 'incident'
  return yamlText({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [
      { name, cluster: { server: `https://127.0.0.1:${port}`, 'certificate-authority-data': base64(authority) } },
    ],
    users: [{ name, user: { 'client-certificate-data': base64(client.cert), 'client-key-data': base64(client.key) } }],
    contexts: [{ name, context: { cluster: name, user: name, namespace } }],
    'current-context': name,
  })
}
