/** What the start says if its test pod does not work: what failed, the cause if it is known, and what to do. */
import { type Hook, openFirewall } from './firewall-advice.ts'
import type { Traffic } from './gateway-probe.ts'
import type { Destination, TestPodPlace } from './test-pod.ts'

const OTHER_ENGINE = 'use another Docker engine, or simulate the pods: npm start -- --runtime fake'
const TURN_OFF_KUBERNETES =
  'Turn off Kubernetes in the settings of Docker Desktop, Rancher Desktop or OrbStack, or start Colima without it.'
const OTHER_PROXY =
  "If another Kubernetes runs on the engine's machine, its kube-proxy takes these packets. " +
  `${TURN_OFF_KUBERNETES} Then restart that product, so that its rules go away. On Linux, ` +
  '"sudo iptables-save | grep 10.96." shows such rules.'
const CONTAINERS_LOST =
  'The packets of a pod do not reach other containers, so no Service and no DNS name would answer.'
const WITHOUT_COMPONENTS =
  'DNS, "kubectl logs", "kubectl exec" and pods that use the API server depend on these packets.'

export const podProblems = {
  refused: (reason: string): string =>
    describeProblem(
      `The engine refuses to run the container of a pod: ${reason}`,
      undefined,
      "Correct what the engine's message names. A sandbox needs the capability NET_ADMIN, a fixed address, and the " +
        `mount of a folder. If the engine cannot allow that, ${OTHER_ENGINE}`,
    ),

  hidden: (): string =>
    describeProblem(
      "A pod's sandbox is missing from the engine's list of containers, so the kubelets would restart every pod again and again.",
      'A proxy in front of the engine hides containers that look like those of Kubernetes, or changes their labels.',
      'In Docker Desktop, turn on "Show system containers" in the settings for Kubernetes. Otherwise, name the ' +
        `engine's own socket in DOCKER_HOST and CLUSTER_ENGINE_SOCKET. If you cannot, ${OTHER_ENGINE}`,
    ),

  stopped: (): string =>
    describeProblem(
      'The container of the test pod was stopped or removed, but not by the kit.',
      'Another Kubernetes on this engine takes the containers of our pods for its own. Or the engine is out of memory.',
      `${TURN_OFF_KUBERNETES} If there is none, give the engine more memory.`,
    ),

  noFile: (): string =>
    describeProblem(
      'A container does not see the files of its pod, so pods would get empty volumes, and no token for the API server.',
      'The engine has other files than the kubelets, or a proxy in front of it rewrites the paths of mounts. SELinux ' +
        'can also forbid the access.',
      `Name the engine's own socket in DOCKER_HOST and CLUSTER_ENGINE_SOCKET. If you cannot, ${OTHER_ENGINE}`,
    ),

  crashed: (exitCode: number, output: string): string =>
    describeProblem(
      `The container of the test pod has ended with exit code ${exitCode}. Its output: ${output || 'none'}`,
      undefined,
      `Check that the engine gives a sandbox the capability NET_ADMIN, with which it sets its routes. Or ${OTHER_ENGINE}`,
    ),

  /** @param folder is undefined for the disk of an engine that is not on this machine */
  diskFull: (room: string, folder: string | undefined): string =>
    [
      `The disk of ${folder ?? 'the Docker engine'} has room for only ${room}, so etcd and pods will fail to write.`,
      `What to do: Free 1 GiB on that disk${folder ? '' : ", or enlarge it in the engine's settings"}. ` +
        '"docker system df" shows what the engine stores, and "docker builder prune" deletes its build cache.',
    ].join('\n'),

  diverted: (subnet: string, target: string): string =>
    [
      `This machine sends the packets for the cluster to ${target}. ${WITHOUT_COMPONENTS}`,
      "What to do: If that belongs to a VPN, disconnect it. Or put the cluster's own route first, until the machine restarts:",
      `    sudo ip rule add to ${subnet} lookup main`,
    ].join('\n'),

  /** One remedy covers all that is lost, so that the next start does not find the other half. */
  packetsLost(atNode: readonly Destination[], atGateway: readonly Traffic[], place: TestPodPlace): string {
    const failures: string[] = []
    const hooks = new Set<Hook>()
    const areOnlyServicesLost = atNode.length > 0 && atNode.every(({ isService }) => isService)
    if (atNode.length > 0) {
      failures.push(areOnlyServicesLost ? servicesLost(atNode) : CONTAINERS_LOST)
      hooks.add('forward')
    }
    if (atGateway.length > 0) {
      failures.push(
        `Packets between containers and the components at ${place.gateway} are lost (${atGateway.join(', ')}). ${WITHOUT_COMPONENTS}`,
      )
      if (place.inContainer) hooks.add('forward')
      else hooks.add('input').add('output')
    }
    const firewall = openFirewall([...hooks], place)
    return describeProblem(
      failures.join(' '),
      undefined,
      areOnlyServicesLost ? `${OTHER_PROXY}\n${firewall}` : firewall,
    )
  },
}

function servicesLost(missing: readonly Destination[]): string {
  const addresses = [...new Set(missing.map(({ ip, port }) => `${ip}:${port}`))].join(' and ')
  return `A pod's packets for ${addresses} do not arrive at its node. Pods need these addresses for DNS or the API server.`
}

function describeProblem(failure: string, cause: string | undefined, remedy: string): string {
  return [failure, cause ? `Likely cause: ${cause}` : 'The kit does not know the cause.', `What to do: ${remedy}`].join(
    '\n',
  )
}
