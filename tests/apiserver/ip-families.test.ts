/**
 * The address families of Services, in a cluster with one family and in one with two. The right answers are those of
 * kube-apiserver 1.32.3 to the same requests, with `--service-cluster-ip-range=10.0.0.0/24,fd00:1::/112` and with the
 * first of these ranges.
 */
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import type { Service } from '#kit/api/objects.ts'
import { type InMemoryHandler, startHandler } from './testing/handler-in-memory.ts'

const SERVICES = 'v1/namespaces/default/services'
const prefer = { ipFamilyPolicy: 'PreferDualStack' }
const require = { ipFamilyPolicy: 'RequireDualStack' }
const single = { ipFamilyPolicy: 'SingleStack' }
const headless = { clusterIP: 'None' }
const alone = { clusterIP: 'None', selector: undefined }
const external = { type: 'ExternalName', externalName: 'db.example.com', selector: undefined, ports: undefined }
const both = { clusterIP: '10.0.0.60', clusterIPs: ['10.0.0.60', 'fd00:1::60'], ...prefer }
const v4 = { ipFamilies: ['IPv4'] }
const v6 = { ipFamilies: ['IPv6'] }
const v4v6 = { ipFamilies: ['IPv4', 'IPv6'] }

const MUST_BE_TWO = `must be 'RequireDualStack' or 'PreferDualStack' when multiple`
const MUST_BE_ONE = `spec.ipFamilyPolicy: Invalid value: "PreferDualStack": must be 'SingleStack' to release the secondary`
const NOT_FOR_NAMES = 'Forbidden: may not be set for ExternalName services'
const NOT_DUAL =
  'spec.ipFamilyPolicy: Invalid value: "RequireDualStack": this cluster is not configured for dual-stack services'

/** The spec, and the answer: policy and families, or what is wrong. */
type Creation = readonly [spec: object, answer: string]
type Update = readonly [spec: object, method: 'PUT' | 'PATCH', change: object, answer: string]

const dualCreations: readonly Creation[] = [
  [{}, 'SingleStack IPv4'],
  [prefer, 'PreferDualStack IPv4 IPv6'],
  [require, 'RequireDualStack IPv4 IPv6'],
  [{ type: 'NodePort', ...require }, 'RequireDualStack IPv4 IPv6'],
  [v6, 'SingleStack IPv6'],
  [{ ...v6, ...prefer }, 'PreferDualStack IPv6 IPv4'],
  [v4v6, `spec.ipFamilyPolicy: Invalid value: "SingleStack": ${MUST_BE_TWO} IP families are specified`],
  [{ ipFamilies: ['IPv6', 'IPv4'], ...prefer }, 'PreferDualStack IPv6 IPv4'],
  [{ clusterIP: 'fd00:1::77' }, 'SingleStack IPv6'],
  [{ clusterIP: 'FD00:1::00AB' }, 'SingleStack IPv6'],
  [
    { clusterIP: '::ffff:10.0.0.7' },
    'spec.clusterIPs[0]: Invalid value: "::ffff:10.0.0.7": must not be an IPv4-mapped IPv6 address',
  ],
  [{ clusterIP: 'fd00:1::79', ...prefer }, 'PreferDualStack IPv6 IPv4'],
  [both, 'PreferDualStack IPv4 IPv6'],
  [
    { ...both, ipFamilyPolicy: undefined },
    `spec.ipFamilyPolicy: Invalid value: "SingleStack": ${MUST_BE_TWO} cluster IPs are specified`,
  ],
  [headless, 'SingleStack IPv4'],
  [{ ...headless, ...prefer }, 'PreferDualStack IPv4 IPv6'],
  [{ ...headless, ...v6 }, 'SingleStack IPv6'],
  [alone, 'RequireDualStack IPv4 IPv6'],
  [{ ...alone, ...single }, 'SingleStack IPv4'],
  [{ ...alone, ...v6 }, 'RequireDualStack IPv6 IPv4'],
  [external, ''],
  [{ ...external, ...prefer }, `spec.ipFamilyPolicy: ${NOT_FOR_NAMES}`],
  [{ ...external, ...v4 }, `spec.ipFamilies: ${NOT_FOR_NAMES}`],
  [{ ...external, ...headless }, `spec.clusterIPs: ${NOT_FOR_NAMES}`],
  [
    { clusterIPs: ['10.0.0.7'] },
    'spec.clusterIPs: Invalid value: ["10.0.0.7"]: must be empty when `clusterIP` is not specified',
  ],
  [
    { clusterIP: '10.0.0.7', clusterIPs: ['10.0.0.8'] },
    'spec.clusterIPs: Invalid value: ["10.0.0.8"]: first value must match `clusterIP`',
  ],
  [
    { ...prefer, clusterIP: '10.0.0.8', clusterIPs: ['10.0.0.8', '10.0.0.9'] },
    'spec.clusterIPs: Invalid value: ["10.0.0.8","10.0.0.9"]: may specify no more than one IP for each IP family',
  ],
  [
    { ...prefer, clusterIP: '10.0.0.8', clusterIPs: ['10.0.0.8', 'fd00:1::8', 'fd00:1::9'] },
    'spec.clusterIPs: Invalid value: ["10.0.0.8","fd00:1::8","fd00:1::9"]: may only hold up to 2 values',
  ],
  [
    { ...headless, clusterIPs: ['None', 'fd00:1::5'] },
    `spec.clusterIPs: Invalid value: ["None","fd00:1::5"]: 'None' must be the first and only value`,
  ],
  [
    { clusterIP: '10.0.0.8', ...v6 },
    'spec.clusterIPs[0]: Invalid value: "10.0.0.8": expected an IPv6 value as indicated by `ipFamilies[0]`',
  ],
  [
    { clusterIP: 'web' },
    'spec.clusterIPs[0]: Invalid value: "web": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)',
  ],
  [
    { clusterIP: 'fd00:2::5' },
    'spec.clusterIPs: Invalid value: ["fd00:2::5"]: failed to allocate IP fd00:2::5: the provided IP (fd00:2::5) is not in the valid range. The range of valid IPs is fd00:1::/112',
  ],
  [{ ipFamilies: ['IPv4', 'IPv4'] }, 'spec.ipFamilies[1]: Duplicate value: "IPv4"'],
  [{ ipFamilies: ['IPv5'] }, 'spec.ipFamilies[0]: Unsupported value: "IPv5": supported values: "IPv4", "IPv6"'],
  [
    { ipFamilyPolicy: 'Both' },
    'spec.ipFamilyPolicy: Unsupported value: "Both": supported values: "PreferDualStack", "RequireDualStack", "SingleStack"',
  ],
]

