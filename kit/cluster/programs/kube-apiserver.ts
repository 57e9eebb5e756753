/** Process entry: the API server, with upstream's flags, on our etcd or a real one. */
import { readFileSync } from 'node:fs'
import { parseTokenFile } from '#apiserver/auth/authenticate.ts'
import type { AccountTokenOptions } from '#apiserver/given/auth/account-tokens.ts'
import { type AuditLog, createAuditLog } from '#apiserver/given/extensions/audit/extension.ts'
import { openLogFile } from '#apiserver/given/extensions/audit/log-file.ts'
import { loadAuditPolicy } from '#apiserver/given/extensions/audit/policy.ts'
import { loadEncryptionConfiguration } from '#apiserver/given/extensions/encryption/configuration.ts'
import { startApiServer } from '#apiserver/given/server.ts'
import { createLog, type Log } from '#kit/contracts/log.ts'
import { parseFlags, REQUIRED, runAsProgram, type StartProgram } from './program.ts'

export const start: StartProgram = async (argv) => {
  const flags = readFlags(argv)
  const bindAddresses = flags.bindAddress.split(',')
  const log = createLog('kube-apiserver')
  return startApiServer({
    etcd: { endpoints: flags.etcdServers.split(','), tls: etcdTls(flags) },
    encryption: flags.encryptionProviderConfig
      ? loadEncryptionConfiguration(flags.encryptionProviderConfig)
      : undefined,
    readablePrefix: flags.readablePrefix,
    bindAddresses,
    port: Number(flags.securePort),
    advertiseAddress: flags.advertiseAddress ?? bindAddresses.at(-1) ?? '127.0.0.1',
    serviceClusterIpRange: flags.serviceClusterIpRange,
    tls: servingTls(flags),
    kubelet: {
      certificateAuthority: contentOf(flags.kubeletCertificateAuthority),
      clientCertificate: contentOf(flags.kubeletClientCertificate),
      clientPrivateKey: contentOf(flags.kubeletClientKey),
    },
    accountTokens: accountTokens(flags),
    disabledAdmissionPlugins: flags.disableAdmissionPlugins?.split(','),
    unservedResources: flags.unservedResources?.split(','),
    refusesNetworkPolicies: flags.refuseNetworkPolicies === 'true',
    tokens: flags.tokenAuthFile ? parseTokenFile(read(flags.tokenAuthFile)) : undefined,
    proxyClient: proxyClient(flags),
    requestHeader: requestHeader(flags),
    audit: auditLog(flags, log),
    log,
  })
}

function proxyClient({ proxyClientCertFile, proxyClientKeyFile }: Flags) {
  if (!proxyClientCertFile || !proxyClientKeyFile) return undefined
  return { certificate: read(proxyClientCertFile), privateKey: read(proxyClientKeyFile) }
}

function requestHeader(flags: Flags) {
  if (!flags.requestheaderClientCaFile) return undefined
  const list = (text: string) => text.split(',').filter(Boolean)
  return {
    clientCertificateAuthority: read(flags.requestheaderClientCaFile),
    allowedNames: list(flags.requestheaderAllowedNames),
    usernameHeaders: list(flags.requestheaderUsernameHeaders),
    groupHeaders: list(flags.requestheaderGroupHeaders),
    extraHeadersPrefix: list(flags.requestheaderExtraHeadersPrefix),
  }
}

/** Without a policy, nothing is logged. */
function auditLog(flags: Flags, log: Log): AuditLog | undefined {
  const { auditPolicyFile, auditLogPath, auditLogMaxage, auditLogMaxbackup, auditLogMaxsize } = flags
  const policy = auditPolicyFile ? loadAuditPolicy(auditPolicyFile) : undefined
  if (!policy || !auditLogPath) return undefined
  const sizes = {
    maxAgeDays: Number(auditLogMaxage),
    maxBackups: Number(auditLogMaxbackup),
    maxMegabytes: Number(auditLogMaxsize),
  }
  return createAuditLog(policy, openLogFile({ path: auditLogPath, ...sizes, log }))
}

function etcdTls({ etcdCafile, etcdCertfile, etcdKeyfile }: Flags) {
  return etcdCafile ? { ca: read(etcdCafile), cert: contentOf(etcdCertfile), key: contentOf(etcdKeyfile) } : undefined
}

