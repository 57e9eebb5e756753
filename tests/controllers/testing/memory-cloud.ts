/** A cloud in memory, and a cloud controller manager that can be killed in the middle of any call. */
import type { BalancerSpec, LoadBalancerProvider } from '#controllers/given/cloud/provider.ts'
import { startCloudControllerManager } from '#controllers/given/cloud-controller-manager.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { silentLog } from '#kit/contracts/log.ts'
import type { MemoryApiServer } from '#simulation/judge/memory-api-server.ts'
import type { TestWorld } from '#simulation/judge/test-world.ts'
import { Process } from '#simulation/process.ts'
import type { Random } from '#simulators/random.ts'

export interface MemoryBalancer {
  readonly uid: string
  readonly address: string
  spec: BalancerSpec
}

const MAX_DELAY_MS = 1_500

export class MemoryCloud implements LoadBalancerProvider {
  balancers: MemoryBalancer[] = []
  quota = 10
  /** The share of the calls that fail. Half of them have had their effect, and only the answer is lost. */
  failureRate = 0
  /** Is called just before a load balancer comes into being. */
  onCreate = (_uid: string): void => {}
  readonly #world: TestWorld
  readonly #random: Random

  constructor(world: TestWorld, random: Random) {
    this.#world = world
    this.#random = random
  }

  get: LoadBalancerProvider['get'] = (uid) => this.#call(() => structuredClone(this.#find(uid)))

  ensure: LoadBalancerProvider['ensure'] = ({ metadata: { uid } }, spec) =>
    this.#call(() => {
      const balancer = this.#find(uid) ?? this.#create(uid, spec)
      balancer.spec = spec
      return balancer.address
    })

  delete: LoadBalancerProvider['delete'] = (uid) =>
    this.#call(() => {
      this.balancers = this.balancers.filter((balancer) => balancer.uid !== uid)
    })

  list: LoadBalancerProvider['list'] = () => this.#call(() => this.balancers.map(({ uid }) => uid))

  #find(uid: string): MemoryBalancer | undefined {
    return this.balancers.find((balancer) => balancer.uid === uid)
  }

  #create(uid: string, spec: BalancerSpec): MemoryBalancer {
    const addresses = Array.from({ length: this.quota }, (_, index) => `203.0.113.${index + 1}`)
    const address = addresses.find((each) => !this.balancers.some((balancer) => balancer.address === each))
    if (!address) throw new Error('the quota is used up')
    this.onCreate(uid)
    this.balancers.push({ uid, address, spec })
    return this.balancers.at(-1)!
  }

  async #call<T>(effect: () => T): Promise<T> {
    const luck = this.#random.next()
    await this.#world.pass(this.#random.next() * MAX_DELAY_MS)
    if (luck < this.failureRate / 2) throw new Error('the cloud is unavailable')
    const result = effect()
    await this.#world.pass(this.#random.next() * MAX_DELAY_MS)
    if (luck < this.failureRate) throw new Error('the answer was lost')
    return result
  }
}

/**
 * Starts a cloud controller manager in a process of its own.
 *
 * @param onCall is called when a call to the cloud or a write of a Service has been sent
 */
export function startManager(
  world: TestWorld,
  server: MemoryApiServer,
  cloud: MemoryCloud | undefined,
  onCall: (name: string) => void = () => {},
): Process {
  const process = new Process(world.loop, silentLog)
  const never = new Promise<never>(() => {})
  const through =
    <Args extends unknown[], Result>(name: string, call: (...args: Args) => Promise<Result>) =>
    (...args: Args) => {
      if (process.state === 'down') return never
      const answer = process.receive(call(...args))
      onCall(name)
      return answer
    }
  const direct = server.client()
  const client = { ...direct, update: through('update', direct.update) } as ApiClient
  const provider = cloud && {
    get: through('get', cloud.get),
    ensure: through('ensure', cloud.ensure),
    delete: through('delete', cloud.delete),
    list: through('list', cloud.list),
  }
  void startCloudControllerManager({ client, provider, clock: process.clock, log: silentLog })
  return process
}
