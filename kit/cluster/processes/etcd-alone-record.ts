/** What `npm run etcd` remembers in its data directory, so that a later start needs no flags. */
import { join } from 'node:path'
import { readJsonFile, writeJsonFile } from '../data/cluster-directory.ts'

export interface CertificateFiles {
  readonly certFile: string
  readonly keyFile: string
  readonly trustedCaFile?: string
}

/** An option that is left out is that of the last start. */
export interface EtcdChoices {
  /** A new cluster has three. The number cannot change later. */
  readonly members?: number | undefined
  /** The port of the first member. A new cluster has 2379. It cannot change later. */
  readonly clientPort?: number | undefined
  /** Paths of PEM files, with which clients are served over TLS. */
  readonly clientTls?: CertificateFiles | 'none' | undefined
  readonly peerTls?: Required<CertificateFiles> | 'none' | undefined
}

export interface EtcdRecord {
  readonly members: number
  readonly clientPort: number
  readonly clientTls?: CertificateFiles | undefined
  readonly peerTls?: Required<CertificateFiles> | undefined
  /** Whether the last start ran the learner's lab 1. */
  readonly ranOwnCode?: boolean | undefined
}

const DEFAULTS = { members: 3, clientPort: 2379 }

/** Throws if the directory holds a cluster with other members or ports. */
export function completeChoices(dataDirectory: string, choices: EtcdChoices): EtcdRecord {
  const before = readJsonFile<EtcdRecord>(recordFile(dataDirectory))
  const now = {
    ...before,
    members: choices.members ?? before?.members ?? DEFAULTS.members,
    clientPort: choices.clientPort ?? before?.clientPort ?? DEFAULTS.clientPort,
    clientTls: choices.clientTls === 'none' ? undefined : (choices.clientTls ?? before?.clientTls),
    peerTls: choices.peerTls === 'none' ? undefined : (choices.peerTls ?? before?.peerTls),
  }
  if (!before || (now.members === before.members && now.clientPort === before.clientPort)) return now
  throw new Error(
    `${dataDirectory} holds a cluster with --members ${before.members} and --client-port ${before.clientPort}. ` +
      `Start it with these, choose another --data-dir, or remove this one.`,
  )
}

export function writeEtcdRecord(dataDirectory: string, record: EtcdRecord): void {
  writeJsonFile(recordFile(dataDirectory), record)
}

function recordFile(dataDirectory: string): string {
  return join(dataDirectory, 'founded.json')
}
