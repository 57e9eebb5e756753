/** Step 2.18 ★: admission webhooks, and which writes concern them. */
import { describe, expect } from 'vitest'
import type { Webhook, WebhookRule, WriteFacts } from '#apiserver/admission/webhooks.ts'
import * as webhooksModule from '#apiserver/admission/webhooks.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteRule } from '#testing/lab-test.ts'
import { expectRows } from './fixtures.ts'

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
      expectRows(
        (other: Partial<WriteFacts>) => ruleCovers(pods, { ...createPod, ...other }),
        [
          [{ operation: 'CREATE' }, true],
          [{ operation: 'DELETE' }, false],
          [{ group: 'apps' }, false],
          [{ version: 'v1beta1' }, false],
          [{ resource: 'services' }, false],
          [{ resource: 'podsets' }, false],
        ],
      )
      noteRule('In each list, one matching item is enough. A list that is missing or empty has none.')
      const coversPod = (lists: WebhookRule) => ruleCovers({ ...pods, ...lists }, createPod)
      expectRows(coversPod, [
        [{ operations: ['UPDATE', 'CREATE'], resources: ['services', 'pods'] }, true],
        [{ apiGroups: ['apps', ''], apiVersions: ['v2', 'v1'] }, true],
        [{ operations: [] }, false],
      ])
      for (const list of ['operations', 'apiGroups', 'apiVersions', 'resources']) {
        expect(coversPod({ [list]: undefined }), `without ${list}`).toBe(false)
      }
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
      rule: 'Without a slash, an item stands only for the object itself, also if it is "*". Each half can be a *.',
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
      noteRule('An item whose second half is a * covers the object itself, too.')
      expect(matching.filter((resource) => covers(resource, ''))).toEqual(['pods', '*', 'pods/*', '*/*'])
      noteRule('Both halves must match in the same item.')
      const halves = { ...pods, resources: ['pods/log', 'services/status'] }
      expect(
        ruleCovers(halves, { ...createPod, subresource: 'status' }),
        'pods/status, by pods/log and services/status',
      ).toBe(false)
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
      expect(covering(true), 'the scopes that cover a pod').toEqual(['Namespaced', '*', undefined])
      expect(covering(false), 'the scopes that cover a node').toEqual(['Cluster', '*', undefined])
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
      const services = { ...pods, resources: ['services'] }
      expectRows(
        (rules: Webhook['rules']) => webhookConcerns(webhook({ rules }), createPod),
        [
          [[services, pods], true],
          [[services], false],
          [[], false],
          [undefined, false],
        ],
      )
    },
  )

  labTest(
    'selects objects by the labels of their namespace',
    {
      scenario: 'A webhook wants only namespaces with the label team=a. A node is in no namespace.',
      rule: 'The namespace selector must match namespaceLabels, also if they are empty, or are those of a Namespace itself.',
      source: SELECTORS,
    },
    () => {
      const teamA = webhook({ rules: [everything], namespaceSelector: { matchLabels: { team: 'a' } } })
      const asksTeamA = (write: Partial<WriteFacts>) => webhookConcerns(teamA, { ...createPod, ...write })
      expectRows(asksTeamA, [
        [{ namespaceLabels: { team: 'a' } }, true],
        [{ namespaceLabels: { team: 'b' } }, false],
        [{ namespaceLabels: {} }, false],
        [{ resource: 'namespaces', namespaced: false, namespaceLabels: { team: 'b' } }, false],
      ])
      noteRule('The namespace selector never excludes objects that have no namespace.')
      expectRows(asksTeamA, [[{ resource: 'nodes', namespaced: false, namespaceLabels: undefined }, true]])
    },
  )

  labTest(
    'lets nobody get around a webhook by changing a label',
    {
      scenario:
        'A webhook wants only objects with the label checked=yes. Updates remove, add or change this label, or never have it.',
      rule: 'No object enters or leaves the selection of a webhook unseen. Objects outside of it do not concern the webhook.',
      source: SELECTORS,
    },
    () => {
      const objectSelector = { matchLabels: { checked: 'yes' } }
      const checked = webhook({ rules: [everything], objectSelector })
      expectRows(
        (write: Partial<WriteFacts>) => webhookConcerns(checked, { ...createPod, ...write }),
        [
          [{ objectLabels: [{}, { checked: 'yes' }] }, true],
          [{ objectLabels: [{ checked: 'yes' }, {}] }, true],
          [{ objectLabels: [{ checked: 'yes' }, { checked: 'no' }] }, true],
          [{ objectLabels: [{ checked: 'no' }, { checked: 'yes' }] }, true],
          [{ objectLabels: [{ checked: 'no' }, {}] }, false],
          [{ resource: 'nodes', namespaced: false, namespaceLabels: undefined, objectLabels: [{}] }, false],
        ],
      )
      noteRule(
        'A rule and both selectors must match. Here, the webhook wants new pods with checked=yes, in namespaces with team=a.',
      )
      const both = webhook({ objectSelector, namespaceSelector: { matchLabels: { team: 'a' } } })
      const matching = { ...createPod, namespaceLabels: { team: 'a' }, objectLabels: [{ checked: 'yes' }] }
      expectRows(
        (other: Partial<WriteFacts>) => webhookConcerns(both, { ...matching, ...other }),
        [
          [{ operation: 'CREATE' }, true],
          [{ namespaceLabels: {} }, false],
          [{ objectLabels: [{}] }, false],
          [{ operation: 'DELETE' }, false],
        ],
      )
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
      expectRows(
        (status?: object) => refusal(status)?.message,
        [
          [{ reason: 'Forbidden', message: 'no owner' }, `${start}: no owner`],
          [{ reason: 'Forbidden' }, `${start}: Forbidden`],
          [{ code: 403 }, `${start} without explanation`],
          [undefined, `${start} without explanation`],
        ],
      )
      noteRule('The error has the code of the status, but never one below 400: a refusal is no success.')
      expectRows(
        (status?: object) => refusal(status)?.code,
        [
          [{ code: 403 }, 403],
          [{ code: 503 }, 503],
          [{ code: 200 }, 400],
          [{ code: 399 }, 400],
          [{ reason: 'Forbidden' }, 400],
          [undefined, 400],
        ],
      )
      noteRule('If the response allows the write, its status does not matter.')
      expectRows(
        (response: webhooksModule.WebhookResponse) => refusalOf(webhook(), { response }),
        [
          [{ allowed: true }, undefined],
          [{ allowed: true, status: { code: 403, message: 'no owner' } }, undefined],
        ],
      )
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
      expectRows(
        (fields: Partial<Webhook>) => refusalOf(webhook(fields), answer),
        [
          [{ failurePolicy: 'Fail' }, { code: 500, message }],
          [{ name: 'check.example.com' }, { code: 500, message }],
          [{ failurePolicy: 'Ignore' }, undefined],
        ],
      )
      noteRule('A no is an answer. The failure policy does not matter for it.')
      const no = { response: { allowed: false } }
      expect(refusalOf(webhook({ failurePolicy: 'Ignore' }), no), 'a no is an answer').toBeDefined()
    },
  )
})
