import { createPrivateKey, X509Certificate } from 'node:crypto'
import https from 'node:https'
import type { AddressInfo } from 'node:net'
import type { TLSSocket } from 'node:tls'
import { describe, expect, it } from 'vitest'
import { createApiClient } from '#kit/client/api-client.ts'
import { createAuthority, loadAuthority } from './pki.ts'

describe('the certificate authority', () => {
  it('issues certificates that server and client accept, with the user and the groups', async () => {
    const authority = await loadAuthority(await createAuthority())
    const serving = await authority.issue({
      commonName: 'kube-apiserver',
      usages: ['server'],
      ips: ['127.0.0.1'],
      dnsNames: ['localhost'],
    })
    const admin = await authority.issue({ commonName: 'alice', organizations: ['dev', 'ops'], usages: ['client'] })
    const server = https.createServer(
      { ...serving, ca: authority.cert, requestCert: true, rejectUnauthorized: true },
      (request, response) => {
        response.end(JSON.stringify((request.socket as TLSSocket).getPeerCertificate().subject))
      },
    )
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    try {
      const { port } = server.address() as AddressInfo
      const answer = await get({ host: '127.0.0.1', port, ca: authority.cert, ...admin })
      expect(JSON.parse(answer)).toEqual({ O: ['dev', 'ops'], CN: 'alice' })
      const stranger = await (await createAuthority('someone else')).issue({
        commonName: 'mallory',
        usages: ['client'],
      })
      await expect(get({ host: '127.0.0.1', port, ca: authority.cert, ...stranger })).rejects.toThrow()
    } finally {
      server.close()
      server.closeAllConnections()
    }
  })

  it("issues certificates whose names a client checks against the kubeconfig's tls-server-name", async () => {
    const authority = await createAuthority()
    const names = { dnsNames: ['kubernetes'], ips: ['10.96.0.1'] }
    const serving = await authority.issue({ commonName: 'kube-apiserver', usages: ['server'], ...names })
    const server = https.createServer(serving, (_, response) => response.end('"answered"'))
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    const ask = (tlsServerName?: string) => {
      const { port } = server.address() as AddressInfo
      const client = createApiClient({
        server: `https://127.0.0.1:${port}`,
        certificateAuthority: authority.cert,
        tlsServerName,
      })
      return client.raw('GET', '/').finally(() => client.close())
    }
    try {
      expect([await ask('kubernetes'), await ask('10.96.0.1')]).toEqual(['answered', 'answered'])
      for (const name of ['other', undefined]) await expect(ask(name)).rejects.toThrow('does not match')
    } finally {
      server.close()
    }
  })

  it('writes keys that say their algorithm, and reads those of older clusters', async () => {
    const authority = await createAuthority()
    const { key } = await authority.issue({ commonName: 'alice', usages: ['client'] })
    expect(key).toMatch(/^-----BEGIN EC PRIVATE KEY-----/)
    const old = createPrivateKey(authority.key).export({ type: 'pkcs8', format: 'pem' }).toString()
    expect(old).toMatch(/^-----BEGIN PRIVATE KEY-----/)
    const { cert } = await (await loadAuthority({ ...authority, key: old })).issue({ commonName: 'bob', usages: [] })
    expect(new X509Certificate(cert).verify(new X509Certificate(authority.cert).publicKey)).toBe(true)
  })
})

function get(options: https.RequestOptions): Promise<string> {
  return new Promise((resolve, reject) => {
    https
      .get({ ...options, agent: false }, (response) => {
        let text = ''
        response.on('data', (chunk) => {
          text += chunk
        })
        response.on('end', () => resolve(text))
        response.on('error', reject)
      })
      .on('error', reject)
  })
}
