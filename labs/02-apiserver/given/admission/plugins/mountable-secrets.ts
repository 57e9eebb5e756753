/**
 * With the annotation `kubernetes.io/enforce-mountable-secrets`, the pods of a service account may use only the Secrets
 * that the account lists. As in upstream, this covers `secret` volumes, the environment and pull secrets, but no other
 * types of volumes.
 *
 * Source: kubernetes `plugin/pkg/admission/serviceaccount/admission.go` (limitSecretReferences).
 */
import type { Container, PodSpec, ServiceAccount } from '#kit/api/objects.ts'

const ANNOTATION = 'kubernetes.io/enforce-mountable-secrets'
/** The words that Go reads as true. */
const TRUE_WORDS: readonly string[] = ['1', 't', 'T', 'true', 'True', 'TRUE']

interface SecretUse {
  readonly secret: string | undefined
  /** The place in the pod, for the message. */
  readonly place: string
}

/** Why the account does not allow these parts of a pod. Undefined if it does. */
export function unlistedSecretProblem(spec: Partial<PodSpec>, account: ServiceAccount): string | undefined {
  if (!TRUE_WORDS.includes(account.metadata?.annotations?.[ANNOTATION] ?? '')) return undefined
  const because = `is not allowed because service account ${account.metadata?.name} does not reference that`

  const mountable = new Set(account.secrets?.map(({ name }) => name))
  const use = usesIn(spec).find(({ secret }) => secret && !mountable.has(secret))
  if (use) return `${use.place} secret.secretName="${use.secret}" ${because} secret`

  const pullSecrets = new Set(account.imagePullSecrets?.map(({ name }) => name))
  for (const [index, { name }] of (spec.imagePullSecrets ?? []).entries()) {
    if (!pullSecrets.has(name)) return `imagePullSecrets[${index}].name="${name}" ${because} imagePullSecret`
  }
  return undefined
}

function usesIn(spec: Partial<PodSpec>): SecretUse[] {
  const { volumes = [], initContainers = [], containers = [], ephemeralContainers = [] } = spec
  return [
    ...volumes.map(({ secret }) => ({ secret: secret?.secretName, place: 'volume with' })),
    ...initContainers.flatMap((container) => usesInEnvironment('init container', container)),
    ...containers.flatMap((container) => usesInEnvironment('container', container)),
    ...ephemeralContainers.flatMap((container) => usesInEnvironment('ephemeral container', container)),
  ]
}

function usesInEnvironment(role: string, { name, env = [], envFrom = [] }: Container): SecretUse[] {
  return [
    ...env.map((variable) => ({
      secret: variable.valueFrom?.secretKeyRef?.name,
      place: `${role} ${name} with envVar ${variable.name} referencing`,
    })),
    ...envFrom.map(({ secretRef }) => ({ secret: secretRef?.name, place: `${role} ${name} with envFrom referencing` })),
  ]
}
