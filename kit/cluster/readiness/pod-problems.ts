/** What the start says if its test pod does not work: what failed, the likely cause, and what to do. */
import { SERVICE_CIDR } from '../network/cluster-services.ts'
import type { Destination } from './test-pod.ts'

const OTHER_ENGINE = 'use another Docker engine, or simulate the pods with "npm start -- --runtime fake".'
const TURN_OFF_KUBERNETES =
  'Turn off Kubernetes in the settings of Docker Desktop, Rancher Desktop or OrbStack, or start Colima without it.'

export const podProblems = {
  refused: (reason: string): string =>
    describeProblem(
      `The engine refuses to run the container of a pod: ${reason}`,
      "A policy or a setting of the engine forbids one of a sandbox's options: the capability NET_ADMIN, a fixed " +
        'address, or the mount of a folder.',
      `Correct what the engine's message names. If you cannot, ${OTHER_ENGINE}`,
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
      'The engine does not let a sandbox set its routes, for which it needs the capability NET_ADMIN.',
      `Allow that in the settings of the engine. If you cannot, ${OTHER_ENGINE}`,
    ),

  packetsDropped: (subnet: string): string =>
    describeProblem(
      'The packets of a pod do not reach other containers, so no Service and no DNS name would answer.',
      "A firewall on the engine's machine drops packets between containers. In Codespaces, its rules are in the " +
        'legacy tables of iptables.',
      'Allow these packets on that machine. If that does not help, repeat both commands with iptables-legacy:\n' +
        `    sudo iptables -I FORWARD -s ${subnet} -j ACCEPT\n` +
        `    sudo iptables -I FORWARD -d ${subnet} -j ACCEPT`,
    ),

  servicesTaken(missing: readonly Destination[]): string {
    const addresses = [...new Set(missing.map(({ ip, port }) => `${ip}:${port}`))].join(' and ')
    return describeProblem(
      `A pod's packets for ${addresses} do not arrive at its node. Pods need these addresses for DNS or the API server.`,
      "The kube-proxy of another Kubernetes on the engine's machine uses the same addresses, and takes the packets. " +
        `Or a firewall there drops packets for ${SERVICE_CIDR}.`,
      `${TURN_OFF_KUBERNETES} Then restart that product, so that its rules go away. On Linux, ` +
        '"sudo iptables-save | grep 10.96." shows such rules.',
    )
  },
}

function describeProblem(failure: string, cause: string, remedy: string): string {
  return [failure, `Likely cause: ${cause}`, `What to do: ${remedy}`].join('\n')
}
