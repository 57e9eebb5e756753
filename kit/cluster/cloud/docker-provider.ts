/**
 * Docker as a cloud: a load balancer is a container on the cluster's network, which runs
 * `../images/balancer/balancer.mjs`.
 *
 * Guarantees: a Service never has two, because the container's name follows from the Service, and the engine refuses a
 * second container of a name. No more than `QUOTA` run, because there are no more addresses. A Service decides nothing
 * about its container but a part of the name: the spec is passed as data, and no port of the machine is published.
 */
import { isDeepStrictEqual } from 'node:util'
import type Dockerode from 'dockerode'
import { addressOf } from '#controllers/given/cloud/finalizer.ts'
import type { BalancerSpec, LoadBalancerProvider } from '#controllers/given/cloud/provider.ts'
import type { Service, Stored } from '#kit/api/objects.ts'
import { ROTATED_LOG } from '#kubelet/given/docker/docker-logs.ts'
import { createEngineClient } from '../engine/engine-client.ts'
import { BALANCER_IMAGE } from '../images/balancer-image.ts'
import { execInContainer } from '../network/container-exec.ts'
import { BALANCER_LABEL, balancerIpOf, CLUSTER_LABEL, networkName } from '../network/network.ts'
import { ADDRESS_LABEL, type BalancerContainer, listBalancers } from './balancer-containers.ts'

export interface DockerCloud {
  /** The name that the engine knows the cluster by. */
  readonly clusterName: string
  /** The address of the cluster's host: "10.244.0.1". */
  readonly gateway: string
}

const QUOTA = 10
const MEMORY_BYTES = 128 * 1024 * 1024
const EXEC_TIMEOUT_MS = 30_000
const READ_SPEC = 'cat spec.json 2>/dev/null'
const WRITE_SPEC = `
  cat >draft.$$ && mv draft.$$ next.json || exit
  while [ -e next.json ] || [ -e taken.json ]; do sleep 0.05; done
  ${READ_SPEC}`

export function createDockerProvider(
  cloud: DockerCloud,
  docker: Dockerode = createEngineClient(),
): LoadBalancerProvider {
  const all = () => listBalancers(docker, cloud.clusterName)
  const find = async (uid: string) => (await all()).find((balancer) => balancer.uid === uid)
  const remove = ({ id }: BalancerContainer) => docker.getContainer(id).remove({ force: true }).catch(unlessGone)
  let lastCreation: Promise<unknown> = Promise.resolve()

  /** One after the other, so that no two choose the same address. */
  function createInTurn(service: Stored<Service>): Promise<BalancerContainer> {
    const created = lastCreation.then(async () => {
      const balancers = await all()
      const own = balancers.find(({ uid }) => uid === service.metadata.uid)
      if (own?.isRunning) return own
      if (own) await remove(own)
      const others = balancers.filter((balancer) => balancer !== own)
      return startBalancer(docker, cloud, service, chooseAddress(cloud, others, addressOf(service)))
    })
    lastCreation = created.catch(() => {})
    return created
  }

  /** Runs a script that prints the spec in effect. */
  async function specAfter({ id }: BalancerContainer, script: string, input = ''): Promise<BalancerSpec | undefined> {
    const { stdout } = await execInContainer(docker, id, ['sh', '-c', script], input, EXEC_TIMEOUT_MS)
    return stdout.startsWith('{') ? JSON.parse(stdout) : undefined
  }

  return {
    async get(uid) {
      const balancer = await find(uid)
      if (!balancer) return undefined
      return { address: balancer.address, spec: balancer.isRunning ? await specAfter(balancer, READ_SPEC) : undefined }
    },
    async ensure(service, spec) {
      const balancer = await createInTurn(service)
      if (isDeepStrictEqual(await specAfter(balancer, WRITE_SPEC, JSON.stringify(spec)), spec)) return balancer.address
      throw new Error(`it has not accepted its configuration. See: docker logs ${nameOf(cloud, service)}`)
    },
    async delete(uid) {
      const balancer = await find(uid)
      if (balancer) await remove(balancer)
    },
    list: async () => (await all()).map(({ uid }) => uid),
  }
}

/** @param lastTime is used again if it is a free one of ours */
function chooseAddress(cloud: DockerCloud, others: readonly BalancerContainer[], lastTime: string | undefined): string {
  const addresses = Array.from({ length: QUOTA }, (_, index) => balancerIpOf(cloud, index + 1))
  const free = addresses.filter((address) => !others.some((other) => other.address === address))
  const chosen = free.find((address) => address === lastTime) ?? free[0]
  if (chosen) return chosen
  throw new Error(
    `the quota of ${QUOTA} load balancers is used up. Delete a Service of type LoadBalancer, or change its type`,
  )
}

async function startBalancer(
  docker: Dockerode,
  cloud: DockerCloud,
  service: Stored<Service>,
  address: string,
): Promise<BalancerContainer> {
  const { uid } = service.metadata
  const network = networkName(cloud.clusterName)
  const container = await docker.createContainer({
    name: nameOf(cloud, service),
    Image: BALANCER_IMAGE.reference,
    User: 'nobody',
    Env: [`HOST_ADDRESS=${cloud.gateway}`],
    Labels: { [CLUSTER_LABEL]: cloud.clusterName, [BALANCER_LABEL]: uid, [ADDRESS_LABEL]: address },
    HostConfig: {
      NetworkMode: network,
      CapDrop: ['ALL'],
      SecurityOpt: ['no-new-privileges'],
      // So it can listen on port 80 without any rights. This holds only in its own network stack.
      Sysctls: { 'net.ipv4.ip_unprivileged_port_start': '0' },
      Memory: MEMORY_BYTES,
      LogConfig: ROTATED_LOG,
      RestartPolicy: { Name: 'unless-stopped' },
    },
    NetworkingConfig: { EndpointsConfig: { [network]: { IPAMConfig: { IPv4Address: address } } } },
  })
  await container.start()
  return { id: container.id, uid, address, isRunning: true }
}

/** "bm-default-balancer-shop-3f2a9c1e" */
function nameOf({ clusterName }: DockerCloud, { metadata }: Stored<Service>): string {
  return `bm-${clusterName}-balancer-${metadata.name}-${metadata.uid.slice(0, 8)}`
}

function unlessGone(error: { statusCode?: number }): void {
  if (error.statusCode !== 404) throw error
}
