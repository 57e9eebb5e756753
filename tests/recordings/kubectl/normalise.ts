/**
 * Replaces the parts of a text that differ between any two clusters: identities, times, ages, generated names, addresses, ports, the width of
 * columns.
 */
import { API_LEVEL, KUBERNETES_VERSION } from '#kit/api/kubernetes-version.ts'

/** Any release of the kit's version of Kubernetes, also with the suffix of a distribution. */
const PATCH_RELEASE = new RegExp(String.raw`\bv${API_LEVEL.major}\.${API_LEVEL.minor}\.\d+([+-][a-z][\w.-]*)?`, 'g')

/** The characters of generated names (Kubernetes: apimachinery `pkg/util/rand`). */
const SAFE = '[bcdfghjklmnpqrstvwxz2456789]'

/** Applied in this order. */
const REPLACEMENTS: readonly (readonly [RegExp, string])[] = [
  [/\beyJ[\w-]+\.[\w-]+\.[\w-]+/g, '<token>'],
  [/(?<![0-9a-f])[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}(?![0-9a-f])/g, '<uid>'],
  [/\bapiserver-[a-z0-9]{26}/g, 'apiserver-<hash>'],
  [/\b\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?(Z| [+-]\d{4})/g, '<time>'],
  [/\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun), \d\d \w{3} \d{4} \d\d:\d\d:\d\d [+-]\d{4}/g, '<time>'],
  [/(resourceVersion"?[:=]\s*"?)[1-9]\d*/g, '$1<version>'],
  [/((?:timeoutSeconds|hash)=)\w+/g, '$1<any>'],
  [/([?&]timeout=)(?:\d+m)?\d+s/g, '$1<any>'],
  [/https:\/\/(?:127\.0\.0\.1|localhost):\d+/g, '<server>'],
  [PATCH_RELEASE, `v${KUBERNETES_VERSION}`],
  [/(?:\/tmp\/)?\b(LIVE|MERGED)-\d+/g, '$1'],
  [/^@@ .* @@$/gm, '@@'],
  [/-----BEGIN CERTIFICATE-----[\w\s+/=\\]*-----END CERTIFICATE-----/g, '<certificate>'],
  [new RegExp(`-${SAFE}{8,10}-${SAFE}{5}(?![A-Za-z0-9])`, 'g'), '-<hash>-<suffix>'],
  [new RegExp(`-${SAFE}{8,10}(?![\\w-])`, 'g'), '-<hash>'],
  [new RegExp(`-${SAFE}{8,10}-(?!\\w)`, 'g'), '-<hash>-'],
  [new RegExp(`-${SAFE}{5}(?![A-Za-z0-9-])`, 'g'), '-<suffix>'],
  [/(-<suffix>.*)\bhollow-\d\b/g, '$1<node>'],
  [/(pod-template-hash"?[=:]\s*"?)\w+/g, '$1<hash>'],
  [/\b10\.96\.(?!0\.1\b)\d+\.\d+/g, '<cluster ip>'],
  [/(80:|nodePort"?: )3[0-2]\d{3}\b/g, '$1<port>'],
  [/(^|\s|\()(\d+m)?\d+s(?=\s|\)|$)/gm, '$1<age>'],
  [/(^|\s)[1-9]m(?=\s|$)/gm, '$1<age>'],
  [/<invalid>/g, '<age>'],
  [/(\S) {2,}/g, '$1  '],
  [/[ \t]+$/gm, ''],
]

export function normalise(text: string): string {
  return REPLACEMENTS.reduce((current, [pattern, by]) => current.replace(pattern, by), text)
}
