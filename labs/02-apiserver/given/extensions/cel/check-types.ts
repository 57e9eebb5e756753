/**
 * Finds mistakes before an expression is evaluated: unknown names and fields, and functions that do not exist for these
 * types, such as `self.replicas + "a"`. Where a type is not known (`dyn`), everything is allowed.
 *
 * Source: cel-spec `doc/langdef.md` (Gradual Type Checking); cel-go `checker/{checker,types}.go`.
 */

import { functionsNamed, isFunction } from './functions.ts'
import { errorAt, type KindOf, type Node, optionalMacro, type ParsedExpression, qualifiedName } from './parse.ts'
import {
  BOOL,
  callFirst,
  DYN,
  isParameter,
  listOf,
  mapOf,
  optionalOf,
  type Signature,
  showType,
  type Type,
} from './types.ts'
import { TYPES, type Value } from './values.ts'

export type VariableTypes = Readonly<Record<string, Type>>

export interface Checked {
  /** The type of the expression's result. */
  readonly type: Type
  /** In upstream's form, with the place. */
  readonly errors: readonly string[]
}

export function checkTypes(parsed: ParsedExpression, expression: string, variables: VariableTypes): Checked {
  const errors: { readonly offset: number; readonly message: string }[] = []
  const checker = new Checker((node, message) => {
    errors.push({ offset: placeOf(node, parsed, expression), message })
  })
  const type = checker.typeOf(parsed.expr!, variables)
  const inOrder = errors.sort((a, b) => a.offset - b.offset)
  return { type, errors: inOrder.map(({ offset, message }) => errorAt(expression, offset, message)) }
}

