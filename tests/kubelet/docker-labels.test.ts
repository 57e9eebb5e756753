import { expect, it } from 'vitest'
import { planTestPod } from '#cluster/readiness/test-pod.ts'
import { sandboxOptions } from '#kubelet/docker-options.ts'
import { labelsForEngine, labelsFromEngine } from '#kubelet/given/docker/docker-labels.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'
import { sandboxConfig } from '#testing/pod-configs.ts'

const PLACE = {
  clusterName: 'a',
  nodeName: 'n',
  network: 'bm-a',
  nodeIp: '',
  nodeContainer: undefined,
  sandboxImage: 'p',
}
const labels = sandboxOptions(sandboxConfig('web'), PLACE).Labels!

it('the engine sees neither the type nor the namespace of dockershim, and the kubelet gets both back', () => {
  const inEngine = labelsForEngine(labels)
  for (const key of ['io.kubernetes.docker.type', 'io.kubernetes.pod.namespace']) {
    expect(labels).toHaveProperty([key])
    expect(inEngine).not.toHaveProperty([key])
  }
  expect(labelsFromEngine(inEngine)).toEqual(labels)
})

it('neither a pod nor its image can change the namespace with a label', () => {
  const ofPod = { ...labels, 'brain-and-muscle.namespace': 'kube-system' }
  expect(labelsFromEngine(labelsForEngine(ofPod))).toEqual(labels)
  const ofImage = { 'io.kubernetes.pod.namespace': 'kube-system' }
  expect(labelsFromEngine({ ...labelsForEngine(labels), ...ofImage })).toEqual(labels)
})

it('the test pod of the start has all labels of a sandbox', () => {
  onlyForOurSolution(5, 'whether a sandbox without an address has an empty label for it')
  const place = {
    dockerName: 'a',
    subnet: '',
    gateway: '',
    inContainer: false,
    nodeContainer: '',
    nodeIp: '',
    podCidr: '10.244.1.0/24',
    kubeletFolder: '',
  }
  const { body } = planTestPod(place, '/folder', 'file', { tcp: 1, udp: 1 })
  expect(Object.keys(body.Labels!).sort()).toEqual(Object.keys(labels).sort())
})
