/**
 * The page and the book show the output of the kubectl of the kit's own version. An older kubectl, such as that of CI, words
 * a few lines differently. So if the installed one is older, these lines are made equal on both sides of a comparison.
 */
import { KUBERNETES_VERSION } from '#kit/api/kubernetes-version.ts'
import { kubectlVersion } from '#testing/tools.ts'
import { DELETION_NAMESPACE } from '#tests/apiserver/testing/kubectl.ts'

const CHANGES: readonly (readonly [RegExp, string])[] = [
  [DELETION_NAMESPACE, ''],
  [/(Flag --cpu-percent has been deprecated|Warning: resource \S+ was previously managed with).*\n?/g, ''],
  [/(?<=is not valid for pod \S+) out of: .*/g, ''],
  [/(?<= )spec\.(init|ephemeral)?[cC]ontainers\{[^}]+\}: /g, ''],
  [/#(success|failure)=/g, '$1Threshold='],
  [/(ConfigMapOptional|SecretOptionalName): +<nil>/g, 'Optional: false'],
  [/(?<=^ +(Host )?Ports?: .*\/[A-Z]+) \([a-z0-9-]+\)/gm, ''],
  [/^ *(Service Name|Pod Management Policy|MaxUnavailable|WhenDeleted|WhenScaled|Kube-Proxy Version):.*\n/gm, ''],
  [/^Persistent Volume Claim Retention Policy:\n|^Namespace:.*\n(?=Selector:.*\nNode-Selector:)/gm, ''],
  // A description aligns its values behind the longest title.
  [/^( *[A-Z][\w -]*:) {2,}/gm, '$1 '],
]

let isOlder: boolean | undefined

export function inInstalledWording(output: string): string {
  isOlder ??= (kubectlVersion() ?? '').localeCompare(KUBERNETES_VERSION, 'en', { numeric: true }) < 0
  return isOlder ? CHANGES.reduce((text, [pattern, by]) => text.replace(pattern, by), output) : output
}