/** An error in a call is shown at the operator, or at the bracket after the name of the function. */
function placeOf({ id, exprKind }: Node, { sourceInfo }: ParsedExpression, expression: string): number {
  const start = sourceInfo?.positions[String(id)] ?? 0
  const isTest = exprKind.case === 'selectExpr' && exprKind.value.testOnly
  if (exprKind.case !== 'callExpr' && !isTest) return start
  const name = exprKind.case === 'callExpr' ? exprKind.value.function : 'has'
  const sign = name === '_?_:_' ? /\?(?<![.[{,]\s*\?)/ : /^[_!@-]/.test(name) ? /\S/ : /\(/
  return start + Math.max(0, expression.slice(start).search(sign))
}

class Checker {
  readonly #report: (node: Node, message: string) => void
  /** The values that a text is formatted with can be of different types. */
  #mayMix = false

  constructor(report: (node: Node, message: string) => void) {
    this.#report = report
  }

  typeOf(node: Node, variables: VariableTypes): Type {
    const { exprKind } = node
    switch (exprKind.case) {
      case 'constExpr':
        return { name: CONSTANTS[exprKind.value.constantKind.case ?? ''] ?? 'dyn' }
      case 'identExpr':
        return this.#variable(node, exprKind.value.name, variables)
      case 'selectExpr': {
        const { operand, field, testOnly } = exprKind.value
        const type = this.#field(node, this.typeOf(operand!, variables), field)
        return testOnly ? BOOL : type
      }
      case 'callExpr':
        return this.#call(node, exprKind.value, variables)
      case 'listExpr': {
        const { elements, optionalIndices } = exprKind.value
        const items = elements.map((item, index) => ({ item, isOptional: optionalIndices.includes(index) }))
        return listOf(this.#common(items, variables))
      }
      case 'structExpr': {
        const { entries, messageName } = exprKind.value
        if (messageName) return this.#message(node, exprKind.value, variables)
        const keys = entries.map(({ keyKind }) => ({ item: keyKind.value as Node }))
        const values = entries.map(({ value, optionalEntry }) => ({ item: value!, isOptional: optionalEntry }))
        return mapOf(this.#common(keys, variables), this.#common(values, variables))
      }
      case 'comprehensionExpr':
        return this.#loop(exprKind.value, variables)
      default:
        return DYN
    }
  }

  #fail(node: Node, message: string): Type {
    this.#report(node, message)
    return DYN
  }

  #variable(node: Node, name: string, variables: VariableTypes): Type {
    if (Object.hasOwn(variables, name)) return variables[name]!
    return TYPES.includes(name) ? { name: 'type' } : this.#fail(node, undeclared(name))
  }

  /** A variable of the type `type` declares a message, and all messages whose names begin with its name. */
  #message(node: Node, { messageName, entries }: KindOf<'structExpr'>, variables: VariableTypes): Type {
    const declaration = variables[messageName.split('.')[0]!]
    const declared = declaration?.name === 'type' ? declaration.of?.[0] : undefined
    if (!declared) return this.#fail(node, undeclared(messageName))
    for (const { keyKind, value, optionalEntry } of entries) {
      const wanted = this.#field(node, declared, String(keyKind.value))
      const whole = this.typeOf(value!, variables)
      const type = optionalEntry ? (whole.of?.[0] ?? DYN) : whole
      if (accepts(wanted, type, new Map())) continue
      const types = `is '${showType(wanted)}' but provided type is '${showType(type)}'`
      this.#fail(value!, `expected type of field '${keyKind.value}' ${types}`)
    }
    return { ...declared, name: messageName }
  }

  #field(node: Node, of: Type, field: string): Type {
    if (of.name === 'optional_type') return optionalOf(this.#field(node, of.of?.[0] ?? DYN, field))
    if (of.name === 'dyn') return DYN
    if (of.name === 'map') return of.of?.[1] ?? DYN
    if (!of.field) return this.#fail(node, `type '${showType(of)}' does not support field selection`)
    return of.field(field) ?? this.#fail(node, `undefined field '${field}'`)
  }

  #call(node: Node, call: KindOf<'callExpr'>, variables: VariableTypes): Type {
    const { function: name, target, args } = call
    const macro = optionalMacro(call)
    if (macro) {
      const [value = DYN] = this.typeOf(macro.target, variables).of ?? []
      const result = this.typeOf(macro.step, { ...variables, [macro.variable]: value })
      return macro.name === 'optMap' ? optionalOf(result) : result
    }
    const qualified = `${target && qualifiedName(target)}.${name}`
    const isQualified = functionsNamed(qualified, false).length > 0
    const couldMix = this.#mayMix
    this.#mayMix = name === 'format' && !isQualified
    const operands = (target && !isQualified ? [target, ...args] : args).map((one) => this.typeOf(one, variables))
    this.#mayMix = couldMix
    if (name === '_?._') {
      const field = args[1]!.exprKind as { value: { constantKind: { value: string } } }
      const type = this.#field(node, operands[0]!, field.value.constantKind.value)
      return type.name === 'optional_type' ? type : optionalOf(type)
    }
    if (name === '_&&_' || name === '_||_') return this.#allBoolean(args, operands)
    const isMethod = target !== undefined && !isQualified
    const called = isQualified ? qualified : name
    if (!isFunction(called)) return this.#fail(node, undeclared(called))
    const [result, ...others] = functionsNamed(called, isMethod).flatMap((one) => resultOf(one, operands) ?? [])
    if (result) {
      this.#checkLiteral(called, args.at(-1))
      return others.every((other) => isSame(other, result)) ? result : DYN
    }
    const types = operands.map(showType)
    const applied = isMethod ? `${types[0]}.(${types.slice(1).join(', ')})` : `(${types.join(', ')})`
    return this.#fail(node, `found no matching overload for '${called}' applied to '${applied}'`)
  }

  #allBoolean(nodes: readonly Node[], types: readonly Type[]): Type {
    for (const [index, type] of types.entries()) {
      const isBoolean = type.name === 'bool' || type.name === 'dyn'
      if (!isBoolean) this.#fail(nodes[index]!, `expected type 'bool' but found '${showType(type)}'`)
    }
    return BOOL
  }

  /** A literal, such as a regular expression, is checked with the types. */
  #checkLiteral(name: string, node: Node | undefined): void {
    if (!['duration', 'matches', 'timestamp'].includes(name) || node?.exprKind.case !== 'constExpr') return
    const text = node.exprKind.value.constantKind.value as Value
    try {
      callFirst(functionsNamed(name, false), name === 'matches' ? ['', text] : [text])
    } catch {
      this.#fail(node, `invalid ${name} argument`)
    }
  }

  /** The type of all items of a list. */
  #common(items: readonly { readonly item: Node; readonly isOptional?: boolean }[], variables: VariableTypes): Type {
    let common: Type | undefined
    for (const { item, isOptional } of items) {
      const whole = this.typeOf(item, variables)
      const type = isOptional ? (whole.of?.[0] ?? DYN) : whole
      if (common && !accepts(common, type, new Map())) {
        if (this.#mayMix) return DYN
        this.#fail(item, `expected type '${showType(common)}' but found '${showType(type)}'`)
      }
      common ??= type
    }
    return common ?? DYN
  }

  #loop(loop: KindOf<'comprehensionExpr'>, variables: VariableTypes): Type {
    const range = this.typeOf(loop.iterRange!, variables)
    const isRange = ['list', 'map', 'dyn'].includes(range.name)
    if (!isRange) {
      const why = 'cannot be range of a comprehension (must be list, map, or dynamic)'
      this.#fail(loop.iterRange!, `expression of type '${showType(range)}' ${why}`)
    }
    const [first = DYN, second = DYN] = (isRange && range.of) || []
    const [item, value] = loop.iterVar2 && range.name === 'list' ? [{ name: 'int' }, first] : [first, second]
    const start = this.typeOf(loop.accuInit!, variables)
    const inLoop = { ...variables, [loop.iterVar]: item, [loop.iterVar2]: value, [loop.accuVar]: start }
    this.typeOf(loop.loopCondition!, inLoop)
    const result = this.typeOf(loop.loopStep!, inLoop)
    return this.typeOf(loop.result!, { ...variables, [loop.accuVar]: result })
  }
}

