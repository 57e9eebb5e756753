/** Writes the steps that each version has changed into the changelog. Their sentences come from `lab.yaml`. */
import type { Lab } from '#course/catalog.ts'

const CHANGED_STEPS = /(<!-- changed steps ([\d.]+) -->\r?\n)[\s\S]*?(<!-- \/changed steps -->)/g

export function fillChangelog(changelog: string, labs: readonly Lab[]): string {
  return changelog.replace(CHANGED_STEPS, (_, begin: string, version: string, end: string) => {
    const rows = labs
      .flatMap(({ steps }) => steps)
      .flatMap(({ id, changes = [] }) =>
        changes
          .filter((change) => change.version === version)
          .map(({ asks }) => `| ${id} | ${asks.replaceAll('|', '\\|')} |\n`),
      )
    return `${begin}\n| step | what it now asks |\n|---|---|\n${rows.join('')}\n${end}`
  })
}
