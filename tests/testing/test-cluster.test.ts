/** The retries of tests forgive an election of etcd, and nothing else. The tests share one count, in this order. */
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { despiteElections } from './test-cluster.ts'

const TIMED_OUT = 'Error from server: etcdserver: request timed out'
const NOT_FOUND = 'Error from server (NotFound): pods "web" not found'

/** A command that fails with these errors, and then succeeds. */
function failing(command: string, ...errors: string[]): () => Promise<string> {
  return async () => {
    if (errors.length > 0) throw new Error(`Command failed: ${command}\n${errors.shift()}`)
    return 'done'
  }
}

beforeAll(() => void vi.spyOn(console, 'warn').mockImplementation(() => {}))
afterAll(() => void vi.restoreAllMocks())

it('takes NotFound after a retry for success only in a deletion', async () => {
  expect(await despiteElections(failing('kubectl delete pod web', TIMED_OUT, NOT_FOUND))).toBeUndefined()
  await expect(despiteElections(failing('kubectl get pod web', TIMED_OUT, NOT_FOUND))).rejects.toThrow('NotFound')
  await expect(despiteElections(failing('kubectl delete pod web', NOT_FOUND))).rejects.toThrow('NotFound')
})

it('fails on an etcd that loses each first request', async () => {
  const request = () => despiteElections(failing('kubectl get pods', TIMED_OUT))
  expect(await request()).toBe('done')
  const twentyMore = async () => {
    for (let count = 0; count < 20; count++) await request()
  }
  await expect(twentyMore()).rejects.toThrow('etcd has lost 11 requests of this test file')
})
