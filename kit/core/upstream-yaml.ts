/**
 * The values of YAML as kubectl and the components read them. That is YAML 1.1: `yes` and `off` are booleans, `0644`
 * is octal, and `<<` merges maps.
 *
 * Source: `sigs.k8s.io/yaml` (YAMLToJSON); `go-yaml/yaml` v2 (resolve.go).
 */
import { DEFAULT_SCHEMA, Type } from 'js-yaml'

const TRUE = /^(y|Y|yes|Yes|YES|true|True|TRUE|on|On|ON)$/
const FALSE = /^(n|N|no|No|NO|false|False|FALSE|off|Off|OFF)$/
const INTEGER = /^[-+]?(0b[01_]+|0o[0-7_]+|0x[\da-f_]+|\d[\d_]*)$/i
const FLOAT = /^[-+]?(\.\d+|\d[\d_]*(\.[\d_]*)?)([eE][-+]?\d+)?$/
const NOT_FINITE = /^([-+]?\.(inf|Inf|INF)|\.(nan|NaN|NAN))$/

function scalar(name: string, resolve: (text: string) => boolean, construct: (text: string) => unknown): Type {
  return new Type(`tag:yaml.org,2002:${name}`, { kind: 'scalar', resolve, construct })
}

function parseInteger(text: string): number {
  const digits = text.replace(/[-+_]/g, '').replace(/^0(?=[0-7]+$)/, '0o')
  return (text.startsWith('-') ? -1 : 1) * Number(digits)
}

/** Each of these replaces the library's type of the same name. */
export const UPSTREAM_SCHEMA = DEFAULT_SCHEMA.extend({
  implicit: [
    scalar(
      'bool',
      (text) => TRUE.test(text) || FALSE.test(text),
      (text) => TRUE.test(text),
    ),
    scalar('int', (text) => INTEGER.test(text), parseInteger),
    scalar(
      'float',
      (text) => FLOAT.test(text) || NOT_FINITE.test(text),
      (text) => Number(text.replaceAll('_', '').replace(/\.inf/i, 'Infinity')),
    ),
    // Dates stay texts.
    scalar('timestamp', () => false, String),
  ],
})
