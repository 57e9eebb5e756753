/** Host ports, implemented with iptables rules. */
import { describe, expect, it } from 'vitest'
import type { Pod, Stored } from '#kit/api/objects.ts'
import type { PodSandbox, RuntimeService } from '#kit/contracts/cri.ts'
import { sandboxConfig } from '#kubelet/given/containers/container-config.ts'
import { createFakeRuntime } from '#kubelet/given/fake-runtime/fake-runtime.ts'
import { hostPortRules, withHostPorts } from '#kubelet/given/runtime/host-ports.ts'

type Ports = NonNullable<NonNullable<Pod['spec']>['containers'][number]['ports']>

function podWith(name: string, ports: Ports): Stored<Pod> {
  return {
    metadata: { name, uid: name, resourceVersion: '1', creationTimestamp: '' },
    spec: { containers: [{ name: 'main', ports }] },
  }
}

function sandboxOf(pod: Stored<Pod>, ip: string): PodSandbox {
  const { metadata, labels } = sandboxConfig(pod, 0, ip)
  return { id: metadata.uid, metadata, state: 'SANDBOX_READY', createdAtMs: 0, ip, labels }
}

const natRules = (text: string) => text.split('\n').filter((line) => line.includes('-j DNAT'))

describe('Host ports', () => {
  it('lead to the port of the pod, each for its protocol and address', () => {
    const sandboxes = [
      sandboxOf(podWith('a', [{ containerPort: 80, hostPort: 8080 }]), '10.244.1.2'),
      sandboxOf(podWith('b', [{ containerPort: 53, hostPort: 8080, protocol: 'UDP' }]), '10.244.1.3'),
      sandboxOf(podWith('c', [{ containerPort: 81, hostPort: 8080, hostIP: '127.0.0.1' }]), '10.244.1.4'),
      sandboxOf(podWith('none', [{ containerPort: 80 }]), '10.244.1.5'),
    ]
    expect(natRules(hostPortRules(sandboxes))).toEqual([
      '-A NODE-HOST-PORTS -m addrtype --dst-type LOCAL -p tcp -m tcp --dport 8080 -j DNAT --to-destination 10.244.1.2:80',
      '-A NODE-HOST-PORTS -m addrtype --dst-type LOCAL -p udp -m udp --dport 8080 -j DNAT --to-destination 10.244.1.3:53',
      '-A NODE-HOST-PORTS -d 127.0.0.1/32 -p tcp -m tcp --dport 8080 -j DNAT --to-destination 10.244.1.4:81',
    ])
  })

  it('come and go with the sandbox, and come back with the node', async () => {
    const written: string[][] = []
    const engine = createFakeRuntime()
    let isOn = true
    engine.status = async () => [{ type: 'MachineRunning', status: isOn, reason: '', message: '' }]
    const runtime: RuntimeService = withHostPorts(engine, async (text) => {
      written.push(natRules(text))
    })
    const pod = podWith('web', [{ containerPort: 80, hostPort: 8080 }])
    const rule = expect.stringContaining('--to-destination 10.244.1.2:80')
    await runtime.status()
    const id = await runtime.runPodSandbox(sandboxConfig(pod, 0, '10.244.1.2'))
    isOn = false
    await runtime.status()
    isOn = true
    await runtime.status()
    await runtime.stopPodSandbox(id)
    expect(written).toEqual([[], [rule], [rule], []])
    await runtime.runPodSandbox(sandboxConfig(podWith('plain', []), 0, '10.244.1.3'))
    expect(written).toHaveLength(4)
  })
})
