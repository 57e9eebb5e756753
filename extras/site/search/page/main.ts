/** The script `search.js`. Only a page on which somebody searches loads it, because it has the text of all guides. */
import { createSearch } from '#pages/search/find-sections.ts'
import type { Section } from '#pages/search/sections.ts'

/** The build puts them in front of this script. */
declare const SECTIONS: readonly Section[]

Object.assign(globalThis, { kitSearch: createSearch(SECTIONS) })
