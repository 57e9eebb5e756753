/** Typed clients of Go send protobuf, also to a server that does not have their kind. */
import { expect, it, onTestFinished } from 'vitest'
import { startPlainServer } from '../testing/plain-server.ts'

/** The envelope of an empty object with the version networking.k8s.io/v1 and the kind Widget. */
const WIDGET = 'k8s\x00\x0a\x1e\x0a\x14networking.k8s.io/v1\x12\x06Widget\x12\x00'

it('answers 404 for a body whose kind is not served, and 400 where the path has another kind', async () => {
  const server = await startPlainServer()
  onTestFinished(server.stop)
  const headers = { Authorization: 'Bearer admin', 'Content-Type': 'application/vnd.kubernetes.protobuf' }
  const post = (path: string) => fetch(server.url + path, { method: 'POST', headers, body: WIDGET })

  expect((await post('/apis/networking.k8s.io/v1/widgets')).status).toBe(404)
  expect((await post('/apis/networking.k8s.io/v1/ingressclasses')).status).toBe(400)
})
