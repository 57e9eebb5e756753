/** Effects of single fields of a pod in the kubelet, compared with recordings of the real one. */
import { randomBytes } from 'node:crypto'
import { mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { Container, Pod, PodSpec, Stored } from '#kit/api/objects.ts'
import { linuxResources, sandboxResources } from '#kubelet/given/containers/container-config.ts'
import { lowestOomScoreAdj, oomScoreAdj, verifyRunAsNonRoot } from '#kubelet/given/containers/container-security.ts'
import { valueInEnvFile } from '#kubelet/given/containers/env-files.ts'
import { containerEnvironment, type EnvironmentSources, expand } from '#kubelet/given/containers/environment.ts'
import { resourceField } from '#kubelet/given/containers/resource-field.ts'
import { verifySupported } from '#kubelet/given/containers/unsupported-fields.ts'
import { createFakeRuntime } from '#kubelet/given/fake-runtime/fake-runtime.ts'
import { resourcesInPod } from '#kubelet/given/sync/pod-resources.ts'
import { oversizedDir } from '#kubelet/given/volumes/empty-dir.ts'
import { hostsFile, resolvConf, searchDomainsOf } from '#kubelet/given/volumes/network-files.ts'
import { checkedHostPath, containerMounts } from '#kubelet/given/volumes/volumes.ts'
import { podReady } from '#kubelet/status/conditions.ts'
import { qosClass } from '#kubelet/status/qos.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'

const podWith = (spec: Partial<PodSpec>): Stored<Pod> => ({
  metadata: { name: 'web', namespace: 'default', uid: 'u', resourceVersion: '1', creationTimestamp: '' },
  spec: { containers: [], ...spec },
})

it('a container waits if the kubelet cannot give it the isolation that it asks for', async () => {
  const verify = (spec: Partial<PodSpec>, handler = 'runc') =>
    verifySupported({ client: { get: async () => ({ handler }) }, runtime: {} } as never, podWith(spec), {
      name: 'main',
    })
  await expect(verify({ hostUsers: false })).rejects.toThrow('does not implement hostUsers: false')
  await expect(verify({ runtimeClassName: 'gvisor' }, 'runsc')).rejects.toThrow('RuntimeHandler "runsc" not supported')
  await expect(verify({ resourceClaims: [{ name: 'gpu' }] })).rejects.toThrow('does not implement resourceClaims')
  const shared = { resources: { limits: { cpu: '1' } }, containers: [{ name: 'main' }, { name: 'other' }] }
  await expect(verify(shared)).rejects.toThrow('cannot enforce spec.resources for several containers')
  await expect(verify({ runtimeClassName: 'usual', hostUsers: true })).resolves.toBeUndefined()
})

it('a simulated image satisfies runAsNonRoot', async () => {
  const image = await createFakeRuntime().imageStatus('unknown:1')
  const pod = podWith({ securityContext: { runAsNonRoot: true } })
  expect(() => verifyRunAsNonRoot(pod, { name: 'main' }, image?.user)).not.toThrow()
})

it('hostnameOverride replaces the host name and its domain', () => {
  const pod = podWith({ hostname: 'a', subdomain: 'b', hostnameOverride: 'mail.example.com' })
  const hosts = hostsFile(pod, { podIp: '10.88.7.85', hostIp: '192.0.2.2', nodeName: 'node-1' })
  expect(hosts).toContain('10.88.7.85\tmail.example.com\n')
})

describe('an env file', () => {
  it.each([
    ["# A='no'\n\n  A='one $two' # three\nA='later'", 'one $two'],
    ["B='first\nA=line'\nA='two\nlines'\n", 'two\nlines'],
    ["A= 'one'", ''],
    ["B='one'\n", ''],
  ])('%j gives A the value %j', (text, value) => expect(valueInEnvFile(text, 'A')).toBe(value))

  it.each(['A=bare', "A ='one'", "A='open", "A='one' two", 'A'])('%j is refused', (text) => {
    expect(() => valueInEnvFile(text, 'A')).toThrow("couldn't parse env file")
  })
})

describe('a pod with resources of its own', () => {
  const resources = { requests: { cpu: '1', memory: '1Gi' }, limits: { cpu: '1', memory: '1Gi' } }
  const main = { name: 'main', resources: { limits: { cpu: '500m' } } }

  it('has the QoS class of these', () => {
    onlyForOurSolution(5, "that a pod's own resources decide its class")
    expect(qosClass(podWith({ resources, containers: [main] }))).toBe('Guaranteed')
  })

  it('shows its limit to a container that has none', () => {
    const limit = (name: string) =>
      resourceField(
        main,
        { resource: `limits.${name}`, divisor: name === 'cpu' ? '1m' : '1Mi' },
        {},
        podWith({ resources }),
      )
    expect([limit('cpu'), limit('memory')]).toEqual(['500', '1024'])
  })

  it('gives its requests and limits to a single container', () => {
    const pod = podWith({ resources, containers: [main] })
    expect(sandboxResources(pod)).toBeUndefined()
    const wanted = { cpuShares: 1024, cpuQuotaUs: 50_000, memoryLimitBytes: 2 ** 30 }
    expect(linuxResources(resourcesInPod(pod, main))).toMatchObject(wanted)
  })
})

describe('a resource field', () => {
  const container: Container = {
    name: 'main',
    resources: { limits: { cpu: '1500m' }, requests: { memory: '32Mi', cpu: '250m' } },
  }
  const allocatable = { cpu: '2', memory: '24581684Ki', 'ephemeral-storage': '243497856212' }
  it.each([
    ['limits.cpu', undefined, '2'],
    ['limits.cpu', '1m', '1500'],
    ['limits.memory', undefined, '25171644416'],
    ['limits.ephemeral-storage', undefined, '243497856212'],
    ['requests.cpu', undefined, '1'],
    ['requests.memory', undefined, '33554432'],
    ['requests.memory', '1Mi', '32'],
    ['requests.ephemeral-storage', undefined, '0'],
  ])('%s with the divisor %s is %s', (resource, divisor, value) => {
    expect(resourceField(container, divisor ? { resource, divisor } : { resource }, allocatable)).toBe(value)
  })
})

describe('/etc/hosts', () => {
  const facts = { podIp: '10.88.7.85', hostIp: '192.0.2.2', nodeName: 'node-1' }
  const head =
    '# Kubernetes-managed hosts file.\n127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\nfe00::0\tip6-localnet\nfe00::0\tip6-mcastprefix\nfe00::1\tip6-allnodes\nfe00::2\tip6-allrouters\n'

  it('has the address of the pod, and its hostAliases', () => {
    const hostAliases = [
      { ip: '10.1.2.3', hostnames: ['foo.local', 'bar.local'] },
      { ip: '10.1.2.4', hostnames: ['baz'] },
    ]
    expect(hostsFile(podWith({ hostAliases }), facts)).toBe(
      `${head}10.88.7.85\tweb\n\n# Entries added by HostAliases.\n10.1.2.3\tfoo.local\tbar.local\n10.1.2.4\tbaz\n`,
    )
  })

  it('has the name of the pod with its subdomain', () => {
    expect(hostsFile(podWith({ hostname: 'hst', subdomain: 'sub' }), facts)).toBe(
      `${head}10.88.7.85\thst.sub.default.svc.cluster.local\thst\n`,
    )
  })

  it('is that of the node with hostNetwork', () => {
    const aliases = { hostNetwork: true, hostAliases: [{ ip: '10.1.2.3', hostnames: ['foo'] }] }
    const text = hostsFile(podWith(aliases), { ...facts, podIp: undefined })
    expect(text).toMatch(/^# Kubernetes-managed hosts file \(host network\)\.\n/)
    expect(text).toContain('\n\n# Entries added by HostAliases.\n10.1.2.3\tfoo\n')
  })
})

it('/etc/resolv.conf has the settings of dnsConfig', () => {
  const dnsConfig = {
    nameservers: ['1.2.3.4'],
    searches: ['a.example'],
    options: [{ name: 'ndots', value: '1' }, { name: 'rotate' }],
  }
  const added = 'nameserver 1.2.3.4\noptions ndots:1 rotate\n'
  expect(resolvConf(podWith({ dnsPolicy: 'None', dnsConfig }))).toBe(`search a.example\n${added}`)
  expect(resolvConf(podWith({ dnsConfig }))).toBe(`search a.example\nnameserver 127.0.0.11\n${added}`)
  expect(resolvConf(podWith({}))).toBeUndefined()
  const dns = { address: '10.96.0.10', domain: 'cluster.local' }
  const domains = 'default.svc.cluster.local svc.cluster.local cluster.local'
  expect(resolvConf(podWith({ dnsConfig }), dns)).toBe(`search ${domains} a.example\nnameserver 10.96.0.10\n${added}`)
  expect(resolvConf(podWith({}), dns)).toBe(`search ${domains}\nnameserver 10.96.0.10\noptions ndots:5\n`)
  expect(
    [{ dnsPolicy: 'Default' as const }, { hostNetwork: true }].map((spec) => resolvConf(podWith(spec), dns)),
  ).toEqual([undefined, undefined])
})

it('/etc/resolv.conf also has the search domains of the node, as with kubelet', () => {
  const hostSearches = searchDomainsOf('search old.example\nnameserver 192.0.2.53\nsearch lan.example. cluster.local\n')
  const dns = { address: '10.96.0.10', domain: 'cluster.local', hostSearches }
  const searchesOf = (spec: object) => resolvConf(podWith(spec), dns)?.split('\n')[0]
  expect(searchesOf({})).toBe('search default.svc.cluster.local svc.cluster.local cluster.local lan.example')
  const dnsConfig = { searches: ['a.example'] }
  expect(searchesOf({ dnsConfig, dnsPolicy: 'Default' })).toBe('search lan.example cluster.local a.example')
  expect(searchesOf({ dnsConfig, dnsPolicy: 'None' })).toBe('search a.example')
})

it('runAsNonRoot refuses a container that would run as root', () => {
  const problem = (securityContext: object, imageUser?: string) => {
    try {
      verifyRunAsNonRoot(
        podWith({ securityContext: { runAsNonRoot: true } }),
        { name: 'main', securityContext },
        imageUser,
      )
    } catch (error) {
      return (error as Error).message
    }
    return undefined
  }
  const where = '(pod: "web_default(u)", container: main)'
  expect(problem({})).toBe(`container has runAsNonRoot and image will run as root ${where}`)
  expect(problem({}, '0:1000')).toContain('image will run as root')
  expect(problem({ runAsUser: 0 }, '1000')).toBe(`container's runAsUser breaks non-root policy ${where}`)
  expect(problem({}, 'app')).toContain('non-numeric user (app)')
  expect([problem({}, '1000:1000'), problem({ runAsUser: 5 }), problem({ runAsNonRoot: false })]).toEqual([
    undefined,
    undefined,
    undefined,
  ])
})

it('a Secret that is not text is named, because an environment variable cannot carry it', async () => {
  const data = { text: 'w7w=', bytes: 'gA==' }
  const sources = { services: () => [], secret: async () => ({ data }) } as unknown as EnvironmentSources
  const warningsFor = async (container: Container) => {
    const warnings: string[] = []
    await containerEnvironment(podWith({}), container, sources, (message) => warnings.push(message))
    return warnings
  }
  const variable = (key: string) => ({ name: 'V', valueFrom: { secretKeyRef: { name: 'keys', key } } })
  const warning =
    'Key "bytes" of Secret default/keys is not UTF-8 text, and an environment variable would change it. Use a volume.'
  expect(await warningsFor({ name: 'main', env: [variable('text')] })).toEqual([])
  expect(await warningsFor({ name: 'main', env: [variable('bytes')] })).toEqual([warning])
  expect(await warningsFor({ name: 'main', envFrom: [{ secretRef: { name: 'keys' } }] })).toEqual([warning])
})

it('a pod without service links still knows the API server', async () => {
  const service = (namespace: string, name: string) => ({
    metadata: { namespace, name },
    spec: { clusterIP: '10.96.0.1', ports: [{ port: 443 }] },
  })
  const services = () => [service('default', 'kubernetes'), service('default', 'web')]
  const sources = { services } as unknown as EnvironmentSources
  const hostsFor = async (enableServiceLinks: boolean) => {
    const environment = await containerEnvironment(podWith({ enableServiceLinks }), { name: 'main' }, sources)
    return Object.keys(environment).filter((name) => name.endsWith('_HOST'))
  }
  expect(await hostsFor(true)).toEqual(['KUBERNETES_SERVICE_HOST', 'WEB_SERVICE_HOST'])
  expect(await hostsFor(false)).toEqual(['KUBERNETES_SERVICE_HOST'])
})

it('subPathExpr can contain variables of the container, which must exist', () => {
  const container = { name: 'main', volumeMounts: [{ name: 'v', mountPath: '/part', subPathExpr: 'p-$(POD)' }] }
  expect(containerMounts(container, { v: '/vol' }, { POD: 'web' })).toEqual([
    { hostPath: '/vol/p-web', containerPath: '/part', readonly: false },
  ])
  expect(() => containerMounts(container, { v: '/vol' }, {})).toThrow('missing value for POD')
  expect(() => containerMounts(container, { v: '/vol' }, { POD: '/../../x' })).toThrow('must stay inside its volume')
})

describe('the out-of-memory score', () => {
  const GIBIBYTE = 2 ** 30
  const score = (resources: Container['resources'], spec: Partial<PodSpec> = {}) => {
    const container = { name: 'main', resources }
    return oomScoreAdj(podWith({ containers: [container], ...spec }), container, 4 * GIBIBYTE)
  }
  it('follows the QoS class, and within Burstable the request for memory', () => {
    expect(score({})).toBe(1000)
    expect(score({ limits: { cpu: '1', memory: '1Gi' } })).toBe(-997)
    expect(score({ requests: { memory: '1Gi' } })).toBe(750)
    expect(score({ requests: { cpu: '1' } })).toBe(999)
    expect(score({ requests: { memory: '4Gi' } })).toBe(3)
    expect(score({}, { priority: 2_000_000_000 })).toBe(-997)
  })

  it('is negative only where the kernel allows it', () => {
    expect(lowestOomScoreAdj('CapEff:\t0000000000000000\nCapBnd:\t000001ffffffffff\n')).toBe(-1000)
    expect(lowestOomScoreAdj('CapEff:\t0000000000000000\nCapBnd:\t000001fffeffffff\n')).toBe(0)
  })
})

describe('the type of a hostPath', () => {
  let directory: string
  beforeEach(async () => {
    directory = await mkdtemp(join(tmpdir(), 'host-path-'))
  })
  afterEach(() => rm(directory, { recursive: true }))

  it('says what must be there', async () => {
    const missing = join(directory, 'missing')
    const check = (type: string, path = missing) => checkedHostPath({ path, type })
    const complaint = (what: string, path = missing) => `hostPath type check failed: ${path} is not ${what}`
    await expect(check('Directory')).rejects.toThrow(complaint('a directory'))
    await expect(check('File', directory)).rejects.toThrow(complaint('a file', directory))
    await expect(check('FileOrCreate', directory)).rejects.toThrow(complaint('a file', directory))
    await expect(check('Socket', directory)).rejects.toThrow(complaint('a socket file', directory))
    await expect(check('')).resolves.toBe(missing)
    await expect(check('Directory', directory)).resolves.toBe(directory)
  })

  it('says what is made if nothing is there', async () => {
    await checkedHostPath({ path: join(directory, 'a/b'), type: 'DirectoryOrCreate' })
    await checkedHostPath({ path: join(directory, 'a/file'), type: 'FileOrCreate' })
    expect((await readdir(join(directory, 'a'))).sort()).toEqual(['b', 'file'])
  })
})

describe('an empty directory with a size limit', () => {
  it('is measured with all that is in it', async () => {
    const directory = await mkdtemp(join(tmpdir(), 'empty-dir-'))
    const pod = podWith({ volumes: [{ name: 'cache', emptyDir: { sizeLimit: '1Mi' } }] })
    const verdict = () => oversizedDir(pod, () => directory)
    await mkdir(join(directory, 'deep'))
    await writeFile(join(directory, 'deep/a'), randomBytes(600_000))
    expect(await verdict()).toBeUndefined()
    await writeFile(join(directory, 'b'), randomBytes(600_000))
    expect(await verdict()).toBe('Usage of EmptyDir volume "cache" exceeds the limit "1Mi". ')
    await rm(directory, { recursive: true })
  })
})

it('the search domain "." of a host does not reach its pods', () => {
  expect(searchDomainsOf('search .')).toEqual([])
  expect(searchDomainsOf('search . lan.example.')).toEqual(['lan.example'])
})

it('a reference to a variable is not expanded inside another one', () => {
  expect(expand('$(cat $(FILE)) $(FILE)', { FILE: 'a' })).toBe('$(cat $(FILE)) a')
})

it('unclosed references stay as they are, also a million of them', () => {
  expect(expand('$(FILE) $$(FILE) $(FILE $$', { FILE: 'a' })).toBe('a $(FILE) $(FILE $')
  expect(expand('$('.repeat(1_000_000), {})).toHaveLength(2_000_000)
})

// `podReady` is no part of step 5.6, so its tests do not have these messages.
describe('the status from our solution', () => {
  it('tells a readiness gate that is False from one that is missing', () => {
    onlyForOurSolution(5, 'these messages')
    const readinessGates = ['open', 'closed', 'missing'].map((conditionType) => ({ conditionType }))
    const conditions = [
      { type: 'open', status: 'True' },
      { type: 'closed', status: 'False' },
    ]
    expect(podReady({ ...podWith({ readinessGates }), status: { conditions } }, { status: 'True' }).message).toBe(
      'the status of pod readiness gate "closed" is not "True", but False, ' +
        'corresponding condition of pod readiness gate "missing" does not exist.',
    )
  })
})
