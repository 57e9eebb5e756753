/**
 * A guide names a file by a link, such as [`given/registry.ts`](given/registry.ts). GitHub and editors follow it. A
 * terminal and the site cannot, so they put something else in its place.
 */
import { posix } from 'node:path'

/** The groups are the name and the target. */
const FILE_LINK = /\[(`[^`]+`)\]\(([\w./-]+\.(?:ts|yaml))\)/g

/** Leaves only the names, of which the site makes links that open its editor. Links to our solution stay: it has pages. */
export function filesAsNames(markdown: string): string {
  return markdown.replace(FILE_LINK, (link, name: string, target: string) =>
    target.includes('../solutions/') ? link : name,
  )
}

/**
 * Names each file by its path from the root, where commands are typed. A name that one types in an import stays.
 *
 * @param guide its path from the root
 */
export function filesAsPaths(markdown: string, guide: string): string {
  return markdown.replace(FILE_LINK, (_link, name: string, target: string) =>
    /^`[#.]/.test(name) ? name : `\`${posix.join(posix.dirname(guide), target)}\``,
  )
}
