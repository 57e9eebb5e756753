/**
 * The cluster's certificates: an authority that signs itself, and what it issues for servers and clients.
 *
 * A client certificate is an identity: its common name is the user, its organizations are the groups
 * (Kubernetes: "Authenticating", X.509 client certificates). Keys are P-256, as `EC PRIVATE KEY`: some clients take every
 * `PRIVATE KEY` for one of RSA.
 */
import 'reflect-metadata'
import { createPrivateKey, KeyObject, webcrypto } from 'node:crypto'
import * as x509 from '@peculiar/x509'
import type { RequestedCertificate, SigningAuthority } from '#controllers/given/certificates/authority.ts'

x509.cryptoProvider.set(webcrypto)

const KEY_ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }
const DAY_MS = 24 * 60 * 60 * 1000
const AUTHORITY_DAYS = 3650
const CERTIFICATE_DAYS = 365
const BACKDATED_DAYS = 365

/** A certificate and its private key, both PEM. */
export interface CertificateAndKey {
  readonly cert: string
  readonly key: string
}

export interface CertificateRequest {
  /** The user name of a client, or any name of a server. */
  readonly commonName: string
  /** The groups of a client. */
  readonly organizations?: readonly string[]
  readonly usages: readonly ('client' | 'server')[]
  readonly dnsNames?: readonly string[]
  readonly ips?: readonly string[]
}

export interface Authority extends CertificateAndKey, SigningAuthority {
  issue(request: CertificateRequest): Promise<CertificateAndKey>
}

export async function createAuthority(commonName = 'brain-and-muscle'): Promise<Authority> {
  return selfSigned(commonName, await generateKeys())
}

/** The same authority with new dates. It keeps its key, so what it signed earlier stays good. */
export async function renewAuthority(commonName: string, pem: CertificateAndKey): Promise<Authority> {
  const publicKey = await new x509.X509Certificate(pem.cert).publicKey.export()
  return selfSigned(commonName, { publicKey, privateKey: await signingKeyOf(pem) })
}

async function selfSigned(commonName: string, keys: webcrypto.CryptoKeyPair): Promise<Authority> {
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    name: subject({ commonName }),
    keys,
    serialNumber: serialNumber(),
    signingAlgorithm: KEY_ALGORITHM,
    ...validFor(AUTHORITY_DAYS),
    extensions: [
      new x509.BasicConstraintsExtension(true, undefined, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign | x509.KeyUsageFlags.cRLSign, true),
      await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
    ],
  })
  return authorityOf(certificate, keys.privateKey, await pemOf(certificate, keys))
}

export async function loadAuthority(pem: CertificateAndKey): Promise<Authority> {
  return authorityOf(new x509.X509Certificate(pem.cert), await signingKeyOf(pem), pem)
}

function signingKeyOf({ key }: CertificateAndKey): Promise<webcrypto.CryptoKey> {
  const der = createPrivateKey(key).export({ type: 'pkcs8', format: 'der' })
  return webcrypto.subtle.importKey('pkcs8', der, KEY_ALGORITHM, true, ['sign'])
}

function authorityOf(
  authority: x509.X509Certificate,
  signingKey: webcrypto.CryptoKey,
  pem: CertificateAndKey,
): Authority {
  return {
    ...pem,
    async issue(request) {
      const keys = await generateKeys()
      const usages = ['digital signature', ...request.usages.map((usage) => `${usage} auth`)]
      const names = alternativeNames(request)
      return pemOf(await certificate(subject(request), keys.publicKey, names, usages, CERTIFICATE_DAYS), keys)
    },
    async read(request) {
      return contentOf(await verified(request))
    },
    async sign(request, { usages, seconds }) {
      const { subjectName, publicKey, extensions } = await verified(request)
      const names = extensions.filter((extension) => extension instanceof x509.SubjectAlternativeNameExtension)
      return certificatePem(await certificate(subjectName, publicKey, names, usages, (seconds * 1000) / DAY_MS))
    },
  }

  async function certificate(
    subject: x509.Name,
    publicKey: x509.PublicKeyType,
    names: readonly x509.Extension[],
    usages: readonly string[],
    days: number,
  ): Promise<x509.X509Certificate> {
    const purposes = usages.flatMap((usage) => EXTENDED_KEY_USAGES[usage] ?? [])
    const keyUsages = usages.reduce((sum, usage) => sum | (KEY_USAGES[usage] ?? 0), 0)
    return x509.X509CertificateGenerator.create({
      subject,
      issuer: authority.subject,
      publicKey,
      signingKey,
      serialNumber: serialNumber(),
      signingAlgorithm: KEY_ALGORITHM,
      ...validFor(days),
      extensions: [
        new x509.BasicConstraintsExtension(false, undefined, true),
        // Without this extension, the key may be used for everything.
        ...(keyUsages ? [new x509.KeyUsagesExtension(keyUsages, true)] : []),
        new x509.ExtendedKeyUsageExtension(purposes),
        await x509.AuthorityKeyIdentifierExtension.create(authority.publicKey),
        ...names,
      ],
    })
  }
}