const dualUpdates: readonly Update[] = [
  [prefer, 'PUT', {}, 'PreferDualStack IPv4 IPv6'],
  [require, 'PUT', {}, 'RequireDualStack IPv4 IPv6'],
  [v6, 'PUT', {}, 'SingleStack IPv6'],
  [{}, 'PUT', prefer, 'PreferDualStack IPv4 IPv6'],
  [v6, 'PUT', require, 'RequireDualStack IPv6 IPv4'],
  [require, 'PUT', prefer, 'PreferDualStack IPv4 IPv6'],
  [require, 'PUT', single, 'SingleStack IPv4'],
  [prefer, 'PATCH', single, 'SingleStack IPv4'],
  [prefer, 'PATCH', { ...single, ...v4 }, 'SingleStack IPv4'],
  [prefer, 'PATCH', { ipFamilyPolicy: null }, 'PreferDualStack IPv4 IPv6'],
  [prefer, 'PATCH', v4, `${MUST_BE_ONE} IP family`],
  [{}, 'PATCH', { ...prefer, ...v4v6 }, 'PreferDualStack IPv4 IPv6'],
  [{}, 'PUT', v4v6, `spec.ipFamilyPolicy: Invalid value: "SingleStack": ${MUST_BE_TWO} IP families are specified`],
  [
    { clusterIP: '10.0.0.60' },
    'PUT',
    v6,
    'spec.clusterIPs[0]: Invalid value: "10.0.0.60": expected an IPv6 value as indicated by `ipFamilies[0]`',
  ],
  [
    { clusterIP: '10.0.0.60' },
    'PATCH',
    { clusterIP: '10.0.0.9' },
    'spec.clusterIPs[0]: Invalid value: ["10.0.0.9"]: may not change once set',
  ],
  [{ clusterIP: '10.0.0.60' }, 'PATCH', { clusterIP: null }, 'SingleStack IPv4'],
  [
    { clusterIP: '10.0.0.60' },
    'PATCH',
    headless,
    'spec.clusterIPs[0]: Invalid value: ["None"]: may not change once set',
  ],
  [{ clusterIP: '10.0.0.60' }, 'PATCH', both, 'PreferDualStack IPv4 IPv6'],
  [both, 'PATCH', { clusterIP: '10.0.0.9' }, `${MUST_BE_ONE} cluster IP`],
  [both, 'PATCH', { clusterIPs: ['10.0.0.60'] }, `${MUST_BE_ONE} cluster IP`],
  [both, 'PATCH', { clusterIPs: ['10.0.0.60'], ...single }, 'SingleStack IPv4'],
  [both, 'PATCH', { clusterIPs: null }, 'PreferDualStack IPv4 IPv6'],
  [both, 'PUT', { clusterIP: '10.0.0.60' }, 'PreferDualStack IPv4 IPv6'],
  [
    both,
    'PATCH',
    { clusterIPs: ['10.0.0.60', 'fd00:1::61'] },
    'spec.clusterIPs[1]: Invalid value: ["10.0.0.60","fd00:1::61"]: may not change once set',
  ],
  [prefer, 'PUT', external, ''],
  [prefer, 'PATCH', { type: 'ExternalName', externalName: 'db.example.com' }, ''],
  [
    prefer,
    'PATCH',
    { type: 'ExternalName', externalName: 'db.example.com', ...require },
    `spec.ipFamilyPolicy: ${NOT_FOR_NAMES}`,
  ],
  [external, 'PUT', {}, 'SingleStack IPv4'],
  [external, 'PUT', prefer, 'PreferDualStack IPv4 IPv6'],
  [external, 'PATCH', { type: 'ClusterIP', ...headless }, 'RequireDualStack IPv4 IPv6'],
  [headless, 'PUT', { ...headless, ...prefer }, 'PreferDualStack IPv4 IPv6'],
  [headless, 'PUT', { ...headless, ...v6 }, 'SingleStack IPv6'],
  [headless, 'PUT', alone, 'SingleStack IPv4'],
  [{ ...headless, ...prefer }, 'PUT', { ...headless, ...single }, 'SingleStack IPv4'],
  [{ ...headless, ...prefer }, 'PUT', { ...headless, ...v6 }, `${MUST_BE_ONE} IP family`],
  [
    headless,
    'PATCH',
    { clusterIP: '10.0.0.50' },
    'spec.clusterIPs[0]: Invalid value: ["10.0.0.50"]: may not change once set',
  ],
  [
    headless,
    'PATCH',
    { type: 'NodePort' },
    `spec.clusterIPs[0]: Invalid value: "None": may not be set to 'None' for NodePort services`,
  ],
]

