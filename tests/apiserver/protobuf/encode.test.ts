/**
 * API objects in protobuf, compared with the bytes of upstream: of kube-apiserver, for small objects, and of the
 * generated code, for an object of each kind with a value in every field.
 */

import { createHash } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { decodeProtobuf, readFields } from '#apiserver/given/extensions/protobuf/decode-message.ts'
import { WireWriter } from '#apiserver/given/extensions/protobuf/encode-message.ts'
import { protobufEvent, protobufPieces } from '#apiserver/given/extensions/protobuf/extension.ts'
import { hasMessages, messageOf } from '#apiserver/given/extensions/protobuf/messages.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { apiVersionOf } from '#kit/api/resources.ts'
import { servedRows } from '#tests/apiserver/testing/all-kinds.ts'
import { filledMessage } from './filled-message.ts'

const encode = (object: ApiObject) => Buffer.concat([...protobufPieces(object)])
const digest = (bytes: Uint8Array) => createHash('sha256').update(bytes).digest('hex').slice(0, 12)

/** The SHA-256 of upstream's bytes, when every field has a value: of its files in `k8s.io/api/testdata/HEAD`. */
const digests: readonly [apiVersion: string, kind: string, digest: string][] = [
  ['v1', 'ConfigMap', '8f1b931b2e42'],
  ['v1', 'Endpoints', '443ac034d979'],
  ['v1', 'Event', '5ffea2b263c5'],
  ['v1', 'Namespace', 'd1fabb49631b'],
  ['v1', 'Node', '43a8ba56240b'],
  ['v1', 'Pod', '747978b9b62f'],
  ['v1', 'ReplicationController', 'd071c96e7fc6'],
  ['v1', 'Secret', 'bdcb33a8e0c2'],
  ['v1', 'ServiceAccount', '49ab731646ac'],
  ['v1', 'Service', 'e608d81bb362'],
  ['v1', 'LimitRange', 'b95241b143d0'],
  ['v1', 'PersistentVolume', '169f1b5638c3'],
  ['v1', 'PersistentVolumeClaim', 'a2130d8481da'],
  ['v1', 'PodTemplate', '5f5c937c05cc'],
  ['v1', 'ResourceQuota', '70965be99492'],
  ['v1', 'Binding', '8809114edf57'],
  ['v1', 'ComponentStatus', '2e64db81c786'],
  ['apps/v1', 'ControllerRevision', 'e257fffa44c1'],
  ['apps/v1', 'DaemonSet', 'b8c895ab829c'],
  ['apps/v1', 'Deployment', '48f38633ca8b'],
  ['apps/v1', 'ReplicaSet', '2bf481d06c8e'],
  ['apps/v1', 'StatefulSet', '318bc54d0984'],
  ['events.k8s.io/v1', 'Event', 'cd78bb3ba803'],
  ['authentication.k8s.io/v1', 'SelfSubjectReview', '7230e42f3419'],
  ['authentication.k8s.io/v1', 'TokenReview', 'd9af1a59683d'],
  ['authorization.k8s.io/v1', 'LocalSubjectAccessReview', '39dbbafbd08e'],
  ['authorization.k8s.io/v1', 'SelfSubjectAccessReview', 'd15e42449436'],
  ['authorization.k8s.io/v1', 'SelfSubjectRulesReview', 'c59ea06fc235'],
  ['authorization.k8s.io/v1', 'SubjectAccessReview', '67698e2eee17'],
  ['autoscaling/v2', 'HorizontalPodAutoscaler', '9d59923454c5'],
  ['autoscaling/v1', 'HorizontalPodAutoscaler', '5470cc4d18d2'],
  ['batch/v1', 'CronJob', '9cea972ca4e2'],
  ['batch/v1', 'Job', '48c51f78fe5e'],
  ['certificates.k8s.io/v1', 'CertificateSigningRequest', 'cf5960e689e8'],
  ['networking.k8s.io/v1', 'IngressClass', 'b50ff7b6db80'],
  ['networking.k8s.io/v1', 'Ingress', '3960d66e3dec'],
  ['networking.k8s.io/v1', 'NetworkPolicy', '6352274e1204'],
  ['policy/v1', 'PodDisruptionBudget', '42b36f3cb40c'],
  ['rbac.authorization.k8s.io/v1', 'ClusterRoleBinding', 'dd8317ed5f23'],
  ['rbac.authorization.k8s.io/v1', 'ClusterRole', 'f7ec86bc2b03'],
  ['rbac.authorization.k8s.io/v1', 'RoleBinding', '810e15f22901'],
  ['rbac.authorization.k8s.io/v1', 'Role', '331f4d52659a'],
  ['storage.k8s.io/v1', 'CSIDriver', '5809240929c6'],
  ['storage.k8s.io/v1', 'CSINode', '4a99325d3662'],
  ['storage.k8s.io/v1', 'CSIStorageCapacity', '1100c11e3a17'],
  ['storage.k8s.io/v1', 'StorageClass', '94d3eb0fcece'],
  ['storage.k8s.io/v1', 'VolumeAttachment', 'fac6d6723b83'],
  ['admissionregistration.k8s.io/v1', 'MutatingWebhookConfiguration', '2748aaee4584'],
  ['admissionregistration.k8s.io/v1', 'ValidatingAdmissionPolicy', '05e5f743432c'],
  ['admissionregistration.k8s.io/v1', 'ValidatingAdmissionPolicyBinding', '262c402f5e5d'],
  ['admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'c0a9a5839d89'],
  ['scheduling.k8s.io/v1', 'PriorityClass', 'c90779f50337'],
  ['coordination.k8s.io/v1', 'Lease', '388c7d21f5a5'],
  ['node.k8s.io/v1', 'RuntimeClass', '80aeaf064d88'],
  ['discovery.k8s.io/v1', 'EndpointSlice', '9fa727d8bf11'],
  ['flowcontrol.apiserver.k8s.io/v1', 'FlowSchema', 'acf8b5cee500'],
  ['flowcontrol.apiserver.k8s.io/v1', 'PriorityLevelConfiguration', '5fb0bdb33292'],
  ['admissionregistration.k8s.io/v1', 'MutatingAdmissionPolicy', 'bd1598c9a47e'],
  ['admissionregistration.k8s.io/v1', 'MutatingAdmissionPolicyBinding', 'ac4b529e6ef8'],
  ['certificates.k8s.io/v1', 'ClusterTrustBundle', '2944bf4b10ae'],
  ['certificates.k8s.io/v1', 'PodCertificateRequest', 'ac8c004245e1'],
  ['networking.k8s.io/v1', 'IPAddress', '05f69a1e9c9c'],
  ['networking.k8s.io/v1', 'ServiceCIDR', 'fe7fdee48e79'],
  ['resource.k8s.io/v1', 'DeviceClass', '7f0f6b482df6'],
  ['resource.k8s.io/v1', 'DeviceTaintRule', 'e7bdb12477c4'],
  ['resource.k8s.io/v1', 'ResourceClaim', '026d7ffb83a8'],
  ['resource.k8s.io/v1', 'ResourceClaimTemplate', '3452033e4f3f'],
  ['resource.k8s.io/v1', 'ResourceSlice', '69a68083d7cb'],
  ['storage.k8s.io/v1', 'VolumeAttributesClass', '919fdab78d07'],
  ['storagemigration.k8s.io/v1', 'StorageVersionMigration', 'e6a21d896c68'],
  ['autoscaling/v1', 'Scale', '119e2b1d1d38'],
  ['policy/v1', 'Eviction', '1306160c4ae5'],
  ['authentication.k8s.io/v1', 'TokenRequest', '3463abc4ad99'],
]

const configMap: ApiObject = {
  kind: 'ConfigMap',
  apiVersion: 'v1',
  metadata: {
    name: 'empty',
    namespace: 'default',
    uid: 'a8f5f736-0fcf-42b7-afa8-19c70853184a',
    resourceVersion: '507',
    creationTimestamp: '2026-12-23T19:44:10Z',
    labels: { b: '2', a: '1' },
    annotations: { text: 'é' },
  },
  immutable: false,
  data: { z: '', a: '1' },
  binaryData: { x: 'AP8=', y: '' },
}

const definition: ApiObject = {
  kind: 'CustomResourceDefinition',
  apiVersion: 'apiextensions.k8s.io/v1',
  metadata: {
    name: 'a.b.c',
    uid: '73f18435-d291-4090-8d49-4a9b594f7614',
    resourceVersion: '505',
    generation: 1,
    creationTimestamp: '2026-12-23T19:45:01Z',
  },
  spec: {
    group: 'b.c',
    names: { plural: 'a', singular: 'a', kind: 'A', listKind: 'AList' },
    scope: 'Cluster',
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        schema: {
          openAPIV3Schema: {
            type: 'object',
            properties: {
              any: { type: 'object', additionalProperties: true },
              list: { type: 'array', default: [1], items: { type: 'number', minimum: 0.5 } },
              texts: { type: 'object', additionalProperties: { type: 'string' } },
            },
          },
        },
      },
    ],
    conversion: { strategy: 'None' },
  },
  status: {
    conditions: [
      {
        type: 'NamesAccepted',
        status: 'True',
        lastTransitionTime: '2026-12-23T19:45:01Z',
        reason: 'NoConflicts',
        message: 'no conflicts found',
      },
      {
        type: 'Established',
        status: 'True',
        lastTransitionTime: '2026-12-23T19:45:02Z',
        reason: 'InitialNamesAccepted',
        message: 'the initial names have been accepted',
      },
    ],
    acceptedNames: { plural: 'a', singular: 'a', kind: 'A', listKind: 'AList' },
    storedVersions: ['v1'],
  },
}

