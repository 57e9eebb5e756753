/** Step 2.4: what an object means when it does not say. */
import { describe, expect } from 'vitest'
import * as deploymentModule from '#apiserver/kinds/deployment.ts'
import * as podDefaultsModule from '#apiserver/kinds/pod-defaults.ts'
import * as serviceDefaultsModule from '#apiserver/kinds/service-defaults.ts'
import type { Container, DeploymentSpec, PodSpec, Probe, ServiceSpec } from '#kit/api/objects.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { expectRows } from './fixtures.ts'

const { deploymentSpecWithDefaults } = withFrozenInputs(deploymentModule)
const { containerWithDefaults, defaultPullPolicy, podSpecWithDefaults, probeWithDefaults } =
  withFrozenInputs(podDefaultsModule)
const { serviceSpecWithDefaults } = withFrozenInputs(serviceDefaultsModule)

const SOURCE = 'kubernetes pkg/apis/core/v1/defaults.go'
const main = { name: 'main', image: 'web:1' }

describe('when to pull an image', () => {
  labTest(
    'depends on the tag of the image',
    {
      scenario:
        'Images with a tag, without one, with latest, with a digest, from a registry with a port. In some, "latest" is a part of another word.',
      rule: 'The policy is Always exactly if the tag is latest, or if the name has neither a tag nor a digest.',
      source: `${SOURCE} (SetDefaults_Container)`,
    },
    () => {
      expectRows(defaultPullPolicy, [
        ['web:1', 'IfNotPresent'],
        ['web', 'Always'],
        ['web:latest', 'Always'],
        ['registry:5000/web', 'Always'],
        ['registry:5000/team/web', 'Always'],
        ['registry:5000/web:2', 'IfNotPresent'],
        ['web@sha256:0123', 'IfNotPresent'],
        ['registry:5000/web@sha256:0123', 'IfNotPresent'],
        ['registry:5000/team/web:latest', 'Always'],
        ['latest-news:1', 'IfNotPresent'],
        ['web:latest-1', 'IfNotPresent'],
        ['web:not-latest', 'IfNotPresent'],
        ['latest.example/web:2', 'IfNotPresent'],
      ])
    },
  )

  labTest(
    'depends only on the tag if there is also a digest',
    {
      scenario: 'Two images have both a tag and a digest.',
      rule: 'If a name has both, only its tag counts.',
      source: `${SOURCE} (SetDefaults_Container)`,
    },
    () => {
      expectRows(defaultPullPolicy, [
        ['web:1@sha256:0123', 'IfNotPresent'],
        ['web:latest@sha256:0123', 'Always'],
      ])
    },
  )
})

describe('a probe', () => {
  labTest(
    'runs every ten seconds, and fails after three errors',
    {
      scenario: 'One probe has only a command, one has its own period, and one uses HTTP.',
      rule: 'timeout 1 s, period 10 s, 1 success, 3 failures; HTTP asks for / by HTTP. What is given stays.',
      source: `${SOURCE} (SetDefaults_Probe, SetDefaults_HTTPGetAction)`,
    },
    () => {
      const usual = { timeoutSeconds: 1, periodSeconds: 10, successThreshold: 1, failureThreshold: 3 }
      expectRows(probeWithDefaults, [
        [{ exec: { command: ['true'] } }, { ...usual, exec: { command: ['true'] } }],
        [
          { periodSeconds: 3, initialDelaySeconds: 5 },
          { ...usual, periodSeconds: 3, initialDelaySeconds: 5 },
        ],
        [{ httpGet: { port: 80 } }, { ...usual, httpGet: { port: 80, path: '/', scheme: 'HTTP' } }],
        [{ httpGet: { port: 80, path: '/ok' } }, { ...usual, httpGet: { port: 80, path: '/ok', scheme: 'HTTP' } }],
        [{ httpGet: { port: 443, scheme: 'HTTPS' } }, { ...usual, httpGet: { port: 443, path: '/', scheme: 'HTTPS' } }],
      ])
      noteRule('Only missing fields get a default. 0 and "" are values.')
      const zeros = {
        timeoutSeconds: 0,
        periodSeconds: 0,
        successThreshold: 0,
        failureThreshold: 0,
        httpGet: { port: 80, path: '', scheme: 'HTTP' },
      }
      expectRows(probeWithDefaults, [[zeros, zeros]])
    },
  )
})

