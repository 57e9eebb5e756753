/** The pods of a StatefulSet and the writes about them. Given. Source: kubernetes `pkg/controller/statefulset/stateful_pod_control.go`. */
import { controllerReference } from '#controllers/claims.ts'
import { claimsFor } from '#controllers/workloads/stateful-set.ts'
import type { PersistentVolumeClaim, Pod, PodTemplateSpec, StatefulSet, Stored } from '#kit/api/objects.ts'
import type { Action } from '#kit/contracts/controllers.ts'
import { REVISION_HASH } from '../daemon-set/pods.ts'
import { deletion, event } from '../writes.ts'

/** A pod with its name, and with its claims as volumes. */
export function statefulPod(
  set: Stored<StatefulSet>,
  ordinal: number,
  { metadata, spec }: PodTemplateSpec,
  revision: string,
): Pod {
  const name = `${set.metadata.name}-${ordinal}`
  const claims = claimsFor(set, ordinal).map((claim, i) => ({
    name: set.spec?.volumeClaimTemplates?.[i]?.metadata?.name ?? '',
    persistentVolumeClaim: { claimName: claim.metadata?.name ?? '' },
  }))
  const others = (spec?.volumes ?? []).filter((volume) => !claims.some((claim) => claim.name === volume.name))
  const volumes = [...claims, ...others]
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      generateName: `${set.metadata.name}-`,
      ...(set.metadata.namespace && { namespace: set.metadata.namespace }),
      labels: {
        ...metadata?.labels,
        'apps.kubernetes.io/pod-index': String(ordinal),
        [REVISION_HASH]: revision,
        'statefulset.kubernetes.io/pod-name': name,
      },
      ...(metadata?.annotations && { annotations: metadata.annotations }),
      ...(metadata?.finalizers && { finalizers: metadata.finalizers }),
      ownerReferences: [controllerReference(set)],
    },
    ...(spec && {
      spec: { ...spec, hostname: name, subdomain: set.spec?.serviceName ?? '', ...(volumes.length > 0 && { volumes }) },
    }),
  }
}

export function createMember(
  set: Stored<StatefulSet>,
  pod: Pod,
  missingClaims: readonly PersistentVolumeClaim[],
): Action[] {
  const what = `Pod ${pod.metadata?.name} in StatefulSet ${set.metadata.name}`
  return [
    ...createClaims(set, pod, missingClaims),
    {
      do: 'create',
      resource: 'pods',
      object: pod,
      onSuccess: event(set, 'Normal', 'SuccessfulCreate', `Create ${what} successful`),
      onFailure: event(set, 'Warning', 'FailedCreate', `Create ${what} failed error: {error}`),
    },
  ]
}

export function createClaims(set: Stored<StatefulSet>, pod: Pod, claims: readonly PersistentVolumeClaim[]): Action[] {
  const what = `Pod ${pod.metadata?.name} in StatefulSet ${set.metadata.name}`
  return claims.map((claim): Action => {
    const name = `Claim ${claim.metadata?.name}`
    return {
      do: 'create',
      resource: 'persistentVolumeClaims',
      object: claim,
      onSuccess: event(set, 'Normal', 'SuccessfulCreate', `Create ${name} ${what} success`),
      onFailure: event(set, 'Warning', 'FailedCreate', `Create ${name} for ${what} failed error: {error}`),
    }
  })
}

export function deleteMember(set: Stored<StatefulSet>, pod: Stored<Pod>): Action {
  const what = `Pod ${pod.metadata.name} in StatefulSet ${set.metadata.name}`
  return {
    ...deletion('pods', pod),
    onSuccess: event(set, 'Normal', 'SuccessfulDelete', `Delete ${what} successful`),
    onFailure: event(set, 'Warning', 'FailedDelete', `Delete ${what} failed error: {error}`),
  }
}
