/** The first stages: what an operator does while nothing goes wrong. Each needs only what the stages before it ask for. */
import { WEBSITES, type Website } from '#controllers/given/operator/website.ts'
import type { ConfigMap, CustomResourceDefinition, Deployment } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { describeError } from '#kit/contracts/log.ts'
import type { Judge } from '#simulation/judge/judge.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import {
  CHILDREN,
  find,
  hasChildren,
  hasNoRecord,
  hasRecord,
  hasStatus,
  isComplete,
  isGone,
  type WebsiteCheck,
} from './checks.ts'
import { DEFINITION, OperatorWorld, type StartOperator } from './world.ts'

const SHOP = 'default/shop'
const BLOG = 'default/blog'
const DEFINITIONS = 'Kubernetes documentation, "Extend the Kubernetes API with CustomResourceDefinitions"'
const CONVENTIONS = 'Kubernetes API conventions'
const FINALIZERS = 'Kubernetes documentation, "Finalizers"'

export async function startWorld(judge: Judge, start: StartOperator, nodes = 0): Promise<OperatorWorld> {
  const world = await OperatorWorld.create(judge, start, nodes)
  await world.start()
  return world
}

export function featureStages(start: StartOperator): Record<string, Scene[]> {
  return {
    'A definition': [
      {
        title: 'defines the kind Website',
        scenario: 'The operator starts in a new cluster. Then users create Websites, some of them with mistakes.',
        rule: 'The schema requires spec.html, and spec.replicas is at least 0, and 1 by default. The status is a subresource, and the schema names its two fields.',
        source: DEFINITIONS,
        play: async (judge) => checkDefinition(judge, await startWorld(judge, start)),
      },
      {
        title: 'brings an older definition up to date',
        scenario:
          'An earlier version of the operator has defined Websites without replicas and without a status. Now yours starts.',
        rule: 'Only the first start finds an empty cluster. Each later one finds a definition, and corrects it without deleting it.',
        source: DEFINITIONS,
        async play(judge) {
          const world = await OperatorWorld.create(judge, start)
          const { metadata } = await world.cluster.client.create(resources.customResourceDefinitions, OLD_DEFINITION)
          await world.start()
          if (world.cluster.get(resources.customResourceDefinitions, DEFINITION)?.metadata.uid !== metadata.uid)
            judge.fail('The operator has deleted the definition. That deletes all Websites, too.')
          await checkDefinition(judge, world)
        },
      },
    ],

    Children: [
      {
        title: 'creates the children, and keeps them as the spec says',
        scenario:
          'A user creates three Websites, two of them with the same name in different namespaces. Then one is changed, and deleted.',
        rule: 'A Website has a ConfigMap, a Deployment and a Service with its name. They follow its spec, and name it as their controller, so that the garbage collector deletes them with it.',
        source: 'Kubernetes documentation, "Owners and Dependents"',
        async play(judge) {
          const world = await startWorld(judge, start)
          const keys = [SHOP, BLOG, 'kube-public/shop']
          for (const key of keys) await world.create(key, `page of ${key}`)
          await world.expect(hasChildren, ...keys)
          await world.change(SHOP, { spec: { html: 'closed', replicas: 0 } })
          await world.expect(hasChildren, ...keys)
          await world.delete(SHOP)
          await world.expect(isGone, SHOP)
        },
      },
      {
        title: 'repairs children that somebody deletes or changes',
        scenario:
          'The Website stays as it is. A user deletes each of its children in turn, and then edits each of them.',
        rule: 'What exists can change while the spec does not. The operator makes the children right again in both cases.',
        source: 'Kubernetes documentation, "Controllers"',
        async play(judge) {
          const world = await startWorld(judge, start)
          await world.create(SHOP, 'open')
          await world.expect(hasChildren, SHOP)
          for (const resource of CHILDREN) {
            await world.delete(SHOP, resource)
            await world.expect(hasChildren, SHOP)
          }
          await world.change(SHOP, { data: { 'index.html': 'graffiti' } }, resources.configMaps)
          await world.change(SHOP, { spec: { replicas: 2 } }, resources.deployments)
          await world.change(SHOP, { spec: { ports: [{ port: 81 }] } }, resources.services)
          await world.expect(hasChildren, SHOP)
        },
      },
      {
        title: 'goes on with the others when a Website cannot be built',
        scenario:
          'The Website "1st" has a name that no Service may have. For "blog", a ConfigMap with this name exists, and belongs to a user. "shop" is fine.',
        rule: 'A failure with one Website never stops the others. An operator changes only objects that its Website controls.',
        source: 'kubernetes sample-controller, syncHandler',
        async play(judge) {
          const world = await startWorld(judge, start)
          const notes = { metadata: { name: 'blog' }, data: { 'index.html': 'private notes' } }
          const { metadata } = await world.cluster.client.create<ConfigMap>(resources.configMaps, notes)
          judge.note(`a user creates ConfigMap ${BLOG}, without an owner`)
          const endCheck = judge.always(() =>
            find(world, resources.configMaps, BLOG)?.metadata.resourceVersion === metadata.resourceVersion
              ? undefined
              : `The operator has changed the ConfigMap ${BLOG}, which no Website owns.`,
          )
          for (const key of ['default/1st', BLOG, SHOP]) await world.create(key, 'open')
          await world.expect(hasChildren, SHOP)
          endCheck()
          await world.delete(BLOG, resources.configMaps)
          await world.expect(hasChildren, BLOG)
          await world.delete('default/1st')
          await world.expect(isGone, 'default/1st')
        },
      },
    ],

    Status: [
      {
        title: 'reports the generation that it has applied, and the servers that are ready',
        scenario:
          'A Website gets two web servers. Then the user asks for a new page and a third server, which starts only later.',
        rule: 'status.observedGeneration names a generation only when its spec is in the children. status.readyReplicas follows the Deployment.',
        source: CONVENTIONS,
        async play(judge) {
          const world = await startWorld(judge, start, 1)
          await world.create(SHOP, 'open', 2)
          await world.expect(hasReady(2), SHOP)
          await world.fault('the scheduler stops, so new pods wait', { type: 'stop', component: 'kube-scheduler' })
          await world.change(SHOP, { spec: { html: 'sale', replicas: 3 } })
          await world.expect(hasReady(2), SHOP)
          await world.fault('the scheduler starts again', { type: 'start', component: 'kube-scheduler' })
          await world.expect(hasReady(3), SHOP)
          await world.change(SHOP, { spec: { replicas: 0 } })
          await world.expect(hasReady(0), SHOP)
        },
      },
    ],

    'A finalizer': [
      {
        title: 'keeps one DNS record for each Website, until the Website is deleted',
        scenario:
          'Two Websites are created. The Service of one is deleted, and comes back with another address. Then this Website is deleted.',
        rule: "Each Website has exactly one record, with its Service's cluster IP. The record is gone before the Website is.",
        source: FINALIZERS,
        async play(judge) {
          const world = await startWorld(judge, start)
          for (const key of [SHOP, BLOG]) await world.create(key, 'open')
          await world.expect(isComplete, SHOP, BLOG)
          await world.delete(SHOP, resources.services)
          await world.expect(isComplete, SHOP)
          await world.delete(SHOP)
          await world.expect(isGone, SHOP)
          await world.expect(hasRecord, BLOG)
        },
      },
      {
        title: 'waits for a provider that is down, and leaves other finalizers alone',
        scenario:
          'While the DNS provider is down, one Website is deleted and one is created. A third one has a finalizer of another controller, and is deleted later.',
        rule: 'A call that fails is tried again, although no event asks for it. The operator removes only its own finalizer, and only when the record is gone.',
        source: FINALIZERS,
        async play(judge) {
          const world = await startWorld(judge, start)
          for (const key of [SHOP, BLOG]) await world.create(key, 'open')
          await world.expect(isComplete, SHOP, BLOG)
          world.dns.isDown = true
          judge.note('the DNS provider is down')
          await world.delete(SHOP)
          await world.create('default/news', 'open')
          await judge.run(5_000)
          world.dns.isDown = false
          judge.note('the DNS provider is back')
          await world.expect(isGone, SHOP)
          await world.expect(isComplete, 'default/news')
          await world.setOtherFinalizer(BLOG, true)
          await world.delete(BLOG)
          await world.expect(hasNoRecord, BLOG)
          await world.setOtherFinalizer(BLOG, false)
          await world.expect(isGone, BLOG)
        },
      },
    ],

    'At rest': [
      {
        title: 'writes nothing while everything is right',
        scenario: 'A Website is complete, and nothing happens for five minutes. Then the operator is restarted.',
        rule: 'At rest, an operator sends no write, not even one that changes nothing. A restart changes nothing.',
        source: 'Kubernetes documentation, "Controllers"',
        async play(judge) {
          const world = await startWorld(judge, start)
          await world.create(SHOP, 'open')
          await world.expect(isComplete, SHOP)
          await judge.run(15_000)
          judge.note('everything is right')
          const requests = world.requests.length
          const writes = world.writes.length
          await world.cluster.runUntil(() => world.requests.length > requests, 300_000)
          const request = world.requests[requests]
          if (request) judge.fail(`Everything is right, and the operator still sends a request: ${request}.`)
          await world.fault('the operator is restarted', { type: 'crash', component: 'operator' })
          await judge.run(15_000)
          const write = world.writes[writes]
          if (write) judge.fail(`Everything was right, and after its restart the operator ${write}.`)
        },
      },
    ],
  }
}

