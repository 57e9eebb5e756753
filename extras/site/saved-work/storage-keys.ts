/** The keys that the pages store. Another site on the host may begin its keys with `kit.`, too, so each kind is named. */

/** In `localStorage`. */
export const KEYS_OF_BROWSER =
  /^kit\.(name$|known-changes$|(book|copy|file|incident|lesson|panes|passed|puzzle|result|step|version)\.)/
/** In `sessionStorage`. */
export const KEYS_OF_TAB = /^kit\.(cluster|hints|history|manifest|tour)\./
/** In both. Its value changes each time that somebody starts afresh. */
export const MARK = 'kit.fresh-start'
