/** For functions whose inputs are so few that a test can try them all. */

type Choices = Readonly<Record<string, readonly unknown[]>>
type Combination<Of extends Choices> = { readonly [Field in keyof Of]: Of[Field][number] }

/** Every way to choose one value for each field. List the plainest values first, because the first failure is shown. */
export function combinations<const Of extends Choices>(choices: Of): Combination<Of>[] {
  let all = [{}]
  for (const [field, values] of Object.entries(choices)) {
    all = all.flatMap((chosen) => values.map((value) => ({ ...chosen, [field]: value })))
  }
  return all as Combination<Of>[]
}

/** Every list of 1 to `longest` items, with repetitions. The shortest lists come first. */
export function listsOf<const Item>(items: readonly Item[], longest: number): Item[][] {
  if (longest === 0) return []
  return [[], ...listsOf(items, longest - 1)].flatMap((list) => items.map((item) => [...list, item]))
}
