/**
 * Clients write through both servers, which crash now and then. No confirmed write may be lost, and a watcher must stay
 * right.
 */

import type { Item } from '#apiserver/given/small/api.ts'
import { about } from '#simulation/judge/finding.ts'
import { createRandom } from '#simulators/random.ts'
import { create, get, label, list, pod, remove, watch } from './requests.ts'
import { startWatcher } from './watcher.ts'
import type { ApiServerWorld, Request } from './world.ts'

export async function playRandomRun(world: ApiServerWorld): Promise<void> {
  const { judge } = world
  const random = createRandom(judge.seed, 0)
  const selectors = { labelSelector: 'app=web' }
  const copy = new Map<string, string>()
  let { resourceVersion } = (await world.ask(list('pods', selectors))).metadata
  await world.ask(create('pods', pod('shared', { labels: { app: 'web' } })))
  const labelings = new Map<string, Request>()
  const others: Request[] = []

  for (let life = 0; life < 4; life++) {
    const server = random.pick(['A', 'B'] as const)
    const watcher = await startWatcher(world, watch('pods', resourceVersion, selectors), server)
    for (let round = 0; round < 6; round++) {
      const key = `label-${life}-${round}`
      const name = random.pick(['a', 'b'])
      const app = random.pick(['web', 'web', 'db'])
      const other = random.pick([
        create('pods', pod(name, { labels: { app } })),
        label(`pods/${name}`, { app }),
        remove(`pods/${name}`),
      ])
      labelings.set(key, world.send(label('pods/shared', { [key]: 'set' }), random.pick(['A', 'B'])))
      others.push(world.send(other, random.pick(['A', 'B'])))
      await judge.run(random.below(15))
    }
    if (life < 3) {
      judge.note(`server ${server} crashes, and starts again`)
      world.restart(server)
    } else {
      for (const request of [...labelings.values(), ...others]) await world.end(request)
      await judge.run(1_000)
    }
    for (const { type, object } of watcher.events) {
      const { name, resourceVersion: version } = object.metadata
      if (Number(version) <= Number(resourceVersion))
        judge.fail(about(watcher.id, `"${watcher.text}" has sent version ${version} after version ${resourceVersion}.`))
      if ((type === 'ADDED') === copy.has(name)) {
        const state = copy.has(name) ? 'has it already' : 'does not have it'
        judge.fail(
          about(
            watcher.id,
            `"${watcher.text}" has sent ${type} ${name} with version ${version}, but the client ${state}.`,
          ),
        )
      }
      resourceVersion = version
      if (type === 'DELETED') copy.delete(name)
      else copy.set(name, version)
    }
  }

  const { labels = {} } = (await world.ask(get('pods/shared'))).metadata
  for (const [key, request] of labelings) {
    if (request.refusal?.reason !== 'Timeout') await world.answerTo(request)
    if (!request.refusal && !labels[key])
      judge.fail(about(request.id, `"${request.text}" was confirmed, but the pod does not have this label.`))
  }
  const listed = (await world.ask(list('pods', selectors))).items as Item[]
  const versions = Object.fromEntries(listed.map(({ metadata }) => [metadata.name, metadata.resourceVersion]))
  world.expectSame("the watcher's copy, with the version of each pod,", Object.fromEntries(copy), versions)
}
