/**
 * Whether the kit's own HTTP/2 is worth its code: the processor time of its client and of Node's, for the same small
 * calls to etcd.
 */
import { once } from 'node:events'
import { connect } from 'node:http2'
import { serviceDefinition } from '#kit/etcd-api/services.ts'
import { GrpcChannel } from '#kit/http2/grpc-channel.ts'
import type { Benchmark } from './benchmark.ts'
import { runLoad } from './load.ts'
import { createStand, startEtcd } from './stand.ts'

const CLIENTS = 32

export const http2: Benchmark = {
  name: 'http2',
  labs: [1],
  about: "the kit's HTTP/2 client and Node's in turns: the client's processor time for small calls to etcd",

  async run(context) {
    const { endpoint } = await startEtcd(context, await createStand(context), { isReal: false, members: 1 })
    const { path, requestSerialize } = serviceDefinition('KV', 'buffer').Range!
    const message = requestSerialize({ key: Buffer.from('key'), serializable: true })
    const channel = new GrpcChannel({ address: endpoint, name: 'etcd' })
    const session = connect(endpoint)
    context.cleanup(() => [channel.close(), session.destroy()])
    const framed = Buffer.concat([Buffer.from([0, 0, 0, 0, message.length]), message])
    const headers = { ':method': 'POST', ':path': path, 'content-type': 'application/grpc', te: 'trailers' }
    const sides = [
      { by: undefined, operate: () => channel.call(path, message, Number.POSITIVE_INFINITY) },
      { by: 'node:http2', operate: () => once(session.request(headers).end(framed).resume(), 'trailers') },
    ]
    const operations = context.quick ? 5_000 : 20_000
    // In the first round, the code is compiled.
    for (let round = 0; round <= 3; round++) {
      for (const { by, operate } of sides) {
        const before = process.cpuUsage()
        await runLoad({ clients: CLIENTS, operate, operations, maxMs: Number.POSITIVE_INFINITY }, context.signal)
        const { user, system } = process.cpuUsage(before)
        const value = (user + system) / operations
        if (round > 0) context.measured({ what: `1,000 calls, ${CLIENTS} at a time`, unit: 'ms', by, value })
      }
    }
  },
}
