/** All members get other peer ports while they are stopped: other programs have taken the old ones. Real sockets on loopback. */
import { mkdtempSync, rmSync } from 'node:fs'
import { createServer, type Server } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { startMember } from '#etcd/given/member.ts'
import { silentLog } from '#kit/contracts/log.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { createEtcdClient, type EtcdClient } from '#kit/etcd-api/client.ts'
import { freePort } from '#kit/etcd-api/real-etcd.ts'
import { eventually } from '#testing/eventually.ts'

const NAMES = ['a', 'b', 'c']

let directory: string
let running: RunningComponent[] = []
const others: Server[] = []

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'moved-members-'))
})
afterEach(async () => {
  await stop()
  for (const server of others.splice(0)) server.close()
  rmSync(directory, { recursive: true })
})

const freePorts = () => Promise.all(NAMES.map(() => freePort()))
const urlOf = (port: number) => `http://127.0.0.1:${port}`

async function start(peerPorts: readonly number[], initialPorts: readonly number[]): Promise<EtcdClient> {
  const clientPorts = await freePorts()
  const clusterAt = (ports: readonly number[]) => NAMES.map((name, at) => `${name}=${urlOf(ports[at]!)}`).join(',')
  running = await Promise.all(
    NAMES.map((name, at) =>
      startMember({
        name,
        dataDirectory: join(directory, name),
        listenClientUrls: [urlOf(clientPorts[at]!)],
        listenPeerUrls: [urlOf(peerPorts[at]!)],
        initialCluster: clusterAt(initialPorts),
        currentCluster: clusterAt(peerPorts),
        log: silentLog,
      }),
    ),
  )
  return createEtcdClient({ endpoints: clientPorts.map(urlOf) })
}

const stop = () => Promise.all(running.splice(0).map((member) => member.stop()))

/** It accepts connections and says nothing. */
async function occupy(port: number): Promise<void> {
  const server = createServer()
  others.push(server)
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve))
}

it('members that have all moved find each other, keep the data, and update the list of members', async () => {
  const before = await freePorts()
  const first = await start(before, before)
  await eventually(() => first.put({ key: 'colour', value: 'green' }))
  first.close()
  await stop()
  await Promise.all(before.map(occupy))

  const now = await freePorts()
  const client = await start(now, before)
  const { kvs } = await eventually(() => client.range({ key: 'colour' }))
  expect(kvs.map(({ value }) => String(value))).toEqual(['green'])
  await eventually(async () => {
    const { members } = await client.memberList()
    expect(members.map(({ peerURLs }) => peerURLs.join()).sort()).toEqual(now.map(urlOf).sort())
  })
  client.close()
})
