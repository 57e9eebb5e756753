/** Repair of the default roles at the server's start. */
import { describe, expect, it } from 'vitest'
import { parseTokenFile } from '#apiserver/auth/authenticate.ts'
import { reconciled } from '#apiserver/given/bootstrap/ensure.ts'
import { startApiServer } from '#apiserver/given/server.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'

const rule = (verb: string, resource: string) => ({ verbs: [verb], apiGroups: [''], resources: [resource] })
const metadata = { name: 'edit', labels: { 'kubernetes.io/bootstrapping': 'rbac-defaults' }, annotations: {} }

describe('a default role', () => {
  const wanted: ApiObject = { metadata, rules: [rule('get', 'pods'), rule('list', 'nodes')] }

  it('gets back rules that were removed, and keeps rules that were added', () => {
    const stripped = { metadata, rules: [rule('get', 'secrets'), rule('get', 'pods')] }
    expect(reconciled(stripped, wanted).rules).toEqual([...stripped.rules, rule('list', 'nodes')])
  })

  it('is not changed if its rules cover the default ones', () => {
    const all = { metadata, rules: [{ verbs: ['*'], apiGroups: ['*'], resources: ['*'] }] }
    expect(reconciled(all, wanted)).toEqual(all)
    const labelled = { ...wanted, metadata: { ...metadata, labels: { ...metadata.labels, team: 'shop' } } }
    expect(reconciled(labelled, wanted)).toEqual(labelled)
  })

  it('loses a rule that only earlier versions had, and keeps the same right from an administrator', () => {
    const old = { verbs: ['get', 'update'], apiGroups: [''], resources: ['pods'] }
    const own = rule('update', 'pods')
    const repaired = { metadata, rules: [own, ...(wanted.rules as object[])] }
    expect(reconciled({ metadata, rules: [old, own] }, wanted, [old])).toEqual(repaired)
    expect(reconciled(repaired, wanted, [old])).toEqual(repaired)
  })

  it('is not changed if the annotation autoupdate is false', () => {
    const annotations = { 'rbac.authorization.kubernetes.io/autoupdate': 'false' }
    const own = { metadata: { ...metadata, annotations }, rules: [] }
    expect(reconciled(own, wanted)).toEqual(own)
  })

  it('with an aggregationRule gets back the selectors, and not the rules', () => {
    const selector = (name: string) => ({ matchLabels: { [name]: 'true' } })
    const gathering = { metadata, aggregationRule: { clusterRoleSelectors: [selector('a')] }, rules: [] }
    const stripped = {
      metadata,
      aggregationRule: { clusterRoleSelectors: [selector('own')] },
      rules: [rule('get', 'x')],
    }
    expect(reconciled(stripped, gathering)).toEqual({
      ...stripped,
      aggregationRule: { clusterRoleSelectors: [selector('own'), selector('a')] },
    })
  })

  it('gets back the subjects of its binding', () => {
    const subject = (name: string) => ({ kind: 'Group', name })
    const roleRef = { kind: 'ClusterRole', name: 'edit' }
    const binding = { metadata, roleRef, subjects: [subject('developers')] }
    const changed = reconciled({ ...binding, subjects: [subject('testers')] }, binding)
    expect(changed.subjects).toEqual([subject('testers'), subject('developers')])
  })
})

describe('a new cluster', () => {
  it('lets its components wait until their roles exist', async () => {
    const server = await startApiServer({
      etcd: createSimEtcdStore(),
      bindAddresses: ['127.0.0.1'],
      port: 0,
      advertiseAddress: '127.0.0.1',
      serviceClusterIpRange: '10.96.0.0/16',
      tokens: parseTokenFile('secret,system:kube-scheduler,1'),
      log: silentLog,
    })
    const ask = (path: string, headers = {}) => fetch(`http://127.0.0.1:${server.port}${path}`, { headers })
    try {
      const asScheduler = { Authorization: 'Bearer secret' }
      const answers = await Promise.all([
        ask('/api/v1/pods', asScheduler),
        ask('/api/v1/secrets', asScheduler),
        ask('/version'),
        ask('/api'),
      ])
      expect(
        answers.map(({ status }) => status),
        'pods, secrets; nobody: the version, discovery',
      ).toEqual([200, 403, 200, 403])
    } finally {
      await server.stop()
    }
  })
})
