/** An edition without recipes, the hints that are nearly the code. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { readCatalog } from '#course/catalog.ts'
import { labNames } from '#course/stubs/stub-tree.ts'
import { fromEditable, toEditable } from '#kit/editable-text.ts'

/** The field, and the lines below it that are indented further or empty. */
const RECIPE = /^( +)recipe:.*\r?\n(?:(?:\1 .*)?\r?\n)*/gm

export function withoutRecipes(labYaml: string): string {
  return labYaml.replace(RECIPE, '')
}

/** A `lab.yaml` that the teacher has changed is not replaced, so it loses its recipes where it is. */
export function removeRecipes(folder: string): void {
  for (const lab of labNames(folder)) {
    const file = join(folder, 'labs', lab, 'lab.yaml')
    if (existsSync(file)) writeFileSync(file, fromEditable(withoutRecipes(toEditable(readFileSync(file)))))
  }
}

/** A sentence for the teacher. A `lab.yaml` of their own may have lists of hints, whose last one is the recipe. */
export function describeRecipes(folder: string, withRecipes: boolean): string {
  if (withRecipes) return 'The last hint for a function is nearly its code. --no-recipes leaves these hints out.'
  const steps = readCatalog(folder).flatMap((lab) => lab.steps)
  const left = steps.filter(({ hints }) => hints.some(({ recipe }) => recipe)).map(({ id }) => id)
  if (left.length === 0) return 'It has no hints that are nearly the code. --recipes adds them.'
  return `Your own lab.yaml still has hints that are nearly the code. Remove the last hint of ${left.join(', ')}.`
}
