/** The site for a browser on this machine. A file is made when it is first asked for, and then kept in memory. */
import type { Content } from '../course-data/recipes.ts'
import type { ServedFiles } from './serve-site.ts'
import { siteRecipes } from './site-recipes.ts'

export function siteOnRequest(root: string): ServedFiles {
  const groups = siteRecipes(root, { isServed: true })
  const made = new Map<string, Content | Promise<Content>>()
  return {
    async get(name) {
      for (const group of groups) {
        const make = (await group()).get(name)
        if (!make) continue
        if (!made.has(name)) made.set(name, make())
        return made.get(name)
      }
      return undefined
    },
  }
}