describe('a container', () => {
  labTest(
    'gets defaults for termination messages, image pulls and resources',
    {
      scenario: 'A container with a name and an image.',
      rule: 'Readers find imagePullPolicy, the termination message’s path and policy, and resources always there.',
      source: `${SOURCE} (SetDefaults_Container)`,
    },
    () => {
      expect(containerWithDefaults(main)).toEqual({
        name: 'main',
        image: 'web:1',
        imagePullPolicy: 'IfNotPresent',
        terminationMessagePath: '/dev/termination-log',
        terminationMessagePolicy: 'File',
        resources: {},
      })
      noteRule('The pull policy is that of the user, or else the one that defaultPullPolicy chooses.')
      expectRows(
        (sent: Container) => containerWithDefaults(sent).imagePullPolicy,
        [
          [{ ...main, imagePullPolicy: 'Never' }, 'Never'],
          [{ name: 'main', image: 'web' }, 'Always'],
        ],
      )
      noteRule('A container without an image gets defaults, too. Validation refuses it later.')
      expect(containerWithDefaults({ name: 'main' })).toMatchObject({ terminationMessagePolicy: 'File' })
    },
  )

  labTest(
    'defaults its ports, env vars and probes one by one',
    {
      scenario: 'A port without a protocol, a UDP port, a variable from a field, and three probes.',
      rule: 'Every item of a list is defaulted on its own.',
      source: `${SOURCE} (SetDefaults_ObjectFieldSelector, SetDefaults_Probe)`,
    },
    () => {
      const probe = { exec: { command: ['true'] } }
      const container = containerWithDefaults({
        ...main,
        ports: [{ containerPort: 80 }, { containerPort: 53, protocol: 'UDP' }, { containerPort: 81 }],
        env: [
          { name: 'A', value: 'b' },
          { name: 'NODE', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } },
        ],
        livenessProbe: probe,
        readinessProbe: probe,
        startupProbe: probe,
      })
      expect(container.ports).toEqual([
        { containerPort: 80, protocol: 'TCP' },
        { containerPort: 53, protocol: 'UDP' },
        { containerPort: 81, protocol: 'TCP' },
      ])
      expect(container.env?.[0]).toEqual({ name: 'A', value: 'b' })
      expect(container.env?.[1]?.valueFrom).toEqual({ fieldRef: { apiVersion: 'v1', fieldPath: 'spec.nodeName' } })
      noteRule('Each of the three probes gets its defaults, also if it is the only one.')
      for (const name of ['livenessProbe', 'readinessProbe', 'startupProbe'] as const) {
        expect(container[name]?.periodSeconds, `${name}.periodSeconds`).toBe(10)
        expect(containerWithDefaults({ ...main, [name]: probe })[name]?.periodSeconds, `only a ${name}`).toBe(10)
      }
    },
  )

  labTest(
    'writes quantities in their canonical form',
    {
      scenario: 'cpu 1000m and 0.5, memory 1024Mi; and a text that is no quantity.',
      rule: 'Equal amounts have the same text, so that equal objects look equal. Invalid quantities stay, and validation refuses them.',
      source: 'apimachinery pkg/api/resource/quantity.go',
    },
    () => {
      const { resources } = containerWithDefaults({
        ...main,
        resources: { limits: { cpu: '1000m', memory: '1024Mi' }, requests: { cpu: '0.5', memory: 'lots' } },
      })
      expect(resources).toEqual({ limits: { cpu: '1', memory: '1Gi' }, requests: { cpu: '500m', memory: 'lots' } })
      expectRows(
        (sent: Container['resources']) => containerWithDefaults({ ...main, resources: sent }).resources,
        [
          [{ requests: { cpu: '0.5' } }, { requests: { cpu: '500m' } }],
          [{ limits: { cpu: '0.5' } }, { limits: { cpu: '500m' } }],
        ],
      )
    },
  )
})

