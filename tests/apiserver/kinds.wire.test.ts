/** The real kubectl with one object of each kind: created, listed, described, explained, applied, scaled, deleted. */
import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { resources } from '#kit/api/resources.ts'
import { describeWith } from '#testing/tools.ts'
import { kindRows } from '#tests/apiserver/testing/all-kinds.ts'
import type { Kubectl } from './testing/kubectl.ts'
import { deployment, pod, service } from './testing/manifests.ts'
import { startTestApiServer, type TestApiServer } from './testing/test-api-server.ts'

const manifests = readFileSync(new URL('./testing/one-of-each-kind.yaml', import.meta.url), 'utf8')
const created = manifests.match(/^kind: \w+$/gm) ?? []
const names = new Set([...manifests.matchAll(/^metadata: \{name: "?([^,}"]+)/gm)].map(([, name]) => name))
const X = { namespace: 'default', name: 'x' }
const configMapAndSecret = `
apiVersion: v1
kind: ConfigMap
metadata: {name: x}
---
apiVersion: v1
kind: Secret
metadata: {name: x}
`

// Each command is a process, and machines are slow while all tests run at once.

describeWith(['kubectl'], 'kubectl with one of each kind', () => {
  let server: TestApiServer
  let kubectl: Kubectl
  beforeAll(async () => {
    server = await startTestApiServer()
    kubectl = server.kubectl
    await server.create([pod('web-1'), deployment('web'), service('web'), configMapAndSecret].join('---'))
    await server.createReplicaSet('web', 1, 'registry.example/web:1')
  })
  afterAll(() => server?.stop())

  it('creates them, and knows all of their fields', async () => {
    const lines = (await kubectl.output('create -f -', { stdin: manifests })).trim().split('\n')
    expect(lines.filter((line) => !line.endsWith(' created'))).toEqual([])
    expect(lines).toHaveLength(created.length)
    const kinds = new Set(created.map((line) => line.replace('kind: ', '')))
    const others = ['ConfigMap', 'Deployment', 'Endpoints', 'Namespace', 'Node', 'Pod', 'ReplicaSet', 'Secret']
    const listed = kindRows
      .filter(({ verbs, virtual }) => verbs.includes('list') && !virtual)
      .map(({ resource }) => resource.kind)
    // These need keys, and have tests of their own.
    const ofCertificates = ['ClusterTrustBundle', 'PodCertificateRequest']
    expect(new Set(listed)).toEqual(new Set([...kinds, ...others, ...ofCertificates, 'Service', 'ServiceAccount']))
  })

  it("lists them with upstream's columns", async () => {
    expect(await kubectl.output('get ds,sts,job,cronjob,hpa x')).toMatch(
      /daemonset.apps\/x +0 +0 +0 +0 +0 +<none> +[\dms]+\n\n.*\nstatefulset.apps\/x +0\/1 +[\dms]+\n\n.*\njob.batch\/x +Running +0\/1 +[\dms]+\n\n.*\ncronjob.batch\/x +\* \* \* \* \* +<none> +False +0 +<none> +[\dms]+\n\n.*\nhorizontalpodautoscaler.autoscaling\/x +StatefulSet\/x +memory: <unknown>\/10Mi, cpu: <unknown>\/50% +1 +5 +0 +[\dms]+\n/,
    )
    expect(await kubectl.output('get pv,pvc,sc,pc --no-headers')).toMatch(
      /^persistentvolume\/x +1Gi +RWO +Retain +Pending +x +<unset> +[\dms]+\npersistentvolumeclaim\/x +Pending +x +<unset> +[\dms]+\nstorageclass.storage.k8s.io\/x \(default\) +x.org\/p +Delete +Immediate +false +[\dms]+\n(?:priorityclass.scheduling.k8s.io\/system-.*\n){2}priorityclass.scheduling.k8s.io\/x +1000 +false +[\dms]+ +PreemptLowerPriority\n/m,
    )
  })

  it('describes them', async () => {
    // kubectl wants to read the certificate request; and there is no event, lease, metric or other certificate here.
    const left = new Set([
      'certificatesigningrequests',
      'clustertrustbundles',
      'podcertificaterequests',
      'events',
      'leases',
    ])
    // An older kubectl asks for these in a beta version, which Kubernetes no longer serves either.
    for (const plural of ['ipaddresses', 'servicecidrs', 'volumeattributesclasses']) left.add(plural)
    const described = kindRows.filter(
      ({ verbs, resource: { group, plural } }) =>
        verbs.includes('list') && !left.has(plural) && group !== 'metrics.k8s.io',
    )
    const counts = await Promise.all(
      described.map(async ({ resource }) => (await server.client.list(resource)).items.length),
    )
    expect(counts, 'kinds with an object').not.toContain(0)
    // One call for all kinds: kubectl takes a while to start.
    const kinds = described.map(({ resource: { plural, version, group } }) => `${plural}.${version}.${group}`)
    const text = await kubectl.output(`describe ${kinds.join()} -A`)
    expect(text.match(/^Name: +\S/gm)?.length).toBe(counts.reduce((sum, count) => sum + count))
    expect(text).toContain('Default backend')
  })

  it('applies them again without a change', async () => {
    // If items of a list have defaults, kubectl sends a patch each time, to upstream's server too.
    const kinds = new Set(created.map((line) => line.replace('kind: ', '')))
    const rows = kindRows.filter(({ resource }) => kinds.has(resource.kind))
    const versions = async () => {
      const lists = await Promise.all(rows.map(({ resource }) => server.client.list(resource)))
      const objects = lists.flatMap(({ items }) => items).filter(({ metadata }) => names.has(metadata.name))
      return new Map(objects.map(({ metadata }) => [metadata.uid, metadata.resourceVersion]))
    }
    await kubectl.output('apply -f -', { stdin: manifests })
    const before = await versions()
    await kubectl.output('apply -f -', { stdin: manifests })
    expect(before.size).toBe(created.length)
    expect(await versions()).toEqual(before)
    expect((await server.client.get(resources.daemonSets, X)).metadata.generation).toBe(1)
  })

  it('scales them', async () => {
    await kubectl.output('scale sts/x --replicas=3')
    await kubectl.output('scale rc/x --replicas=2')
    expect(await server.client.get(resources.statefulSets, X)).toMatchObject({ spec: { replicas: 3 } })
    expect(await server.client.get(resources.replicationControllers, X)).toMatchObject({ spec: { replicas: 2 } })
  })

  it('shows an autoscaler in the requested version', async () => {
    const v1 = 'get horizontalpodautoscalers.v1.autoscaling'
    expect(await kubectl.output(`${v1} h1 -o jsonpath={.spec.targetCPUUtilizationPercentage}`)).toBe('60')
    const path = '{.spec.metrics[*].resource.target.averageUtilization}'
    expect(await kubectl.output(`get hpa h1 -o jsonpath=${path}`)).toBe('60')
  })

  it('deletes them', async () => {
    const lines = (await kubectl.output('delete -f - --wait=false', { stdin: manifests })).trim().split('\n')
    expect(lines).toHaveLength(created.length)
  })
})
