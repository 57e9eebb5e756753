/** Rules of the steps of lab 2, as the whole server applies them. Each answer is that of kube-apiserver 1.32.3. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'
import { define, widgetDefinition } from './testing/definitions.ts'
import { type InMemoryHandler, startHandler } from './testing/handler-in-memory.ts'

const CORE = 'v1/namespaces/default'
const DEPLOYMENTS = 'apps/v1/namespaces/default/deployments'
const WIDGETS = 'example.com/v1/namespaces/default/widgets'
const labels = { app: 'web' }
const onHost = { hostNetwork: true, containers: [{ name: 'c', image: 'web:1', ports: [{ containerPort: 80 }] }] }
const deployment = (name: string, podSpec: object, more: object = {}) => ({
  metadata: { name },
  spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: podSpec }, ...more },
})

let handler: InMemoryHandler
beforeAll(async () => {
  handler = await startHandler(createSimEtcdStore())
  await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
  const embedded = { 'x-kubernetes-embedded-resource': true, 'x-kubernetes-preserve-unknown-fields': true }
  await define(handler, widgetDefinition({ type: 'object', ...embedded }))
})
afterAll(() => handler.stop())

it('gives hostPorts to a pod in the network of the host, and not to a template', async () => {
  const chosen = { name: 'i', image: 'web:1', ports: [{ containerPort: 81 }, { containerPort: 82, hostPort: 82 }] }
  const spec = { ...onHost, initContainers: [chosen] }
  const pod = await handler.send('POST', `${CORE}/pods`, { metadata: { name: 'host' }, spec })
  expect(pod.object.spec).toMatchObject({
    containers: [{ ports: [{ hostPort: 80 }] }],
    initContainers: [{ ports: [{ hostPort: 81 }, { hostPort: 82 }] }],
  })
  const { code, object } = await handler.send('POST', DEPLOYMENTS, deployment('host', onHost))
  expect(code).toBe(201)
  expect(object).not.toHaveProperty('spec.template.spec.containers.0.ports.0.hostPort')
})

it('keeps the defaults with which an earlier version has stored a template, so that no pod is replaced', async () => {
  const image = `web:latest@sha256:${'a'.repeat(64)}`
  const container = { name: 'c', image, imagePullPolicy: 'IfNotPresent', ports: [{ containerPort: 80, hostPort: 80 }] }
  const stored = await handler.send('POST', DEPLOYMENTS, deployment('old', { ...onHost, containers: [container] }))
  const manifest = deployment('old', { ...onHost, containers: [{ name: 'c', image, ports: [{ containerPort: 80 }] }] })
  const applied = await handler.send('STRATEGIC', `${DEPLOYMENTS}/old`, manifest)
  expect(applied.object.spec).toEqual(stored.object.spec)
})

it('raises the generation for the status of a custom kind without /status', async () => {
  await handler.send('POST', WIDGETS, { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'plain' } })
  const { object } = await handler.send('PATCH', `${WIDGETS}/plain`, { status: { seen: 1 } })
  expect(object.metadata?.generation).toBe(2)
})

it('removes unknown fields from the metadata of an embedded object', async () => {
  const spec = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a', colour: 'red' } }
  const widget = { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'embeds' }, spec }
  const { object, warnings } = await handler.send('POST', WIDGETS, widget)
  expect(object.spec).toEqual({ ...spec, metadata: { name: 'a' } })
  expect(warnings.join()).toContain('spec.metadata.colour')
})

it('takes another uid for a failed precondition in a PUT, and for an invalid change in a patch', async () => {
  await handler.send('POST', `${CORE}/configmaps`, { metadata: { name: 'uid' } })
  const change = { metadata: { name: 'uid', uid: 'other' } }
  expect((await handler.send('PUT', `${CORE}/configmaps/uid`, change)).code).toBe(409)
  expect((await handler.send('PATCH', `${CORE}/configmaps/uid`, change)).code).toBe(422)
})

it('names the namespace and the resource in a refusal', async () => {
  const refusalOf = async (path: string) => (await handler.send('GET', path, undefined, 'anna')).object.message
  expect(await refusalOf('v1/namespaces/socks/status')).toMatch(/in the namespace "socks"$/)
  expect(await refusalOf(`${CORE}/pods/web/log`)).toMatch(/^pods "web" is forbidden: .* resource "pods\/log"/)
})

it('leaves 0 replicas out of a Scale, and sorts its selector by key', async () => {
  onlyForOurSolution(2, 'that a Scale leaves 0 out')
  const selector = { matchLabels: labels, matchExpressions: [{ key: 'A', operator: 'DoesNotExist' }] }
  await handler.send('POST', DEPLOYMENTS, deployment('none', onHost, { replicas: 0, selector }))
  const { object } = await handler.send('GET', `${DEPLOYMENTS}/none/scale`)
  expect([object.spec, object.status]).toEqual([{}, { replicas: 0, selector: '!A,app=web' }])
})
