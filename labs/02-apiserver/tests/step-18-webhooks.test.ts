/** Step 2.18 ★: admission webhooks, and which writes concern them. */
import { describe, expect } from 'vitest'
import type { Webhook, WebhookRule, WriteFacts } from '#apiserver/admission/webhooks.ts'
import * as webhooksModule from '#apiserver/admission/webhooks.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'

const { ruleCovers, webhookConcerns, refusalOf } = withFrozenInputs(webhooksModule)

const RULES = 'apiserver pkg/admission/plugin/webhook/predicates/rules/rules.go (Matches)'
const SELECTORS = 'apiserver pkg/admission/plugin/webhook/predicates/{namespace,object}/matcher.go'
const ANSWERS = 'apiserver pkg/admission/plugin/webhook/errors/statuserror.go (ToStatusErr)'

const createPod: WriteFacts = {
  operation: 'CREATE',
  group: '',
  version: 'v1',
  resource: 'pods',
  subresource: '',
  namespaced: true,
  namespaceLabels: {},
  objectLabels: [{}],
}
const pods: WebhookRule = { operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] }
const everything: WebhookRule = { operations: ['*'], apiGroups: ['*'], apiVersions: ['*'], resources: ['*/*'] }

const webhook = (fields: Partial<Webhook> = {}): Webhook => ({ name: 'check.example.com', rules: [pods], ...fields })

describe('Match a rule', () => {
  labTest(
    'needs a match in every list',
    {
      scenario:
        'A rule is about the creation of pods of the version v1. Each of the other writes differs in one thing.',
      rule: 'A rule covers a write only if operations, groups, versions and resources all match.',
      source: RULES,
    },
    () => {
      expect(ruleCovers(pods, createPod)).toBe(true)
      const others: Partial<WriteFacts>[] = [
        { operation: 'DELETE' },
        { group: 'apps' },
        { version: 'v2' },
        { resource: 'services' },
      ]
      for (const other of others)
        expect(ruleCovers(pods, { ...createPod, ...other }), JSON.stringify(other)).toBe(false)
      const more = { ...pods, operations: ['UPDATE', 'CREATE'], resources: ['services', 'pods'] }
      expect(ruleCovers(more, createPod), 'one matching item in each list').toBe(true)
    },
  )

  labTest(
    'matches everything with a *',
    {
      scenario: 'A rule has a * in each of its lists.',
      rule: 'A * in a list matches every word.',
      source: RULES,
    },
    () => {
      expect(ruleCovers(everything, createPod)).toBe(true)
      expect(ruleCovers(everything, { ...createPod, operation: 'DELETE', group: 'apps', version: 'v9' })).toBe(true)
    },
  )

  labTest(
    'tells an object from its subresources',
    {
      scenario: 'Somebody updates pods/status. The rules have different resources.',
      rule: 'Without a slash, a resource stands only for the object itself. Each half can be a *.',
      source: RULES,
    },
    () => {
      const covers = (resource: string, subresource: string) =>
        ruleCovers({ ...pods, resources: [resource] }, { ...createPod, subresource })
      const matching = ['pods', '*', 'pods/status', '*/status', 'pods/*', '*/*', 'pods/log', 'services/status']
      expect(matching.filter((resource) => covers(resource, 'status'))).toEqual([
        'pods/status',
        '*/status',
        'pods/*',
        '*/*',
      ])
      expect(matching.filter((resource) => covers(resource, ''))).toEqual(['pods', '*', 'pods/*', '*/*'])
    },
  )

  labTest(
    'respects the scope',
    {
      scenario: 'Rules for all resources have the scopes Namespaced, Cluster and *. One has none.',
      rule: 'Namespaced stands for objects in a namespace, Cluster for all others. A missing scope means *.',
      source: RULES,
    },
    () => {
      const scopes = ['Namespaced', 'Cluster', '*', undefined]
      const covering = (namespaced: boolean) =>
        scopes.filter((scope) => ruleCovers({ ...everything, ...(scope && { scope }) }, { ...createPod, namespaced }))
      expect(covering(true)).toEqual(['Namespaced', '*', undefined])
      expect(covering(false)).toEqual(['Cluster', '*', undefined])
    },
  )
})

