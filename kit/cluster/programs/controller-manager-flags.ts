/** The flags of kube-controller-manager, and its start from them. */
import { readFileSync } from 'node:fs'
import { createTokenKeys } from '#apiserver/given/auth/json-web-token.ts'
import type { SigningAuthority } from '#controllers/given/certificates/authority.ts'
import { startControllerManager } from '#controllers/given/controller-manager.ts'
import type { NodeRanges } from '#controllers/given/nodes/ipam.ts'
import { accountClients } from '#controllers/given/service-accounts/account-clients.ts'
import { familyOf, parseIp } from '#kit/api/ip-address.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { createLog } from '#kit/contracts/log.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { connectionOf } from './api-server-connection.ts'
import { leaseIdentity, millisecondsOf, parseFlags, REQUIRED } from './program.ts'

/** @param disabled the names of controllers that do not start */
export async function startFromFlags(argv: readonly string[], disabled?: readonly string[]): Promise<RunningComponent> {
  const flags = readFlags(argv)
  const connection = connectionOf(flags.kubeconfig)
  const client = createApiClient(connection, 'kube-controller-manager')
  const accounts = flags.useServiceAccountCredentials === 'true' ? accountClients(connection, client) : undefined
  const running = await startControllerManager({
    client,
    clientOf: accounts?.clientOf,
    disabled,
    log: createLog('kube-controller-manager'),
    identity: leaseIdentity(),
    leaderElect: flags.leaderElect === 'true',
    nodeMonitorGracePeriodMs: millisecondsOf(flags.nodeMonitorGracePeriod),
    nodeMonitorPeriodMs: millisecondsOf(flags.nodeMonitorPeriod),
    evictionRates: {
      nodeEvictionRate: numberOf('--node-eviction-rate', flags.nodeEvictionRate),
      secondaryNodeEvictionRate: numberOf('--secondary-node-eviction-rate', flags.secondaryNodeEvictionRate),
      largeClusterSizeThreshold: numberOf('--large-cluster-size-threshold', flags.largeClusterSizeThreshold),
      unhealthyZoneThreshold: numberOf('--unhealthy-zone-threshold', flags.unhealthyZoneThreshold),
    },
    rootCertificateAuthority: flags.rootCaFile
      ? readFileSync(flags.rootCaFile, 'utf8')
      : connection.certificateAuthority,
    localVolumeDirectory: flags.localVolumeDir,
    removeFolder: flags.keepVolumeFolders === 'true' ? keepFolder : deleteFolder,
    signingAuthority: signingAuthority(flags.clusterSigningCertFile, flags.clusterSigningKeyFile),
    signingSeconds: millisecondsOf(flags.clusterSigningDuration) / 1000,
    signToken: tokenSigner(flags.serviceAccountPrivateKeyFile),
    terminatedPodThreshold: numberOf('--terminated-pod-gc-threshold', flags.terminatedPodGcThreshold),
    nodeRanges: flags.allocateNodeCidrs === 'true' ? nodeRanges(flags) : undefined,
  })
  return {
    async stop() {
      await running.stop()
      accounts?.close()
      client.close()
    },
  }
}

/** The client of Docker is loaded only when a volume is deleted. */
async function deleteFolder(path: string): Promise<void> {
  await (await import('../images/delete-data.ts')).deleteFolderOfPods(path)
}

async function keepFolder(path: string): Promise<void> {
  createLog('kube-controller-manager').info(`a volume is deleted, but its files stay in ${path}`)
}

function numberOf(flag: string, text: string): number {
  if (!/^\d+(\.\d+)?$/.test(text)) throw new Error(`${flag} must be a number from 0, not "${text}"`)
  return Number(text)
}

type Flags = ReturnType<typeof readFlags>

