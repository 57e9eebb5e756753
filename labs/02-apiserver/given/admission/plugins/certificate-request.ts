/**
 * Reads certificate requests (PKCS #10). A file of its own, because its library is large, and most clusters never see such a
 * request.
 */
import 'reflect-metadata'
import { Pkcs10CertificateRequest } from '@peculiar/x509'

/** The user names (CN) or the groups (O) that the certificate would have. Throws if this is no request. */
export function subjectField(base64: string, field: 'CN' | 'O'): string[] {
  return new Pkcs10CertificateRequest(Buffer.from(base64, 'base64').toString()).subjectName.getField(field)
}