describe('Choose the webhooks', () => {
  labTest(
    'asks a webhook if one of its rules covers the write',
    {
      scenario: 'A webhook has a rule for Services and one for pods. Another webhook has no rules.',
      rule: 'One matching rule is enough. A webhook without rules is never asked.',
      source: RULES,
    },
    () => {
      const rules = [{ ...pods, resources: ['services'] }, pods]
      expect(webhookConcerns(webhook({ rules }), createPod)).toBe(true)
      expect(webhookConcerns(webhook({ rules: [rules[0]!] }), createPod)).toBe(false)
      expect(webhookConcerns(webhook({ rules: [] }), createPod)).toBe(false)
    },
  )

  labTest(
    'selects objects by the labels of their namespace',
    {
      scenario: 'A webhook wants only namespaces with the label team=a. A node is in no namespace.',
      rule: 'The namespace selector never excludes objects that have no namespace.',
      source: SELECTORS,
    },
    () => {
      const teamA = webhook({ rules: [everything], namespaceSelector: { matchLabels: { team: 'a' } } })
      expect(webhookConcerns(teamA, { ...createPod, namespaceLabels: { team: 'a' } })).toBe(true)
      expect(webhookConcerns(teamA, { ...createPod, namespaceLabels: { team: 'b' } })).toBe(false)
      const createNode: WriteFacts = { ...createPod, resource: 'nodes', namespaced: false, namespaceLabels: undefined }
      expect(webhookConcerns(teamA, createNode)).toBe(true)
    },
  )

  labTest(
    'selects objects by their new or their old labels',
    {
      scenario: 'A webhook wants only objects with the label checked=yes. An update removes this label.',
      rule: 'The object selector must match the new or the old object. Otherwise, users could escape from the webhook.',
      source: SELECTORS,
    },
    () => {
      const checked = webhook({ objectSelector: { matchLabels: { checked: 'yes' } } })
      expect(webhookConcerns(checked, { ...createPod, objectLabels: [{}, { checked: 'yes' }] })).toBe(true)
      expect(webhookConcerns(checked, { ...createPod, objectLabels: [{ checked: 'yes' }, {}] })).toBe(true)
      expect(webhookConcerns(checked, { ...createPod, objectLabels: [{ checked: 'no' }, {}] })).toBe(false)
    },
  )
})

describe('Read the answer', () => {
  labTest(
    'refuses what the webhook does not allow, and says why',
    {
      scenario: 'A webhook answers with allowed: false, and a status with a message, only a reason, or nothing.',
      rule: 'The message names the webhook. It contains the message of the status, or else its reason.',
      source: ANSWERS,
    },
    () => {
      const refusal = (status?: object) =>
        refusalOf(webhook(), { response: { allowed: false, ...(status && { status }) } })
      const start = 'admission webhook "check.example.com" denied the request'
      expect(refusal({ code: 403, reason: 'Forbidden', message: 'no owner' })).toEqual({
        code: 403,
        message: `${start}: no owner`,
      })
      expect(refusal({ reason: 'Forbidden' })).toEqual({ code: 400, message: `${start}: Forbidden` })
      expect(refusal()).toEqual({ code: 400, message: `${start} without explanation` })
      expect(refusal({ code: 200, message: 'ok' }), 'a refusal is never a success').toMatchObject({ code: 400 })
      expect(refusalOf(webhook(), { response: { allowed: true } })).toBeUndefined()
    },
  )

  labTest(
    'lets the failure policy decide if there is no answer',
    {
      scenario: 'A webhook cannot be reached. Its failure policy is Fail, Ignore, or missing.',
      rule: 'Only with Ignore does the write continue without an answer.',
      source: 'apiserver pkg/admission/plugin/webhook/validating/dispatcher.go (Dispatch)',
    },
    () => {
      const answer = { problem: 'failed to call webhook: connection refused' }
      const message = 'failed calling webhook "check.example.com": failed to call webhook: connection refused'
      expect(refusalOf(webhook({ failurePolicy: 'Fail' }), answer)).toEqual({ code: 500, message })
      expect(refusalOf(webhook(), answer)).toEqual({ code: 500, message })
      expect(refusalOf(webhook({ failurePolicy: 'Ignore' }), answer)).toBeUndefined()
      const no = { response: { allowed: false } }
      expect(refusalOf(webhook({ failurePolicy: 'Ignore' }), no), 'a no is an answer').toBeDefined()
    },
  )
})
