/**
 * Reads certificate requests (PKCS #10). A file of its own, because its library is large, and most clusters never see such a
 * request.
 */
import 'reflect-metadata'
import { createPublicKey, type KeyObject } from 'node:crypto'
import { Pkcs10CertificateRequest } from '@peculiar/x509'

/** The user names (CN) or the groups (O) that the certificate would have. Throws if this is no request. */
export function subjectField(base64: string, field: 'CN' | 'O'): string[] {
  return new Pkcs10CertificateRequest(Buffer.from(base64, 'base64').toString()).subjectName.getField(field)
}

/** The public key in a request, and whether its private key has signed the request. Rejects if this is no request. */
export async function requestedKey(derBase64: string): Promise<{ key: KeyObject; isSigned: boolean }> {
  const request = new Pkcs10CertificateRequest(Buffer.from(derBase64, 'base64'))
  const key = createPublicKey({ key: Buffer.from(request.publicKey.rawData), format: 'der', type: 'spki' })
  return { key, isSigned: await request.verify(crypto).catch(() => false) }
}
