/**
 * Reads the files that people write for a component: kubeconfigs, configurations, policies, static pods.
 *
 * They are read as upstream reads them, which is YAML 1.1: `yes` and `off` are booleans, `0644` is octal, and `<<`
 * merges maps. A file may be UTF-16, as Windows PowerShell writes it, and may end with `---`. A key without a value
 * counts as not set.
 *
 * Source: `sigs.k8s.io/yaml` (YAMLToJSON); `go-yaml/yaml` v2 (resolve.go, readerc.go).
 */

import { readFileSync } from 'node:fs'
import { loadAll } from 'js-yaml'
import { describeError } from './contracts/log.ts'
import { UPSTREAM_SCHEMA } from './upstream-yaml.ts'
import { decodeValidText } from './valid-text.ts'

/**
 * Every error names the file.
 *
 * @param kind of the file, for errors: "audit policy"
 * @param parse checks the text, with `parseConfig`
 */
export function loadConfigFile<Config>(path: string, kind: string, parse: (text: string) => Config): Config {
  let bytes: Uint8Array
  try {
    bytes = readFileSync(path)
  } catch (cause) {
    throw new Error(`Cannot read the ${kind} ${path}. Is the path right? ${describeError(cause)}`, { cause })
  }
  try {
    return parse(decodeValidText(bytes, 'It'))
  } catch (cause) {
    throw new Error(`${path} is not a valid ${kind}. ${describeError(cause)}`, { cause })
  }
}

/**
 * The one document in the text; undefined if there is none. Keys without a value have the value undefined.
 *
 * @param lastKeyCounts of a key that a map has twice; otherwise, it is an error
 */
export function parseConfig(text: string, { lastKeyCounts = false } = {}): unknown {
  const documents = loadAll(text, null, { schema: UPSTREAM_SCHEMA, json: lastKeyCounts }).filter((one) => one !== null)
  // Upstream ignores all but the first, without a word.
  if (documents.length > 1) throw new Error(`It has ${documents.length} documents, separated by "---". Keep one.`)
  unsetNulls(documents, new Set())
  return documents[0]
}

/** @param seen because an alias lets a value appear in many places */
function unsetNulls(value: unknown, seen: Set<unknown>): void {
  if (typeof value !== 'object' || value === null || seen.has(value)) return
  seen.add(value)
  for (const [key, item] of Object.entries(value)) {
    if (item === null && !Array.isArray(value)) Reflect.set(value, key, undefined)
    else unsetNulls(item, seen)
  }
}
