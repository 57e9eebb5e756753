/**
 * Runs only an etcd cluster: its members are processes on this machine. Their ports are calculated from the first one.
 *
 * Member i (from 0) serves clients on `clientPort + 10·i` and its peers on the port after that. Its data, log and the bundled program lie
 * under one directory; a second start there uses the same data. A member that dies is started again, and a message says so.
 */

import { mkdirSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { refuseForeignData, refuseRealDatabase } from '#etcd/given/server/foreign-data.ts'
import { createEtcdClient, type EtcdClient } from '#kit/etcd-api/client.ts'
import { describeProcess, type Lock, lockFolder } from '#kit/system/folder-lock.ts'
import { waitUntil } from '#kit/system/wait-until.ts'
import { parseMine } from '#loading/component-sources.ts'
import { ensurePrograms } from '#loading/programs.ts'
import type { Component } from '../components/components.ts'
import { copyEtcdData, folderOfCopy } from '../data/etcd-copies.ts'
import { obstacleTo } from '../network/ports.ts'
import { completeChoices, type EtcdChoices, type EtcdRecord, writeEtcdRecord } from './etcd-alone-record.ts'
import { startSupervisor } from './supervisor.ts'

export interface EtcdAloneOptions extends EtcdChoices {
  readonly dataDirectory: string
  /** The learner's labs, as `--mine` has them. */
  readonly mine?: string | undefined
  /** A member has ended by itself, and is started again. */
  readonly onDeath: (member: AloneMember, how: string) => void
}

export interface AloneMember {
  readonly name: string
  readonly clientUrl: string
  readonly peerUrl: string
  readonly dataDirectory: string
  readonly logFile: string
}

export type EtcdAlone = Awaited<ReturnType<typeof startEtcdAlone>>

/** Throws, for people to read, if the ports are taken, or the directory is in use or holds another cluster. */
export async function startEtcdAlone(options: EtcdAloneOptions) {
  const record = completeChoices(options.dataDirectory, options)
  const lock = await lockFolder(options.dataDirectory)
  if ('holder' in lock) {
    throw new Error(
      `${options.dataDirectory} is in use by ${describeProcess(lock.holder)}. Stop that etcd, or choose another --data-dir.`,
    )
  }
  try {
    return await startMembers(options, record, lock)
  } catch (error) {
    lock.release()
    throw error
  }
}

async function startMembers(options: EtcdAloneOptions, record: EtcdRecord, lock: Lock) {
  const { dataDirectory } = options
  const members = membersOf(record, dataDirectory)
  refuseRealDatabase(dataDirectory)
  for (const member of members) refuseForeignData(member.dataDirectory)
  for (const { clientUrl, peerUrl } of members) await checkPorts([clientUrl, peerUrl])
  // This reads the certificates, so a wrong path is refused before it is recorded.
  const client = await clientOf(members, record)
  const at = (...path: string[]) => join(dataDirectory, ...path)
  mkdirSync(at('logs'), { recursive: true, mode: 0o700 })
  const ranOwnCode = parseMine(options.mine).includes(1)
  const copy = ranOwnCode && !record.ranOwnCode ? copyEtcdData(dataDirectory) : undefined
  writeEtcdRecord(dataDirectory, { ...record, ranOwnCode })
  await ensurePrograms({ programs: ['etcd'], directory: at('programs'), mine: options.mine })
  const supervisor = startSupervisor({
    directory: { stateFile: at('state.json'), logFile: (name) => at('logs', `${name}.log`) },
    components: members.map((member) => componentOf(member, members, record)),
    commandFor: () => [process.execPath, at('programs', 'etcd.mjs')],
    about: { runtime: 'fake', ...(options.mine !== undefined && { mine: options.mine }) },
    onExit: (name, how) => options.onDeath(members.find((member) => member.name === name)!, how),
  })
  return {
    members,
    record,
    /** The folder with the data as it was before the learner's code ran, if this start has made one. */
    copy: copy && folderOfCopy(dataDirectory, copy),
    /** Resolves with false if `limitMs` is over before every member knows a leader. */
    waitUntilReady(limitMs: number, signal: AbortSignal): Promise<boolean> {
      const allKnow = async () =>
        (await Promise.all(members.map(({ clientUrl }) => knowsLeader(client, clientUrl)))).every(Boolean)
      return waitUntil(allKnow, { timeoutMs: limitMs, everyMs: 100, givesUp: () => signal.aborted })
    },
    async stop() {
      client.close()
      await supervisor.stop()
      lock.release()
    },
  }
}

function membersOf({ members, clientPort, clientTls, peerTls }: EtcdRecord, dataDirectory: string): AloneMember[] {
  return Array.from({ length: members }, (_, place) => {
    const name = `etcd-${place + 1}`
    const port = clientPort + 10 * place
    return {
      name,
      clientUrl: `${clientTls ? 'https' : 'http'}://127.0.0.1:${port}`,
      peerUrl: `${peerTls ? 'https' : 'http'}://127.0.0.1:${port + 1}`,
      dataDirectory: join(dataDirectory, name),
      logFile: join(dataDirectory, 'logs', `${name}.log`),
    }
  })
}

function componentOf(member: AloneMember, members: readonly AloneMember[], record: EtcdRecord): Component {
  const { clientTls, peerTls } = record
  const peerUrls = members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(',')
  return {
    name: member.name,
    program: 'etcd',
    args: [
      '--name',
      member.name,
      '--data-dir',
      member.dataDirectory,
      '--listen-client-urls',
      member.clientUrl,
      '--listen-peer-urls',
      member.peerUrl,
      '--initial-cluster',
      peerUrls,
      // The URLs change when TLS between the members is turned on or off.
      '--current-cluster',
      peerUrls,
      ...(clientTls ? ['--cert-file', clientTls.certFile, '--key-file', clientTls.keyFile] : []),
      ...(clientTls?.trustedCaFile ? ['--trusted-ca-file', clientTls.trustedCaFile, '--client-cert-auth'] : []),
      ...(peerTls ? ['--peer-cert-file', peerTls.certFile, '--peer-key-file', peerTls.keyFile] : []),
      ...(peerTls ? ['--peer-trusted-ca-file', peerTls.trustedCaFile] : []),
    ],
  }
}

async function checkPorts(urls: readonly string[]): Promise<void> {
  for (const url of urls) {
    const { hostname, port } = new URL(url)
    const obstacle = await obstacleTo(Number(port), hostname)
    if (obstacle === 'EADDRINUSE') {
      throw new Error(`port ${port} is taken. Is an etcd running already? Choose others with --client-port.`)
    }
    if (obstacle) throw new Error(`cannot listen on port ${port}: ${obstacle}`)
  }
}

/** This client only asks for the members' status. It shows them their own certificate. */
async function clientOf(members: readonly AloneMember[], { clientTls }: EtcdRecord): Promise<EtcdClient> {
  const endpoints = members.map(({ clientUrl }) => clientUrl)
  if (!clientTls) return createEtcdClient({ endpoints, timeoutMs: 1000 })
  const { certFile, keyFile, trustedCaFile = certFile } = clientTls
  const [cert, key, ca] = await Promise.all([readFile(certFile), readFile(keyFile), readFile(trustedCaFile)])
  return createEtcdClient({ endpoints, timeoutMs: 1000, tls: { cert, key, ca } })
}

async function knowsLeader(client: EtcdClient, endpoint: string): Promise<boolean> {
  const status = await client.status(endpoint).catch(() => undefined)
  return status !== undefined && status.leader !== '0'
}
