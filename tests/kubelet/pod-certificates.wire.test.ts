/** Trust bundles and pod certificates, from the API server through a kubelet into the files of a volume. */
import 'reflect-metadata'
import { createPrivateKey, webcrypto, X509Certificate } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Pkcs10CertificateRequest, X509CertificateGenerator } from '@peculiar/x509'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createAuthority } from '#cluster/certificates/pki.ts'
import type { ClusterTrustBundle, Pod, PodCertificateRequest, Stored, VolumeProjection } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { systemClock } from '#kit/contracts/clock.ts'
import { createKey } from '#kubelet/given/volumes/pod-keys.ts'
import { volumeDir } from '#kubelet/given/volumes/volumes.ts'
import { eventually } from '#testing/eventually.ts'
import { describeWith } from '#testing/tools.ts'
import { type KubeletCluster, NODE, startKubeletCluster } from './testing/kubelet-cluster.ts'

const SIGNER = 'example.com/pods'
const MINUTE_MS = 60_000
const AS_NODE = `--as system:node:${NODE} --as-group system:nodes`

let cluster: KubeletCluster
/** How far the kubelet's clock is ahead. */
let aheadMs = 0

function createPod(name: string, ...sources: VolumeProjection[]): Promise<Stored<Pod>> {
  const containers = [{ name: 'main', image: 'demo:1', command: ['sleep', '1000'] }]
  const spec = { nodeName: NODE, containers, volumes: [{ name: 'tls', projected: { sources } }] }
  return cluster.client.create<Pod>(resources.pods, { metadata: { name, namespace: 'default' }, spec })
}
const untilRunning = (name: string) => cluster.untilPod(name, ({ status }) => status?.phase === 'Running')
const untilEvent = (text: string) => expect.poll(() => cluster.kubectl.output('get events')).toContain(text)
const fileOf = ({ metadata }: Stored<Pod>, path: string) =>
  readFileSync(join(volumeDir(cluster.rootDir, metadata.uid, 'tls'), path), 'utf8')

/** Sends the object with kubectl, so that another user can be named. Returns the error. */
async function errorOf(command: string, object: object): Promise<string> {
  return (await cluster.kubectl(`${command} -f -`, { stdin: JSON.stringify(object) })).stderr
}

