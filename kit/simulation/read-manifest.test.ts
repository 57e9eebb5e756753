/** The right values are those of kubectl 1.32: `kubectl patch --local -o json`. */

import { beforeAll, describe, expect, it } from 'vitest'
import type { Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { yamlText } from '#kit/yaml.ts'
import { applyManifest } from './apply-manifest.ts'
import { createCluster, type SimulatedCluster } from './cluster.ts'
import { readManifest, readPatch } from './read-manifest.ts'
import { toYaml } from './terminal/kubectl/output.ts'
import { createTerminal } from './terminal/terminal.ts'

const HEAD = 'apiVersion: v1\nkind: ConfigMap\n'
const named = (name: string) => `{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "${name}"}}`
/** Each level has nine aliases of the level before it. */
const ALIASES = Array.from({ length: 10 }, (_, level) => {
  return `x${level}: &x${level} [${Array(9).fill(level === 0 ? 'a' : `*x${level - 1}`)}]\n`
}).join('')

it.each([
  ['0400', 256],
  ['-0644', -420],
  ['089', 89],
  ['1_000', 1000],
  ['1e3', 1000],
  ['-.5', -0.5],
  ['[12e4567, -12e4567, 1e309, .5e999, 1e308]', ['12e4567', '-12e4567', '1e309', '.5e999', 1e308]],
  ['[12345e6, 0e12345, 0123456, 0123489, 0b12345]', [12345e6, 0, 42798, 123489, '0b12345']],
  ['[0x_, 0b_, _1, ._5, .5_0, 1_0e1_0, -_1, 0_x1F]', ['0x_', '0b_', '_1', '._5', 0.5, 1e11, -1, 31]],
  ['[0xFFFFFFFFFFFFFFFFFF, -0xFFFFFFFFFFFFFFFF]', ['0xFFFFFFFFFFFFFFFFFF', '-0xFFFFFFFFFFFFFFFF']],
  ['0777777777777777777777777777', 7.777777777777778e26],
  ['[yes, Off, n, "yes", yEs]', [true, false, false, 'yes', 'yEs']],
  ['[12:30, 2026-01-01, 1.2.3, ~]', ['12:30', '2026-01-01', '1.2.3', null]],
  ['{ a: x, a: z }', { a: 'z' }],
  ['{ on: 1 }', { true: 1 }],
  ['{ base: &b { a: 1, c: 2 }, more: { <<: *b, c: 3 } }', { base: { a: 1, c: 2 }, more: { a: 1, c: 3 } }],
  ['!!binary aGk=', 'hi'],
  ['!Ref name', 'name'],
])('reads %s as kubectl does', (text, value) => {
  expect(readManifest(`${HEAD}value: ${text}`, 'f')[0]!.value).toEqual(value)
  expect(readPatch(`value: ${text}`)).toEqual({ value })
})

it.each([toYaml, yamlText])('reads the strings that %o writes as strings', (write) => {
  const value = ['12e4567', '1234e56', '0123489', '1_000', '0X1F', '+.5', 'y', 7, 0.5, true]
  expect(readPatch(write({ value }))).toEqual({ value })
})

it.each([
  ['documents', `---\n# none\n---\n${named('a')}\n--- # next\n${named('b')}\n---\n`],
  ['JSON objects in a row', `${named('a')}\n${named('b')}\n`],
  ['a List', `apiVersion: v1\nkind: List\nitems: [${named('a')}, ${named('b')}]`],
  ['a list of one kind', 'apiVersion: v1\nkind: ConfigMapList\nitems: [metadata: { name: a }, metadata: { name: b }]'],
  ['a file from Windows', `\ufeff${HEAD}metadata: { name: a }\n---\n${named('b')}\n`.replaceAll('\n', '\r\n')],
])('finds the objects of %s', (_what, text) => {
  expect(readManifest(text, 'f')).toEqual([JSON.parse(named('a')), JSON.parse(named('b'))])
})

it.each([
  [`${HEAD}---\n${HEAD}data:\n\ta: b\n`, 'error parsing f: line 7: tab characters'],
  [HEAD + ALIASES, 'excessive aliasing'],
  [`${HEAD}a: &a ${'x'.repeat(10_000)}\nb: [${Array(1_000).fill('*a')}]`, 'excessive aliasing'],
  [`${HEAD}a: &a [*a]`, 'an anchor contains itself'],
  [`${HEAD}a: .inf`, 'JSON has no number Infinity'],
  [`${HEAD}a: {{ name }}`, 'invalid map key'],
  ['only words', 'but found "only words"'],
  ['apiVersion: v1', 'kind not set'],
  ['apiVersion: v1\nkind: List\nitems: 3', 'must be a list'],
])('refuses text %#, and says why', (text, reason) => expect(() => readManifest(text, 'f')).toThrow(reason))

describe('in a cluster', () => {
  let cluster: SimulatedCluster
  beforeAll(async () => {
    cluster = await createCluster({ nodes: 1, leaderElection: false })
  })
  async function type(script: string, manifest = ''): Promise<string> {
    const output: string[] = []
    await createTerminal({ cluster, files: { f: manifest } }).run(script, { write: (text) => output.push(text) })
    return output.join('')
  }

  it('serves applyManifest, kubectl apply and kubectl patch', async () => {
    const manifest = `${HEAD}metadata: { name: one }\ndata: { debug: yes }`
    await expect(applyManifest(cluster, manifest)).rejects.toThrow(/bool|expected string/)
    expect(await type('kubectl apply -f f', manifest)).toContain('cannot unmarshal bool')
    expect(await type('kubectl patch node node-1 --patch-file f', ALIASES)).toContain('excessive aliasing')
  })

  it('loses the second of two ports with the same number, as kubectl apply does', async () => {
    const apply = (name: string, ...protocols: string[]) => {
      const ports = protocols.map((protocol) => ({ name: protocol.toLowerCase(), port: 53, protocol }))
      const service = { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: { ports } }
      return type('kubectl apply -f f', JSON.stringify(service))
    }
    await apply('dns', 'TCP')
    await apply('dns', 'TCP', 'UDP')
    expect(cluster.get<Service>(resources.services, 'dns')?.spec?.ports).toMatchObject([{ protocol: 'TCP' }])
    await apply('both', 'TCP', 'UDP')
    expect(await apply('both', 'TCP', 'UDP')).toBe('service/both unchanged\n')
  })
})
