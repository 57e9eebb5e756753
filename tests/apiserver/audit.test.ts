import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { openLogFile } from '#apiserver/given/extensions/audit/log-file.ts'
import { decideAudit, readAuditPolicy } from '#apiserver/given/extensions/audit/policy.ts'
import { parseRequestInfo } from '#apiserver/request-info.ts'
import type { UserInfo } from '#kit/contracts/apiserver.ts'
import { silentLog } from '#kit/contracts/log.ts'

const policyWith = (rules: string, more = '') =>
  readAuditPolicy(`{ apiVersion: audit.k8s.io/v1, kind: Policy, rules: [${rules}]${more} }`)
const ANNA: UserInfo = { name: 'anna', groups: ['developers'] }
const infoOf = (request: string) => {
  const [method = '', path = ''] = request.split(' ')
  return parseRequestInfo({ method, path, query: {} })
}

describe('An audit policy', () => {
  it('may have keys without a value, but no text in the place of a list', () => {
    expect(decideAudit(policyWith('{ level: Metadata, users: }'), infoOf('GET /healthz'), ANNA).level).toBe('Metadata')
    expect(() => policyWith('{ level: None }', ', omitStages: Panic')).toThrow('omitStages: must be a list')
    expect(() => policyWith('{ level: None, resources: [{ resources: pods }] }')).toThrow('must be lists')
  })

  const levelOf = (rule: string, request: string, user?: UserInfo) =>
    decideAudit(policyWith(`{ level: Metadata, ${rule} }`), infoOf(request), user).level

  it.each([
    ['users: [anna]', 'GET /healthz'],
    ['userGroups: [developers]', 'GET /healthz'],
    ['verbs: [list]', 'GET /api/v1/pods'],
    ['resources: [{ resources: [pods] }]', 'GET /api/v1/namespaces/a/pods/web'],
    ['resources: [{ resources: ["*"] }]', 'GET /api/v1/namespaces/a/pods/web/log'],
    ['resources: [{ resources: [pods/log] }]', 'GET /api/v1/namespaces/a/pods/web/log'],
    ['resources: [{ resources: [pods/*] }]', 'GET /api/v1/namespaces/a/pods/web/log'],
    ['resources: [{ resources: ["*/log"] }]', 'GET /api/v1/namespaces/a/pods/web/log'],
    ['resources: [{ group: apps }]', 'GET /apis/apps/v1/deployments'],
    ['resources: [{ resources: [pods], resourceNames: [web] }]', 'GET /api/v1/namespaces/a/pods/web'],
    ['namespaces: [a]', 'GET /api/v1/namespaces/a/pods'],
    ['namespaces: [""]', 'GET /api/v1/nodes'],
    ['nonResourceURLs: ["/health*"]', 'GET /healthz'],
  ])('with the rule %s matches %s', (rule, request) => {
    expect(levelOf(rule, request, ANNA)).toBe('Metadata')
  })

  it.each([
    ['users: [anna]', 'GET /healthz', undefined],
    ['userGroups: [admins]', 'GET /healthz', ANNA],
    ['resources: [{ resources: [pods] }]', 'GET /api/v1/namespaces/a/pods/web/log', ANNA],
    ['resources: [{ resources: [deployments] }]', 'GET /apis/apps/v1/deployments', ANNA],
    ['resources: [{ resources: [pods], resourceNames: [web] }]', 'GET /api/v1/namespaces/a/pods/db', ANNA],
    ['namespaces: [a]', 'GET /healthz', ANNA],
    ['nonResourceURLs: ["*"]', 'GET /api/v1/pods', ANNA],
  ])('with the rule %s does not match %s', (rule, request, user) => {
    expect(levelOf(rule, request, user)).toBe('None')
  })

  it('takes the first rule that matches, and leaves out the stages of the policy and the rule', () => {
    const rules =
      '{ level: None, verbs: [get] }, { level: Request, omitStages: [ResponseStarted] }, { level: Metadata }'
    const policy = policyWith(rules, ', omitStages: [RequestReceived]')
    expect(decideAudit(policy, infoOf('GET /api/v1/nodes/a'), ANNA).level).toBe('None')
    expect(decideAudit(policy, infoOf('GET /api/v1/nodes'), ANNA)).toEqual({
      level: 'Request',
      omitStages: ['RequestReceived', 'ResponseStarted'],
      omitManagedFields: false,
    })
  })

  it.each([
    ['', 'rules: must have at least one rule'],
    ['{ level: Some }', 'rules[0].level: must be one of None, Metadata, Request, RequestResponse'],
    ['{ level: None, omitStages: [End] }', 'rules[0].omitStages: "End" must be one of RequestReceived'],
    ['{ level: None, user: [a] }', 'rules[0].user: unknown field'],
    ['{ level: None, namespaces: [a], nonResourceURLs: [/a] }', 'cannot apply to both regular resources and non-res'],
    ['{ level: None, nonResourceURLs: ["/a*/b"] }', 'rules[0].nonResourceURLs: "/a*/b" must begin with "/"'],
  ])('with the rules "%s" is refused', (rules, message) => {
    expect(() => policyWith(rules)).toThrow(message)
  })
})

describe('The file of the audit log', () => {
  const folder = mkdtempSync(join(tmpdir(), 'audit-'))
  afterAll(() => rmSync(folder, { recursive: true }))

  it('begins again when it is full, and keeps the newest of the old ones', async () => {
    const path = join(folder, 'audit.log')
    const file = openLogFile({ path, maxMegabytes: 1, maxBackups: 1, log: silentLog })
    for (const letter of ['a', 'b', 'c']) {
      file.write(letter.repeat(600_000))
      // The names of old files are times in milliseconds.
      const begun = Date.now()
      while (Date.now() === begun) await new Promise(setImmediate)
    }
    await file.close()
    expect(readFileSync(path, 'utf8')).toBe(`${'c'.repeat(600_000)}\n`)
    const old = readdirSync(folder).filter((name) => name !== 'audit.log')
    expect(old).toEqual([expect.stringMatching(/^audit-\d{4}-\d\d-\d\dT\d\d-\d\d-\d\d\.\d{3}\.log$/)])
  })
})