describeWith(['kubectl'], 'certificates in volumes', () => {
  beforeAll(async () => {
    cluster = await startKubeletCluster({ clock: { ...systemClock, now: () => Date.now() + aheadMs } })
  })
  afterAll(() => cluster?.stop())

  describe('a ClusterTrustBundle', () => {
    const bundle = (name: string, trustBundle: string, signerName?: string, labels = {}) => {
      const type = { apiVersion: 'certificates.k8s.io/v1', kind: 'ClusterTrustBundle' } as const
      return { ...type, metadata: { name, labels }, spec: { signerName, trustBundle } }
    }
    const create = (...parts: Parameters<typeof bundle>) =>
      cluster.client.create<ClusterTrustBundle>(resources.clusterTrustBundles, bundle(...parts))

    it('is mounted by its name, or by its signer and labels', async () => {
      const [one, two] = [(await createAuthority('one')).cert, (await createAuthority('two')).cert]
      const pod = await createPod(
        'trusting',
        { clusterTrustBundle: { path: 'named', name: 'example.com:pods:old' } },
        { clusterTrustBundle: { path: 'all', signerName: SIGNER, labelSelector: {} } },
        { clusterTrustBundle: { path: 'none', signerName: SIGNER, optional: true } },
      )
      await untilEvent('"example.com:pods:old" not found')
      await create('example.com:pods:new', `${two}\nA comment\n${one}`, SIGNER)
      await create('example.com:pods:old', one, SIGNER)
      await untilRunning('trusting')
      expect(fileOf(pod, 'named').trim()).toBe(one.trim())
      expect(fileOf(pod, 'all')).toBe(
        [one, two]
          .map((pem) => `${pem.trim()}\n`)
          .sort()
          .join(''),
      )
      expect(fileOf(pod, 'none')).toBe('')
    })

    it('must have certificates of authorities, and the name of its signer', async () => {
      const authority = await createAuthority()
      const leaf = await authority.issue({ commonName: 'web', usages: ['server'] })
      await expect(create('a', 'no PEM')).rejects.toThrow('at least one trust anchor must be provided')
      await expect(create('a', leaf.cert)).rejects.toThrow('entry 0 does not have the CA bit set')
      await expect(create('a', leaf.key)).rejects.toThrow('entry 0 has bad block type')
      await expect(create('a', `${authority.cert}\n${authority.cert}`)).rejects.toThrow('(indices [0 1])')
      await expect(create('a', authority.cert, SIGNER)).rejects.toThrow('must be named with prefix example.com:pods:')
      await expect(create('example.com:pods:a', authority.cert)).rejects.toThrow('must not have ":" in its name')
    })

    it('of a signer needs the right to attest', async () => {
      await cluster.kubectl.output('create clusterrole bundles --verb create --resource clustertrustbundles')
      await cluster.kubectl.output('create clusterrolebinding bundles --clusterrole bundles --user ada')
      const { cert } = await createAuthority()
      await expect.poll(() => errorOf('create --as ada', bundle('plain', cert))).toBe('')
      expect(await errorOf('create --as ada', bundle('example.com:pods:ada', cert, SIGNER))).toContain(
        'not permitted to attest',
      )
    })
  })

  describe('a pod certificate', () => {
    const source = (keyType: string) => {
      return { podCertificate: { signerName: SIGNER, keyType, credentialBundlePath: 'bundle.pem' } }
    }
    const openRequest = (podName: string) =>
      eventually(async () => {
        const selection = { fieldSelector: `spec.podName=${podName}` }
        const { items } = await cluster.client.list<PodCertificateRequest>(resources.podCertificateRequests, selection)
        const open = items.find(({ status }) => !status?.conditions)
        if (!open) throw new Error('the kubelet has not asked yet')
        return open
      })
    const answer = (request: Stored<PodCertificateRequest>, status: PodCertificateRequest['status']) =>
      cluster.client.update<PodCertificateRequest>(resources.podCertificateRequests, { ...request, status }, 'status')
    const time = (ms: number) => new Date(ms).toISOString().replace(/\.\d+/, '')
    const conditions = (type: string) => [
      { type, status: 'True', reason: 'ByTest', message: '', lastTransitionTime: time(Date.now()) },
    ]

    /** The status with a certificate for one hour. */
    async function issued(stubRequest: string) {
      const signingAlgorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }
      const { privateKey: signingKey } = await webcrypto.subtle.generateKey(signingAlgorithm, false, ['sign'])
      const { publicKey } = new Pkcs10CertificateRequest(Buffer.from(stubRequest, 'base64'))
      const nowMs = Date.now()
      const [notBefore, beginRefreshAt, notAfter] = [0, 30, 60].map((minutes) => time(nowMs + minutes * MINUTE_MS))
      const validity = { notBefore: new Date(notBefore!), notAfter: new Date(notAfter!) }
      const certificate = await X509CertificateGenerator.create({
        publicKey,
        signingKey,
        signingAlgorithm,
        ...validity,
      })
      return {
        conditions: conditions('Issued'),
        certificateChain: `${certificate}\n`,
        notBefore,
        beginRefreshAt,
        notAfter,
      }
    }

    it.each(['ED25519', 'ECDSAP521'])(
      'with a key of the type %s is mounted when it has been issued',
      async (keyType) => {
        const name = keyType.toLowerCase()
        const pod = await createPod(name, source(keyType))
        const request = await openRequest(name)
        expect(request.spec).toMatchObject({ nodeName: NODE, podUID: pod.metadata.uid, maxExpirationSeconds: 86_400 })
        await answer(request, await issued(request.spec.stubPKCS10Request))
        await untilRunning(name)
        const bundle = fileOf(pod, 'bundle.pem')
        expect(new X509Certificate(bundle).checkPrivateKey(createPrivateKey(bundle))).toBe(true)
      },
    )

    it('that is denied keeps its pod waiting, and the answer is final', async () => {
      await createPod('denied', source('ECDSAP256'))
      const denied = await answer(await openRequest('denied'), { conditions: conditions('Denied') })
      await untilEvent('was denied, reason="ByTest"')
      const status = await issued(denied.spec.stubPKCS10Request)
      await expect(answer(denied, status)).rejects.toThrow('immutable after PodCertificateRequest is issued')
    })

    it('must be for the requested key, and come from its signer', async () => {
      await createPod('careful', source('ECDSAP256'))
      const request = await openRequest('careful')
      const forOtherKey = await issued((await createKey('ECDSAP256')).request)
      await expect(answer(request, forOtherKey)).rejects.toThrow('was not issued to the requested public key')
      const status = await issued(request.spec.stubPKCS10Request)
      await expect(answer(request, { ...status, beginRefreshAt: status.notAfter })).rejects.toThrow(
        'at least 10 minutes before',
      )
      await cluster.kubectl.output('create clusterrole answers --verb update --resource podcertificaterequests/status')
      await cluster.kubectl.output('create clusterrolebinding answers --clusterrole answers --user ada')
      const whole = { ...request, apiVersion: 'certificates.k8s.io/v1', kind: 'PodCertificateRequest', status }
      await expect
        .poll(() => errorOf('replace --subresource status --as ada', whole))
        .toContain('not permitted to "sign"')
    })

    it.each([
      [{ nodeName: 'node-1' }, 'which is not the requesting node'],
      [{ podName: 'elsewhere' }, 'is not running on node'],
      [{ serviceAccountUID: 'other' }, 'contains serviceAccountUID ("other")'],
      [{ signerName: 'example.com/other' }, 'does not mount a podCertificate volume'],
      [{ stubPKCS10Request: 'AAAA' }, 'must be a valid PKCS#10 CSR'],
    ])('cannot be requested by a kubelet with %j', async (change, message) => {
      const { spec } = await openRequest('careful')
      const type = { apiVersion: 'certificates.k8s.io/v1', kind: 'PodCertificateRequest' }
      const request = { ...type, metadata: { name: 'forged' }, spec: { ...spec, ...change } }
      expect(await errorOf(`create ${AS_NODE}`, request)).toContain(message)
    })

    it('is renewed with a new key when the signer has said so', async () => {
      const pod = await untilRunning('ed25519')
      const first = fileOf(pod, 'bundle.pem')
      aheadMs = 31 * MINUTE_MS
      await cluster.kubectl.output('annotate pod ed25519 look=again')
      const request = await openRequest('ed25519')
      expect(fileOf(pod, 'bundle.pem')).toBe(first)
      aheadMs = 0
      const status = await issued(request.spec.stubPKCS10Request)
      await answer(request, status)
      await expect.poll(() => fileOf(pod, 'bundle.pem')).toContain(status.certificateChain)
      expect(createPrivateKey(fileOf(pod, 'bundle.pem')).equals(createPrivateKey(first))).toBe(false)
    })
  })
})