const singleCreations: readonly Creation[] = [
  [prefer, 'PreferDualStack IPv4'],
  [require, NOT_DUAL],
  [v6, 'spec.ipFamilies[0]: Invalid value: "IPv6": not configured on this cluster'],
  [{ ...prefer, ...v4v6 }, 'spec.ipFamilies[1]: Invalid value: "IPv6": not configured on this cluster'],
  [
    { clusterIP: 'fd00:1::5' },
    'spec.clusterIPs[0]: Invalid value: ["fd00:1::5"]: IPv6 is not configured on this cluster',
  ],
  [{ ...headless, ...prefer }, 'PreferDualStack IPv4'],
  [alone, 'RequireDualStack IPv4 IPv6'],
]

const singleUpdates: readonly Update[] = [
  [prefer, 'PUT', {}, 'PreferDualStack IPv4'],
  [prefer, 'PUT', v4, 'PreferDualStack IPv4'],
  [{}, 'PATCH', prefer, 'PreferDualStack IPv4'],
  [{}, 'PATCH', require, NOT_DUAL],
]

describe.each([
  ['with IPv4 and IPv6', '10.0.0.0/24,fd00:1::/112', dualCreations, dualUpdates],
  ['with IPv4', '10.0.0.0/24', singleCreations, singleUpdates],
])('in a cluster %s', (_, ranges, creations, updates) => {
  let handler: InMemoryHandler
  beforeAll(async () => {
    handler = await startHandler(undefined, { serviceClusterIpRange: ranges })
    await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
  })
  afterAll(() => handler.stop())
  afterEach(async () => void (await handler.send('DELETE', `${SERVICES}/web`)))

  async function write(method: 'POST' | 'PUT' | 'PATCH', spec: object): Promise<string> {
    const common = method === 'PATCH' ? {} : { selector: { app: 'web' }, ports: [{ port: 80 }] }
    const path = method === 'POST' ? SERVICES : `${SERVICES}/web`
    const { object } = await handler.send(method, path, { metadata: { name: 'web' }, spec: { ...common, ...spec } })
    if (typeof object.message === 'string') return object.message.replace(/^.*? is invalid: /, '')
    const { clusterIP, clusterIPs = [], ipFamilies = [], ipFamilyPolicy } = (object as Service).spec ?? {}
    expect(clusterIPs[0]).toBe(clusterIP)
    if (clusterIP !== 'None') expect(clusterIPs).toHaveLength(ipFamilies.length)
    return [ipFamilyPolicy, ...ipFamilies].filter(Boolean).join(' ')
  }

  it.each(creations)('a new Service %j: %s', async (spec, answer) => {
    expect(await write('POST', spec)).toBe(answer)
  })

  it.each(updates)('a Service %j after %s %j: %s', async (spec, method, change, answer) => {
    await write('POST', spec)
    expect(await write(method, change)).toBe(answer)
  })
})

it('gives released addresses of both families to others', async () => {
  // Room for two Services: 10.0.0.1 and 10.0.0.2, fd00:1::1 to fd00:1::3.
  const handler = await startHandler(undefined, { serviceClusterIpRange: '10.0.0.0/30,fd00:1::/126' })
  await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
  const create = (name: string, spec: object) =>
    handler.send('POST', SERVICES, { metadata: { name }, spec: { ports: [{ port: 80 }], ...spec } })
  for (const name of ['a', 'b']) await create(name, prefer)
  await create('c', v6)
  expect((await create('d', v6)).code).toBe(422)
  await handler.send('PATCH', `${SERVICES}/a`, { spec: single })
  expect((await create('d', v6)).code).toBe(201)
  expect((await create('e', prefer)).code).toBe(422)
  await handler.send('DELETE', `${SERVICES}/b`)
  expect((await create('e', prefer)).code).toBe(201)
  handler.stop()
})
