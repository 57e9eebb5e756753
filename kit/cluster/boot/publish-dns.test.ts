import { expect, it, onTestFinished } from 'vitest'
import type { EndpointSlice } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { startServer } from '#tests/apiserver/testing/start-server.ts'
import { publishDns } from './publish-dns.ts'

it('leads pods to the name server, also after a start at another port', async () => {
  const { url, client, stop } = await startServer()
  onTestFinished(stop)
  const connection = { server: url, token: 'admin' }
  const network = { subnet: '10.244.0.0/16', gateway: '10.244.0.1' }
  for (const dnsPort of [5301, 5302]) {
    await publishDns(connection, { network, dnsPort })
    const ref = { namespace: 'kube-system', name: 'kube-dns' }
    const slice = await client.get<EndpointSlice>(resources.endpointSlices, ref)
    expect(slice.ports?.map(({ port }) => port)).toEqual([dnsPort, dnsPort])
    expect(slice.endpoints[0]?.addresses).toEqual(['10.244.0.1'])
  }
})
