import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { createAuthority } from '../certificates/pki.ts'
import { dialer, listen, type TlsFiles } from './json-socket.ts'

it("carries a string with Unicode's line separators", async () => {
  const tls = await createTlsFiles()
  const server = await listen<string, string>('https://127.0.0.1:0', tls, (socket) => socket.onValue(socket.send))
  onTestFinished(() => void server.close())
  server.on('connection', (connection) => onTestFinished(() => void connection.destroy()))
  const socket = await dialer<string, string>(`https://127.0.0.1:${(server.address() as AddressInfo).port}`, tls)()
  const echo = new Promise((resolve) => {
    socket.onValue(resolve)
    socket.onClose(() => resolve('the connection was closed'))
  })

  socket.send('a\u2028b\u2029c\nd')

  expect(await echo).toBe('a\u2028b\u2029c\nd')
})

async function createTlsFiles(): Promise<TlsFiles> {
  const folder = mkdtempSync(join(tmpdir(), 'json-socket-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const write = (name: string, pem: string) => {
    writeFileSync(join(folder, name), pem)
    return join(folder, name)
  }
  const authority = await createAuthority()
  const { cert, key } = await authority.issue({ commonName: 'etcd', usages: ['client', 'server'], ips: ['127.0.0.1'] })
  return { certFile: write('etcd.crt', cert), keyFile: write('etcd.key', key), caFile: write('ca.crt', authority.cert) }
}
