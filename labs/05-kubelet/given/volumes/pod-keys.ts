/**
 * The private keys of pod certificates. The key stays on the node. The signer gets an empty certificate request
 * (PKCS #10), which has the public key, and whose signature proves that the kubelet has the private one.
 */
import 'reflect-metadata'
import { KeyObject, type webcrypto } from 'node:crypto'
import { Pkcs10CertificateRequestGenerator } from '@peculiar/x509'

export interface PodKey {
  /** PKCS #8, as PEM. */
  readonly privateKey: string
  /** DER, as Base64. */
  readonly request: string
}

/** Any algorithm with a pair of keys will do, because it only chooses the type of the result. */
type KeyPairAlgorithm = webcrypto.EcKeyGenParams

const rsa = (modulusLength: number) => {
  return { name: 'RSASSA-PKCS1-v1_5', hash: 'SHA-256', modulusLength, publicExponent: Uint8Array.of(1, 0, 1) }
}

const ALGORITHMS: Readonly<Record<string, { readonly name: string; readonly [parameter: string]: unknown }>> = {
  RSA3072: rsa(3072),
  RSA4096: rsa(4096),
  ECDSAP256: { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' },
  ECDSAP384: { name: 'ECDSA', namedCurve: 'P-384', hash: 'SHA-384' },
  ECDSAP521: { name: 'ECDSA', namedCurve: 'P-521', hash: 'SHA-512' },
  ED25519: { name: 'Ed25519' },
}

export async function createKey(keyType: string): Promise<PodKey> {
  const signingAlgorithm = ALGORITHMS[keyType]
  if (!signingAlgorithm) throw new Error(`unknown key type "${keyType}"`)
  const keys = await crypto.subtle.generateKey(signingAlgorithm as unknown as KeyPairAlgorithm, true, [
    'sign',
    'verify',
  ])
  const request = await Pkcs10CertificateRequestGenerator.create({ keys, signingAlgorithm }, crypto)
  return {
    privateKey: KeyObject.from(keys.privateKey).export({ type: 'pkcs8', format: 'pem' }).toString(),
    request: Buffer.from(request.rawData).toString('base64'),
  }
}
