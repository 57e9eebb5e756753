/**
 * The values of YAML as kubectl and the components read them. That is YAML 1.1: `yes` and `off` are booleans, `0644`
 * is octal, and `<<` merges maps.
 *
 * Source: `sigs.k8s.io/yaml` (YAMLToJSON); `go-yaml/yaml` v2 (resolve.go).
 */
import { DEFAULT_SCHEMA, Type } from 'js-yaml'

const TRUE = /^(y|Y|yes|Yes|YES|true|True|TRUE|on|On|ON)$/
const FALSE = /^(n|N|no|No|NO|false|False|FALSE|off|Off|OFF)$/
const INTEGER = /^[-+]?(0b[01]+|0o?[0-7]+|0x[\da-f]+|[1-9]\d*|0)$/i
const FLOAT = /^[-+]?(\.\d+|\d+(\.\d*)?)(e[-+]?\d+)?$/i
const NOT_FINITE = /^([-+]?\.(inf|Inf|INF)|\.(nan|NaN|NAN))$/
const MAX_UINT64 = 2 ** 64
const MIN_INT64 = -(2 ** 63)

function scalar(name: string, resolve: (text: string) => boolean, construct: (text: string) => unknown): Type {
  return new Type(`tag:yaml.org,2002:${name}`, { kind: 'scalar', resolve, construct })
}

/** Underscores may group the digits of a number, but a number does not begin with one. */
function withoutUnderscores(text: string): string {
  return /^\.?_/.test(text) ? text : text.replaceAll('_', '')
}

/** Undefined if the text is no integer that fits into 64 bits. */
function parseInteger(text: string): number | undefined {
  const plain = withoutUnderscores(text)
  if (!INTEGER.test(plain)) return undefined
  const size = Number(plain.replace(/^[-+]/, '').replace(/^0(?=\d)/, '0o'))
  const value = plain.startsWith('-') ? -size : size
  return value >= MIN_INT64 && value <= MAX_UINT64 ? value : undefined
}

/** Undefined if the text is no number, or too large for one. So the Git hash `12e4567` stays a string. */
function parseFloat64(text: string): number | undefined {
  if (NOT_FINITE.test(text)) return Number(text.replace(/\.inf/i, 'Infinity'))
  const plain = withoutUnderscores(text)
  return FLOAT.test(plain) && Number.isFinite(Number(plain)) ? Number(plain) : undefined
}

/** Each of these replaces the library's type of the same name. */
export const UPSTREAM_SCHEMA = DEFAULT_SCHEMA.extend({
  implicit: [
    scalar(
      'bool',
      (text) => TRUE.test(text) || FALSE.test(text),
      (text) => TRUE.test(text),
    ),
    scalar('int', (text) => parseInteger(text) !== undefined, parseInteger),
    scalar('float', (text) => parseFloat64(text) !== undefined, parseFloat64),
    // Dates stay texts.
    scalar('timestamp', () => false, String),
  ],
})

/** For writing: a string gets quotes if `UPSTREAM_SCHEMA` would read it as a number, such as `1_000`. */
export const WRITING_SCHEMA = DEFAULT_SCHEMA.extend({
  implicit: [scalar('number', (text) => (parseInteger(text) ?? parseFloat64(text)) !== undefined, String)],
})
