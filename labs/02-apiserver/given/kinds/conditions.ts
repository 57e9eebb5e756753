/** Conditions: what the status of an object says about it, each with a type. */
export interface Condition {
  readonly type: string
  readonly status: 'True' | 'False'
  readonly reason: string
  readonly message: string
}

interface WithStatus {
  readonly status?: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] }
}

export function conditionOf<T extends WithStatus>({ status }: T, type: string) {
  type Found = NonNullable<NonNullable<T['status']>['conditions']>[number]
  return status?.conditions?.find((condition) => condition.type === type) as Found | undefined
}

export function isTrue(object: WithStatus, type: string): boolean {
  return conditionOf(object, type)?.status === 'True'
}

type Dated = Condition & { readonly lastTransitionTime?: string | undefined }

/** The status, which a user may have emptied, with this condition. The time stays if the condition was `True` or `False` before, too. */
export function withCondition(
  status: unknown,
  { type, status: truth, reason, message }: Condition,
  now: string,
): object {
  const { conditions = [], ...others } = (status ?? {}) as { conditions?: readonly Dated[] }
  const before = conditions.find((one) => one.type === type)
  const lastTransitionTime = before?.status === truth ? before.lastTransitionTime : now
  const changed = { lastTransitionTime, message, reason, status: truth, type }
  return {
    ...others,
    conditions: before ? conditions.map((one) => (one === before ? changed : one)) : [...conditions, changed],
  }
}
