import { expect, it } from 'vitest'
import { ignoredByKubelet, needOfBigKubelet } from './small-pod-fields.ts'

/** With the fields that defaulting and admission add. */
function podWith(ofPod: object, ofContainer: object = {}) {
  const container = {
    name: 'main',
    terminationMessagePath: '/dev/termination-log',
    terminationMessagePolicy: 'File',
    volumeMounts: [{ name: 'kube-api-access-abcde', mountPath: '/token' }],
    ...ofContainer,
  }
  const defaults = {
    dnsPolicy: 'ClusterFirst',
    enableServiceLinks: true,
    securityContext: {},
    volumes: [{ name: 'kube-api-access-abcde' }],
  }
  return { metadata: { name: 'db-0' }, spec: { ...defaults, containers: [container], ...ofPod } } as never
}

it.each(
  Object.entries({
    activeDeadlineSeconds: 10,
    readinessGates: [{ conditionType: 'example.com/ok' }],
    hostAliases: [{ ip: '10.0.0.1' }],
    hostname: 'other',
    hostPID: true,
    dnsPolicy: 'Default',
    imagePullSecrets: [{ name: 'login' }],
    automountServiceAccountToken: true,
  }),
)('the small kubelet ignores %s, which holds a pod back only in the big cluster', (field, value) => {
  const pod = podWith({ [field]: value })
  expect(ignoredByKubelet(pod)).toEqual([`spec.${field}`])
  expect(needOfBigKubelet(pod)).toBeUndefined()
})

it.each([
  ['lifecycle', { lifecycle: { preStop: { sleep: { seconds: 1 } } } }],
  ['ports[0].hostPort', { ports: [{ containerPort: 80, hostPort: 80 }] }],
  ['tty', { tty: true }],
  ['args with $(…)', { args: ['--port=$(PORT)'], env: [{ name: 'PORT', value: '80' }] }],
  ['terminationMessagePolicy', { terminationMessagePolicy: 'FallbackToLogsOnError' }],
])("the small kubelet ignores a container's %s", (field, ofContainer) => {
  expect(ignoredByKubelet(podWith({}, ofContainer))).toEqual([`spec.containers[0].${field}`])
})

it("does not take a shell's $(date) for a reference to a variable", () => {
  const ofContainer = { command: ['sh', '-c', 'echo $(date) $PORT'], env: [{ name: 'PORT', value: '80' }] }
  expect(ignoredByKubelet(podWith({}, ofContainer))).toEqual([])
})

it('does not count defaults, limits, the fields of the scheduler, or those that a StatefulSet sets', () => {
  const affinity = { podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1 }] } }
  const ofPod = { hostname: 'db-0', subdomain: 'db', priorityClassName: 'high', affinity }
  expect(ignoredByKubelet(podWith(ofPod, { resources: { limits: { cpu: '1' } } }))).toEqual([])
})
