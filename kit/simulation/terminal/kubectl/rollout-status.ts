/**
 * How far a rollout is, in the words of `kubectl rollout status`. Source: kubectl
 * `pkg/polymorphichelpers/rollout_status.go`.
 */
import type { ApiObject, DaemonSet, Deployment, StatefulSet } from '#kit/api/objects.ts'
import { fail } from '../program.ts'

interface Progress {
  readonly message: string
  readonly done?: true
}

export function rolloutStatus(object: ApiObject): Progress {
  const { kind = '', metadata, status, spec } = object as StatefulSet
  if (spec?.updateStrategy?.type === 'OnDelete')
    fail('rollout status is only available for RollingUpdate strategy type')
  if ((status?.observedGeneration ?? 0) < (metadata?.generation ?? 0))
    return {
      message: `Waiting for ${kind.toLowerCase().replace('daemonset', 'daemon set')} spec update to be observed...`,
    }
  if (kind === 'StatefulSet') return ofStatefulSet(object as StatefulSet)
  return object.kind === 'Deployment' ? ofDeployment(object as Deployment) : ofDaemonSet(object as DaemonSet)
}

function ofDeployment({ metadata, spec, status }: Deployment): Progress {
  const name = `deployment "${metadata?.name}"`
  const { replicas = 0, updatedReplicas: updated = 0, availableReplicas: available = 0, conditions = [] } = status ?? {}
  const waiting = (reason: string) => ({ message: `Waiting for ${name} rollout to finish: ${reason}...` })
  if (conditions.some(({ reason }) => reason === 'ProgressDeadlineExceeded'))
    fail(`${name} exceeded its progress deadline`)
  if (updated < (spec?.replicas ?? 0))
    return waiting(`${updated} out of ${spec?.replicas} new replicas have been updated`)
  if (replicas > updated) return waiting(`${replicas - updated} old replicas are pending termination`)
  if (available < updated) return waiting(`${available} of ${updated} updated replicas are available`)
  return { message: `${name} successfully rolled out`, done: true }
}

function ofDaemonSet({ metadata, status }: DaemonSet): Progress {
  const name = `daemon set "${metadata?.name}"`
  const {
    desiredNumberScheduled: desired = 0,
    updatedNumberScheduled: updated = 0,
    numberAvailable: available = 0,
  } = status ?? {}
  const waiting = (reason: string) => ({ message: `Waiting for ${name} rollout to finish: ${reason}...` })
  if (updated < desired) return waiting(`${updated} out of ${desired} new pods have been updated`)
  if (available < desired) return waiting(`${available} of ${desired} updated pods are available`)
  return { message: `${name} successfully rolled out`, done: true }
}

function ofStatefulSet({ spec, status }: StatefulSet): Progress {
  const {
    readyReplicas: ready = 0,
    updatedReplicas: updated = 0,
    currentReplicas = 0,
    currentRevision,
    updateRevision,
  } = status ?? {}
  const replicas = spec?.replicas ?? 0
  const partition = spec?.updateStrategy?.rollingUpdate?.partition
  if (ready < replicas) return { message: `Waiting for ${replicas - ready} pods to be ready...` }
  if (partition !== undefined) {
    if (updated >= replicas - partition)
      return { message: `partitioned roll out complete: ${updated} new pods have been updated...`, done: true }
    return {
      message:
        'Waiting for partitioned roll out to finish: ' +
        `${updated} out of ${replicas - partition} new pods have been updated...`,
    }
  }
  if (updateRevision !== currentRevision)
    return {
      message: `waiting for statefulset rolling update to complete ${updated} pods at revision ${updateRevision}...`,
    }
  return {
    message: `statefulset rolling update complete ${currentReplicas} pods at revision ${currentRevision}...`,
    done: true,
  }
}
