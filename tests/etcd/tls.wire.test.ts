/**
 * Mutual TLS between members, and between members and clients.
 */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect } from 'node:tls'
import { afterAll, beforeAll, describe, expect, vi } from 'vitest'
import { createAuthority } from '#cluster/certificates/pki.ts'
import { start } from '#cluster/programs/etcd.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { createEtcdClient } from '#kit/etcd-api/client.ts'
import { freePort } from '#kit/etcd-api/real-etcd.ts'
import { eventually } from '#testing/eventually.ts'
import { labTest } from '#testing/lab-test.ts'
import { writeMemberCertificates } from './member-certificates.ts'

describe('three members with certificates', () => {
  let members: readonly RunningComponent[] = []
  const endpoints: string[] = []
  const peerPorts: number[] = []
  let directory: string
  let tls: { ca: string; cert: string; key: string }
  let stranger: { cert: string; key: string }

  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'etcd-tls-'))
    const authority = await createAuthority('our authority')
    const flags = await writeMemberCertificates(directory, authority)
    const client = await authority.issue({ commonName: 'a client', usages: ['client'] })
    stranger = await (await createAuthority('another authority')).issue({ commonName: 'a client', usages: ['client'] })
    tls = { ca: authority.cert, ...client }
    const names = ['a', 'b', 'c']
    for (const _ of names) {
      endpoints.push(`127.0.0.1:${await freePort()}`)
      peerPorts.push(await freePort())
    }
    const peerUrls = peerPorts.map((port) => `https://127.0.0.1:${port}`)
    vi.spyOn(console, 'error').mockImplementation(() => {})
    const starting = names.map((name, place) =>
      start([
        '--name',
        name,
        '--data-dir',
        join(directory, name),
        '--listen-client-urls',
        `https://${endpoints[place]}`,
        '--listen-peer-urls',
        peerUrls[place]!,
        '--initial-cluster',
        names.map((one, at) => `${one}=${peerUrls[at]}`).join(','),
        '--client-cert-auth',
        ...flags,
      ]),
    )
    members = await Promise.all(starting)
  })
  afterAll(async () => {
    await Promise.all(members.map((member) => member.stop()))
    vi.restoreAllMocks()
    await rm(directory, { recursive: true, force: true })
  })

  const story = {
    scenario: 'Members and clients have certificates of one authority; a stranger has one of another, or none.',
    rule: 'Only who shows a certificate of the trusted authority is heard, by members and by clients.',
    source: 'etcd, "Transport security model"',
    timeoutMs: 60_000,
  }

  labTest('agree with each other, and serve a client of the same authority', story, async () => {
    const client = createEtcdClient({ endpoints, tls })
    await eventually(() => client.put({ key: 'secret', value: 'x' }))
    for (const endpoint of endpoints) {
      const one = createEtcdClient({ endpoints: [endpoint], tls })
      expect((await one.range({ key: 'secret' })).count).toBe(1)
      one.close()
    }
    client.close()
  })

  labTest('refuse clients without a certificate of that authority', story, async () => {
    for (const own of [{}, stranger]) {
      const options = { tls: { ca: tls.ca, ...own }, timeoutMs: 1500 }
      const client = createEtcdClient({ endpoints: endpoints.slice(0, 1), ...options })
      await expect(client.range({ key: 'secret' })).rejects.toMatchObject({ name: 'EtcdError' })
      client.close()
    }
  })

  labTest('refuse peers without one', story, async () => {
    const peer = connect({ host: '127.0.0.1', port: peerPorts[0]!, ca: tls.ca, ...stranger })
    const ended = await new Promise((resolve) => {
      peer.on('error', () => resolve('refused'))
      peer.on('close', () => resolve('refused'))
    })
    expect(ended).toBe('refused')
  })
})
