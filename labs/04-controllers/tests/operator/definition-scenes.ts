/** Stage 1: the operator defines the kind Website. */
import { WEBSITES, type Website } from '#controllers/given/operator/website.ts'
import type { CustomResourceDefinition } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { describeError } from '#kit/contracts/log.ts'
import type { Judge } from '#simulation/judge/judge.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { DEFINITION, OperatorWorld, type StartOperator, startWorld } from './world.ts'

const DEFINITIONS = 'Kubernetes documentation, "Extend the Kubernetes API with CustomResourceDefinitions"'

export function definitionScenes(start: StartOperator): Scene[] {
  return [
    {
      title: 'defines the kind Website',
      scenario: 'The operator starts in a new cluster. Then users create Websites, some of them with mistakes.',
      rule:
        'The schema requires the string spec.html, and spec.replicas is at least 0, and 1 by default. The status is a ' +
        'subresource, and the schema names its two fields.',
      source: DEFINITIONS,
      play: async (judge) => checkDefinition(judge, await startWorld(judge, start)),
    },
    {
      title: 'brings an older definition up to date',
      scenario:
        'An earlier version of the operator has defined Websites without replicas and without a status. Now yours ' +
        'starts.',
      rule:
        'Only the first start finds an empty cluster. Each later one finds a definition, and corrects it without ' +
        'deleting it.',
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
  ]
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
  const wrongCounts = [-1, 1.5].map((replicas) => ({ html: 'open', replicas }))
  for (const wrong of [undefined, { replicas: 1 }, { html: 404 }, ...wrongCounts]) {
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
      `The status ${JSON.stringify(status)} was stored as ${JSON.stringify(stored.status)}. ` +
        'The API server drops fields that the schema does not name.',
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
