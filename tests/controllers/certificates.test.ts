/** CertificateSigningRequests: automatic approval, signing, and the deletion of old requests. */
import 'reflect-metadata'
import { webcrypto, X509Certificate } from 'node:crypto'
import * as x509 from '@peculiar/x509'
import { beforeAll, beforeEach, expect, it } from 'vitest'
import { type Authority, createAuthority } from '#cluster/certificates/pki.ts'
import { startApprovingController } from '#controllers/given/certificates/approving.ts'
import { startCertificateCleaner } from '#controllers/given/certificates/cleaning.ts'
import { problemOf } from '#controllers/given/certificates/signers.ts'
import { startSigningController } from '#controllers/given/certificates/signing.ts'
import { runControllers } from '#controllers/given/run-controllers.ts'
import { toTime } from '#controllers/given/times.ts'
import type { CertificateSigningRequest } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { createMemoryClient } from '#simulators/memory-client.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'
import { startHandler } from '#tests/apiserver/testing/handler-in-memory.ts'

const KUBELET = { signer: 'kube-apiserver-client-kubelet', subject: 'O=system:nodes, CN=system:node:n1' }
const USAGES = ['digital signature', 'client auth']

let authority: Authority
let keys: webcrypto.CryptoKeyPair
beforeAll(async () => {
  authority = await createAuthority()
  keys = await webcrypto.subtle.generateKey({ name: 'ECDSA', namedCurve: 'P-256' }, true, ['sign', 'verify'])
})

let clock: VirtualClock
let client: ApiClient
beforeEach(async () => {
  clock = new VirtualClock()
  // A simulated cluster would not wait for the signatures, which are made in other threads.
  const server = await startHandler(undefined, { clock })
  client = createMemoryClient(server.sendCall)
  const controllers = runControllers(
    'certificates',
    {
      approver: (context) => startApprovingController(context, authority),
      signer: (context) => startSigningController(context, authority),
      cleaner: startCertificateCleaner,
    },
    { client, clock, log: silentLog },
  )
  return async () => {
    await controllers.stop()
    server.stop()
  }
})

const requests = resources.certificateSigningRequests
const get = (name: string) => client.get<CertificateSigningRequest>(requests, { name })
const HOUR_MS = 3_600_000

/** The keys are made by the operating system's threads, and not by the clock of this test. */
async function settled(name: string, isSettled: (csr: CertificateSigningRequest) => unknown) {
  await expect
    .poll(async () => {
      await clock.advanceAsync(10)
      return isSettled(await get(name))
    })
    .toBeTruthy()
  return get(name)
}

async function ask(name: string, wish: { signer: string; subject: string; dns?: string; usages?: string[] }) {
  const names = wish.dns ? [new x509.SubjectAlternativeNameExtension([{ type: 'dns', value: wish.dns }])] : []
  const request = await x509.Pkcs10CertificateRequestGenerator.create({
    name: wish.subject,
    keys,
    signingAlgorithm: { name: 'ECDSA', hash: 'SHA-256' },
    extensions: names,
  })
  const spec = {
    request: Buffer.from(request.toString('pem')).toString('base64'),
    signerName: `kubernetes.io/${wish.signer}`,
    usages: wish.usages ?? USAGES,
    expirationSeconds: 3600,
  }
  await client.create(requests, { metadata: { name }, spec })
}

async function approve(name: string): Promise<void> {
  const conditions = [
    { type: 'Approved', status: 'True', reason: 'KubectlApprove', lastUpdateTime: toTime(clock.now()) },
  ]
  await client.update(requests, { ...(await get(name)), status: { conditions } }, 'approval')
}

const certificateOf = ({ status }: CertificateSigningRequest) =>
  new X509Certificate(Buffer.from(status?.certificate ?? '', 'base64'))

it('an approved request becomes a certificate with its names, for the time that was asked for', async () => {
  await ask('jane', { signer: 'kube-apiserver-client', subject: 'O=dev, CN=jane' })
  await approve('jane')
  const certificate = certificateOf(await settled('jane', ({ status }) => status?.certificate))
  expect(certificate.subject).toBe('O=dev\nCN=jane')
  expect(certificate.verify(new X509Certificate(authority.cert).publicKey)).toBe(true)
  expect(Date.parse(certificate.validTo)).toBeLessThanOrEqual(Date.now() + HOUR_MS)
})

it('the client certificate of a kubelet needs no person', async () => {
  await ask('n1', KUBELET)
  const { status } = await settled('n1', ({ status }) => status?.certificate)
  expect(status?.conditions).toMatchObject([{ type: 'Approved', reason: 'AutoApproved' }])
})

it('a request that its signer does not accept fails, and says why', async () => {
  await ask('wrong', { ...KUBELET, subject: 'O=system:masters, CN=system:node:n1' })
  await approve('wrong')
  const { status } = await settled('wrong', ({ status }) => status?.conditions?.[1])
  expect(status?.conditions?.[1]).toMatchObject({
    type: 'Failed',
    reason: 'SignerValidationFailure',
    message: 'subject organization is not system:nodes',
  })
  expect(status?.certificate).toBeUndefined()
})

it('nobody becomes an all-powerful user by a request', async () => {
  const signer = 'kube-apiserver-client'
  const why = `use of kubernetes.io/${signer} signer with system:masters group is not allowed`
  await expect(ask('boss', { signer, subject: 'O=system:masters, CN=boss' })).rejects.toThrow(why)
  const spec = { request: '', signerName: `kubernetes.io/${signer}`, usages: USAGES }
  const asked = { commonName: 'boss', organizations: ['system:masters'], dnsNames: [], ips: [], emails: [], uris: [] }
  expect(problemOf({ spec }, asked), 'where the API server does not check').toBe(why)
})

it('a request for a client certificate must be readable', async () => {
  const request = Buffer.from('a request').toString('base64')
  const spec = { request, signerName: 'kubernetes.io/kube-apiserver-client', usages: USAGES }
  await expect(client.create(requests, { metadata: { name: 'x' }, spec })).rejects.toThrow('failed to parse CSR')
})

it('a serving certificate has the addresses of its server', async () => {
  const wish = { signer: 'kubelet-serving', subject: KUBELET.subject, dns: 'n1' }
  await ask('serving', { ...wish, usages: ['digital signature', 'server auth'] })
  await approve('serving')
  expect(certificateOf(await settled('serving', ({ status }) => status?.certificate)).subjectAltName).toBe('DNS:n1')
})

it('an answered request disappears after an hour, an unanswered one after a day', async () => {
  await ask('unanswered', { signer: 'kube-apiserver-client', subject: 'CN=joe' })
  await ask('answered', KUBELET)
  await settled('answered', ({ status }) => status?.certificate)
  const names = async () => (await client.list(requests)).items.map(({ metadata }) => metadata.name)
  await clock.advanceAsync(2 * HOUR_MS)
  expect(await names()).toEqual(['unanswered'])
  await clock.advanceAsync(23 * HOUR_MS)
  expect(await names()).toEqual([])
})