describe('objects in protobuf', () => {
  it.each(digests)('have the bytes of upstream when every field has a value: %s %s', (apiVersion, kind, expected) => {
    const object = { apiVersion, kind, ...filledMessage(messageOf(apiVersion, kind)!) }
    const bytes = encode(object)
    expect(digest(bytes)).toBe(expected)
    // Upstream, too, leaves out a time that is not set.
    expect(decodeProtobuf(bytes)).toEqual(JSON.parse(JSON.stringify(object, (_, value) => value ?? undefined)))
  })

  it('exist for every built-in kind, except metrics', () => {
    const lacking = servedRows
      .map(({ resource }) => ({ apiVersion: apiVersionOf(resource), kind: resource.kind }))
      .filter(({ apiVersion, kind }) => !hasMessages(apiVersion) || !messageOf(apiVersion, kind))
    expect(lacking.map(({ kind }) => kind)).toEqual(['NodeMetrics', 'PodMetrics'])
  })

  it('have the bytes of kube-apiserver when many fields have none', () => {
    expect(encode(configMap).toString('base64')).toBe(
      'azhzAAoPCgJ2MRIJQ29uZmlnTWFwEooBCmcKBWVtcHR5EgAaB2RlZmF1bHQiACokYThmNWY3MzYtMGZjZi00MmI3LWFmYTgtMTljNzA4NTMxODRhMgM1MDc4AEIICIrJsNkGEABaBgoBYRIBMVoGCgFiEgEyYgoKBHRleHQSAsOpEgYKAWESATESBQoBehIAGgcKAXgSAgD/GgUKAXkSACAAGgAiAA==',
    )
  })

  it('have the bytes of kube-apiserver when they are schemas of custom resources', () => {
    expect(digest(encode(definition))).toBe('36192a3da00a')
    expect(decodeProtobuf(encode(definition))).toEqual(definition)
  })

  it('have the bytes of kube-apiserver as a list', () => {
    const { kind: _, apiVersion: __, ...item } = configMap
    const list = { kind: 'ConfigMapList', apiVersion: 'v1', metadata: { resourceVersion: '510' }, items: [item] }
    expect(encode(list).toString('base64')).toBe(
      'azhzAAoTCgJ2MRINQ29uZmlnTWFwTGlzdBKYAQoJCgASAzUxMBoAEooBCmcKBWVtcHR5EgAaB2RlZmF1bHQiACokYThmNWY3MzYtMGZjZi00MmI3LWFmYTgtMTljNzA4NTMxODRhMgM1MDc4AEIICIrJsNkGEABaBgoBYRIBMVoGCgFiEgEyYgoKBHRleHQSAsOpEgYKAWESATESBQoBehIAGgcKAXgSAgD/GgUKAXkSACAAGgAiAA==',
    )
  })

  it('have the bytes of kube-apiserver as an event of a watch', () => {
    expect(Buffer.from(protobufEvent('MODIFIED', configMap)).toString('base64')).toBe(
      'AAAAtgoITU9ESUZJRUQSqQEKpgFrOHMACg8KAnYxEglDb25maWdNYXASigEKZwoFZW1wdHkSABoHZGVmYXVsdCIAKiRhOGY1ZjczNi0wZmNmLTQyYjctYWZhOC0xOWM3MDg1MzE4NGEyAzUwNzgAQggIismw2QYQAFoGCgFhEgExWgYKAWISATJiCgoEdGV4dBICw6kSBgoBYRIBMRIFCgF6EgAaBwoBeBICAP8aBQoBeRIAIAAaACIA',
    )
  })

  it('have the bytes of kube-apiserver as an error', () => {
    const status = {
      kind: 'Status',
      apiVersion: 'v1',
      metadata: {},
      status: 'Failure',
      message: 'namespaces "nope" not found',
      reason: 'NotFound',
      details: { name: 'nope', kind: 'namespaces' },
      code: 404,
    }
    expect(encode(status).toString('base64')).toBe(
      'azhzAAoMCgJ2MRIGU3RhdHVzElUKBgoAEgAaABIHRmFpbHVyZRobbmFtZXNwYWNlcyAibm9wZSIgbm90IGZvdW5kIghOb3RGb3VuZCoYCgRub3BlEgAaCm5hbWVzcGFjZXMoADIAMJQDGgAiAA==',
    )
  })

  it('can be lists of any size, in pieces', () => {
    const items = Array.from({ length: 20 }, (_, index) => ({ data: { index: `${index}`.repeat(10_000) } }))
    const pieces = [...protobufPieces({ kind: 'ConfigMapList', apiVersion: 'v1', metadata: {}, items })]
    expect(pieces.length).toBeGreaterThan(1)
    expect(decodeProtobuf(Buffer.concat(pieces)).items).toEqual(items.map((item) => ({ metadata: {}, ...item })))
  })
})