describe('a pod’s spec', () => {
  labTest(
    'is complete after defaulting',
    {
      scenario: 'A pod has one container, and two volumes with nothing but a name.',
      rule: 'The defaults are: restart policy Always, DNS of the cluster, 30 s to stop, the default scheduler, and an empty security context.',
      source: `${SOURCE} (SetDefaults_PodSpec)`,
    },
    () => {
      const spec = podSpecWithDefaults({ containers: [main], volumes: [{ name: 'scratch' }, { name: 'cache' }] })
      expect(spec).toMatchObject({
        restartPolicy: 'Always',
        dnsPolicy: 'ClusterFirst',
        terminationGracePeriodSeconds: 30,
        schedulerName: 'default-scheduler',
        securityContext: {},
      })
      noteRule('Every container and every volume gets its own defaults.')
      expect(spec).toMatchObject({
        containers: [{ name: 'main', imagePullPolicy: 'IfNotPresent' }],
        volumes: [
          { name: 'scratch', emptyDir: {} },
          { name: 'cache', emptyDir: {} },
        ],
      })
      noteRule('A field without a default stays missing.')
      expect(spec.serviceAccountName, 'serviceAccountName').toBeUndefined()
      expect(spec.initContainers, 'initContainers').toBeUndefined()
    },
  )

  labTest(
    'keeps the user’s values, even 0 and false',
    {
      scenario: 'A pod that must end at once (0 s), never restarts, and has its own scheduler.',
      rule: 'Only missing fields get a default. 0 and false are values.',
      source: SOURCE,
    },
    () => {
      const sent: PodSpec = {
        containers: [main],
        restartPolicy: 'Never',
        terminationGracePeriodSeconds: 0,
        schedulerName: 'mine',
      }
      expect(podSpecWithDefaults(sent)).toMatchObject({
        restartPolicy: 'Never',
        terminationGracePeriodSeconds: 0,
        schedulerName: 'mine',
      })
    },
  )

  labTest(
    'defaults init and ephemeral containers as well',
    {
      scenario: 'A pod has two app containers, two init containers or two ephemeral containers.',
      rule: 'All containers of a pod have the same defaults.',
      source: `${SOURCE} (SetDefaults_Container applies to every container)`,
    },
    () => {
      for (const list of ['containers', 'initContainers', 'ephemeralContainers'] as const) {
        const spec = podSpecWithDefaults({
          containers: [main],
          [list]: [
            { name: 'a', image: 'a' },
            { name: 'b', image: 'b:1' },
          ],
        })
        expect(spec[list], list).toMatchObject([
          { name: 'a', imagePullPolicy: 'Always', resources: {} },
          { name: 'b', imagePullPolicy: 'IfNotPresent', resources: {} },
        ])
      }
    },
  )

  labTest(
    'gets no hostPort, because it may be a template',
    {
      scenario: 'A container has the port 80. Its spec is for the network of the host, or for a network of its own.',
      rule: 'Only a pod gets hostPorts, from applyPodDefaults. A template would keep them after hostNetwork is turned off.',
      source: `${SOURCE} (SetDefaults_Pod, defaultHostNetworkPorts)`,
    },
    () => {
      const containers = [{ ...main, ports: [{ containerPort: 80 }] }]
      const hostPortOf = (spec: PodSpec) => podSpecWithDefaults(spec).containers[0]?.ports?.[0]?.hostPort
      expectRows(hostPortOf, [
        [{ containers }, undefined],
        [{ hostNetwork: true, containers }, undefined],
      ])
      noteRule('A hostPort that the user has set stays.')
      const chosen = [{ ...main, ports: [{ containerPort: 80, hostPort: 8080 }] }]
      expectRows(hostPortOf, [[{ hostNetwork: true, containers: chosen }, 8080]])
    },
  )

  labTest(
    'has both fields for its service account',
    {
      scenario: 'A pod with serviceAccountName robot; one with the older serviceAccount.',
      rule: 'Old clients read serviceAccount, and new ones serviceAccountName. Both have the same value.',
      source: 'kubernetes pkg/apis/core/v1/conversion.go (Convert_core_PodSpec_To_v1_PodSpec)',
    },
    () => {
      const both = { serviceAccountName: 'robot', serviceAccount: 'robot' }
      expect(podSpecWithDefaults({ containers: [main], serviceAccountName: 'robot' })).toMatchObject(both)
      expect(podSpecWithDefaults({ containers: [main], serviceAccount: 'robot' })).toMatchObject(both)
    },
  )

  labTest(
    'prefers the new name of its service account',
    {
      scenario: 'A pod has the serviceAccountName "new" and the serviceAccount "old".',
      rule: 'If the two fields differ, serviceAccountName wins, and both get its value.',
      source: 'kubernetes pkg/apis/core/v1/conversion.go (Convert_v1_PodSpec_To_core_PodSpec)',
    },
    () => {
      const spec = podSpecWithDefaults({ containers: [main], serviceAccountName: 'new', serviceAccount: 'old' })
      expect(spec).toMatchObject({ serviceAccountName: 'new', serviceAccount: 'new' })
    },
  )

  labTest(
    'is not changed by defaulting it again, nor is what was sent',
    {
      scenario: 'Defaulting is applied twice to a spec with many fields.',
      rule: 'The second time changes nothing: every update applies the defaults to an object that has them already.',
      source: 'kubernetes pkg/apis/core/v1/defaults_test.go (TestWorkloadDefaults)',
    },
    () => {
      const sent: PodSpec = {
        hostNetwork: true,
        serviceAccount: 'robot',
        containers: [{ ...main, ports: [{ containerPort: 80 }], livenessProbe: { httpGet: { port: 80 } } }],
        volumes: [{ name: 'a' }, { name: 'b', secret: { secretName: 's' } }],
      }
      const copy = structuredClone(sent)
      const once = podSpecWithDefaults(sent)
      expect(podSpecWithDefaults(once)).toEqual(once)
      expect(sent).toEqual(copy)
    },
  )
})

