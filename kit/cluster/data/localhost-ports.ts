/** The ports of this machine that lead to a cluster's load balancers. They are remembered, so that a URL stays valid. */
import { join } from 'node:path'
import { type ClusterDirectory, readJsonFile, writeJsonFile } from './cluster-directory.ts'

/** By the uid and the port of a Service: "3f2a9c1e-…:80" → 18000. */
export type LocalhostPorts = ReadonlyMap<string, number>

type Place = Pick<ClusterDirectory, 'root'>

/** Empty if the file is missing or damaged. */
export function readLocalhostPorts(place: Place): LocalhostPorts {
  const entries = Object.entries(readJsonFile<Record<string, number>>(recordFile(place)) ?? {})
  return new Map(entries.filter(([, port]) => Number.isInteger(port) && port > 0 && port < 65_536))
}

export function writeLocalhostPorts(place: Place, ports: LocalhostPorts): void {
  writeJsonFile(recordFile(place), Object.fromEntries(ports))
}

function recordFile({ root }: Place): string {
  return join(root, 'localhost-ports.json')
}