function hasReady(wanted: number): WebsiteCheck {
  return (observed, key) => {
    const ready = find<Deployment>(observed, resources.deployments, key)?.status?.readyReplicas ?? 0
    const waiting = ready === wanted ? undefined : `The Deployment ${key} has ${ready} ready replicas, not ${wanted}.`
    return hasChildren(observed, key) ?? waiting ?? hasStatus(observed, key)
  }
}

/** Judges the definition by what the API server does with it. */
async function checkDefinition(judge: Judge, world: OperatorWorld): Promise<void> {
  await world.fault('the operator is stopped, so that only its definition acts', {
    type: 'stop',
    component: 'operator',
  })
  const { client } = world.cluster
  const create = (name: string, spec?: object) => client.create(WEBSITES, { metadata: { name }, spec })
  const refused = (error: unknown) => judge.fail(`The API server refuses a right Website: ${describeError(error)}`)

  const created = await create('shop', { html: 'open' }).catch(refused)
  const { spec } = created as unknown as Website
  if (spec?.html !== 'open' || spec.replicas !== 1)
    judge.fail(
      `The spec {"html":"open"} was stored as ${JSON.stringify(spec)}. It must keep html, and get replicas: 1.`,
    )
  for (const wrong of [undefined, { replicas: 1 }, { html: 'open', replicas: -1 }, { html: 'open', replicas: 1.5 }]) {
    const accepted = await create('wrong', wrong).catch(() => undefined)
    if (accepted)
      judge.fail(`The API server accepts a Website with ${wrong ? `the spec ${JSON.stringify(wrong)}` : 'no spec'}.`)
  }
  const status = { observedGeneration: 1, readyReplicas: 2 }
  const place = { namespace: 'default', name: 'shop', subresource: 'status' }
  const stored = await client
    .patch<Website>(WEBSITES, place, 'application/merge-patch+json', { status })
    .catch((error: unknown) => judge.fail(`Websites have no subresource "status": ${describeError(error)}`))
  if (stored.status?.observedGeneration !== 1 || stored.status.readyReplicas !== 2)
    judge.fail(
      `The status ${JSON.stringify(status)} was stored as ${JSON.stringify(stored.status)}. The API server drops fields that the schema does not name.`,
    )
}

const OLD_DEFINITION: CustomResourceDefinition = {
  metadata: { name: DEFINITION },
  spec: {
    group: WEBSITES.group,
    scope: 'Namespaced',
    names: { kind: WEBSITES.kind, plural: WEBSITES.plural },
    versions: [
      {
        name: WEBSITES.version,
        served: true,
        storage: true,
        schema: {
          openAPIV3Schema: {
            type: 'object',
            properties: { spec: { type: 'object', properties: { html: { type: 'string' } } } },
          },
        },
      },
    ],
  },
}
