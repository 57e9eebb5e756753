/** The check of the page, outside a page. Each call loads all modules anew, so that each can have other code. */

import { createLinker } from '#pages/linker/linker.ts'
import type { Checked, run } from './check-hand-in.ts'
import type { HandIn } from './hand-in.ts'

export const CHECK_PROGRAM = 'extras/incidents/check-hand-in.ts'

/** @param modules what a collector has found for `CHECK_PROGRAM` */
export async function checkLinked(modules: ReadonlyMap<string, string>, handIn: HandIn): Promise<Checked> {
  const linker = createLinker(modules, {})
  const program = (await linker.load(CHECK_PROGRAM)) as { run: typeof run }
  return program.run(handIn, linker)
}
