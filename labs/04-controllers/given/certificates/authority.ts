/** The certificate authority as the certificate controllers use it. Given. The cluster's own is in kit/cluster/certificates/pki.ts. */

/** The fields of a PKCS #10 request. */
export interface RequestedCertificate {
  /** The user name of a client. */
  readonly commonName: string
  /** The groups of a client. */
  readonly organizations: readonly string[]
  /** Subject alternative names. */
  readonly dnsNames: readonly string[]
  readonly ips: readonly string[]
  readonly emails: readonly string[]
  readonly uris: readonly string[]
}

export interface CertificateTerms {
  /** As in `spec.usages`: "client auth", "digital signature". */
  readonly usages: readonly string[]
  readonly seconds: number
}

/** Requests and certificates are PEM texts. Both methods reject if the request is damaged, or not signed with its own key. */
export interface SigningAuthority {
  read(request: string): Promise<RequestedCertificate>
  sign(request: string, terms: CertificateTerms): Promise<string>
}
