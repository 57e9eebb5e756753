/**
 * A client cannot block the server with one long text: all regular expressions and parsers need linear time. The test searches for exceptions
 * with random texts that repeat a few characters. SEED=… sets the seed.
 *
 * The search takes short texts, and times them. For each text that looks slow, the same number of characters is given to the code twice: as one
 * long text, and as 16 short ones. Linear code needs the same processor time for both, and quadratic code 16 times as much for the long one,
 * however fast or busy the machine is.
 */

import { readFileSync } from 'node:fs'
import type { IncomingMessage } from 'node:http'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { requestInfoOf } from '#apiserver/given/auth/authorize.ts'
import { duplicateFields } from '#apiserver/given/encoding/duplicate-keys.ts'
import { timeProblem } from '#apiserver/given/encoding/time-problem.ts'
import { hasFormat } from '#apiserver/given/extensions/custom-resources/formats.ts'
import { jsonPath } from '#apiserver/given/extensions/custom-resources/json-path.ts'
import { decodeProtobuf } from '#apiserver/given/extensions/protobuf/decode-message.ts'
import { credentialsOf } from '#apiserver/given/http/credentials.ts'
import { negotiateDiscovery } from '#apiserver/given/http/negotiation.ts'
import { isProxyPath, parseTarget, withoutWatchPath } from '#apiserver/given/http/request-query.ts'
import { timeoutMs } from '#apiserver/given/http/request-timeout.ts'
import { labelValueProblem, nameProblem, qualifiedNameProblem } from '#apiserver/given/validation/names.ts'
import { parseListOptions } from '#apiserver/given/verbs/list-options.ts'
import { parseIp } from '#kit/api/ip-address.ts'
import { isQuantity } from '#kit/api/quantity.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { parseSchedule } from '#kit/cron/schedule.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { listFolder } from '#kit/system/junk-files.ts'
import { parseYaml } from '#kit/yaml.ts'
import { parseSource, visitNodes } from '#loading/parse-source.ts'
import { createRandom, type Random } from '#simulators/random.ts'
import { kindRows } from '#tests/apiserver/testing/all-kinds.ts'

const SOURCES = ['labs/02-apiserver/given', 'solutions/02-apiserver', 'kit/core']
/** These read declarations and flags, and no requests. */
const NOT_OF_CLIENTS = /\/(read-descriptions|messages|types)\.ts$|test/

/** The search compares the times of these lengths. It may suspect linear code: that costs time, but is no error. */
const SHORT = 256
const LONGER = 2048
const SUSPICIOUS_GROWTH = 12
const SUSPICIOUS_MS = 0.05

const LONG = 16_384
const PARTS = 16
/** Between 1 and 16. */
const TOO_MUCH = 4
/** Quadratic code needs many times as long. Below, times say little about growth. */
const MEASURABLE_MS = 10

/** Number of texts for each of them. */
const TEXTS = Number(process.env.TEXTS ?? 200)

interface Pattern {
  readonly start: string
  readonly repeated: string
  readonly end: string
}

const SIGNS = [...'/10.smaA-_ \t\n,=!\\()[]{}"\':;*?#@%+&|<$~^`eTZié\0']

function anyPattern(random: Random, signs: readonly string[]): Pattern {
  // Short ones more often: most slow texts repeat a single sign.
  const some = (most: number) =>
    Array.from({ length: random.below(random.below(most + 1) + 1) }, () => random.pick(signs)).join('')
  return { start: some(5), repeated: random.pick(signs) + some(4), end: some(3) }
}

const expandPattern = ({ start, repeated, end }: Pattern, length: number) =>
  start + repeated.repeat(Math.ceil(length / repeated.length)) + end

/** Signs in classes of regular expressions. */
const MEMBERS: Readonly<Record<string, string>> = { '\\d': '0', '\\w': 'a0', '\\s': ' \t' }

/** The first of many random texts for which the time grows too fast. */
function findGrowth(run: (text: string) => void, anyText: () => Pattern): string | undefined {
  for (let count = 0; count < TEXTS; count++) {
    const growth = growthOf(run, anyText())
    if (growth) return growth
  }
  return undefined
}

/** Undefined if the time grows as it should. */
function growthOf(run: (text: string) => void, pattern: Pattern): string | undefined {
  const shortMs = timeOf(run, expandPattern(pattern, SHORT))
  const longerMs = timeOf(run, expandPattern(pattern, LONGER))
  if (longerMs < SUSPICIOUS_MS || longerMs < SUSPICIOUS_GROWTH * shortMs) return undefined
  return provenGrowth(run, pattern)
}

function timeOf(run: (text: string) => void, text: string): number {
  const start = performance.now()
  run(text)
  return performance.now() - start
}

/** Code is too slow if each of three measurements says so: the compiler and the garbage collector run in the same process. */
function provenGrowth(run: (text: string) => void, pattern: Pattern): string | undefined {
  const long = expandPattern(pattern, LONG)
  const part = expandPattern(pattern, LONG / PARTS)
  let proof: string | undefined
  for (let measurement = 0; measurement < 3; measurement++) {
    const longMs = processorTimeOf(run, long, 1)
    if (longMs < MEASURABLE_MS) return undefined
    const partsMs = processorTimeOf(run, part, PARTS)
    if (longMs < TOO_MUCH * partsMs) return undefined
    proof = `${JSON.stringify(pattern)}: ${longMs} ms for ${LONG} characters, ${partsMs} ms for as many in ${PARTS} texts`
  }
  return proof
}