describe('a Deployment’s spec', () => {
  const template = { metadata: { labels: { app: 'web' } }, spec: { containers: [main] } }
  const selector = { matchLabels: { app: 'web' } }

  labTest(
    'gets a rolling update with 25 %, and keeps ten revisions',
    {
      scenario: 'A Deployment with a selector and a template.',
      rule: '1 replica, RollingUpdate with 25% above and below, history 10, 600 s to make progress; the template is defaulted.',
      source: 'kubernetes pkg/apis/apps/v1/defaults.go (SetDefaults_Deployment)',
    },
    () => {
      expect(deploymentSpecWithDefaults({ selector, template })).toMatchObject({
        replicas: 1,
        revisionHistoryLimit: 10,
        progressDeadlineSeconds: 600,
        strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: '25%', maxUnavailable: '25%' } },
        template: { metadata: { labels: { app: 'web' } }, spec: { restartPolicy: 'Always' } },
      })
    },
  )

  labTest(
    'completes the numbers of a rolling update only',
    {
      scenario:
        'A rolling update has only maxSurge: 0. Another Deployment has the strategy Recreate, and a third one has 0 replicas and keeps no revisions.',
      rule: 'Each number has its own default. Recreate has no numbers. 0 is a value.',
      source: 'kubernetes pkg/apis/apps/v1/defaults.go (SetDefaults_Deployment)',
    },
    () => {
      const strategyOf = (strategy: DeploymentSpec['strategy']) =>
        deploymentSpecWithDefaults({ selector, template, strategy }).strategy
      const rolling = (maxSurge: unknown, maxUnavailable: unknown) => ({
        type: 'RollingUpdate',
        rollingUpdate: { maxSurge, maxUnavailable },
      })
      expectRows(strategyOf, [
        [{ rollingUpdate: { maxSurge: 0 } }, rolling(0, '25%')],
        [{ rollingUpdate: { maxUnavailable: 0 } }, rolling('25%', 0)],
        [{ type: 'RollingUpdate' }, rolling('25%', '25%')],
        [{ type: 'Recreate' }, { type: 'Recreate' }],
      ])
      noteRule('What the user has set stays, also if it is 0.')
      noteInput('replicas, revisionHistoryLimit and progressDeadlineSeconds are 0')
      const zeros = { replicas: 0, revisionHistoryLimit: 0, progressDeadlineSeconds: 0 }
      expect(deploymentSpecWithDefaults({ selector, template, ...zeros })).toMatchObject(zeros)
    },
  )
})

