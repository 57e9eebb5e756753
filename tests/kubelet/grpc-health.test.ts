/** Probes over gRPC, against a server with given answers. */
import { Server, ServerCredentials } from '@grpc/grpc-js'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { grpcHealth } from '#kubelet/given/probes/grpc-health.ts'

const server = new Server()
/** The status that the server returns for each service. */
const healthOf: Record<string, number> = { '': 1, shop: 2 }
let port: number

beforeAll(async () => {
  const method = {
    path: '/grpc.health.v1.Health/Check',
    requestStream: false,
    responseStream: false,
    requestSerialize: (bytes: Buffer) => bytes,
    requestDeserialize: (bytes: Buffer) => ({ service: bytes.subarray(2).toString() }),
    responseSerialize: (status: number) => Buffer.from([8, status]),
    responseDeserialize: (bytes: Buffer) => bytes,
  }
  server.addService(
    { check: method },
    {
      check: (call: { request: { service: string } }, answer: (error: null, status: number) => void) =>
        answer(null, healthOf[call.request.service] ?? 3),
    },
  )
  port = await new Promise((resolve, reject) => {
    const insecure = ServerCredentials.createInsecure()
    server.bindAsync('127.0.0.1:0', insecure, (error, bound) => (error ? reject(error) : resolve(bound)))
  })
})
afterAll(() => server.forceShutdown())

it('a gRPC probe succeeds if the service is serving, and reports the reason otherwise', async () => {
  const ask = (service: string) => grpcHealth(`127.0.0.1:${port}`, service, 20)
  expect(await ask('')).toBeUndefined()
  expect(await ask('shop')).toBe('service unhealthy (responded with "NOT_SERVING")')
  expect(await ask('nobody')).toBe('service unhealthy (responded with "SERVICE_UNKNOWN")')
})

it("a gRPC probe fails with upstream's message if nothing listens", async () => {
  expect(await grpcHealth('127.0.0.1:1', '', 1)).toBe(
    'timeout: failed to connect service "127.0.0.1:1" within 1s: context deadline exceeded',
  )
})
