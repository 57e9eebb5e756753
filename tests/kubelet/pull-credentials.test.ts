/** Choice of the credentials for an image pull (kubernetes pkg/credentialprovider/keyring_test.go). */
import { expect, it, vi } from 'vitest'
import type { Pod, Secret, Stored } from '#kit/api/objects.ts'
import { pullCredentials } from '#kubelet/given/containers/pull-secrets.ts'
import { credentialsFor, pullWithCredentials } from '#kubelet/given/docker/docker-pull.ts'

const DEFAULT_REGISTRY = 'https://index.hub.example/v1/'

it.each([
  ['hub.test/team/web:1', ['hub.test/team', 'hub.test', '*.test']],
  ['hub.test/other:1', ['hub.test', '*.test']],
  ['hub.test:5000/web', ['https://hub.test:5000/v2/']],
  ['localhost/web', []],
  ['web:1', [DEFAULT_REGISTRY]],
  ['library/web', [DEFAULT_REGISTRY]],
  ['hub.example/library/web', [DEFAULT_REGISTRY]],
])('%s is pulled with the credentials for %j', (image, expected) => {
  const servers = ['hub.test', '*.test', 'hub.test/team', 'https://hub.test:5000/v2/', DEFAULT_REGISTRY]
  const all = servers.map((serverAddress) => ({ serverAddress, username: 'alice' }))
  expect(credentialsFor(image, all, DEFAULT_REGISTRY).map(({ serverAddress }) => serverAddress)).toEqual(expected)
})

it.each([
  ['hub.example', 'team/web', DEFAULT_REGISTRY],
  ['https://hub.example', 'hub.example/team/web', DEFAULT_REGISTRY],
  ['*.test', 'hub.test/web', 'hub.test'],
])('a Secret for %s is used for %s, with the address %s', async (serverAddress, image, serveraddress) => {
  const pull = vi.fn(async () => {})
  await pullWithCredentials(image, [{ serverAddress, username: 'alice' }], DEFAULT_REGISTRY, pull)
  expect(pull).toHaveBeenCalledWith({ authconfig: { username: 'alice', serveraddress } })
})

it("a pod's credentials are in its imagePullSecrets, in both of their formats", async () => {
  const encoded = (value: object) => Buffer.from(JSON.stringify(value)).toString('base64')
  const auths = { 'hub.test': { auth: Buffer.from('alice:a:b').toString('base64') } }
  const secrets: Record<string, object> = {
    new: { type: 'kubernetes.io/dockerconfigjson', data: { '.dockerconfigjson': encoded({ auths }) } },
    old: {
      type: 'kubernetes.io/dockercfg',
      data: { '.dockercfg': encoded({ old: { username: 'bob', password: 'b' } }) },
    },
    broken: { type: 'kubernetes.io/dockercfg', data: { '.dockercfg': '' } },
    other: { type: 'Opaque', data: {} },
  }
  const names = ['new', 'missing', 'broken', 'other', 'old']
  const pod = {
    metadata: { namespace: 'team', name: 'web' },
    spec: { containers: [], imagePullSecrets: names.map((name) => ({ name })) },
  } as unknown as Stored<Pod>
  const secret = async (namespace: string, name: string) =>
    (namespace === 'team' ? secrets[name] : undefined) as Secret | undefined
  const warn = vi.fn()
  expect(await pullCredentials(pod, secret, warn)).toEqual([
    { serverAddress: 'hub.test', username: 'alice', password: 'a:b' },
    { serverAddress: 'old', username: 'bob', password: 'b' },
  ])
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('image pull secrets (missing)'))
})
