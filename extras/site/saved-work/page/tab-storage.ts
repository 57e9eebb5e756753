/** What a page keeps over a reload. It belongs to one page in one tab, and ends with the tab. */
import { isPageOutdated } from './fresh-start.ts'

const keyOf = (name: string) => `kit.${name}.${location.pathname}`

/** Undefined if nothing is stored, or if the entry is damaged. */
export function readFromTab(name: string): unknown {
  try {
    return JSON.parse(sessionStorage.getItem(keyOf(name)) ?? '')
  } catch {
    return undefined
  }
}

/** Returns false if the browser refuses it. */
export function storeInTab(name: string, value: unknown): boolean {
  if (isPageOutdated()) return false
  try {
    sessionStorage.setItem(keyOf(name), JSON.stringify(value))
    return true
  } catch {
    return false
  }
}
