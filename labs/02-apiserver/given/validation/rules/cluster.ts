/** Storage, nodes and the like. Source: kubernetes `pkg/apis/{core,node,storage}/validation`. */

import { familyOf } from '#kit/api/ip-address.ts'
import { range } from '../addresses.ts'
import {
  aboveZero,
  alike,
  all,
  chosen,
  dnsLabel,
  dnsSubdomain,
  each,
  eitherOf,
  type FieldCheck,
  type FieldChecks,
  labels,
  labelValue,
  needed,
  notBelowZero,
  numberThat,
  orZero,
  qualifiedName,
  repeatedItems,
  textNeeded,
  textThat,
  uniqueBy,
  uniqueItems,
  wordOf,
  wordsOf,
} from '../checks.ts'
import { duplicate, invalidValue, required } from '../field-errors.ts'
import { goJson } from '../go-json.ts'
import { dns1035LabelProblem, subdomainProblem } from '../names.ts'
import { labelKey } from './selectors.ts'

/** Taints are a map of keys and effects. */
const taints: FieldCheck = (value, path) => {
  const items = (value ?? []) as { key?: string; value?: string; effect?: string }[]
  // Upstream shows them elsewhere.
  const at = path.replace('spec', 'metadata')
  return items.flatMap(({ key = '', value: text, effect }, i) => [
    ...labelKey(key, `${at}[${i}].key`, {}),
    ...chosen(['NoSchedule', 'PreferNoSchedule', 'NoExecute'])(effect, `${at}[${i}].effect`, {}),
    ...labelValue(text, `${at}[${i}].value`, {}),
    ...(items.slice(0, i).some((other) => other.key === key && other.effect === effect)
      ? [duplicate(`${at}[${i}]`, `${goJson('core/v1.Taint', items[i])}: taints must be unique by key and effect pair`)]
      : []),
  ])
}

const priority = (most: number) =>
  orZero(numberThat((number) => number > 0 && number <= most, `must be positive and less than ${most}`))

export const signerName: FieldCheck = (value, path) => {
  if (!value) return [required(path)]
  const detail = "must be a fully qualified domain and path of the form 'example.com/signer-name'"
  return /^[a-z0-9-]+(\.[a-z0-9-]+)+\/[^/].*$/.test(String(value))
    ? []
    : [invalidValue(path, JSON.stringify(value), detail)]
}

export const servicePort = numberThat(
  (port) => port >= 1 && port <= 65_535,
  'port is not valid: must be between 1 and 65535, inclusive',
)

const onePerFamily: FieldCheck = (value, path) =>
  repeatedItems((value ?? []) as string[], familyOf).length > 0
    ? [invalidValue(path, JSON.stringify(value), 'may specify no more than one CIDR for each IP family')]
    : []

const USAGES = (
  'any,cert sign,client auth,code signing,content commitment,crl sign,data encipherment,decipher only,digital signature,' +
  'email protection,encipher only,ipsec end system,ipsec tunnel,ipsec user,key agreement,key encipherment,microsoft sgc,' +
  'netscape sgc,ocsp signing,s/mime,server auth,signing,timestamping'
).split(',')

const driverName = all(needed(), dnsSubdomain)
const tenMinutes = numberThat((value) => value >= 600, 'may not specify a duration less than 10 minutes')

/** The name of a kind that users define. */
export const kindName = textThat((text) => {
  const problem = dns1035LabelProblem(text.toLowerCase())
  return problem && `may have mixed case, but should otherwise match: ${problem}`
})

const notLikeKind: FieldCheck = (value, path, { kind }) =>
  value && value === kind ? [invalidValue(path, JSON.stringify(value), 'kind and listKind may not be the same')] : []

const COLUMN_TYPES = ['boolean', 'date', 'integer', 'number', 'string']
const columnTypes = `must be one of ${COLUMN_TYPES.join(',')}`
const DEFINITION = 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResource'

