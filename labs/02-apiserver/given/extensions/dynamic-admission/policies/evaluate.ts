/**
 * Evaluates the expressions of a policy for one write and one parameter.
 *
 * Source: apiserver `pkg/admission/plugin/policy/validating/validator.go`.
 */
import type { ApiObject, ValidatingAdmissionPolicy } from '#kit/api/objects.ts'
import { celValue } from '../../cel/json-values.ts'
import { Budget, REQUEST_BUDGET, TooExpensive } from '../../cel/meter.ts'
import type { Value } from '../../cel/values.ts'
import { conditionsHold, type Evaluate } from '../expressions.ts'

type Policy = NonNullable<ValidatingAdmissionPolicy['spec']>
type Validation = NonNullable<Policy['validations']>[number]

/** A validation that is false, or an expression that fails. */
export interface Failure {
  readonly message: string
  readonly reason?: string | undefined
  /** Which validation it is. */
  readonly index?: number
}

const MAX_CHARACTERS = 5 * 1024

/** @param annotate gets the audit annotations of the policy */
export function failuresOf(
  policy: Policy,
  evaluate: Evaluate,
  parameter: ApiObject | null,
  annotate: (key: string, value: string) => void,
): readonly Failure[] {
  const { validations = [], auditAnnotations = [], failurePolicy } = policy
  const params = celValue(parameter)
  const asFailure = (error: unknown) => (failurePolicy === 'Ignore' ? [] : [{ message: (error as Error).message }])
  try {
    if (!conditionsHold(policy, evaluate, { params })) return []
    const evaluateValidation = evaluatorWithVariables(policy, evaluate, params)
    const failures = validations.flatMap((validation, index) => {
      try {
        if (evaluateValidation(validation.expression) === true) return []
      } catch (error) {
        if (error instanceof TooExpensive) throw error
        return asFailure(error)
      }
      return [{ message: messageOf(validation, evaluateValidation), reason: validation.reason, index }]
    })
    const evaluateAnnotation = evaluatorWithVariables(policy, evaluate, params)
    const failedAnnotations = auditAnnotations.flatMap(({ key, valueExpression }) => {
      try {
        const value = evaluateAnnotation(valueExpression)
        if (typeof value === 'string' && value.trim() !== '') annotate(key, value.trim())
        return []
      } catch (error) {
        if (error instanceof TooExpensive) throw error
        return asFailure(error)
      }
    })
    return [...failures, ...failedAnnotations]
  } catch (error) {
    return asFailure(error)
  }
}

/** Each variable sees those before it. One that fails matters only to expressions that use it. */
export function evaluatorWithVariables(
  { variables = [] }: Pick<Policy, 'variables'>,
  evaluate: Evaluate,
  params: Value,
) {
  const budget = new Budget(REQUEST_BUDGET)
  const evaluateWith = (expression: string): Value => evaluate(expression, budget, { params, variables: values })
  const values: LazyMap = new LazyMap(
    Object.fromEntries(
      variables.map(({ name, expression }) => [
        name,
        () => {
          try {
            return evaluateWith(expression)
          } catch (error) {
            if (error instanceof TooExpensive) throw error
            const { cause } = error as { cause: Error }
            throw new Error(`composited variable "${name}" fails to evaluate: ${cause.message}`)
          }
        },
      ]),
    ),
  )
  return evaluateWith
}

function messageOf(validation: Validation, evaluate: (expression: string) => unknown): string {
  const { expression, message, messageExpression } = validation
  const made = messageExpression ? evaluateToText(() => evaluate(messageExpression)) : ''
  return made || message?.trim() || `failed expression: ${expression.trim()}`
}

/** "" if there is no useful text. */
function evaluateToText(evaluate: () => unknown): string {
  try {
    const text = evaluate()
    const isUsable = typeof text === 'string' && text.length <= MAX_CHARACTERS && !text.trim().includes('\n')
    return isUsable ? text.trim() : ''
  } catch (error) {
    if (error instanceof TooExpensive) throw new TooExpensive(`failed messageExpression: ${error.message}`)
    return ''
  }
}

/** A map whose entries are evaluated when they are used first. */
class LazyMap extends Map<Value, Value> {
  readonly #evaluate: Readonly<Record<string, () => Value>>
  readonly #errors = new Map<Value, unknown>()

  constructor(evaluate: Readonly<Record<string, () => Value>>) {
    super()
    this.#evaluate = evaluate
  }

  override has(key: Value): boolean {
    return typeof key === 'string' && Object.hasOwn(this.#evaluate, key)
  }

  override get(key: Value): Value | undefined {
    if (this.#errors.has(key)) throw this.#errors.get(key)
    if (!super.has(key) && this.has(key)) {
      try {
        super.set(key, this.#evaluate[key as string]!())
      } catch (error) {
        this.#errors.set(key, error)
        throw error
      }
    }
    return super.get(key)
  }
}
