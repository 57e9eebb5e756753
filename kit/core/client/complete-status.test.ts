import { expect, it, onTestFinished } from 'vitest'
import { startSimApiServer } from '#simulators/api-server.ts'
import type { Pod } from '../api/objects.ts'
import { resources } from '../api/resources.ts'
import { createStatusCompleter } from './complete-status.ts'

const ref = { namespace: 'default', name: 'web' }

async function startCompleter() {
  const server = await startSimApiServer()
  onTestFinished(() => server.stop())
  const plain = server.client()
  await plain.create<Pod>(resources.pods, { metadata: ref })
  const { client } = createStatusCompleter<Pod>(plain, resources.pods, async (_, report) => ({ ...report }))
  const storedStatus = async () => (await plain.get<Pod>(resources.pods, ref)).status
  return { client, storedStatus }
}

it('writes a status that the component has changed in place since its last report', async () => {
  const { client, storedStatus } = await startCompleter()
  const ready = { type: 'Ready', status: 'True' }
  const pod = { metadata: ref, status: { conditions: [ready] } }
  await client.update(resources.pods, pod, 'status')
  ready.status = 'False'
  await client.update(resources.pods, pod, 'status')
  expect(await storedStatus()).toEqual({ conditions: [{ type: 'Ready', status: 'False' }] })
})

it('writes an answer that the component has changed, and sends back', async () => {
  const { client, storedStatus } = await startCompleter()
  const answer = await client.update<Pod>(resources.pods, { metadata: ref, status: { phase: 'Pending' } }, 'status')
  answer.status!.phase = 'Running'
  await client.update(resources.pods, answer, 'status')
  expect(await storedStatus()).toEqual({ phase: 'Running' })
})