describe('a Service’s spec', () => {
  labTest(
    'is a cluster IP for TCP, to the same port',
    {
      scenario: 'A Service with one port 80, and one with a named target port and UDP.',
      rule: 'Type ClusterIP, no affinity; protocol TCP, targetPort as port; one IPv4 address; internal traffic to everywhere.',
      source: `${SOURCE} (SetDefaults_Service)`,
    },
    () => {
      expect(serviceSpecWithDefaults({ ports: [{ port: 80 }] })).toEqual({
        type: 'ClusterIP',
        sessionAffinity: 'None',
        internalTrafficPolicy: 'Cluster',
        ipFamilies: ['IPv4'],
        ipFamilyPolicy: 'SingleStack',
        ports: [{ port: 80, protocol: 'TCP', targetPort: 80 }],
      })
      noteRule('Each port gets the protocol TCP and its own number as targetPort, unless it has others.')
      const dns = { port: 53, protocol: 'UDP', targetPort: 'dns' }
      const web = { port: 80, protocol: 'TCP', targetPort: 80 }
      expectRows(
        (spec: ServiceSpec) => serviceSpecWithDefaults(spec).ports,
        [
          [{ ports: [dns, { port: 80 }] }, [dns, web]],
          [{ type: 'ExternalName', ports: [{ port: 80 }] }, [web]],
        ],
      )
    },
  )

  labTest(
    'has an external policy if it can be reached from outside',
    {
      scenario: 'A NodePort, a LoadBalancer, and a NodePort whose traffic stays local.',
      rule: 'Both types get what a ClusterIP gets, and externalTrafficPolicy Cluster. Only a LoadBalancer gets allocateLoadBalancerNodePorts.',
      source: `${SOURCE} (SetDefaults_Service)`,
    },
    () => {
      const usual = {
        sessionAffinity: 'None',
        internalTrafficPolicy: 'Cluster',
        ipFamilies: ['IPv4'],
        ipFamilyPolicy: 'SingleStack',
      }
      const external = { ...usual, externalTrafficPolicy: 'Cluster' }
      expectRows(serviceSpecWithDefaults, [
        [{ type: 'NodePort' }, { ...external, type: 'NodePort' }],
        [{ type: 'LoadBalancer' }, { ...external, type: 'LoadBalancer', allocateLoadBalancerNodePorts: true }],
        [
          { type: 'NodePort', externalTrafficPolicy: 'Local' },
          { ...usual, type: 'NodePort', externalTrafficPolicy: 'Local' },
        ],
        [{ type: 'ClusterIP' }, { ...usual, type: 'ClusterIP' }],
      ])
    },
  )

  labTest(
    'with externalIPs has traffic from outside, too',
    {
      scenario: 'A ClusterIP has the external IP 192.0.2.1.',
      rule: 'A ClusterIP with externalIPs gets externalTrafficPolicy Cluster.',
      source: `${SOURCE} (SetDefaults_Service)`,
    },
    () => {
      expect(serviceSpecWithDefaults({ externalIPs: ['192.0.2.1'] }).externalTrafficPolicy).toBe('Cluster')
    },
  )

  labTest(
    'keeps what the user has chosen, even false',
    {
      scenario: 'A LoadBalancer for IPv6 that needs no node ports, and whose traffic stays on its node.',
      rule: 'Only missing fields get a default. false is a value.',
      source: `${SOURCE} (SetDefaults_Service)`,
    },
    () => {
      const chosen: ServiceSpec = {
        type: 'LoadBalancer',
        allocateLoadBalancerNodePorts: false,
        ipFamilies: ['IPv6'],
        ipFamilyPolicy: 'PreferDualStack',
        internalTrafficPolicy: 'Local',
        externalTrafficPolicy: 'Local',
      }
      expect(serviceSpecWithDefaults(chosen)).toEqual({ ...chosen, sessionAffinity: 'None' })
    },
  )

  labTest(
    'of an external name is only a name',
    {
      scenario: 'type: ExternalName, externalName: example.com.',
      rule: 'Such a Service has no traffic, so it gets no policies and no address families.',
      source: `${SOURCE} (SetDefaults_Service)`,
    },
    () => {
      expect(serviceSpecWithDefaults({ type: 'ExternalName', externalName: 'example.com' })).toEqual({
        type: 'ExternalName',
        externalName: 'example.com',
        sessionAffinity: 'None',
      })
    },
  )

  labTest(
    'with session affinity keeps it for three hours',
    {
      scenario: 'sessionAffinity: ClientIP without and with a time-out; and no affinity.',
      rule: 'timeoutSeconds is 10,800 unless given; without affinity there is no configuration of it.',
      source: `${SOURCE} (SetDefaults_Service)`,
    },
    () => {
      const lasting = (timeoutSeconds: number) => ({ clientIP: { timeoutSeconds } })
      expectRows(
        (spec: ServiceSpec) => serviceSpecWithDefaults(spec).sessionAffinityConfig,
        [
          [{ sessionAffinity: 'ClientIP' }, lasting(10_800)],
          [{ sessionAffinity: 'ClientIP', sessionAffinityConfig: {} }, lasting(10_800)],
          [{ sessionAffinity: 'ClientIP', sessionAffinityConfig: { clientIP: {} } }, lasting(10_800)],
          [{ sessionAffinity: 'ClientIP', sessionAffinityConfig: lasting(60) }, lasting(60)],
          [{ sessionAffinity: 'ClientIP', sessionAffinityConfig: lasting(0) }, lasting(0)],
          [{ sessionAffinity: 'None' }, undefined],
          [{}, undefined],
        ],
      )
    },
  )
})