function servingTls({ tlsCertFile, tlsPrivateKeyFile, clientCaFile }: Flags) {
  if (!tlsCertFile || !tlsPrivateKeyFile) return undefined
  const clientCertificateAuthority = contentOf(clientCaFile)
  return { certificate: read(tlsCertFile), privateKey: read(tlsPrivateKeyFile), clientCertificateAuthority }
}

function accountTokens(flags: Flags): AccountTokenOptions | undefined {
  if (!flags.serviceAccountSigningKeyFile) return undefined
  return {
    issuer: flags.serviceAccountIssuer,
    signingKey: read(flags.serviceAccountSigningKeyFile),
    extendExpiration: flags.serviceAccountExtendTokenExpiration !== 'false',
    verificationKeys: (flags.serviceAccountKeyFile ?? '').split(',').filter(Boolean).map(read),
  }
}

type Flags = ReturnType<typeof readFlags>

function readFlags(argv: readonly string[]) {
  return parseFlags(argv, 'kube-apiserver', 'Serves the Kubernetes API, and stores all objects in etcd.', {
    'etcd-servers <urls>': ['endpoints, separated by commas', REQUIRED],
    'etcd-cafile <path>': 'CA certificate of etcd',
    'etcd-certfile <path>': 'client certificate for etcd',
    'etcd-keyfile <path>': 'the key of that certificate',
    'encryption-provider-config <path>': 'EncryptionConfiguration: which resources to encrypt in etcd, and how',
    'readable-prefix <prefix>':
      'refuse to start if a value below this prefix in etcd cannot be decrypted (not upstream)',
    'audit-policy-file <path>': 'audit policy: which requests to log, and how much of each',
    'audit-log-path <path>': 'file of the audit log; "-" means standard output',
    'audit-log-maxage <days>': ['maximum age of old audit log files; 0 means no limit', '0'],
    'audit-log-maxbackup <count>': ['maximum number of old audit log files; 0 means no limit', '0'],
    'audit-log-maxsize <megabytes>': ['maximum size of the audit log file before it is rotated', '100'],
    'proxy-client-cert-file <path>': 'client certificate for extension API servers',
    'proxy-client-key-file <path>': 'the key of that certificate',
    'requestheader-client-ca-file <path>': 'CA certificate that extension API servers trust for that certificate',
    'requestheader-allowed-names <names>': ['common names of such certificates, separated by commas', ''],
    'requestheader-username-headers <names>': ['headers with the user name', 'X-Remote-User'],
    'requestheader-group-headers <names>': ["headers with the user's groups", 'X-Remote-Group'],
    'requestheader-extra-headers-prefix <prefixes>': [
      'prefixes of headers with extra user information',
      'X-Remote-Extra-',
    ],
    'bind-address <addresses>': ['addresses to listen on, separated by commas', '127.0.0.1'],
    'secure-port <port>': ['port to listen on', '6443'],
    'advertise-address <address>': 'address for pods (default: the last bind address)',
    'tls-cert-file <path>': 'server certificate (default: none, plain HTTP)',
    'tls-private-key-file <path>': 'its key',
    'client-ca-file <path>': 'CA certificate for client certificates',
    'token-auth-file <path>': 'CSV file of bearer tokens: token,user,uid,"group1,group2"',
    'service-cluster-ip-range <cidr>': [
      'range of cluster IPs; for dual-stack, an IPv4 and an IPv6 range, separated by a comma',
      '10.96.0.0/16',
    ],
    'disable-admission-plugins <names>': 'admission plugins to disable, separated by commas',
    'unserved-resources <names>': 'resources without a controller in this cluster: writes get a warning',
    'refuse-network-policies <true|false>': ['for a cluster that does not enforce them (not upstream)', 'false'],
    'service-account-issuer <url>': ['issuer of service account tokens', 'https://kubernetes.default.svc'],
    'service-account-key-file <paths>': 'keys that verify service account tokens, separated by commas',
    'service-account-signing-key-file <path>': 'key that signs service account tokens; without it, none are issued',
    'service-account-extend-token-expiration <true|false>': [
      'make pod tokens valid for a year, for clients that read them only once',
      'true',
    ],
    'kubelet-certificate-authority <path>': 'CA certificate of the kubelets',
    'kubelet-client-certificate <path>': 'client certificate for kubelets',
    'kubelet-client-key <path>': 'the key of that certificate',
  })
}

function read(path: string): string {
  return readFileSync(path, 'utf8')
}

/** Of a file that need not be given. */
function contentOf(path: string | undefined): string | undefined {
  return path ? read(path) : undefined
}

runAsProgram(import.meta.url, 'kube-apiserver', start)
