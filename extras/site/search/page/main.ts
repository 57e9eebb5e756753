/** The script `search.js`. Only a page on which somebody searches loads it, because it has the text of all guides. */
import { createSearch, type SearchData } from '#pages/search/find-sections.ts'

/** The build puts it in front of this script. */
declare const SEARCH_DATA: SearchData

Object.assign(globalThis, { kitSearch: createSearch(SEARCH_DATA) })
