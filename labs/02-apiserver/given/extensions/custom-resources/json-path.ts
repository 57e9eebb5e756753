/**
 * The part of JSONPath that definitions use for columns, replicas and selectable fields:
 *
 *     .spec.replicas   .metadata.annotations.example\.com/size   .spec.hosts[0]   .spec.rules[*].host
 *     .status.conditions[?(@.type=="Ready")].status
 *
 * Source: client-go `util/jsonpath`.
 */
type Step =
  | { readonly field: string }
  | { readonly index: number }
  | { readonly every: true }
  | { readonly where: readonly string[]; readonly equals: string | number | boolean }

const STEP =
  /\.((?:\\.|[^.[\\])+)|\[(-?\d+)\]|\[(\*)\]|\[['"]([^'"]+)['"]\]|\[\?\(@((?:\.[\w-]+)+)\s*==\s*("[^"]*"|'[^']*'|[\w.-]+)\s*\)\]/y

/** Returns all values at the path. It throws if the path cannot be understood. */
export function jsonPath(path: string): (value: unknown) => readonly unknown[] {
  const steps = stepsOf(path)
  return (value) =>
    steps.reduce<readonly unknown[]>((found, step) => found.flatMap((one) => follow(one, step)), [value])
}

/** The names of the fields; undefined if the path has more than fields. */
export function fieldsOfPath(path: string): readonly string[] | undefined {
  const fields = stepsOf(path).map((step) => ('field' in step ? step.field : undefined))
  return fields.every((field) => field !== undefined) ? fields : undefined
}

function stepsOf(path: string): Step[] {
  const steps: Step[] = []
  for (let at = 0; at < path.length;) {
    STEP.lastIndex = at
    const match = STEP.exec(path)
    if (!match) throw new Error(`cannot read the JSONPath ${path} from character ${at}`)
    const [text, field, index, every, quoted, where, literal = ''] = match
    at += text.length
    if (field !== undefined) steps.push(field === '*' ? { every: true } : { field: field.replace(/\\(.)/g, '$1') })
    else if (quoted !== undefined) steps.push({ field: quoted })
    else if (index !== undefined) steps.push({ index: Number(index) })
    else if (every) steps.push({ every: true })
    else steps.push({ where: where!.slice(1).split('.'), equals: literalOf(literal) })
  }
  return steps
}

function literalOf(text: string): string | number | boolean {
  if (/^["']/.test(text)) return text.slice(1, -1)
  return text === 'true' || text === 'false' ? text === 'true' : Number(text)
}

function follow(value: unknown, step: Step): readonly unknown[] {
  if (typeof value !== 'object' || value === null) return []
  if ('field' in step) return Object.hasOwn(value, step.field) ? [(value as Record<string, unknown>)[step.field]] : []
  if ('every' in step) return Object.values(value)
  if (!Array.isArray(value)) return []
  if ('index' in step) return step.index < value.length ? [value.at(step.index)] : []
  return value.filter((item) => step.where.reduce<unknown>(fieldOf, item) === step.equals)
}

function fieldOf(value: unknown, name: string): unknown {
  return typeof value === 'object' && value !== null && Object.hasOwn(value, name)
    ? (value as Record<string, unknown>)[name]
    : undefined
}
