/**
 * What `console.log` shows of a learner's values. It is the same in Node and in every browser.
 *
 * Guarantee: the text of one call has a limited length, however large the values are.
 */

/** What is longer gets a line for each field. */
const MAX_WIDTH = 56
/** The values of a pod's node affinity lie ten levels deep. */
const MAX_DEPTH = 14
const MAX_ITEMS = 40
/** A pod has about a hundred values. */
const MAX_VALUES = 1_000
export const MAX_CALL_LENGTH = 20_000

/** How many more values one call may show. */
interface Budget {
  values: number
}

export function formatValues(values: readonly unknown[]): string {
  const budget: Budget = { values: MAX_VALUES }
  const show = (value: unknown) => (typeof value === 'string' ? value : format(value, [], budget))
  const [first, ...rest] = values
  // As in `console.log('%s has %d pods', name, count)`.
  const fill = (placeholder: string) => (rest.length > 0 ? show(rest.shift()) : placeholder)
  const start = typeof first === 'string' ? first.replace(/%[sdifjoO]/g, fill) : show(first)
  const text = values.length === 0 ? '' : [start, ...rest.map(show)].join(' ')
  if (text.length <= MAX_CALL_LENGTH) return text
  // A slice would keep the whole string in memory, and a join makes a copy.
  return [text.slice(0, MAX_CALL_LENGTH), `… (${text.length - MAX_CALL_LENGTH} more characters)`].join(' ')
}

/** @param outer the objects that contain the value */
function format(value: unknown, outer: readonly object[], budget: Budget): string {
  budget.values--
  if (typeof value === 'string') return `'${value}'`
  if (typeof value === 'bigint') return `${value}n`
  if (typeof value === 'function') return `the function ${value.name || 'without a name'} (is a call missing?)`
  if (typeof value !== 'object' || value === null) return String(value)
  if (value instanceof Promise) return 'a Promise (is an await missing?)'
  if (value instanceof Error || value instanceof Date || value instanceof RegExp) return String(value)
  if ('next' in value && Symbol.iterator in value) return 'an iterator (to see its items, write [...] around it)'
  if (outer.includes(value) || outer.length >= MAX_DEPTH || budget.values < 0) return '…'

  const path = [...outer, value]
  const inner = (part: unknown) => format(part, path, budget)
  if (value instanceof Map) return enclose('Map {', [...value], ([key, part]) => `${inner(key)} => ${inner(part)}`, '}')
  if (value instanceof Set) return enclose('Set {', [...value], inner, '}')
  if (Array.isArray(value)) return enclose('[', value, inner, ']')
  if (value instanceof Uint8Array) return enclose('Uint8Array [', [...value], inner, ']')
  // As in Node, a getter is not called, because it could throw or change something.
  const field = (key: string) => {
    const property = Object.getOwnPropertyDescriptor(value, key)
    return property?.get ? '[Getter]' : inner(property?.value)
  }
  // All fields are shown, because any of them may be the one that matters. The budget limits their contents.
  const fields = enclose('{', Object.keys(value), (key) => `${key}: ${field(key)}`, '}', MAX_VALUES)
  return hasPrivateFields(value) ? `${fields} (#private fields are hidden: log them by name)` : fields
}

function hasPrivateFields({ constructor: type }: object): boolean {
  return typeof type === 'function' && type !== Object && String(type).includes('this.#')
}

function enclose<Item>(
  open: string,
  items: readonly Item[],
  show: (item: Item) => string,
  close: string,
  maxItems = MAX_ITEMS,
): string {
  if (items.length === 0) return open + close
  const texts = items.slice(0, maxItems).map(show)
  if (items.length > maxItems) texts.push(`and ${items.length - maxItems} more`)
  const line = `${open} ${texts.join(', ')} ${close}`
  if (line.length <= MAX_WIDTH && !line.includes('\n')) return line
  return [open, ...texts.map((text) => `${text.replace(/^/gm, '  ')},`), close].join('\n')
}