/** Proves that the sender has the private key. */
async function verified(request: string): Promise<x509.Pkcs10CertificateRequest> {
  const parsed = new x509.Pkcs10CertificateRequest(request)
  if (!(await parsed.verify())) throw new Error('the request is not signed with its own key')
  return parsed
}

function contentOf({ subjectName, extensions }: x509.Pkcs10CertificateRequest): RequestedCertificate {
  const names = extensions.flatMap((extension) =>
    extension instanceof x509.SubjectAlternativeNameExtension ? extension.names.items : [],
  )
  const valuesOf = (wanted: string) => names.filter(({ type }) => type === wanted).map(({ value }) => value)
  return {
    commonName: subjectName.getField('CN')[0] ?? '',
    organizations: subjectName.getField('O'),
    dnsNames: valuesOf('dns'),
    ips: valuesOf('ip'),
    emails: valuesOf('email'),
    uris: valuesOf('url'),
  }
}

/** By the names of `spec.usages` in a CertificateSigningRequest. */
const EXTENDED_KEY_USAGES: Readonly<Record<string, string>> = {
  'client auth': x509.ExtendedKeyUsage.clientAuth,
  'server auth': x509.ExtendedKeyUsage.serverAuth,
}
const KEY_USAGES: Readonly<Record<string, number>> = {
  'digital signature': x509.KeyUsageFlags.digitalSignature,
  'key encipherment': x509.KeyUsageFlags.keyEncipherment,
}

function alternativeNames({ dnsNames = [], ips = [] }: CertificateRequest): x509.Extension[] {
  const names: x509.JsonGeneralNames = [
    ...dnsNames.map((value) => ({ type: 'dns' as const, value })),
    ...ips.map((value) => ({ type: 'ip' as const, value })),
  ]
  return names.length === 0 ? [] : [new x509.SubjectAlternativeNameExtension(names)]
}

function subject({
  commonName,
  organizations = [],
}: Pick<CertificateRequest, 'commonName' | 'organizations'>): x509.Name {
  return new x509.Name([...organizations.map((group) => ({ O: [group] })), { CN: [commonName] }])
}

async function generateKeys(): Promise<webcrypto.CryptoKeyPair> {
  return await webcrypto.subtle.generateKey(KEY_ALGORITHM, true, ['sign', 'verify'])
}

async function pemOf(certificate: x509.X509Certificate, keys: webcrypto.CryptoKeyPair): Promise<CertificateAndKey> {
  const key = KeyObject.from(keys.privateKey).export({ type: 'sec1', format: 'pem' })
  return { cert: certificatePem(certificate), key: key.toString() }
}

const certificatePem = (certificate: x509.X509Certificate) => `${certificate.toString('pem')}\n`

/** Valid from a year ago, so that a clock that is put back does not make it a certificate of the future. */
function validFor(days: number): { notBefore: Date; notAfter: Date } {
  const nowMs = Date.now()
  return { notBefore: new Date(nowMs - BACKDATED_DAYS * DAY_MS), notAfter: new Date(nowMs + days * DAY_MS) }
}

function serialNumber(): string {
  return Buffer.from(webcrypto.getRandomValues(new Uint8Array(16)))
    .toString('hex')
    .replace(/^[89a-f]/, '1')
}
