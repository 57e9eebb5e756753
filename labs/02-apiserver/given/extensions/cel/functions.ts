/** All functions that expressions can use: those of CEL, and those that Kubernetes adds. */
import { isDeepStrictEqual } from 'node:util'
import { conversionFunctions } from './conversions.ts'
import { addressFunctions } from './functions/addresses.ts'
import { authorizerFunctions } from './functions/authorizer.ts'
import { formatFunctions } from './functions/formats.ts'
import { listFunctions } from './functions/lists.ts'
import { quantityFunctions } from './functions/quantities.ts'
import { textFunctions } from './functions/texts.ts'
import { urlFunctions } from './functions/urls.ts'
import { versionFunctions } from './functions/versions.ts'
import { libraryFunctions } from './library-functions.ts'
import { optionalFunctions } from './optional.ts'
import { standardFunctions } from './standard-functions.ts'
import type { CelFunction } from './types.ts'

const own: readonly CelFunction[] = [
  ...standardFunctions,
  ...conversionFunctions,
  ...optionalFunctions,
  ...listFunctions,
  ...textFunctions,
  ...urlFunctions,
  ...quantityFunctions,
  ...versionFunctions,
  ...addressFunctions,
  ...formatFunctions,
  ...authorizerFunctions,
]

/** The library's functions for lists and maps do not declare the type of the elements. */
function isReplaced({ name, isMethod, accepted }: CelFunction): boolean {
  const isVague = accepted.some((type) => type === undefined || type === 'list' || type === 'map')
  return own.some(
    (one) => one.name === name && one.isMethod === isMethod && (isVague || isDeepStrictEqual(one.accepted, accepted)),
  )
}

const functions = new Map<string, CelFunction[]>()
for (const one of [...own, ...libraryFunctions.filter((imported) => !isReplaced(imported))]) {
  const key = keyOf(one.name, one.isMethod)
  functions.set(key, [...(functions.get(key) ?? []), one])
}

/** One for each signature. */
export function functionsNamed(name: string, isMethod: boolean): readonly CelFunction[] {
  return functions.get(keyOf(name, isMethod)) ?? []
}

/** Whether there is a function or a method of this name. */
export function isFunction(name: string): boolean {
  return functions.has(name) || functions.has(keyOf(name, true))
}

function keyOf(name: string, isMethod: boolean): string {
  return isMethod ? `.${name}` : name
}
