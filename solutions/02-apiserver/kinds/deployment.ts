/** Deployments. Source: kubernetes `pkg/apis/apps/v1/defaults.go`, `pkg/apis/apps/validation/validation.go`. */

import { goValue, immutable, invalidValue, notNegative } from '#apiserver/given/validation/field-errors.ts'
import type { ApiObject, Deployment, DeploymentSpec, Stored } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { definedOnly } from '#kit/defined-only.ts'
import { validateSelectorAndTemplate } from '../validation/template.ts'
import { templateWithDefaults } from './pod-defaults.ts'

export function applyDeploymentDefaults(draft: ApiObject): void {
  const deployment = draft as Deployment
  if (deployment.spec) deployment.spec = deploymentSpecWithDefaults(deployment.spec)
}

/**
 * The spec of a Deployment with its defaults: 1 replica, `revisionHistoryLimit` 10, `progressDeadlineSeconds` 600, and
 * the `strategy` RollingUpdate. Such an update may have "25%" more pods (`rollingUpdate.maxSurge`) and "25%" fewer
 * (`maxUnavailable`). The pod template gets its own defaults (`templateWithDefaults`). Must not change `spec`.
 *
 * @written 2.4 Add the defaults of a Deployment
 */
export function deploymentSpecWithDefaults(spec: DeploymentSpec): DeploymentSpec {
  const type = spec.strategy?.type ?? 'RollingUpdate'
  const rollingUpdate = { maxUnavailable: '25%', maxSurge: '25%', ...spec.strategy?.rollingUpdate }
  return {
    replicas: 1,
    revisionHistoryLimit: 10,
    progressDeadlineSeconds: 600,
    ...spec,
    ...definedOnly({
      strategy: type === 'RollingUpdate' ? { ...spec.strategy, type, rollingUpdate } : { ...spec.strategy, type },
      template: spec.template && templateWithDefaults(spec.template),
    }),
  }
}

export function validateDeployment(object: ApiObject): readonly FieldError[] {
  const { spec } = object as Deployment
  const strategy = spec?.strategy
  return [
    ...notNegative('spec.replicas', spec?.replicas),
    ...validateSelectorAndTemplate(spec?.selector, spec?.template, 'Always'),
    ...(strategy?.type === 'Recreate' && strategy.rollingUpdate
      ? [
          {
            reason: 'FieldValueForbidden' as const,
            field: 'spec.strategy.rollingUpdate',
            message: "Forbidden: may not be specified when strategy `type` is 'Recreate'",
          },
        ]
      : []),
    ...(strategy?.type === 'RollingUpdate' &&
    isNothing(strategy.rollingUpdate?.maxUnavailable) &&
    isNothing(strategy.rollingUpdate?.maxSurge)
      ? [invalidValue('spec.strategy.rollingUpdate.maxUnavailable', goValue(0), 'may not be 0 when `maxSurge` is 0')]
      : []),
  ]
}

export function validateDeploymentUpdate(object: ApiObject, old: Stored<ApiObject>): readonly FieldError[] {
  return immutable('spec.selector', (object as Deployment).spec?.selector, (old as Stored<Deployment>).spec?.selector)
}

function isNothing(amount: unknown): boolean {
  return amount === 0 || amount === '0%' || amount === '0'
}
