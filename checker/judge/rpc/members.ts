/** The access of the other side to functions and class instances: it can call them and read their properties. */

/** `get length` reads the property `length`. */
const READ = 'get '
/** `set capacity` calls the setter `capacity`. */
const WRITE = 'set '

/** The methods and readable properties of a class instance, also those of its base classes. */
export function membersOf(instance: object): [methods: ReadonlySet<string>, getters: ReadonlySet<string>] {
  const [methods, getters] = membersOfClass(prototypeOf(instance))
  return [methods, new Set([...Object.keys(instance), ...getters])]
}

/** Getters count as methods, and so do fields that hold a function. */
export function hasMethodAmong(instance: object, names: readonly string[]): boolean {
  const [methods, getters] = membersOfClass(prototypeOf(instance))
  const holdsFunction = (name: string) => typeof Object.getOwnPropertyDescriptor(instance, name)?.value === 'function'
  return names.some((name) => methods.has(name) || getters.has(name) || holdsFunction(name))
}

/** Copies of the values that the getters of the instance's class return now. */
export function readGetters(instance: object): Record<string, unknown> {
  const [, getters] = membersOfClass(prototypeOf(instance))
  const entries = [...getters].flatMap((name) => {
    try {
      // A copy has no getters of its own, which could return new instances without end.
      const copy: unknown = structuredClone(Reflect.get(instance, name))
      // This throws for a value that contains itself.
      JSON.stringify(copy)
      return [[name, copy]]
    } catch {
      // Perhaps no test reads this getter, so its error does not fail the call.
      return []
    }
  })
  return Object.fromEntries(entries)
}

const classes = new WeakMap<object, [methods: Set<string>, getters: Set<string>]>()

function membersOfClass(prototype: object | null): [methods: Set<string>, getters: Set<string>] {
  const known = prototype && classes.get(prototype)
  if (known) return known
  const methods = new Set<string>()
  const getters = new Set<string>()
  for (let of = prototype; of && of !== Object.prototype; of = prototypeOf(of)) {
    for (const [name, { get, set, value }] of Object.entries(Object.getOwnPropertyDescriptors(of))) {
      if (get || set) getters.add(name)
      else if (typeof value === 'function' && name !== 'constructor') methods.add(name)
    }
  }
  if (prototype) classes.set(prototype, [methods, getters])
  return [methods, getters]
}

/**
 * Calls the function itself (without a method), a method, a getter or a setter. Other properties are not accessible: a function's
 * `constructor`, for example, could compile new functions from text.
 */
export function invoke(target: unknown, method: string, args: readonly unknown[]): unknown {
  if (typeof target === 'function' && method === '') return Reflect.apply(target, undefined, args)
  if (typeof target === 'object' && target !== null) {
    const [methods, accessors] = membersOfClass(prototypeOf(target))
    if (methods.has(method)) return Reflect.apply(Reflect.get(target, method) as () => unknown, target, args)
    if (method.startsWith(WRITE) && accessors.has(method.slice(WRITE.length))) {
      if (Reflect.set(target, method.slice(WRITE.length), args[0])) return undefined
    }
    if (method.startsWith(READ) && membersOf(target)[1].has(method.slice(READ.length))) {
      return Reflect.get(target, method.slice(READ.length))
    }
  }
  throw new TypeError(`there is nothing to call under ${JSON.stringify(method)}`)
}

/** An object with the members of an instance on the other side. */
export function standInOf(
  methods: readonly string[],
  getters: readonly string[],
  call: (method: string, args: readonly unknown[]) => unknown,
): object {
  const standIn = {}
  for (const name of methods) {
    Object.defineProperty(standIn, name, { value: (...args: unknown[]) => call(name, args) })
  }
  for (const name of getters) {
    Object.defineProperty(standIn, name, {
      get: () => call(READ + name, []),
      set: (value) => call(WRITE + name, [value]),
      enumerable: true,
    })
  }
  return standIn
}

function prototypeOf(value: object): object | null {
  return Object.getPrototypeOf(value) as object | null
}
