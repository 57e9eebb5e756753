/** The changes of the random stage. Names, addresses and ports come from small pools, so each of them returns. */
import type { EndpointPort, EndpointSlice, Service, ServicePort } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Change } from '#simulation/judge/random-stage.ts'
import type { Random } from '#simulators/random.ts'
import { notReady, type ProxyWorld } from '../small-world.ts'
import { BAD_ADDRESS, BAD_PORT, CLUSTER_IPS, SERVICE_LABEL } from './routes.ts'

const SERVICES = ['web', 'db', 'shop/web']
const PODS = ['10.244.1.2', '10.244.1.20', '10.244.2.2', '10.244.3.2']
const HTTP = { name: 'http', protocol: 'TCP', port: 80 }
const DNS = { name: 'dns', protocol: 'UDP', port: 53 }
const PORTS_OF_SERVICES: readonly ServicePort[][] = [
  [HTTP],
  [HTTP, DNS],
  [DNS, { ...HTTP, port: 53 }],
  [{ ...HTTP, port: 81 }],
]
const USUAL_PORTS = [
  { ...DNS, port: 5353 },
  { ...HTTP, port: 8080 },
]
const PORTS_OF_SLICES: readonly EndpointPort[][] = [USUAL_PORTS, USUAL_PORTS, [{ ...HTTP, port: 9090 }]]

/** Replaces all objects by those with which each run begins. */
export function setFirstObjects(world: ProxyWorld): void {
  for (const kind of [resources.services, resources.endpointSlices]) {
    for (const { metadata } of world.list(kind)) world.delete(kind, `${metadata.namespace}/${metadata.name}`)
  }
  for (const [at, key] of SERVICES.entries()) {
    world.addService(key, CLUSTER_IPS[at]!, PORTS_OF_SERVICES[at])
    world.setSlice(`${key}-1`, PODS.slice(at, at + 2), USUAL_PORTS)
  }
}

export function proxyChanges(world: ProxyWorld): Record<string, Change> {
  const pickSlice = (random: Random) => `${random.pick(SERVICES)}-${random.pick([1, 1, 2])}`

  function createService(random: Random, key: string): string {
    const taken = world.list<Service>(resources.services).map(({ spec }) => spec?.clusterIP)
    const clusterIP = random.pick(CLUSTER_IPS.filter((ip) => !taken.includes(ip)))
    world.addService(key, clusterIP, random.pick(PORTS_OF_SERVICES))
    return clusterIP
  }

  function setPorts(key: string, ports: readonly ServicePort[]): string | undefined {
    if (!world.get(resources.services, key)) return undefined
    world.change<Service>(resources.services, key, ({ spec }) => Object.assign(spec!, { ports }))
    return `the Service ${key} gets the ports ${ports.map(({ protocol, port }) => `${protocol} ${port}`).join(', ')}`
  }

  return {
    pods: {
      canBeSteady: true,
      make(random, repetition) {
        const key = pickSlice(random)
        const first = random.below(PODS.length) + repetition
        const pods = Array.from({ length: 1 + random.below(3) }, (_, at) => PODS[(first + at) % PODS.length]!)
        world.setSlice(key, pods, random.pick(PORTS_OF_SLICES))
        return `the slice ${key} gets other pods`
      },
    },
    readiness: {
      canBeSteady: true,
      make(random) {
        const key = pickSlice(random)
        const slice = world.get<EndpointSlice>(resources.endpointSlices, key)
        if (!slice) return undefined
        const count = random.pick([1, PODS.length])
        const pods = slice.endpoints.map((endpoint, at) => {
          if (at >= count) return endpoint
          const address = endpoint.addresses[0]!
          return endpoint.conditions?.ready ? notReady(address) : address
        })
        world.setSlice(key, pods, slice.ports)
        return `in the slice ${key}, the readiness of ${count === 1 ? 'one pod' : 'all pods'} changes`
      },
    },
    'deleted slice': {
      make(random) {
        const key = pickSlice(random)
        if (!world.get(resources.endpointSlices, key)) return undefined
        world.delete(resources.endpointSlices, key)
        return `the slice ${key} is deleted`
      },
    },
    'moved slice': {
      make(random) {
        const key = pickSlice(random)
        if (!world.get(resources.endpointSlices, key)) return undefined
        let name = ''
        world.change<EndpointSlice>(resources.endpointSlices, key, ({ metadata }) => {
          name = metadata.labels?.[SERVICE_LABEL] === 'web' ? 'db' : 'web'
          metadata.labels = { [SERVICE_LABEL]: name }
        })
        return `the label of the slice ${key} now names the Service ${name}`
      },
    },
    ports: {
      make: (random) => setPorts(random.pick(SERVICES), random.pick(PORTS_OF_SERVICES)),
    },
    'Service that comes or goes': {
      canBeSteady: true,
      make(random) {
        const key = random.pick(SERVICES)
        if (!world.get(resources.services, key)) return `the Service ${key} is created at ${createService(random, key)}`
        world.delete(resources.services, key)
        return `the Service ${key} is deleted`
      },
    },
    'replaced Service': {
      make(random) {
        const key = random.pick(SERVICES)
        if (!world.get(resources.services, key)) return undefined
        world.delete(resources.services, key)
        return `the Service ${key} is deleted, and created again at ${createService(random, key)}`
      },
    },
    // Always for the same Service, so that the others are still judged. A later change repairs it.
    nonsense: {
      make(random) {
        if (random.chance(0.5)) return setPorts('db', [HTTP, { ...DNS, port: BAD_PORT }])
        world.setSlice('db-1', [PODS[0]!, BAD_ADDRESS], USUAL_PORTS)
        return `the slice db-1 gets the address "${BAD_ADDRESS}"`
      },
    },
  }
}
