/**
 * Reads and writes the files in `scenarios/`: one for each group, named after its first scenario. Each request and each
 * write has a line of its own, so a diff shows which writes have changed.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { CORE_SCHEMA, dump, load } from 'js-yaml'
import type { ControllerManagerOptions } from '#controllers/given/controller-manager.ts'
import type { ApiCall } from '#kit/client/rest-client.ts'
import { listFolder } from '#kit/system/junk-files.ts'

export interface RecordedScenario {
  readonly name: string
  readonly requests: readonly (ApiCall & { readonly atMs: number })[]
  readonly endMs: number
  writes: readonly Write[]
}

export interface Write {
  /** "PUT /api/v1/nodes/sim-1" */
  readonly request: string
  readonly body: unknown
}

/** Scenarios in one namespace: each begins where the previous one ended. */
export interface Group {
  readonly startMs: number
  readonly options: Partial<ControllerManagerOptions>
  readonly scenarios: readonly RecordedScenario[]
}

const FOLDER = new URL('scenarios/', import.meta.url)
/** Requests and writes are at this depth of a group. */
const LINE_DEPTH = 4

export function readGroups(): Group[] {
  const texts = listFolder(FOLDER).map((name) => readFileSync(new URL(name, FOLDER), 'utf8'))
  return texts.map((text) => load(text, { schema: CORE_SCHEMA }) as Group)
}

export function writeGroup(group: Group): void {
  const text = dump(group, { flowLevel: LINE_DEPTH, lineWidth: -1, noRefs: true })
  writeFileSync(new URL(`${group.scenarios[0]!.name}.yaml`, FOLDER), text)
}
