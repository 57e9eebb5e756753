/** The certificates of etcd members that use TLS with their clients and with each other. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Authority } from '#cluster/certificates/pki.ts'

/** Writes `ca.crt`, `etcd.crt` and `etcd.key` into the directory. Returns the flags with which a member uses them. */
export async function writeMemberCertificates(directory: string, authority: Authority): Promise<string[]> {
  const path = (name: string) => join(directory, name)
  const member = await authority.issue({ commonName: 'etcd', usages: ['server', 'client'], ips: ['127.0.0.1'] })
  await writeFile(path('ca.crt'), authority.cert)
  await writeFile(path('etcd.crt'), member.cert)
  await writeFile(path('etcd.key'), member.key, { mode: 0o600 })
  return ['--', '--peer-'].flatMap((prefix) => [
    `${prefix}cert-file`,
    path('etcd.crt'),
    `${prefix}key-file`,
    path('etcd.key'),
    `${prefix}trusted-ca-file`,
    path('ca.crt'),
  ])
}
