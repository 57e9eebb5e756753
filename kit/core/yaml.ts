/** YAML as Kubernetes uses it: plain data. Dates stay texts, and nothing is said by reference to another place. */

import { CORE_SCHEMA, dump, load } from 'js-yaml'
import { WRITING_SCHEMA } from './upstream-yaml.ts'

/**
 * Throws an error that names the line and shows it.
 *
 * @param maxDepth of nested lists and maps
 * @param lastKeyCounts of a key that a map has twice; otherwise, it is an error
 */
export function parseYaml(text: string, maxDepth?: number, lastKeyCounts = false): unknown {
  return load(text, { schema: CORE_SCHEMA, json: lastKeyCounts, ...(maxDepth && { maxDepth }) })
}

/** Texts that other readers could take for something else ("yes", "1e3", a date) are quoted. Fields that are undefined are left out. */
export function yamlText(value: unknown): string {
  return dump(value, { schema: WRITING_SCHEMA, skipInvalid: true, noRefs: true, lineWidth: -1 })
}