function processorTimeOf(run: (text: string) => void, text: string, times: number): number {
  const start = process.cpuUsage()
  for (let time = 0; time < times; time++) run(text)
  const { user, system } = process.cpuUsage(start)
  return (user + system) / 1000
}

/** By place. */
function regularExpressions(): Map<string, RegExp> {
  const found = new Map<string, RegExp>()
  for (const folder of SOURCES) {
    for (const file of listFolder(join(repositoryRoot, folder), { recursive: true })) {
      const path = `${folder}/${file}`
      if (!file.endsWith('.ts') || NOT_OF_CLIENTS.test(path)) continue
      const text = readFileSync(join(repositoryRoot, path), 'utf8')
      visitNodes(parseSource(text).program, {
        RegExpLiteral({ pattern, flags }) {
          found.set(`${path}: /${pattern}/${flags}`, new RegExp(pattern, flags))
        },
      })
    }
  }
  return found
}

const FORMATS = ['date-time', 'duration', 'cidr', 'uri', 'email', 'hostname', 'byte', 'uuid', 'ipv6', 'mac']

const oneField = (row: KindRow, name: string) => (text: string) => parseListOptions({ query: { [name]: [text] } }, row)
const pods = kindRows.find(({ resource }) => resource.plural === 'pods')!
const withHeader = (name: string, text: string) =>
  ({ headers: { [name]: text }, headersDistinct: { [name]: [text] }, socket: {} }) as unknown as IncomingMessage

/** Whatever reads a text of a client. A label selector is missing: it may have only a limited number of words. */
const PARSERS: Readonly<Record<string, (text: string) => void>> = {
  'request line': (text) => parseTarget(`/${text}`),
  path: (text) => requestInfoOf({ method: 'GET', path: `/api/v1/${text}`, query: {} }),
  'path of an old watch': (text) => withoutWatchPath({ method: 'GET', path: `/api/v1/watch/${text}`, query: {} }),
  'path of a proxy': (text) => isProxyPath(`/api/v1/${text}`),
  timeout: (text) => timeoutMs({ path: '/', query: { timeout: [text] } }),
  'field selector of authorizers': (text) =>
    requestInfoOf({ method: 'GET', path: '/api/v1/pods', query: { fieldSelector: [text] } }),
  'field selector': oneField(pods, 'fieldSelector'),
  'resource version': oneField(pods, 'resourceVersion'),
  accept: (text) => negotiateDiscovery(text),
  authorization: (text) => credentialsOf(withHeader('authorization', `Bearer ${text}`)),
  'websocket protocol': (text) => credentialsOf(withHeader('sec-websocket-protocol', text)),
  impersonation: (text) => credentialsOf(withHeader('impersonate-user', text)),
  // The second one reads only what is valid.
  JSON: (text) => JSON.parse(text) && duplicateFields(text),
  YAML: (text) => parseYaml(text, 250),
  protobuf: (text) => decodeProtobuf(Buffer.from(`k8s\0${text}`)),
  quantity: isQuantity,
  time: (text) => timeProblem(text),
  address: parseIp,
  schedule: (text) => parseSchedule(text),
  name: (text) => nameProblem(text),
  'qualified name': qualifiedNameProblem,
  'label value': labelValueProblem,
  'JSON path': jsonPath,
  ...Object.fromEntries(FORMATS.map((format) => [`format ${format}`, (text: string) => hasFormat(text, format)])),
}

it('finds quadratic code, and not linear code', () => {
  const random = createRandom(1)
  const trimmed = (text: string) => text.replace(/ +$/, '')
  expect(findGrowth(trimmed, () => anyPattern(random, [' ', 'x']))).toContain('ms for 16384 characters')
  const spaces: Pattern = { start: '', repeated: ' ', end: 'x' }
  expect(provenGrowth((text) => text.replace(/[\\,= ]/g, ''), spaces)).toBeUndefined()
  expect(provenGrowth((text) => parseYaml(text), { start: '', repeated: '- a\n', end: '' })).toBeUndefined()
})

it('no parser is slower than its input is long', ({ task }) => {
  const seed = Number(process.env.SEED ?? 1)
  task.meta.seed = seed
  const random = createRandom(seed)
  const slow: string[] = []
  for (const [name, parse] of Object.entries(PARSERS)) {
    const run = (text: string) => {
      try {
        parse(text)
      } catch {
        // It is refused.
      }
    }
    const growth = findGrowth(run, () => anyPattern(random, SIGNS))
    if (growth) slow.push(`${name}\n  ${growth}`)
  }
  expect(slow, `seed ${seed}`).toEqual([])
})

it('no regular expression backtracks', ({ task }) => {
  const seed = Number(process.env.SEED ?? 1)
  task.meta.seed = seed
  const random = createRandom(seed)
  const slow: string[] = []
  const all = regularExpressions()
  expect(all.size).toBeGreaterThan(100)
  for (const [place, expression] of all) {
    const own = [...new Set(expression.source.replace(/\\[dws]/g, (one) => MEMBERS[one] ?? ''))]
    const growth = findGrowth(
      (text) => text.replace(expression, ''),
      () => anyPattern(random, random.chance(0.7) ? own : SIGNS),
    )
    if (growth) slow.push(`${place}\n  ${growth}`)
  }
  expect(slow, `seed ${seed}`).toEqual([])
})
