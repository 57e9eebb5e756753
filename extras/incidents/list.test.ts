import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { CODE_FOLDERS } from './components/bug.ts'
import { INCIDENTS } from './list.ts'

it("lists each incident in the docs, and at the end of its lab's guide", () => {
  const labs = Object.values(CODE_FOLDERS)
  for (const [at, { title, minutes, lab }] of INCIDENTS.entries()) {
    for (const page of ['docs/incidents.md', `labs/${labs[lab - 1]}/guide/review-questions.md`])
      expect(readFileSync(join(repositoryRoot, page), 'utf8'), page).toContain(
        `| \`npm run incident ${at + 1}\` | ${title} | ${minutes} |`,
      )
  }
})