export const clusterChecks: Readonly<Record<string, FieldChecks>> = {
  'core.v1.LimitRangeSpec': { limits: uniqueBy('type') },
  // `validateResourceQuota` has upstream's own words for a wrong one.
  'core.v1.ScopedResourceSelectorRequirement': { operator: () => [], scopeName: () => [] },
  'core.v1.NodeSpec': { taints, podCIDRs: all(each(range), onePerFamily) },
  // `taints` checks it.
  'core.v1.Taint': { effect: () => [] },
  'coordination.v1.LeaseSpec': { leaseDurationSeconds: aboveZero, leaseTransitions: notBelowZero },
  'node.v1.RuntimeClass': { handler: all(needed(), dnsLabel) },
  'node.v1.Scheduling': { nodeSelector: labels },
  'storage.v1.StorageClass': {
    provisioner: all(needed(), qualifiedName),
    reclaimPolicy: wordOf(['Delete', 'Retain']),
  },
  'core.v1.TopologySelectorLabelRequirement': { values: all(needed(), uniqueItems), key: labelKey },
  'core.v1.TopologySelectorTerm': { matchLabelExpressions: uniqueBy('key') },
  'storage.v1.CSIDriverSpec': {
    volumeLifecycleModes: wordsOf(['Persistent', 'Ephemeral']),
    fsGroupPolicy: wordOf(['File', 'None', 'ReadWriteOnceWithFSType']),
    tokenRequests: uniqueBy('audience'),
  },
  'storage.v1.TokenRequest': { expirationSeconds: tenMinutes },
  'storage.v1.CSINodeSpec': { drivers: uniqueBy('name') },
  'storage.v1.CSINodeDriver': { name: driverName, nodeID: needed(), topologyKeys: all(each(labelKey), uniqueItems) },
  'storage.v1.VolumeNodeResources': { count: notBelowZero },
  'storage.v1.CSIStorageCapacity': { storageClassName: textNeeded(subdomainProblem) },
  'storage.v1.VolumeAttachmentSpec': { attacher: driverName, nodeName: textNeeded(subdomainProblem) },
  'storage.v1.VolumeAttachmentSource': {
    persistentVolumeName: dnsSubdomain,
    '': eitherOf(
      'inlineVolumeSpec',
      'persistentVolumeName',
      'must specify exactly one of inlineVolumeSpec and persistentVolumeName',
    ),
  },
  'certificates.v1.CertificateSigningRequestSpec': {
    signerName,
    usages: all(needed(), each(wordOf(USAGES)), uniqueItems),
    expirationSeconds: numberThat(
      (value) => value >= 600,
      'may not specify a duration less than 600 seconds (10 minutes)',
    ),
  },
  [`${DEFINITION}DefinitionSpec`]: {
    group: all(
      needed(),
      textThat((text) => (text.includes('.') ? undefined : 'should be a domain with at least one dot')),
    ),
    scope: chosen(['Cluster', 'Namespaced']),
  },
  [`${DEFINITION}DefinitionNames`]: {
    ...alike('plural singular', all(needed(), textThat(dns1035LabelProblem))),
    ...alike('shortNames categories', each(textNeeded(dns1035LabelProblem))),
    kind: all(needed(), kindName),
    listKind: all(needed(), kindName, notLikeKind),
  },
  [`${DEFINITION}DefinitionVersion`]: { name: textNeeded(dns1035LabelProblem) },
  [`${DEFINITION}ColumnDefinition`]: {
    name: needed(),
    type: all(
      needed(columnTypes),
      textThat((text) => (COLUMN_TYPES.includes(text) ? undefined : columnTypes)),
    ),
  },
  'io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.APIServiceSpec': {
    groupPriorityMinimum: priority(20_000),
    versionPriority: priority(1_000),
  },
  'io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.ServiceReference': {
    name: needed(),
    namespace: needed(),
    port: servicePort,
  },
}
