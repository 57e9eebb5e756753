/**
 * The site is a list of recipes. Each makes one file when it is called, so `npm run site` calls them all, and the server
 * calls only those that a browser asks for. Listing the recipes must be cheap, and what several of them need is `lazy`.
 */

export type Content = string | Buffer

export type Recipe = () => Content | Promise<Content>

/** By the name of the file. */
export type Recipes = ReadonlyMap<string, Recipe>

/** Calls `make` at the first use, and remembers its result. */
export function lazy<Value>(make: () => Value): () => Value {
  let made: { readonly value: Value } | undefined
  return () => {
    made ??= { value: make() }
    return made.value
  }
}
