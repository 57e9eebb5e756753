/** Inputs for which the tests of lab 2 accept several answers. Here, the solution keeps to that of Kubernetes. */
import { beforeEach, expect, it } from 'vitest'
import { ANONYMOUS, authenticate } from '#apiserver/auth/authenticate.ts'
import { nodeMay } from '#apiserver/auth/node-authorizer.ts'
import { attributes } from '#apiserver/given/auth/rule-cover.ts'
import { deploymentSpecWithDefaults } from '#apiserver/kinds/deployment.ts'
import { updatedMetadata } from '#apiserver/metadata.ts'
import { resourceVerb } from '#apiserver/request-info.ts'
import { parseFieldSelector } from '#apiserver/selectors/field-selector.ts'
import { parseLabelSelector } from '#apiserver/selectors/label-selector.ts'
import { validateSelectorAndTemplate } from '#apiserver/validation/template.ts'
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'

beforeEach(() => onlyForOurSolution(2, 'the answer of Kubernetes for this input'))

// apimachinery pkg/fields/selector.go (UnescapeValue)
it.each(['a=b=c', 'a!=b=c', 'a=b!=c', String.raw`a=b\\=c`, String.raw`a=b\c`])(
  'refuses the field selector %s',
  (text) => {
    expect(() => parseFieldSelector(text)).toThrow(expect.objectContaining({ code: 400 }))
  },
)

it.each([
  ['=x', "found '=', expected: identifier"],
  ['a=b,', "found '', expected: identifier after ','"],
])('says what the label selector %s lacks', (text, message) => {
  expect(() => parseLabelSelector(text)).toThrow(message)
})

// apiserver pkg/authentication/request/bearertoken
it('takes an empty token for none', () => {
  expect(authenticate({ bearerToken: '' }, new Map())).toEqual(ANONYMOUS)
})

it('takes ?watch=True, as Python writes it, for a watch', () => {
  expect(resourceVerb({ method: 'GET', query: { watch: ['True'] } }, '')).toBe('watch')
})

it('ignores empty fields in an update, and those that a user cannot set', () => {
  const old = { metadata: { name: 'web', namespace: 'shop', uid: 'uid-1', resourceVersion: '7' } } as Stored<ApiObject>
  const metadata = { name: '', namespace: '', uid: '', resourceVersion: '', selfLink: '/x', generation: 9 }
  expect(updatedMetadata({ metadata }, old, { resource: resources.pods })).toEqual(old.metadata)
})

it('leaves a rollingUpdate beside the strategy Recreate for validation to refuse', () => {
  const strategy = { type: 'Recreate', rollingUpdate: { maxSurge: 1 } }
  expect(deploymentSpecWithDefaults({ selector: {}, template: {}, strategy }).strategy).toEqual(strategy)
})

it('refuses a template without a spec', () => {
  const labels = { app: 'web' }
  expect(validateSelectorAndTemplate({ matchLabels: labels }, { metadata: { labels } }, 'Always')).not.toEqual([])
})

it('says "unable to parse requirement" only for an error inside a requirement', () => {
  expect(() => parseLabelSelector('a b')).toThrow(/^unable to parse requirement: found 'b'/)
  expect(() => parseLabelSelector('a=b c')).toThrow(/^found 'c'/)
})

it.each([
  { verb: 'delete', resource: 'nodes', name: 'node-1' },
  { verb: 'list', resource: 'endpoints', namespace: 'shop' },
  { verb: 'list', resource: 'persistentvolumeclaims', namespace: 'shop', name: 'disk' },
])('does not let a kubelet $verb $resource', (request) => {
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'disk' } }]
  const pod = { metadata: { name: 'web', namespace: 'shop' }, spec: { containers: [], volumes } }
  expect(nodeMay('node-1', attributes(request), [pod])).toBe(false)
})

it('names the resource if an update lacks the resourceVersion that its kind demands', () => {
  const old = { metadata: { name: 'web', uid: 'uid-1', resourceVersion: '7' } } as Stored<ApiObject>
  const kind = { resource: resources.leases, allowUnconditionalUpdate: false }
  expect(() => updatedMetadata({}, old, kind)).toThrow(/^leases.coordination.k8s.io "web" is invalid/)
})