function readFlags(argv: readonly string[]) {
  return parseFlags(argv, 'kube-controller-manager', 'Runs the controllers.', {
    'kubeconfig <path>': ['kubeconfig for the API server', REQUIRED],
    'leader-elect [bool]': ['run only while holding the Lease kube-system/kube-controller-manager', 'true'],
    'use-service-account-credentials [bool]': [
      'use a separate service account in kube-system for each controller',
      'false',
    ],
    'root-ca-file <path>': "CA certificate of the API server, for pods (default: the kubeconfig's)",
    'node-monitor-grace-period <duration>': ['time without a heartbeat after which a node is not ready', '50s'],
    'node-monitor-period <duration>': ['interval between heartbeat checks', '5s'],
    'node-eviction-rate <number>': ['failed nodes per second whose pods are evicted, in each zone', '0.1'],
    'secondary-node-eviction-rate <number>': ['the same in a large zone that is unhealthy', '0.01'],
    'large-cluster-size-threshold <nodes>': [
      'a zone with more nodes is large; evictions stop in an unhealthy zone that is not',
      '50',
    ],
    'unhealthy-zone-threshold <share>': ['share of failed nodes that makes a zone unhealthy', '0.55'],
    'local-volume-dir <path>':
      'directory for volumes of the storage class `standard`; without it, the class does not exist',
    'keep-volume-folders [bool]': ['keep the files of such a volume when it is deleted', 'false'],
    'allocate-node-cidrs [bool]': ['assign a pod CIDR to each node without one', 'false'],
    'cluster-cidr <cidr>':
      'CIDR of all pods, for --allocate-node-cidrs; for dual-stack, IPv4 and IPv6, separated by a comma',
    'node-cidr-mask-size <bits>': ["mask size of a node's pod CIDR", '24'],
    'node-cidr-mask-size-ipv6 <bits>': ['the same for IPv6', '64'],
    'cluster-signing-cert-file <path>': 'CA certificate that signs approved certificate requests',
    'cluster-signing-key-file <path>': 'its private key',
    'cluster-signing-duration <duration>': ['maximum validity of signed certificates', '8760h'],
    'service-account-private-key-file <path>': 'key that signs tokens in Secrets; without it, none are issued',
    'terminated-pod-gc-threshold <count>': ['number of terminated pods to keep', '12500'],
  })
}

function nodeRanges({ clusterCidr = '', nodeCidrMaskSize, nodeCidrMaskSizeIpv6 }: Flags): NodeRanges {
  const [first, second, ...more] = clusterCidr.split(',').map((cidr): NodeRanges => {
    const [address = '', prefix = ''] = cidr.split('/')
    if (!parseIp(address) || !/^\d+$/.test(prefix)) {
      throw new Error(
        `--allocate-node-cidrs needs --cluster-cidr with a range, such as 10.244.0.0/16, not "${clusterCidr}"`,
      )
    }
    const isIpv4 = familyOf(address) === 'IPv4'
    const size = isIpv4 ? nodeCidrMaskSize : nodeCidrMaskSizeIpv6
    const most = isIpv4 ? 32 : 128
    if (!(Number(size) >= Number(prefix) && Number(size) <= most)) {
      throw new Error(`--node-cidr-mask-size${isIpv4 ? '' : '-ipv6'} must be from ${prefix} to ${most}, not "${size}"`)
    }
    return { clusterCidr: cidr, maskSize: Number(size) }
  })
  if (!first || more.length > 0 || (second && familyOf(second.clusterCidr) === familyOf(first.clusterCidr))) {
    throw new Error(`--cluster-cidr takes one range, or one of IPv4 and one of IPv6, not "${clusterCidr}"`)
  }
  return { ...first, second }
}

function tokenSigner(keyFile?: string): ((claims: object) => string) | undefined {
  if (!keyFile) return undefined
  const keys = createTokenKeys(readFileSync(keyFile, 'utf8'))
  return (claims) => keys.sign(claims)
}

/** Loaded when the first certificate is asked for: most clusters never sign one. */
function signingAuthority(certFile?: string, keyFile?: string): SigningAuthority | undefined {
  if (!certFile || !keyFile) return undefined
  const pem = { cert: readFileSync(certFile, 'utf8'), key: readFileSync(keyFile, 'utf8') }
  let loaded: Promise<SigningAuthority> | undefined
  const authority = () => {
    loaded ??= import('../certificates/pki.ts').then(({ loadAuthority }) => loadAuthority(pem))
    return loaded
  }
  return {
    read: async (request) => (await authority()).read(request),
    sign: async (request, terms) => (await authority()).sign(request, terms),
  }
}