describe('what the user has set', () => {
  const RULE = 'A default fills in a missing field. It never changes, removes or adds to a field that the user has set.'
  const probe: Probe = {
    httpGet: { port: 443, path: '/ok', scheme: 'HTTPS', host: 'web' },
    initialDelaySeconds: 5,
    timeoutSeconds: 2,
    periodSeconds: 3,
    successThreshold: 4,
    failureThreshold: 5,
  }
  const container: Container = {
    ...main,
    command: ['serve'],
    imagePullPolicy: 'Never',
    terminationMessagePath: '/tmp/why',
    terminationMessagePolicy: 'FallbackToLogsOnError',
    resources: { limits: { cpu: '1' }, claims: [{ name: 'gpu' }] },
    ports: [{ name: 'dns', containerPort: 53, hostPort: 5353, protocol: 'UDP' }],
    env: [
      { name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'db', key: 'password' } } },
      { name: 'NODE', valueFrom: { fieldRef: { apiVersion: 'v2', fieldPath: 'spec.nodeName' } } },
    ],
    volumeMounts: [{ name: 'data', mountPath: '/data' }],
    securityContext: { readOnlyRootFilesystem: true },
    livenessProbe: probe,
    readinessProbe: { ...probe, periodSeconds: 6 },
    startupProbe: { ...probe, periodSeconds: 7 },
  }
  const pod: PodSpec = {
    restartPolicy: 'Never',
    dnsPolicy: 'Default',
    terminationGracePeriodSeconds: 0,
    schedulerName: 'mine',
    securityContext: { runAsNonRoot: true },
    serviceAccountName: 'robot',
    serviceAccount: 'robot',
    automountServiceAccountToken: false,
    nodeSelector: { disk: 'ssd' },
    containers: [container],
    initContainers: [{ ...container, name: 'init', resources: { requests: { cpu: '1' } } }],
    volumes: [{ name: 'data', secret: { secretName: 'db', defaultMode: 0o400 } }],
  }

  labTest(
    'stays in a probe',
    {
      scenario: 'Every field of a probe that has a default is set to another value.',
      rule: RULE,
      source: SOURCE,
    },
    () => {
      expect(probeWithDefaults(probe)).toEqual(probe)
    },
  )

  labTest(
    'stays in a container',
    {
      scenario:
        'Every field of a container that has a default is set to another value. It has limits but no requests, and a variable from a Secret.',
      rule: RULE,
      source: SOURCE,
    },
    () => {
      expect(containerWithDefaults(container)).toEqual(container)
    },
  )

  labTest(
    'stays in a pod’s spec',
    {
      scenario:
        'Every field of a pod that has a default is set to another value. Its securityContext forbids to run as root.',
      rule: RULE,
      source: SOURCE,
    },
    () => {
      expect(podSpecWithDefaults(pod)).toEqual(pod)
    },
  )

  labTest(
    'stays in a Deployment’s spec',
    {
      scenario: 'Every field of a Deployment that has a default is set to another value, and it is paused.',
      rule: RULE,
      source: 'kubernetes pkg/apis/apps/v1/defaults.go (SetDefaults_Deployment)',
    },
    () => {
      const spec: DeploymentSpec = {
        replicas: 0,
        revisionHistoryLimit: 2,
        progressDeadlineSeconds: 60,
        minReadySeconds: 5,
        paused: true,
        selector: { matchLabels: { app: 'web' } },
        strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 2, maxUnavailable: 0 } },
        template: podDefaultsModule.templateWithDefaults({ metadata: { labels: { app: 'web' } }, spec: pod }),
      }
      expect(deploymentSpecWithDefaults(spec)).toEqual(spec)
    },
  )

  labTest(
    'stays in a Service’s spec',
    {
      scenario:
        'Every field of a Service that has a default is set to another value. Its port has a name and a node port.',
      rule: RULE,
      source: `${SOURCE} (SetDefaults_Service)`,
    },
    () => {
      const spec: ServiceSpec = {
        type: 'NodePort',
        selector: { app: 'dns' },
        clusterIP: 'fd00::10',
        ports: [{ name: 'dns', port: 53, protocol: 'UDP', targetPort: 5353, nodePort: 30_053 }],
        sessionAffinity: 'ClientIP',
        sessionAffinityConfig: { clientIP: { timeoutSeconds: 60 } },
        internalTrafficPolicy: 'Local',
        externalTrafficPolicy: 'Local',
        ipFamilies: ['IPv6'],
        ipFamilyPolicy: 'PreferDualStack',
      }
      expect(serviceSpecWithDefaults(spec)).toEqual(spec)
    },
  )
})
