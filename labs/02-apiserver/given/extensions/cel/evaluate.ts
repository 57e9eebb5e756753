/**
 * Evaluates expressions. An expression is compiled to nested functions once, which can then be called with many values.
 *
 * An error is thrown. Only `&&` and `||` can have a result without the part that fails: `false && 1/0 > 0` is false.
 *
 * Source: cel-spec `doc/langdef.md`; cel-go `interpreter/{interpretable,attributes}.go`.
 */

import { functionsNamed } from './functions.ts'
import { costOfCall, Meter } from './meter.ts'
import { asOptional, attempt, charged, OPERATORS, type Scope, type Step } from './operators.ts'
import { isSet, itemOf, Optional } from './optional.ts'
import { type KindOf, type Node, optionalMacro, qualifiedName } from './parse.ts'
import { callFirst } from './types.ts'
import { Message, TYPES, TypeValue, type Value } from './values.ts'

export function compile(node: Node): Step {
  const { exprKind } = node
  switch (exprKind.case) {
    case 'constExpr':
      return constant(exprKind.value)
    case 'identExpr':
      return charged(variable(exprKind.value.name))
    case 'selectExpr':
      return selection(exprKind.value)
    case 'callExpr':
      return call(exprKind.value)
    case 'listExpr':
      return list(exprKind.value)
    case 'structExpr':
      return map(exprKind.value)
    case 'comprehensionExpr':
      return loop(exprKind.value)
    default:
      throw new Error('the expression is empty')
  }
}

function constant({ constantKind }: KindOf<'constExpr'>): Step {
  if (constantKind.case === 'nullValue') return () => null
  const written = constantKind.value as Value
  const value = constantKind.case === 'uint64Value' ? callFirst(functionsNamed('uint', false), [written]) : written
  return () => value
}

function variable(name: string): Step {
  return (scope) => {
    for (let one: Scope | undefined = scope; one; one = one.outer) {
      if (one.name !== name) continue
      if (one.value instanceof Error) throw one.value
      return one.value
    }
    if (TYPES.includes(name)) return new TypeValue(name)
    throw new Error(`no such attribute(s): ${name}`)
  }
}

function selection({ operand, field, testOnly }: KindOf<'selectExpr'>): Step {
  const of = compile(operand!)
  return testOnly ? (scope) => isSet(of(scope), field) : charged((scope) => itemOf(of(scope), field))
}

function call(node: KindOf<'callExpr'>): Step {
  const { function: name, target, args } = node
  const macro = optionalMacro(node)
  if (macro) return optionalStep(macro.name, compile(macro.target), macro.variable, compile(macro.step))
  const qualified = `${target && qualifiedName(target)}.${name}`
  if (functionsNamed(qualified, false).length > 0) return functionCall(qualified, false, args.map(compile))
  const operands = (target ? [target, ...args] : args).map(name === '_?_:_' ? branch : compile)
  if (!target && CONVERSIONS.has(name) && args[0]?.exprKind.case === 'constExpr') {
    return once(functionCall(name, false, operands))
  }
  if (name === '_+_' && isAccumulator(args[0]) && args[1]?.exprKind.case === 'listExpr') return append(operands)
  return (
    OPERATORS.get(name)?.(...(operands as [Step, Step, Step])) ?? functionCall(name, target !== undefined, operands)
  )
}

const CONVERSIONS = new Set('bool bytes double duration dyn int string timestamp type uint'.split(' '))

/** Converts a literal once, when the expression is compiled. */
function once(step: Step): Step {
  const result = attempt(step, { meter: new Meter(), name: '', value: null, outer: undefined })
  return () => {
    if (result instanceof Error) throw result
    return result
  }
}

/** A variable alone costs nothing after `?` and `:`. */
function branch(node: Node): Step {
  const { exprKind } = node
  return exprKind.case === 'identExpr' ? variable(exprKind.value.name) : compile(node)
}

function functionCall(name: string, isMethod: boolean, operands: readonly Step[]): Step {
  const functions = functionsNamed(name, isMethod)
  return (scope) => {
    const values = operands.map((operand) => operand(scope))
    scope.meter.spend(costOfCall(name, values))
    return callFirst(functions, values)
  }
}

/** A list of constants is made once. */
function list({ elements, optionalIndices }: KindOf<'listExpr'>): Step {
  const items = elements.map(compile)
  if (items.length > 0 && elements.every(({ exprKind }) => exprKind.case === 'constExpr')) {
    const constants = items.map((item) => item(undefined as never))
    return () => constants
  }
  return (scope) => {
    scope.meter.spend(items.length && 10)
    return items.flatMap((item, index) => {
      const value = item(scope)
      if (!optionalIndices.includes(index)) return [value]
      const optional = asOptional(value)
      return optional.value === undefined ? [] : [optional.value]
    })
  }
}

function map({ entries, messageName }: KindOf<'structExpr'>): Step {
  const steps = entries.map(({ keyKind, value, optionalEntry }) => ({
    key: keyKind.case === 'fieldKey' ? () => keyKind.value : compile(keyKind.value as Node),
    value: compile(value!),
    optionalEntry,
  }))
  return (scope) => {
    scope.meter.spend(30)
    const made = messageName ? new Message(messageName) : new Map<Value, Value>()
    for (const { key, value, optionalEntry } of steps) {
      const name = key(scope)
      const item = value(scope)
      const present = optionalEntry ? asOptional(item).value : item
      if (present !== undefined) made.set(name, present)
    }
    return made
  }
}

/**
 * `all`, `exists`, `exists_one`, `map` and `filter` are loops: `step` makes a new result from the result so far and an
 * item. If it fails, a later item can still decide: `[0, 1].exists(x, 1/x > 0)` is true.
 */
function loop(node: KindOf<'comprehensionExpr'>): Step {
  const { iterVar, iterVar2, accuVar } = node
  const [range, start, goesOn, step, end] = [
    node.iterRange,
    node.accuInit,
    node.loopCondition,
    node.loopStep,
    node.result,
  ].map((part) => compile(part!)) as [Step, Step, Step, Step, Step]
  return (scope) => {
    const { meter } = scope
    const items = range(scope)
    if (!Array.isArray(items) && !(items instanceof Map)) throw new Error('no such overload')
    const result: Scope = { meter, name: accuVar, value: start(scope), outer: scope }
    const item: Scope = { meter, name: iterVar, value: null, outer: result }
    const second: Scope = { meter, name: iterVar2, value: null, outer: item }
    const isMap = items instanceof Map
    for (const [key, value] of (items as ReadonlyMap<Value, Value>).entries()) {
      // Two variables get the key or the index, and the value. One gets the key of a map, or the item of a list.
      item.value = isMap ? key : iterVar2 ? BigInt(key as number) : value
      second.value = value
      if (goesOn(second) !== true) break
      result.value = attempt(step, second)
    }
    return end(result)
  }
}

/** In `map` and `filter`, the result is a list of its own, to which items can be added in place. */
function append([result, more]: readonly Step[]): Step {
  return charged((scope) => {
    const items = result!(scope) as Value[]
    items.push(...(more!(scope) as Value[]))
    return items
  })
}

function isAccumulator(node: Node | undefined): boolean {
  return node?.exprKind.case === 'identExpr' && node.exprKind.value.name === '@result'
}

function optionalStep(name: string, target: Step, variable: string, step: Step): Step {
  return (scope) => {
    const { value } = asOptional(target(scope))
    if (value === undefined) return new Optional()
    const result = step({ meter: scope.meter, name: variable, value, outer: scope })
    return name === 'optMap' ? new Optional(result) : asOptional(result)
  }
}
