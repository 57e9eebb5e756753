/** Stage 2: each Website has its ConfigMap, its Deployment and its Service. */
import { WEBSITES, webServer } from '#controllers/given/operator/website.ts'
import type { ConfigMap, Deployment, Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { CHILDREN, find, hasChildren, hasWebServers, isGone, staysUnchanged } from './checks.ts'
import { type StartOperator, startWorld, TIMEOUT_MS } from './world.ts'

const SHOP = 'default/shop'
const BLOG = 'default/blog'

export function childrenScenes(start: StartOperator): Scene[] {
  return [
    {
      title: 'creates the children, and keeps them as the spec says',
      scenario:
        'A user creates three Websites, two of them with the same name in different namespaces. Then one is ' +
        'changed, and deleted.',
      rule:
        'A Website has a ConfigMap, a Deployment and a Service with its name. They follow its spec, and name it as ' +
        'their controller, so that the garbage collector deletes them with it.',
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
      title: 'writes an empty page, too',
      scenario: 'A user sets the html of a Website to the empty text.',
      rule: 'An empty page is a page, too. The ConfigMap has spec.html, whatever it is.',
      source: 'Kubernetes documentation, "Controllers"',
      async play(judge) {
        const world = await startWorld(judge, start)
        await world.create(SHOP, 'open')
        await world.expect(hasChildren, SHOP)
        await world.change(SHOP, { spec: { html: '' } })
        await world.expect(hasChildren, SHOP)
      },
    },
    {
      title: 'repairs children that somebody deletes or changes',
      scenario: 'The Website stays as it is. A user deletes each of its children in turn, and then edits each of them.',
      rule:
        'What exists can change while the spec does not. ' +
        'The operator makes the children right again in both cases.',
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
      title: 'repairs the pod template and the selector',
      scenario:
        'A user gives the Deployment another image. Then the user changes the values in the selector of the ' +
        'Service.',
      rule: 'The operator repairs each field that it has written, not only the page, the replicas and the port.',
      source: 'Kubernetes documentation, "Controllers"',
      async play(judge) {
        const world = await startWorld(judge, start)
        await world.create(SHOP, 'open')
        await world.expect(hasWebServers, SHOP)
        const containers = webServer('shop').containers.map((container) => ({ ...container, image: 'other' }))
        await world.change(SHOP, { spec: { template: { spec: { containers } } } }, resources.deployments)
        await world.expect(hasWebServers, SHOP)
        const labels = Object.keys(find<Service>(world, resources.services, SHOP)!.spec!.selector!)
        const selector = Object.fromEntries(labels.map((label) => [label, 'other']))
        await world.change(SHOP, { spec: { selector } }, resources.services)
        await world.expect(hasChildren, SHOP)
      },
    },
    {
      title: 'leaves the children of an earlier Website with the same name alone',
      scenario:
        'The garbage collector is down. A Website is deleted, and a new one gets its name. Later, the garbage ' +
        'collector is back.',
      rule:
        'An owner is identified by its uid, not by its name. The old children are about to be deleted, so the new ' +
        'Website waits for its own.',
      source: 'Kubernetes documentation, "Owners and Dependents"',
      async play(judge) {
        const world = await startWorld(judge, start)
        const component = 'kube-controller-manager'
        await world.create(SHOP, 'open')
        await world.expect(hasChildren, SHOP)
        const old = find(world, resources.configMaps, SHOP)!.metadata
        await world.fault('the garbage collector stops', { type: 'stop', component })
        await world.delete(SHOP)
        await judge.eventually(() => find(world, WEBSITES, SHOP) && isGone(world, SHOP), TIMEOUT_MS)
        const endCheck = judge.always(() => {
          const now = find(world, resources.configMaps, SHOP)?.metadata
          const isChanged = now?.uid === old.uid && now.resourceVersion !== old.resourceVersion
          return isChanged ? `The operator has changed the ConfigMap ${SHOP} of the deleted Website.` : undefined
        })
        await world.create(SHOP, 'under new management')
        await judge.run(10_000)
        endCheck()
        await world.fault('the garbage collector starts again', { type: 'start', component })
        await world.expect(hasChildren, SHOP)
      },
    },
    {
      title: 'goes on with the others when a Website cannot be built',
      scenario:
        'The Website "my.site" has a name that no Service may have. For "blog", a ConfigMap with this name exists, and ' +
        'belongs to a user. "shop" is fine.',
      rule:
        'A failure with one Website never stops the others. An operator changes only objects that its Website ' +
        'controls.',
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
        for (const key of ['default/my.site', BLOG, SHOP]) await world.create(key, 'open')
        await world.expect(hasChildren, SHOP)
        endCheck()
        await world.delete(BLOG, resources.configMaps)
        await world.expect(hasChildren, BLOG)
        await world.delete('default/my.site')
        await world.expect(isGone, 'default/my.site')
      },
    },
    {
      title: 'leaves the Deployment and the Service of a user alone',
      scenario:
        'A user has a Deployment "blog" and a Service "shop". Then Websites with these names are created, and deleted.',
      rule: 'An operator changes only objects that its Website controls, whatever their kind is.',
      source: 'kubernetes sample-controller, syncHandler',
      async play(judge) {
        const world = await startWorld(judge, start)
        const { client } = world.cluster
        const labels = { app: 'private' }
        const template = { metadata: { labels }, spec: webServer('private') }
        judge.note(`a user creates Deployment ${BLOG} and Service ${SHOP}, without an owner`)
        await client.create<Deployment>(resources.deployments, {
          metadata: { name: 'blog' },
          spec: { replicas: 0, selector: { matchLabels: labels }, template },
        })
        await client.create<Service>(resources.services, {
          metadata: { name: 'shop' },
          spec: { selector: labels, ports: [{ port: 443 }] },
        })
        judge.always(staysUnchanged(world, resources.deployments, BLOG))
        judge.always(staysUnchanged(world, resources.services, SHOP))
        for (const key of [BLOG, SHOP]) await world.create(key, 'open')
        await judge.run(15_000)
        for (const key of [BLOG, SHOP]) await world.delete(key)
        await judge.run(3_000)
      },
    },
  ]
}