const CONSTANTS: Readonly<Record<string, string>> = {
  boolValue: 'bool',
  bytesValue: 'bytes',
  doubleValue: 'double',
  int64Value: 'int',
  nullValue: 'null_type',
  stringValue: 'string',
  uint64Value: 'uint',
}

function undeclared(name: string): string {
  return `undeclared reference to '${name}' (in container '')`
}

type Bindings = Map<string, Type>

/** Undefined if the function does not take these operands. */
function resultOf({ operands, result }: Signature, types: readonly Type[]): Type | undefined {
  const bindings: Bindings = new Map()
  const fits = operands.length === types.length && operands.every((one, index) => accepts(one, types[index]!, bindings))
  return fits ? bound(result, bindings) : undefined
}

/** @param bindings the types of type parameters; new ones are added */
function accepts(wanted: Type, type: Type, bindings: Bindings): boolean {
  if (isParameter(wanted)) {
    const known = bindings.get(wanted.name)
    if (!known || known.name === 'dyn' || known.name === 'null_type') {
      bindings.set(wanted.name, type)
      return !known || accepts(type, known, bindings)
    }
    return accepts(known, type, bindings)
  }
  if (wanted.name === 'dyn' || type.name === 'dyn') return true
  if (type.name === 'null_type' && (wanted.field || NULLABLE.test(wanted.name))) return true
  if (wanted.name !== type.name) return false
  return (wanted.of ?? []).every((inner, index) => accepts(inner, type.of?.[index] ?? DYN, bindings))
}

/** Types of which null is a value, beside those of objects. */
const NULLABLE = /^(null_type|duration|timestamp|optional_type)$|\./

function bound(type: Type, bindings: Bindings): Type {
  if (isParameter(type)) return bindings.get(type.name) ?? DYN
  return type.of ? { ...type, of: type.of.map((inner) => bound(inner, bindings)) } : type
}

function isSame(a: Type, b: Type): boolean {
  return showType(a) === showType(b)
}
