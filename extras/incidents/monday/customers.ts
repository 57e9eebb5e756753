/** Customers on the internet. They know only port 80 of a load balancer, whose nodes take turns. */
import type { Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { RouteResponse } from '#shop/traffic.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { Shop } from './shop.ts'

const NO_ADDRESS: RouteResponse = { status: 0, body: 'no Service has a public address with port 80' }

export class Customers {
  /** The currency that the last customer who was served has seen. */
  #currency: string | undefined
  /** Whether any customer has seen the first currency. */
  hasOpened = false
  /** How many were lost since the last one saw the first currency, and until one saw another. */
  lostInChange = 0
  readonly #firstCurrency: string
  #turn = 0

  constructor({ firstCurrency }: Shop) {
    this.#firstCurrency = firstCurrency
  }

  visit(cluster: SimulatedCluster): RouteResponse {
    const answer = this.#send(cluster)
    if (answer.status === 200) this.#currency = answer.body.split(' ').at(-1)
    if (this.#currency === this.#firstCurrency) {
      this.hasOpened = true
      this.lostInChange = answer.status === 200 ? 0 : this.lostInChange + 1
    }
    return answer
  }

  #send(cluster: SimulatedCluster): RouteResponse {
    const service = cluster
      .list<Service>(resources.services)
      .find(({ spec, status }) => status?.loadBalancer?.ingress?.length && spec?.ports?.some(({ port }) => port === 80))
    const addresses = service?.status?.loadBalancer?.ingress?.map(({ ip }) => ip) ?? []
    const nodes = cluster.nodes.filter(({ nodeIp }) => addresses.includes(nodeIp))
    // With this policy, a node without a pod drops the requests, and a load balancer avoids that node.
    const isLocal = service?.spec?.externalTrafficPolicy === 'Local'
    let answer = NO_ADDRESS
    for (const _ of nodes) {
      const { name, nodeIp } = nodes[this.#turn++ % nodes.length]!
      answer = cluster.send({ node: name, outside: true }, `http://${nodeIp}/`, { count: 1 })
      if (!isLocal || answer.connection?.outcome !== 'timeout') break
    }
    return answer
  }
}