describe('the writer', () => {
  it.each([0, 1, 127, 128, 300, 2 ** 31, 2 ** 32 + 1, 2 ** 53 - 1, -1, -128, -(2 ** 31), -(2 ** 53)])(
    'writes the number %d as the reader reads it',
    (value) => {
      const writer = new WireWriter()
      writer.int(1, value)
      expect([...readFields(writer.copy())]).toEqual([{ number: 1, value }])
    },
  )

  it('writes texts of any length and alphabet', () => {
    const writer = new WireWriter()
    const texts = ['', 'a', 'é', 'x'.repeat(47), 'ü'.repeat(48), `${'x'.repeat(100_000)}é`, '😀']
    for (const text of texts) writer.text(1, text)
    const read = [...readFields(writer.copy())].map(({ value }) => Buffer.from(value as Uint8Array).toString())
    expect(read).toEqual(texts.reverse())
  })
})

it('managed fields have sorted keys, because Go clients compare them as text', () => {
  const fieldsV1 = { 'f:spec': { 'f:b': {}, 'f:a': {} }, 'f:metadata': {} }
  const bytes = encode({ apiVersion: 'v1', kind: 'Pod', metadata: { managedFields: [{ fieldsV1 }] } })
  expect(bytes.toString()).toContain('{"f:metadata":{},"f:spec":{"f:a":{},"f:b":{}}}')
})
